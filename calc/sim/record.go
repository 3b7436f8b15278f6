package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// Latest returns a copy of the latest checkpoint for which a condition holds. The condition must
// hold at the start, and must stay false once it is false.
func (t *Timeline) Latest(holds func(*Simulation) bool) *Simulation {
	best := t.checkpoints[0]
	for _, c := range t.checkpoints[1:] {
		if !holds(c) {
			break
		}
		best = c
	}
	return best.Clone()
}

// Checkpoint returns the time of the last checkpoint at or before a time.
func (t *Timeline) Checkpoint(at Millis) (from Millis) {
	for _, c := range t.checkpoints {
		if c.Now() <= at {
			from = c.Now()
		}
	}
	return from
}

// LogEnd returns the log end offset at the end of the plan.
func (t *Timeline) LogEnd() Offset { return t.logEnd }

// AppendedAt returns when the record with an offset is appended, and the state just after that
// millisecond. It searches from s up to a time, without changing s. ok is false if the record is
// already in the log, is not appended by then, or if yield returns false. yield is called now and
// then, and may be nil.
func AppendedAt(s *Simulation, o Offset, until Millis, yield func() bool) (at Millis, after *Simulation, ok bool) {
	if o < s.log.logEnd {
		return Never, nil, false
	}
	// A step makes many appends, so stepping only finds the range (low, high] in which the record is appended.
	low, high := Never, Never
	scout := s.Clone()
	for steps := 1; high == Never; steps++ {
		next, more := scout.Next()
		if !more || next > until || cancels(yield, steps) {
			return Never, nil, false // the plan or the search ends before the append, or the caller cancels
		}
		scout.StepBefore(intmath.Add(until, 1), true)
		if scout.log.logEnd > o {
			low, high = next-1, scout.Now()
		}
	}

	// Bisect that range. before is always the state just after low.
	before := s.Played(low)
	for low+1 < high {
		middle := low + (high-low)/2
		if played := before.Played(middle); played.log.logEnd > o {
			high = middle
		} else {
			low, before = middle, played
		}
	}
	return high, before.Played(high), true
}

// cancels calls yield, which may be nil, after every yieldSteps steps of a search, and reports whether it returned false.
func cancels(yield func() bool, steps int) bool {
	const yieldSteps = 64
	return steps%yieldSteps == 0 && yield != nil && !yield()
}

// Played returns a copy that is advanced to just after a millisecond.
func (s *Simulation) Played(at Millis) *Simulation {
	c := s.Clone()
	for {
		next, ok := c.Next()
		if !ok || next > at {
			return c
		}
		c.StepBefore(intmath.Add(at, 1), false)
	}
}

// CheckAt returns the offset at which the local log would begin if retention were applied at a
// later time, and nothing else happened until then. It does not change s.
func (s *Simulation) CheckAt(at Millis) (start Offset) {
	if s.log.gone || s.log.segments.len() == 0 {
		return s.log.localStart // the topic is deleted, so no check runs
	}
	l := s.log.clone()
	l.now = max(l.now, at)
	if l.cleaner != nil {
		l.deleteOldSegments() // the cleaner applies retention to a compacted log
	} else {
		l.retain()
	}
	return l.segments.at(0).base
}

// Configure changes the log's settings at a time, like a [Configure] step of the plan. Later
// Configure steps of the plan overwrite the change.
func (s *Simulation) Configure(at Millis, c LogConfig) {
	s.log.now = max(s.log.now, at)
	s.configure(c)
	s.known = false
	if cleaner := s.log.cleaner; cleaner != nil {
		cleaner.passed = s.log.now // a pass precedes the steps of its millisecond, so the next pass is a later one
	}
	// Checks that were skipped may have something to do under the new settings.
	// Move the next check back by whole periods, to the first one after now, but not before the broker's first check.
	t := &s.tasks.retention
	if n := (t.at - max(s.log.now+1, s.tasks.began)) / t.period; n > 0 && t.at != Never {
		t.at -= n * t.period
		t.armed = t.at - t.period
	}
}
