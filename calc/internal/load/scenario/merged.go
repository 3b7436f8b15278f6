package scenario

import (
	"reflect"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
)

// This file merges all settings of a scenario once for each view, and gives each reader a copy.

// mergeAll merges all settings as a question about one topic or about all does, without reviewing them.
func (s *Scenario) mergeAll(oneTopic bool) *cluster.Merged {
	if s.merged[0] == nil || s.Input.filed.IsLent() { // it is a [draft], or a caller of [Scenario.EditInPlace] or another program may still change it
		return s.Input.withWarnings(cluster.Merge(s.inputOfAll(oneTopic)))
	}
	return s.Input.withWarnings(s.merged.of(oneTopic)())
}

// inputOfAll returns the arguments of that merge.
func (s *Scenario) inputOfAll(oneTopic bool) (cluster.Input, cluster.Options) {
	var o cluster.Options
	if oneTopic {
		o.OfTopic, o.Select = link.IsTopicSetting, func(d *cluster.Description) int { return new(Topic).choose(s, d) }
	}
	if !oneTopic || !s.Input.KafkaDefaults {
		o.Defaults = s.serviceDefaults(&Service{}, s.Input.serviceOptions())
	}
	return s.inputOf(without(s.Input.Settings, isServiceOption), o)
}

// mergeOrTake is [Scenario.merge] for settings without the goals. It takes the result of [Scenario.mergeAll] if that has the same arguments.
func (s *Scenario) mergeOrTake(settings conf.Edits, o cluster.Options) *cluster.Merged {
	hasService := s.Input.ServiceID != "" || s.Input.Inventory.Service != ""
	if !hasService && reflect.ValueOf(o).IsZero() && slices.Equal(settings, withoutGoals(s.Input.Settings)) {
		return s.mergeAll(false)
	}
	return s.merge(settings, o)
}

// EditInPlace prepares a scenario for a caller that changes its settings or its inventory. It then keeps no merge, which would be outdated.
func (s *Scenario) EditInPlace() {
	s.Input.filed, s.merged, s.identity = nil, byView[func() *cluster.Merged]{}, ""
}

// Filed returns the merged files, which the scenario shares with its variants.
func (in *Input) Filed() *cluster.Filed { return in.filed }
