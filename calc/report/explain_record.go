package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Record is the life cycle of one record. Times after the horizon are [units.Never].
type Record struct {
	Offset     units.Offset
	Appended   units.Millis
	Base       units.Offset // base offset of the record's segment
	Closed     units.Millis // when the segment rolls
	ClosedBy   sim.Reason
	Past       units.Millis // when the segment becomes eligible for deletion
	Deleted    Phased       // when a retention check deletes the segment
	DeletedBy  sim.Reason
	Unreadable Phased      // when consumers can no longer read the record
	Back       Phased      // when the segment's files are deleted
	Freed      units.Bytes // disk space freed at Back, including other files deleted at the same time
}

// Phased is a simulated time with its earliest and latest value for any retention check timing. Operators
// know how often a broker checks, but not when. Bounds is false if the timing affects more than this one
// event, so that no range can be given.
type Phased struct {
	At          units.Millis
	Early, Late units.Millis
	Bounds      bool
}

// fixed returns a time that does not depend on retention check timing.
func fixed(at units.Millis) Phased { return Phased{at, at, at, true} }

// until caps all three times.
func (p Phased) until(at units.Millis) Phased {
	return Phased{min(p.At, at), min(p.Early, at), min(p.Late, at), p.Bounds}
}

// later delays all three times.
func (p Phased) later(by units.Millis) Phased {
	return Phased{later(p.At, by), later(p.Early, by), later(p.Late, by), p.Bounds}
}

// later adds two times, saturating at Never.
func later(a, b units.Millis) units.Millis { return intmath.Add(a, b) }

// RecordOf traces the record at an offset. yield may be nil; it is called periodically. ok is false if yield
// returns false or the record is not written within the horizon.
func RecordOf(a *core.Answer, look *Look, o units.Offset, yield func() bool) (r Record, ok bool) {
	t := a.Timeline
	at, sim, ok := sim.AppendedAt(look.latest(func(s *sim.Simulation) bool { return outcome.LogEnd(s) <= o }), o, t.Until(), yield)
	if !ok {
		return r, false
	}
	r = Record{Offset: o, Appended: at, Closed: units.Never, Past: units.Never, Deleted: fixed(units.Never)}
	found := false
	for _, l := range sim.Lives() {
		if !l.Deleted && l.Base <= o {
			r.Base, found = l.Base, true
			if r.Closed = units.Never; !l.Active {
				r.Closed = at
			}
		}
	}
	if !found {
		return r, false // the topic has been deleted
	}
	p := newRecordTracker(a, look, &r, yield)
	ok = p.close(sim) && p.delete(sim) && p.bound()
	return r, ok
}

// recordTracker follows a record through the simulation.
type recordTracker struct {
	a     *core.Answer
	look  *Look
	yield func() bool
	until units.Millis
	topic units.Millis // when the topic is deleted
	r     *Record
	start units.Millis // when the log start offset passes the record
	gone  units.Millis // when the files are gone
	base  units.Offset // of the segment that now contains the record; cleanings merge segments
	dir   bool         // the files are deleted with the topic's directory
	delay units.Millis // file.delete.delay.ms when the segment was deleted
	ended bool         // yield canceled the search, so the results are incomplete
}

func newRecordTracker(a *core.Answer, look *Look, r *Record, yield func() bool) *recordTracker {
	p := &recordTracker{a: a, look: look, yield: yield, until: a.Timeline.Until(), topic: units.Never, r: r, base: r.Base, delay: a.Scenario.Log().FileDeleteDelayMs}
	if gone, is := a.Scenario.TopicDeleted(); is {
		p.topic = gone
	}
	return p
}

// each steps the simulation and passes each step's events to a callback until the callback returns false. It
// returns false if yield cancels.
func (p *recordTracker) each(sim *sim.Simulation, happens func(before sim.Usage, events []sim.Event) (more bool)) bool {
	for steps := 1; ; steps++ {
		next, ok := sim.Next()
		if !ok || next > p.until {
			return true
		}
		if steps%64 == 0 && p.yield != nil && !p.yield() {
			return false
		}
		before := sim.Usage()
		if !happens(before, sim.StepBefore(p.until+1, true)) {
			return true
		}
	}
}

// close finds when the segment rolls.
func (p *recordTracker) close(simulation *sim.Simulation) bool {
	r := p.r
	if r.Closed != units.Never {
		return true
	}
	return p.each(simulation.Clone(), func(_ sim.Usage, events []sim.Event) bool {
		for _, e := range events {
			switch e.Kind {
			case sim.Roll, sim.Replace:
				if e.Base > r.Offset {
					r.Closed, r.ClosedBy = e.At, e.Reason
					return false
				}
			case sim.TopicGone:
				return false
			}
		}
		return true
	})
}

// delete finds when the record cannot be read any more, when its segment is deleted, and when its files are gone.
func (p *recordTracker) delete(simulation *sim.Simulation) bool {
	r := p.r
	p.start, p.gone = units.Never, units.Never
	there := func(s *sim.Simulation) bool {
		start, local, end, _ := s.Offsets()
		return s.Now() < p.topic && end > r.Offset && start <= r.Offset && local <= r.Offset
	}
	near := simulation.Clone()
	if s := p.look.latest(func(s *sim.Simulation) bool { return s.Now() <= simulation.Now() || there(s) }); s.Now() > simulation.Now() {
		near = s
	}
	follow := func() {
		if l, ok := near.SegmentOf(r.Offset); ok && r.Deleted.At == units.Never {
			p.base = l.Base
		}
	}
	if _, compacted := p.a.Scenario.Compaction(); compacted {
		follow()
	}
	return p.each(near, func(before sim.Usage, events []sim.Event) bool {
		for _, e := range events {
			switch {
			case e.Kind == sim.Cleaned:
				follow()
			case e.Reason == sim.ByCleaning:
			case e.Kind == sim.Delete && e.Base == p.base && r.Deleted.At == units.Never:
				r.Deleted, r.DeletedBy = fixed(e.At), e.Reason
				p.delay = near.Config().FileDeleteDelayMs
			case e.Kind == sim.Remove && e.Base == p.base && r.Deleted.At != units.Never && p.gone == units.Never, e.Kind == sim.DirGone:
				p.gone = min(p.gone, e.At)
				if p.dir = e.Kind == sim.DirGone; p.dir {
					r.Freed = before.Allocated
				} else {
					after := near.Usage()
					r.Freed = removed(&before, &after)
				}
			}
		}
		if start, _, _, _ := near.Offsets(); start > r.Offset {
			p.start = min(p.start, near.Now())
		}
		return p.gone == units.Never || p.start == units.Never && p.topic == units.Never
	})
}

// bound finds when the segment becomes eligible for deletion, and from that the range of deletion times.
func (p *recordTracker) bound() bool {
	r := p.r
	every := p.a.Scenario.Broker().RetentionCheckInterval
	if _, compacted := p.a.Scenario.Compaction(); compacted || p.a.Scenario.Log().RemoteStorage || p.a.Timeline.Counts().RollsBy.Of(sim.ByRetention) > 0 {
		// The log cleaner has its own schedule, uploads precede deletions, and a check that rolls segments would cut them
		// at other offsets if it ran at another time.
		r.Deleted.Bounds = false
	} else if last := min(r.Deleted.At, p.topic, p.until); r.Closed < last {
		past, ok := p.past(max(r.Closed, r.Appended)+1, last, every)
		if !ok {
			return false
		}
		if r.Past = past; past != units.Never {
			r.Deleted.Early, r.Deleted.Late = past, p.latest(past, every)
			r.Deleted.Bounds = p.steady(past, r.Deleted.Late)
		}
	}
	r.Back = r.Deleted.later(p.delay)
	r.Back.At = p.gone
	if p.gone < later(r.Deleted.At, p.delay) && !p.dir {
		r.Back.Bounds = false // a broker start or a rename removed the files early
	}
	if r.Back.Bounds = r.Back.Bounds && p.quiet(r.Deleted.Early, r.Back.Late); p.dir {
		r.Back = r.Back.until(p.gone)
	}
	r.Unreadable = r.Deleted
	if p.a.Scenario.Log().RemoteStorage {
		r.Unreadable = Phased{units.Never, units.Never, units.Never, false}
	}
	if p.start < r.Unreadable.At {
		r.Unreadable = r.Unreadable.until(p.start) // by delete-records, or by remote retention
	}
	r.Unreadable = r.Unreadable.until(p.topic)
	return !p.ended
}

// latest returns the latest time at which a check deletes a segment that is eligible since past. A restart
// resets the schedule of checks.
func (p *recordTracker) latest(past, every units.Millis) units.Millis {
	late := later(past, every-1)
	for _, step := range p.a.Scenario.Steps() {
		if restart, ok := step.Do.(sim.Restart); ok && step.At <= late {
			if up := later(step.At, restart.Down); up > past {
				late = max(late, later(up, every-1))
			}
		}
	}
	if at := p.r.Deleted.At; at != units.Never {
		late = max(late, at)
	}
	return late
}

// state returns the log just before a time, or an earlier state if the search was canceled.
func (p *recordTracker) state(at units.Millis) *sim.Simulation {
	s := p.look.latest(func(s *sim.Simulation) bool { return s.Now() < at })
	from := min(s.Now(), at-2) // events of that millisecond may be pending
	p.ended = p.ended || p.a.Timeline.PlayOn(s, from, at-1, p.yield) < at-1
	return s
}

// deletes reports whether a check at the given time would delete the segment.
func (p *recordTracker) deletes(s *sim.Simulation, at units.Millis) bool {
	return s.CheckAt(at) > p.r.Base
}

// past returns the first time in [first, last] at which a check would delete the segment, or Never. It
// assumes that an eligible segment stays eligible, and searches backwards from last.
func (p *recordTracker) past(first, last, every units.Millis) (at units.Millis, ok bool) {
	if first > last || !p.deletes(p.state(last), last) {
		return units.Never, true
	}
	back := every
	low := max(first, last-min(back, last))
	s := p.state(low)
	for p.deletes(s, low) {
		if low == first {
			return first, true
		}
		last, back = low, later(back, back)
		low = max(first, last-min(back, last))
		if s = p.state(low); p.yield != nil && !p.yield() {
			return units.Never, false
		}
	}
	life, _ := s.LifeOf(p.r.Base)
	expires := later(life.Newest, max(s.Config().RetentionMs, 0))
	for low+1 < last {
		if p.yield != nil && !p.yield() {
			return units.Never, false
		}
		middle := low + (last-low)/2
		if low <= expires && expires < last { // usually the answer is the next millisecond, which two tries then confirm
			middle = max(expires, low+1)
		}
		if m := s.Played(middle - 1); p.deletes(m, middle) {
			last = middle
		} else {
			low, s = middle, m
		}
	}
	return last, true
}

// changes calls yes for each scheduled change that affects retention checks. more is true for changes that
// can only delete more.
func (p *recordTracker) changes(yes func(at units.Millis, more bool) bool) bool {
	for _, step := range p.a.Scenario.Steps() {
		switch do := step.Do.(type) {
		case sim.Append, sim.CopyEvery, sim.CopiedTo:
		case sim.Restart:
			if !yes(step.At, false) || !yes(later(step.At, do.Down), false) {
				return false
			}
		case sim.DeleteRecords, sim.DeleteTopic:
			if !yes(step.At, true) {
				return false
			}
		default:
			if !yes(step.At, false) {
				return false
			}
		}
	}
	return true
}

// steady reports whether scheduled changes leave the result intact: no check before past deletes the segment,
// and every later check does.
func (p *recordTracker) steady(past, late units.Millis) bool {
	return p.changes(func(at units.Millis, more bool) bool {
		switch {
		case at <= p.r.Closed || at > min(late, p.until):
			return true
		case at <= past:
			return !p.deletes(p.state(at), at)
		}
		return more || at < p.r.Deleted.At && p.deletes(p.state(at+1), at+1)
	})
}

// quiet reports whether no change is scheduled between two times.
func (p *recordTracker) quiet(from, to units.Millis) bool {
	return p.changes(func(at units.Millis, _ bool) bool { return at < from || at > to })
}
