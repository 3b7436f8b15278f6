package why

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// Cause returns the main cause of the simulated peak, and then what scheduled changes free. There is no cause if retention
// explains the peak.
func (t *Topic) Cause() []brief.Part {
	if !t.hasRate() {
		return nil
	}
	if growth := t.endlessGrowth(); growth != nil {
		return slices.Concat([]brief.Part{growth.Fault}, growth.Fault.Describe(brief.Words{Units: t.Units}).More, Freed(t.Simulated))
	}
	if emptied, isEmptied := t.emptiedBy(); isEmptied && t.hasDisk() { // otherwise the headline says it
		return []brief.Part{emptied}
	}
	return append(t.peakCause(), Freed(t.Simulated)...)
}

// CauseBesideChange is [Topic.Cause] for a comparison, in which the change is the cause. It leaves out what only repeats a setting, and an
// overhead that is merely the last straw.
func (t *Topic) CauseBesideChange() []brief.Part {
	if growth := t.endlessGrowth(); growth != nil && growth.RepeatsGrowth() {
		return nil
	}
	retained, _ := t.Retained()
	return slices.DeleteFunc(t.Cause(), func(cause brief.Part) bool {
		main, isMain := cause.(explain.MainCause)
		return isMain && main.Kind != outcome.FutureTimestamp && main.Bytes < retained/4
	})
}

// RepeatsGrowth reports whether a finding says only that the throughput grows, as the user has specified.
func (f *Finding) RepeatsGrowth() bool {
	growth, is := f.Fault.(explain.EndlessGrowth)
	return is && growth.Reason == outcome.GrowthThroughput
}

// IsCause reports whether [Topic.Cause] states the finding.
func (f *Finding) IsCause() bool {
	_, is := f.Fault.(explain.EndlessGrowth)
	return is
}

// peakCause names the largest part of a replica's peak. Unless the disk is too full, it must be larger than the retained data.
func (t *Topic) peakCause() []brief.Part {
	a, u := t.Simulated, t.Simulated.Disk
	dir := t.placed().Dir
	full := u != nil && u.Full.At != units.Never
	tooFull := full || t.diskTight() != nil
	switch at := a.Timeline.AtPeak(); {
	case tooFull && dir.Others > dir.Peak/2:
		return []brief.Part{explain.MostlyOthers(dir.Others)}
	case outcome.ReplicaPeak(a)/2 > t.Peak.Allocated.Bytes:
		return []brief.Part{explain.MostlyPreallocated(t.PreallocationKey())}
	case t.Log.Compact:
		if cleaner, _ := a.Timeline.Cleaner(); cleaner.LargestActive > at.Allocated/2 { // at the peak, it has just been rolled or cleaned
			return []brief.Part{explain.MostlyActive(cleaner.LargestActive)}
		}
		// Someone who enters tombstones asks how long they stay. If that is too long, a warning has their age.
		keys, cleaner, _ := t.Cleaner()
		if cleaner.OldestTombstone > 0 && t.oldTombstones() == nil && !tooFull && !t.Log.Delete && t.isSet(conf.RecordKeys) {
			return []brief.Part{explain.AfterCompaction{Live: keys.LiveBytes, Tombstones: cleaner.OldestTombstone, Retention: t.Log.DeleteRetentionMs}}
		}
		return []brief.Part{explain.CompactedPeak{Clean: at.Clean, Dirty: at.Log - at.Clean, Replaced: at.AwaitingAllocated}}
	case t.Counts.Deletions == 0, outcome.KeepsTodaysData(a):
		return nil
	case outcome.FarAhead(a, t.Log) && !outcome.LimitedBySize(a):
		return []brief.Part{explain.MainCause{Kind: outcome.FutureTimestamp, Time: a.Scenario.MostAhead()}}
	}
	retained, _ := t.Retained()
	top := explain.MainCause(t.SizeCauses()[0])
	switch {
	case top.Bytes > retained && t.mostSize() > 0: // the peak is the measured data, which has its own finding
		return nil
	case top.Kind == outcome.LateFirstCheck && t.size() != nil: // the peak is the measured data, which was not written in the simulation
		return nil
	case top.Bytes > retained:
		return []brief.Part{top}
	case !tooFull || a.Scenario.Skewed():
		return nil
	}
	room := u.Size
	if !full {
		room = remedy.Room(t.placed().Goals, t.placed().Worst, dir.Peak)
	}
	if t.onDisk(outcome.Times(retained, u.Replicas)) < room-dir.Others { // the retained data would fit
		return []brief.Part{top}
	}
	return nil
}

// Freed returns what the scheduled changes of a simulation free.
func Freed(a *core.Answer) (parts []brief.Part) {
	s := a.Scenario
	_, hasBrokers := s.Brokers()
	for _, freed := range outcome.FreedBySteps(a) {
		fact := explain.Frees{Freed: freed, Skewed: s.Skewed()}
		switch replicas := s.Partitions() * s.ReplicationFactor(); {
		case s.Skewed():
		case (hasBrokers || a.Disk != nil) && s.ReplicasPerDisk() > 1:
			fact.Broker = usage.OverheadOf(s.Input().Given).On(outcome.Times(freed.Bytes, s.ReplicasPerDisk()))
		case replicas > 1:
			fact.Topic = outcome.Times(freed.Bytes, replicas)
		}
		parts = append(parts, fact)
	}
	return parts
}
