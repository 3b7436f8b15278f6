package fit

import (
	"cmp"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/units"
)

// This file has the one list of the topics that lose records. lost_records_words.go puts it into a draft.

// TopicCut is what the planned settings do to a topic, measured against [cluster.CurrentInput].
type TopicCut struct {
	*cluster.Topic
	Change
	// Kept is how long a size limit keeps records, and Wanted is today's longer retention time. Both are 0 unless that was calculated.
	Kept, Wanted units.Millis

	shrinks     bool // the simulation starts without the data that a lower retention time removes
	isSimulated bool // Change also has what the simulations of both sides show
}

// Cut is what the planned settings do to the topics that exist.
type Cut struct {
	Topics []TopicCut // in the order of the description

	d          *cluster.Description
	isCompared bool
	deleted    []string    // the topics that a plan removes
	stored     units.Bytes // by the measured topics
}

// CutOf compares the topics of a scenario with what they have today. selected is the index of the one that the question is about, or -1.
func CutOf(s *scenario.Scenario, d *cluster.Description, selected int, alive func() bool) Cut {
	cut := Cut{d: d, isCompared: cluster.DeltaOf(d) != nil, Topics: make([]TopicCut, len(d.Topics))}
	if cut.isCompared {
		cut.deleted = s.Input.DeletedTopics()
	}
	added := s.Input.AddedTopics()
	hasSafeMetadata := sync.OnceValue(Disks{Scenario: s, Alive: alive}.hasSafeMetadata)
	for i := range d.Topics {
		t, topic := &d.Topics[i], &cut.Topics[i]
		topic.Topic = t
		if size := cluster.SizeOf(t); size != nil && (selected < 0 || i == selected) {
			copies := max(size.Replicas, 1) * int64(max(t.Count, 1))
			cut.stored = intmath.Add(cut.stored, units.Bytes(intmath.Mul(int64(size.Bytes), copies)))
		}
		planned := cluster.LogOf(d, t)
		if baseline, was := cluster.InBaseline(d, t); was != nil {
			today := cluster.CurrentInput(d, t)
			during := cluster.DuringCut(t)
			e := effect.OfInputs(today, d.TopicInput(during))
			topic.Change = changeOf(e, judgeOf(s), today, sideOf(baseline, was), sideOf(d, during), hasSafeMetadata)
			topic.shrinks = planned.Delete && cluster.IsBelowMeasured(baseline, was)
		} else if !slices.Contains(added, t.Name) {
			topic.Change = ChangeWithoutBaseline(s, cluster.CurrentLog(d, t), d, t)
			topic.shrinks = planned.Delete && cluster.IsBelowMeasured(d, t)
		}
	}
	return cut
}

// Cut returns what the settings of a question about one topic do to all topics.
func (t *Topic) Cut() Cut {
	o := t.Disks.Scenario.Omissions(scenario.Plan{OneTopic: true})
	cut := CutOf(t.Disks.Scenario, o.Description, o.Selected, t.Disks.alive)
	if t.change != nil {
		cut.isCompared = true
		if t.change.Loss == effect.Retained && cut.Topics[o.Selected].Loss != effect.Retained && t.answer.Scenario.Input().IsSet(conf.Steps) {
			return cut // that loss is a step's, and [AddSchedule] has its day
		}
		cut.Topics[o.Selected].Change = *t.change
		cut.Topics[o.Selected].isSimulated = true
	}
	return cut
}

// Losses returns the topics that lose retained records, starting with those that keep the least. A lower local retention alone leaves the
// records in remote storage.
func (c Cut) Losses() (all []TopicCut) {
	for _, t := range c.Topics {
		if t.Loss == effect.Retained {
			all = append(all, t)
		}
	}
	share := func(t TopicCut) int64 { return intmath.MulDiv(int64(t.Kept), 1000, int64(max(t.Wanted, 1))) }
	stable.Sort(all, func(x, y TopicCut) int { return cmp.Compare(share(x), share(y)) })
	return all
}

// Settings returns both values of each setting that deletes retained records. The keys are TOPIC:key.
func (c Cut) Settings() (today, planned conf.Edits) {
	for _, t := range c.Losses() {
		for _, change := range t.Changes {
			if change.Loss == effect.Retained && effect.ScopeOf(change.Key) == effect.Topic {
				today = append(today, conf.Edit{Topic: t.Name, Key: change.Key, Value: change.Before})
				planned = append(planned, conf.Edit{Topic: t.Name, Key: change.Key, Value: change.After})
			}
		}
	}
	return today, planned
}

// Shrinks reports whether the simulation starts without some measured data, which a lower retention time removes.
func (c Cut) Shrinks() bool {
	return slices.ContainsFunc(c.Topics, func(t TopicCut) bool { return t.shrinks })
}
