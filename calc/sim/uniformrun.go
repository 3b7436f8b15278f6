package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// uniformRun describes the segments that an [appendRun] fills alone, if they are all equal: every
// call is one batch of the same size, timestamps follow the clock, and segments roll only by size.
// This is the usual state of a log. The contents of a segment then follow from the number of calls
// since it began.
type uniformRun struct {
	full    int64  // calls that fill a segment; 0 if segments differ
	gap     int64  // calls from one entry of the offset index to the next
	entries int64  // entries in the offset index of a full segment
	stepped bool   // each entry has a later timestamp than the previous one; otherwise there is one per millisecond
	lasts   Millis // time in which a segment fills
	ends    Millis // the millisecond after the run's last call

	base Offset // base offset of the segment that the run fills; −1 before there is one
	from int64  // first call in that segment

	// Segments from since to base follow each other, are equal, and have equal snapshots.
	since    Offset
	snapshot Bytes
}

// newUniformRun returns the description of a run under the current configuration, with full = 0 if its segments may differ.
// The checks leave a margin, because a rejected run only loses a shortcut: it is appended by the general code.
func (l *log) newUniformRun(f *appendRun) uniformRun {
	none := uniformRun{base: -1}
	// A plain run has equal batches, but markers of aborted transactions also grow the transaction index. In a steady run,
	// timestamps differ from the clock by a constant. With an interval of 0, all calls happen in one millisecond.
	equalCalls := f.plain && f.Batches == 1 && !f.Aborts
	followsClock := f.steady && f.IntervalNum > 0
	if !equalCalls || !followsClock || f.at > Never/2 { // half the range leaves room to add to the time
		return none
	}
	c := &l.config
	full := int64(c.SegmentBytes / f.bytes)
	gap := int64(c.IndexIntervalBytes/f.bytes) + 1
	entries := (full - 1) / gap
	// The time index has the larger entries, so it would fill first. It reserves one slot for the roll, and one more is the margin.
	if entries+2 >= int64(c.SegmentIndexBytes/TimeIndexEntry) || full >= MaxRelativeOffset/f.Records-1 {
		return none // a full index, or offsets more than 2^31 above the base offset, could roll a segment before it is full
	}
	lasts := Millis(intmath.MulDiv(full, f.IntervalNum, f.IntervalDen))
	if lasts >= c.MaxSegmentMs()-max(min(c.SegmentJitterMs, c.SegmentMs), 0) {
		return none // segment.ms could roll one, with the largest jitter
	}
	return uniformRun{
		full: full, gap: gap, entries: entries, stepped: intmath.MulDiv(gap, f.IntervalNum, f.IntervalDen) > 0,
		lasts: lasts, ends: intmath.Add(f.arrival(f.Count-1), 1), base: -1,
	}
}

// begin records that the run's next call is the first of segment s, if s is suitable.
func (e *uniformRun) begin(s *segment, f *appendRun, c *LogConfig) {
	if e.full == 0 {
		return // the run is not uniform
	}
	// A segment keeps the settings with which it was opened, and they may have changed since.
	sameIndexes := s.interval == c.IndexIntervalBytes && s.capacity == c.SegmentIndexBytes
	samePreallocation := (s.prealloc > 0) == c.Preallocate && s.prealloc <= c.SegmentBytes
	indexesUnused := s.acc == 0 && s.entries == 0 && s.times == 0
	if !sameIndexes || !samePreallocation || !indexesUnused {
		return
	}
	// If calls and offsets match, nothing else was written in between.
	follows := e.base >= 0 && f.done == e.from+e.full && s.base == e.base+Offset(e.full*f.Records)
	if !follows || s.snapshot != e.snapshot {
		e.since, e.snapshot = s.base, s.snapshot
	}
	e.base, e.from = s.base, f.done
}

// fills reports whether the run is uniform, and has written all of a segment's batches.
func (f *appendRun) fills(s *segment) bool {
	return s.base == f.uniform.base && s.size == f.bytes*Bytes(f.done-f.uniform.from)
}

// appendUniform is a faster [log.appendMany] for an active segment that a uniform run has begun, and that is not full. For any other
// segment it appends nothing and returns false. Most appends of a log with a cleaner or with remote storage take this path, because
// every task interrupts the run in the middle of a segment.
func (l *log) appendUniform(f *appendRun, before Millis) bool {
	e, s := &f.uniform, l.active()
	had := f.done - e.from // calls that the segment has already
	if !f.fills(s) || had >= e.full {
		return false // the segment has other batches too, or the next call rolls it
	}
	// The calls end with the segment, with the run, or at the time before. The call that is due is always made.
	calls := max(1, min(e.full-had, f.Count-f.done, f.callAt(before)-f.done))
	l.now = f.arrival(f.done + calls - 1)
	s.maxTs = l.now + f.clock
	// The segment's calls gap, 2·gap and so on get an index entry. With batches of 1000 bytes and
	// index.interval.bytes=4096, gap is 5, so 21 calls have 4 entries.
	entries := int64(uint64(had+calls-1) / uint64(e.gap))
	if entries > s.entries { // the time index grows only together with the offset index
		newest := s.maxTs // timestamp of the call with the last entry
		if e.gap > 1 {    // otherwise every call but the first has an entry, so the last call has the last one
			newest = f.stamps.at(e.from + entries*e.gap)
		}
		// The time index gets an entry only for a new timestamp: with every offset index entry if the run is stepped,
		// and otherwise once per millisecond, counted from the first entry or from the last one so far.
		switch {
		case e.stepped:
			s.times = entries
		case s.entries == 0:
			s.times = int64(newest-f.stamps.at(e.from+e.gap)) + 1
		default:
			s.times += int64(newest - s.lastTime)
		}
		s.entries, s.lastTime = entries, newest
	}
	s.acc = f.bytes * Bytes(had+calls-entries*e.gap) // the bytes since the last index entry
	l.addCalls(s, f, calls)
	return true
}
