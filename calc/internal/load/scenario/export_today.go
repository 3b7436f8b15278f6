package scenario

import (
	"maps"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file tells an export what exists before a change.

// BeforeChange returns the cluster that a comparison, a plan or [Scenario.With] has changed, or nil.
func (s *Scenario) BeforeChange() *Scenario {
	if s.comparison != nil {
		return s.comparison.scenario
	}
	if before, _ := s.PlannedChange(); before != nil {
		return before
	}
	if s.base == nil || len(s.changes)+len(s.factors) == 0 {
		return nil
	}
	return s.base.AsToday()
}

// ExistingTopics returns the topics that exist before a change, but whose configs were not read from the cluster. The topics of a baseline
// may still be planned, unless it has measured data or the change adds a topic to it.
func (s *Scenario) ExistingTopics() map[string]TypedToday {
	if s.plan != nil {
		return s.TypedToday()
	}
	before := s.BeforeChange()
	if before == nil || !before.HasMeasuredSizes() && before.DiskUsed() == "" && s.AddedTopics() == nil {
		return nil
	}
	existing := map[string]TypedToday{}
	topics, _, _ := before.StatedTopics() // the changed scenario has the same problems
	for _, t := range topics {
		if !t.Runs {
			existing[t.Name] = TypedToday{Settings: t.With(Typed, Read), Shared: t.Shared}
		}
	}
	return existing
}

// ChangesUndescribed reports whether a change alters the topics that only [UsedKey] stands for.
func (s *Scenario) ChangesUndescribed() bool {
	if s.used.Topic == "" {
		return false
	}
	before := s.BeforeChange()
	return before != nil && !maps.Equal(before.configOfRemainder(), s.configOfRemainder())
}

func (s *Scenario) configOfRemainder() effect.Config {
	d := s.mergeAll(false).Description
	t := cluster.DiskUsageOf(d)
	if t == nil {
		return nil
	}
	in := d.TopicInput(t)
	if cluster.IsDivisible(t) {
		in.Reset("partitions")
	}
	return effect.SetIn(in)
}

// ChangesBrokers reports whether a change has another number of brokers or log directories.
func (s *Scenario) ChangesBrokers() bool {
	before := s.BeforeChange()
	if before == nil {
		return false
	}
	old, now := before.mergeAll(false).Description, s.mergeAll(false).Description
	return !old.BrokersAssumed() && cluster.BrokersOf(old).DirCount() != cluster.BrokersOf(now).DirCount()
}
