package sim

import (
	"slices"
	"sort"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// The conditions that the cleaner can wait for; see [CleanerState].
//
//text:no
const (
	WaitsForRoll          Reason = "segment.ms" // only the active segment is dirty
	WaitsForLag           Reason = "min.compaction.lag.ms"
	WaitsForHighWatermark Reason = "high watermark"
	WaitsForRatio         Reason = "min.cleanable.dirty.ratio"
	WaitsForPass          Reason = "log.cleaner.backoff.ms" // the next pass cleans the log
)

// CleanerState is the log cleaner's view of a log at one instant.
type CleanerState struct {
	FirstDirty Offset
	Limit      Offset // first offset that may not be cleaned yet
	Clean      Bytes
	Cleanable  Bytes // dirty bytes below Limit
	Ratio      int64 // Cleanable / (Clean + Cleanable), in billionths
	Waits      Reason
}

// CleanerState returns how the cleaner sees the log. ok is false if no cleaner runs, or the log is
// not compacted at present.
func (s *Simulation) CleanerState() (state CleanerState, ok bool) {
	l := s.log
	if l.cleaner == nil || !l.config.Compact || l.gone {
		return state, false
	}
	due := l.reasonToClean() != ""
	d := &l.cleaner.dirty
	state = CleanerState{FirstDirty: l.firstDirty(), Limit: l.segments.at(d.limit).base, Clean: l.cleanBytes(), Cleanable: d.cleanable}
	state.Ratio = intmath.MulDiv(int64(d.cleanable), WholeRatio, max(int64(state.Clean+d.cleanable), 1))
	switch {
	case due:
		state.Waits = WaitsForPass
	case d.cleanable > 0:
		state.Waits = WaitsForRatio
	case d.limit+1 == l.segments.len(): // the first segment that may not be cleaned is the active one
		state.Waits = WaitsForRoll
	case l.segments.at(d.limit+1).base > l.highWatermark:
		state.Waits = WaitsForHighWatermark
	default:
		state.Waits = WaitsForLag
	}
	return state, true
}

// LastCleaning returns the most recent cleaning. Its At is [Never] if there was none.
func (s *Simulation) LastCleaning() Cleaning {
	if s.log.cleaner == nil {
		return Cleaning{At: Never}
	}
	return s.log.cleaner.last
}

// CleanedGroups returns the groups that the last step swapped, if that was a [CleaningTurn]. In a
// long log with unique keys, it omits the oldest segments, which no longer change.
func (s *Simulation) CleanedGroups() []CleanedGroup {
	if s.turn != CleaningTurn {
		return nil
	}
	return slices.Clone(s.log.cleaner.groups)
}

// MidCleaning returns a view of the files at the fullest moment within the last step, when one
// group's .cleaned files were complete but not yet swapped. It returns nil unless that step was a
// [CleaningTurn] of a cleaner that follows each record. The view must not be stepped.
func (s *Simulation) MidCleaning() *Simulation {
	if s.turn != CleaningTurn || s.log.cleaner.fullest == nil {
		return nil
	}
	return &Simulation{plan: s.plan, log: s.log.cleaner.fullest}
}

// segmentIndex returns the index of the segment that spans an offset, or −1 if the log begins later.
func (l *log) segmentIndex(o Offset) int {
	return sort.Search(l.segments.len(), func(i int) bool { return l.segments.get(i).base > o }) - 1
}

// SegmentOf returns the segment that spans an offset. A cleaning merges segments, so the answer may
// change over time. ok is false if the offset is not written yet, or its segment is deleted.
func (s *Simulation) SegmentOf(o Offset) (life Life, ok bool) {
	i := s.log.segmentIndex(o)
	if i < 0 || o >= s.log.logEnd {
		return Life{}, false
	}
	return s.log.life(i), true
}

// Survival returns the probability, in billionths, that the record with an offset is in the log.
func (s *Simulation) Survival(o Offset) int64 {
	l := s.log
	switch life, ok := s.SegmentOf(o); {
	case !ok || life.Bytes == 0:
		return 0 // the offset is not in the log, or a cleaning has emptied its segment
	case l.cleaner == nil || o >= l.cleaner.checkpoint:
		return WholeRatio // no cleaning has covered the offset
	}
	return l.cleaner.contents.survival(o, l.cleaner.checkpoint)
}

// NextCleaning returns the next cleaning that covers an offset, without changing s. ok is false if
// the plan ends or retention deletes the offset first, or if yield returns false. yield is called
// now and then, and may be nil.
func NextCleaning(s *Simulation, o Offset, yield func() bool) (c Cleaning, ok bool) {
	if s.log.cleaner == nil {
		return c, false
	}
	s = s.Clone()
	for steps := 1; s.Oldest() <= o; steps++ {
		if _, more := s.Next(); !more || cancels(yield, steps) {
			break
		}
		s.Step()
		if s.turn == CleaningTurn && s.log.cleaner.checkpoint > o { // the checkpoint is the end of the cleaning
			return s.LastCleaning(), true
		}
	}
	return c, false
}
