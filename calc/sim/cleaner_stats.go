package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// CleanerStats summarizes what the log cleaner did over a whole [Timeline].
type CleanerStats struct {
	Cleanings   int64
	Partial     int64    // cleanings that stopped early because the dedupe buffer was full
	First, Last Millis   // times of the first and the last cleaning; [Never] if there was none
	LongestGap  Millis   // longest time without a cleaning, from the first record on
	Latest      Cleaning // the last cleaning

	Read, Written Bytes  // totals of all cleanings
	PeakUnlinked  Moment // see [Usage]

	LargestActive Bytes  // largest size of the active segment
	LongestActive Millis // longest time that a segment stayed active after its first record

	OldestRecord    Millis // greatest age of a readable record
	OldestTombstone Millis // greatest age of a tombstone; 0 without tombstones
}

// Cleaner returns the statistics of the log cleaner. ok is false if no cleaner runs.
func (t *Timeline) Cleaner() (stats CleanerStats, ok bool) { return t.cleaner, t.plan.Cleaner != nil }

// cleanerWatch holds the times from which a runner measures the durations in [CleanerStats]. Each
// is [Never] while there is nothing to measure.
type cleanerWatch struct{ active, oldest, uncleaned Millis }

// observeCleaner records the cleaner's statistics after a step.
func (r *runner) observeCleaner(now Millis) {
	l, stats, u, w := r.sim.log, &r.t.cleaner, &r.usage, &r.watch
	b := &r.t.envelope[len(r.t.envelope)-1]
	b.Clean.include(u.Clean)
	b.Dirty.include(u.Dirty)
	stats.PeakUnlinked.reach(now, u.Unlinked)
	r.measureCleaner(now)
	// Note from when the durations run until the next step.
	w.active = Never
	w.oldest = r.readable
	if l.gone { // the topic is deleted
		w.oldest, w.uncleaned = Never, Never
	} else if s := l.active(); !s.empty() {
		w.active = s.firstAt
		w.uncleaned = min(w.uncleaned, s.firstAt) // before the first cleaning, the gap counts from the first record
		stats.LargestActive = max(stats.LargestActive, s.size)
	}
	if stats.Last != Never && !l.gone {
		w.uncleaned = stats.Last
	}
}

// measureCleaner extends the durations that are running up to a time. A start of [Never] gives a negative duration, which
// changes nothing.
func (r *runner) measureCleaner(now Millis) {
	stats, w := &r.t.cleaner, &r.watch
	stats.LongestActive = max(stats.LongestActive, now-w.active)
	stats.OldestRecord = max(stats.OldestRecord, now-w.oldest)
	stats.LongestGap = max(stats.LongestGap, now-w.uncleaned)
}

// cleaning records a cleaning, and begins the steady state once the clean part has stopped growing.
func (r *runner) cleaning(now Millis) {
	t, stats, c := r.t, &r.t.cleaner, &r.sim.log.cleaner.last
	newPass := stats.Last != now
	stats.First, stats.Last = min(stats.First, now), now
	stats.Latest = *c
	stats.Read, stats.Written = intmath.Add(stats.Read, c.Before), intmath.Add(stats.Written, c.After)
	stats.Cleanings++
	if c.End < c.Limit {
		stats.Partial++
	}
	t.counts.Cleanings++
	t.envelope[len(t.envelope)-1].Cleanings++
	if r.readable != Never {
		t.ages.read(now, now-r.readable)
	}
	switch {
	case t.band != nil && newPass: // in the steady state, the cleanings of one pass count as one cycle
		t.band.cycles++
	case t.band == nil && r.regular.OK && r.cleanPartSettled(now):
		r.beginBand(now)
	}
}

// cleanPartSettled reports whether nearly all keys have been cleaned, and tombstones have begun to
// expire, since the traffic became regular.
func (r *runner) cleanPartSettled(now Millis) bool {
	l := r.sim.log
	e := l.cleaner.expected
	if e == nil || now < r.regular.From {
		return false // there is no model of the keys, or the traffic is not regular yet
	}
	if c := &l.cleaner.last; c.End < c.Limit && l.reasonToClean() != "" {
		return false // the dedupe buffer was full, and the pass continues with the rest of the backlog
	}
	if e.tombstones > 0 && now < intmath.Add(max(r.t.cleaner.First+1, r.regular.From), l.config.DeleteRetentionMs) {
		return false // tombstones accumulate until delete.retention.ms after their first cleaning
	}
	// After e.settle records, nearly all keys have been written. If every record is a tombstone, no key stays in the log anyway.
	return int64(l.cleaner.checkpoint) >= e.settle || e.tombstones == 1
}

// finishCleaner completes the cleaner's statistics at the end of the plan.
func (r *runner) finishCleaner(until Millis) {
	l := r.sim.log
	r.measureCleaner(until)
	if e := l.cleaner.expected; e != nil {
		r.t.cleaner.OldestTombstone = e.oldestTombstone
		if !l.gone { // the remaining tombstones have aged since the last cleaning
			r.t.cleaner.OldestTombstone = e.tombstoneAgeAt(l.cleaner.checkpoint, until)
		}
	}
}

// oldestCleaned returns when the oldest record of a log with a cleaner was appended, and the oldest
// in a file that waits for removal. A cleaning can leave empty segments.
func (l *log) oldestCleaned() (readable, deleted Millis) {
	readable, deleted = Never, Never
	for i := 0; i < l.segments.len() && readable == Never; i++ {
		if s := l.segments.at(i); !s.empty() {
			readable = s.firstAt
		}
	}
	for i := 0; i < l.deleted.len() && deleted == Never; i++ {
		if d := l.deleted.at(i); d.size > 0 {
			deleted = d.firstAt
		}
	}
	return readable, deleted
}
