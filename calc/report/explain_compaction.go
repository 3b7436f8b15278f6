package report

import (
	"cmp"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// describeCompactedTerm labels a term of a compacted log's worst case.
func describeCompactedTerm(t core.Term) termLabel {
	switch conf.IDOf(t.Keys[0]) {
	case conf.RecordKeys:
		return termLabel{"Latest record of each key", "latest record per key", ruleCleaned}
	case conf.MinCleanableDirtyRatio:
		return termLabel{"Dirty data below the minimum dirty ratio", "dirty data", ruleCleanable}
	case conf.MaxCompactionLagMs:
		return termLabel{"Dirty data within the maximum compaction lag", "dirty data", ruleCleanable}
	case conf.MinCompactionLagMs:
		return termLabel{"Data within the minimum compaction lag", "too new to compact", ruleCleanable}
	case conf.LogCleanerBackoffMs:
		return termLabel{"Written until the log cleaner's next pass", "until the next cleaning", ruleCleaner}
	case conf.FileDeleteDelayMs:
		return termLabel{"Second copy during a cleaning", "second copy", ruleSwap}
	}
	return termLabel{"Whole segments", "whole segments", ruleCleanable}
}

// addCompacted adds the lines of a compacted log's disk usage, apart from the overhead.
func (r *Receipt) addCompacted(u sim.Usage) {
	r.add("Clean segments", "at most one record per key; see", "record.keys", ruleCleaned, int64(u.Clean))
	r.add("Dirty segments, including the active one", "not compacted yet; see", "min.cleanable.dirty.ratio", ruleCleanable, int64(u.Dirty))
	unlinked := min(u.Unlinked, u.AwaitingAllocated)
	r.add("Replaced or deleted segments", "files remain on disk for", "file.delete.delay.ms", ruleSwap, int64(u.AwaitingAllocated-unlinked))
	r.add("Overwritten files that are still open", "counted by df but not by du, for", "file.delete.delay.ms", ruleRemove, int64(unlinked))
}

// shareText formats a share in billionths as a percentage.
func shareText(billionths int64) string { return percentText(units.Bytes(billionths), sim.WholeRatio) }

// compactedNow explains the state of a live segment of a compacted log.
func (s *Stay) compactedNow(step *StayStep, simulation *sim.Simulation, it sim.Life) {
	w, c := &step.Words, simulation.Config()
	state, runs := simulation.CleanerState()
	switch dirty := it.Dirty && s.Record < 0 || s.Record >= state.FirstDirty; {
	case !runs:
		w.say("the log cleaner is disabled, so nothing compacts or deletes the segment.")
		step.Key = "log.cleaner.enable"
	case it.Active:
		w.say("the segment has been active since " + Clock(it.First, units.Second) + ". The log cleaner never compacts the active segment.")
		step.Key = cmp.Or(outcome.KeyOf(s.Fate.ClosedBy), "segment.ms")
	case !dirty:
		w.say("the segment is clean. It keeps the latest record of each key until a newer one is compacted.")
		step.Key = "cleanup.policy"
	case state.Waits == sim.WaitsForHighWatermark:
		w.say("the segment is above the high watermark, so it cannot be compacted.")
	case it.Base >= state.Limit && c.MinCompactionLagMs > 0:
		w.say("the segment is within the minimum compaction lag of " + Span(c.MinCompactionLagMs) + ".")
		step.Key = "min.compaction.lag.ms"
	case state.Waits == sim.WaitsForPass:
		w.say("the log is due for compaction in the log cleaner's next pass.")
		step.Key = "log.cleaner.backoff.ms"
	default:
		w.say("the segment is dirty. The dirty ratio is " + shareText(state.Ratio) + ", and compaction starts above " + shareText(c.MinCleanableRatio) + ".")
		step.Key = "min.cleanable.dirty.ratio"
	}
}

// compactedAnswer summarizes what compaction does to a live record or segment, and adds its next cleaning to the steps.
// It returns false if yield cancels.
func (s *Stay) compactedAnswer(simulation *sim.Simulation, it sim.Life, yield func() bool) bool {
	w, offset := &s.Answer, max(s.Record, it.Base)
	state, runs := simulation.CleanerState()
	if !runs {
		w.say(s.name() + " stays forever, because the log cleaner is disabled.")
		return true
	}
	switch {
	case offset >= state.FirstDirty:
		w.say(s.name() + " has not been compacted yet.")
	case s.Record >= 0:
		w.say(s.name() + " has been through compaction. The chance that it is still there is ")
		w.figure(shareText(simulation.Survival(offset)))
		w.say(".")
	default:
		w.say(s.name() + " has been compacted. Its remaining records stay until they are replaced by newer records with the same keys.")
	}
	canceled := false
	next, found := sim.NextCleaning(simulation, offset, func() bool {
		canceled = yield != nil && !yield()
		return !canceled
	})
	if found {
		w.say(" The next cleaning that covers it is at ")
		w.figure(Clock(next.At, units.Second))
		w.say(".")
		step := StayStep{At: next.At, Key: outcome.KeyOf(next.Reason)}
		step.Words.figure(Clock(next.At, units.Second))
		step.Words.say(": the log cleaner rewrites the segment. It removes each record whose key has a newer record in the cleaned range.")
		s.Steps = append(s.Steps, step)
	} else if s.Fate.Deleted.At == units.Never {
		w.say(" No further cleaning covers it before the simulation ends.")
	}
	if at := s.Fate.Unreadable.At; at != units.Never {
		w.say(" It is deleted by ")
		w.figure(Clock(at, units.Second))
		w.say(" at the latest.")
	}
	return !canceled
}
