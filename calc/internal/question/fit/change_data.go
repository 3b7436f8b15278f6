package fit

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file says what a change does to the data itself: how much it frees and copies, and how long the records then stay.

// freed returns the measured data of the topics, and how much of it the change deletes at once.
func (f FromToday) freed() (all brief.FreesNow) {
	for _, t := range f.Topics() {
		if t.IsTouched {
			today, freed := t.Freed()
			all.Today, all.Bytes = intmath.Add(all.Today, today), intmath.Add(all.Bytes, freed)
		}
	}
	return all
}

// addData adds those facts to the draft of a comparison. before and after are the brokers of its sides.
func (f FromToday) addData(d *brief.Draft, before, after usage.Cluster) {
	if f.Delta == nil {
		return
	}
	d.Change.CutShort = f.cutRetention()
	if freed := f.freed(); freed.Bytes > 0 {
		d.Change.Frees = brief.FreesInTotal(freed.Bytes)
	}
	if !f.Reassigns && !after.Balanced {
		return
	}
	if copied := f.Delta.Copied(before, after); copied > 0 {
		d.Change.Copies = brief.Copies(copied)
	}
}

// cutRetention says how long records stay if a size limit ends a retention time that the change sets, or if a load makes it delete
// them sooner than today. Otherwise it returns nil. Of several topics, it names the one that misses most.
func (f FromToday) cutRetention() (fact brief.Part) {
	var most units.Millis
	for _, t := range f.Topics() {
		keepsTime := t.Was != nil && t.Log.RetentionMs == t.Old.RetentionMs
		if keepsTime && !t.Load().Ends() || t.Log.Compact || !t.HasThroughput() {
			continue
		}
		own, during := t.Inputs()
		if hasLimit := t.Log.RetentionBytes >= 0 || during != nil && during.IsSet(conf.RetentionBytes); !hasLimit {
			continue
		}
		if cut := cmp.Or(cutShortOf(during), cutShortOf(&own)); cut != nil && cut.Wanted-cut.Kept > most {
			kept := brief.InTopic{Fact: brief.KeptOnly{Kept: cut.Kept, Wanted: cut.Wanted}}
			if f.SeveralTopics && !cluster.IsDiskUsage(t.Topic) {
				kept.Name = textfmt.Shown(t.Name)
			}
			fact, most = kept, cut.Wanted-cut.Kept
		}
	}
	return fact
}

// cutShortOf is [why.CutShort] for an input, which may be nil.
func cutShortOf(in *core.Input) *brief.CutShort {
	if in == nil {
		return nil
	}
	s, err := core.NewScenario(*in)
	if err != nil { // the question reports it
		return nil
	}
	return why.CutShort(s)
}

// smallestRack explains the level of a change that leaves one rack with fewer brokers than another. Otherwise it returns nil.
func (f FromToday) smallestRack(after usage.Cluster) brief.Part {
	racks := after.Racks()
	skipsARack := func(t cluster.TopicChange) bool { return t.Replication != len(racks) }
	if len(racks) < 2 || len(f.Topics()) == 0 || slices.ContainsFunc(f.Topics(), skipsARack) {
		return nil
	}
	bySize := func(a, b []int32) int { return len(a) - len(b) }
	rack := brief.SmallestRack{Brokers: len(slices.MinFunc(racks, bySize)), Largest: len(slices.MaxFunc(racks, bySize))}
	if rack.Brokers == rack.Largest {
		return nil
	}
	return rack
}
