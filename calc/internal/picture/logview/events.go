package logview

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Event is a moment at which the row or its sentence changes.
type Event struct {
	At    units.Millis // or [units.Never]
	What  string
	Harms bool
}

// localEvents describes the events that are stops in a log that is not tiered.
var localEvents = map[sim.EventKind]string{
	sim.Roll: "The active segment rolls", sim.Replace: "The active segment rolls", sim.Delete: "Retention deletes a segment",
	sim.Remove: "Disk space is freed", sim.Cleaned: "The cleaner rewrites the log", sim.Stop: "The broker stops",
	sim.Start: "The broker starts", sim.TopicGone: "The topic is deleted", sim.DirGone: "Disk space is freed",
}

// upcoming is the first event of a kind after a time.
type upcoming struct {
	after units.Millis
	kind  sim.EventKind
	sim.Event
}

// nextEvent returns the first event of a kind after the time of a simulation. The kind 0 stands for all [localEvents].
func (l *Log) nextEvent(simulation *sim.Simulation, at units.Millis, kind sim.EventKind) sim.Event {
	if u := &l.event; u.kind == kind && u.after <= at && at < u.At {
		return u.Event
	}
	e := l.advance(simulation.Clone(), func(e sim.Event) bool {
		return e.At > at && (e.Kind == kind || kind == 0 && localEvents[e.Kind] != "")
	})
	if l.alive() {
		l.event = upcoming{at, kind, e}
	}
	return e
}

// Next returns the next event.
func (r *Row) Next() Event {
	l, w := r.log, &r.Wait
	var candidates []Event
	switch {
	case w.Reason == WithinSize:
		candidates = append(candidates, Event{At: w.Step, What: "A segment passes the limit"})
	case w.Reason == WithinTime, w.Reason == InFuture:
		candidates = append(candidates, Event{At: w.Step, What: "A segment expires"})
	case w.Reason == NotUploaded:
		candidates = append(candidates, Event{At: w.Until, What: "The local segment is deleted"})
	case w.Reason >= NothingUploaded && len(r.Remote.Files) == 0:
		candidates = append(candidates, Event{At: w.Until, What: "A segment is uploaded"})
	case w.Reason >= NothingUploaded && w.Reason != RestartAhead:
		candidates = append(candidates, Event{At: w.Until, What: "A remote segment is deleted"})
	}
	if l.Tiered() {
		candidates = append(candidates, l.remoteEvents()...)
	} else {
		e := l.nextEvent(l.seek(r.At), r.At, 0)
		candidates = append([]Event{{At: e.At, What: localEvents[e.Kind]}}, candidates...)
	}
	next := Event{At: units.Never}
	for _, e := range append(candidates, l.stops...) {
		if r.At < e.At && e.At < next.At && e.At <= l.answer.Timeline.Until() {
			next = e
		}
	}
	return next
}

// Coming describes an event that follows the row.
func (r *Row) Coming(e Event) report.Words {
	if e.At == units.Never {
		return svgtext.Marked("No more events in the simulated time")
	}
	return svgtext.Marked(fmt.Sprintf("%s in *%s*", e.What, r.in(e.At)))
}

// remoteEvents returns the events of a tiered log that do not depend on its oldest segment.
func (l *Log) remoteEvents() (all []Event) {
	danger := l.danger()
	outlived := false
	for i := range danger.Windows {
		w := &danger.Windows[i]
		if i == 0 || w.Lost != danger.Windows[i-1].Lost {
			all = append(all, Event{w.Lost, "Metadata is deleted", true})
		}
		if !outlived && isOrphaned(&danger, w, w.Deleted) {
			all = append(all, Event{w.Deleted, "An orphan outlives retention", true})
			outlived = true
		}
	}
	all = append(all, Event{danger.Restart, "All brokers restart", outlived})
	for _, o := range l.answer.Scenario.Outages() {
		all = append(all, Event{o.From, "Remote storage becomes unavailable", true}, Event{At: o.To, What: "Remote storage recovers"})
	}
	return slices.DeleteFunc(all, func(e Event) bool { return e.At > l.answer.Timeline.Until() })
}

// Step returns the time of the n-th event after at, or before it if n is negative. It stops at the ends of the simulation.
func (l *Log) Step(at units.Millis, n int) units.Millis {
	for ; n > 0; n-- {
		at = min(l.Row(at).Next().At, l.answer.Timeline.Until())
	}
	for ; n < 0; n++ {
		at = l.previous(at)
	}
	return at
}

// previous returns the time of the last event before at, or 0.
func (l *Log) previous(at units.Millis) (last units.Millis) {
	for back := units.Second; last == 0 && back/4 < at && l.alive(); back *= 4 {
		for next := l.Row(at - back).Next().At; next < at && l.alive(); next = l.Row(next).Next().At {
			last = next
		}
	}
	return last
}

// Span returns how much of the simulation is worth showing. With constant traffic, the rest repeats it.
func (l *Log) Span() units.Millis {
	t, s := l.answer.Timeline, l.answer.Scenario
	counts, until := t.Counts(), t.Until()
	band, steady := t.Band()
	span := until
	switch {
	case l.source.Stored && !s.HorizonGiven() && !s.Input().IsSet(conf.Steps) && counts.Cleanings == 0 && counts.FirstDeletion != units.Never:
		now := l.source.Now
		span = now + max(2*(counts.FirstDeletion-now), min(l.timeFor(l.peak()), until), 2*s.Broker().RetentionCheckInterval)
	case s.HorizonGiven() || !l.isEven() || l.Tiered() || len(s.Steps()) > 0 || present.Age(s.Input()) > 0:
	case counts.FirstDeletion != units.Never:
		span = 2 * (counts.FirstDeletion + max(s.Log().FileDeleteDelayMs, s.Broker().RetentionCheckInterval))
	case counts.Cleanings > 0 && steady:
		span = band.Since + 3*until/units.Millis(counts.Cleanings)
	}
	if !l.canReplay(span) {
		span = max(span, until/16) // the envelope of the whole run must have enough points in it
	}
	return max(min(span, until), 1)
}

// Opening returns now, or else a moment that shows why data stays.
func (l *Log) Opening() units.Millis {
	if l.source.Stored {
		return l.source.Now
	}
	return l.opening.get(l, true, func() units.Millis {
		if worst, ok := l.worstRestart(); ok {
			return worst
		}
		at := min(l.findOpening(), l.Span())
		for _, unit := range []units.Millis{units.Hour, units.Minute, units.Second} {
			if 20*unit <= min(at, l.segmentTime()) {
				return at / unit * unit
			}
		}
		return at
	})
}

// worstRestart returns the time for which the metadata check states its loss, unless the input names another moment.
func (l *Log) worstRestart() (at units.Millis, ok bool) {
	danger := l.danger()
	if len(danger.Windows) == 0 || danger.Chosen() || present.Age(l.answer.Scenario.Input()) > 0 {
		return 0, false
	}
	at = l.Metadata.Restart.At
	return at, at <= l.Span() && slices.ContainsFunc(danger.Windows, func(w core.Window) bool { return w.Lost <= at && at < w.Deleted })
}

func (l *Log) findOpening() units.Millis {
	s := l.answer.Scenario
	counts := l.answer.Timeline.Counts()
	span := l.Span()
	danger := l.danger()
	age := present.Age(s.Input())
	switch outages := s.Outages(); {
	case 0 < age && age < span: // as old as the compacted or tiered log that was entered
		return age
	case len(danger.Windows) > 0 && danger.Windows[0].Lost < danger.Restart && danger.Restart <= span:
		return danger.Restart - (danger.Restart-danger.Windows[0].Lost)/7
	case len(danger.Windows) > 0:
		first := danger.Windows[0]
		return first.Lost + (min(first.Deleted, span)-first.Lost)/2
	case l.Tiered() && len(outages) > 0 && outages[0].From < span:
		end := min(outages[0].To, span)
		return end - (end-outages[0].From)/10
	case l.Tiered():
		return span / 4 * 3

	case counts.FirstDeletion == units.Never && counts.Cleanings > 0:
		next := l.Row(span / 3 * 2).Wait.Until
		if last := l.seek(span / 3 * 2).LastCleaning().At; last < next && next <= span {
			return last + (next-last)/4*3
		}
		fallthrough
	case counts.FirstDeletion == units.Never:
		return span / 3 * 2
	}
	// Shortly before the first deletion, unless records expire while their segment is still active.
	row := l.Row(counts.FirstDeletion - 1)
	expires, life := row.At-max(row.Wait.Length-1, 0), l.segmentTime()
	if l.DailyCleanup {
		return expires + (row.At-expires)/2
	}
	if limit := row.Local.Limit; limit.Key != "" && !limit.BySize && life > 2*limit.Time {
		return expires - limit.Time - life/4
	}
	return max(expires-life/3, expires/2)
}

// segmentTime returns how long a segment is active on average.
func (l *Log) segmentTime() units.Millis {
	t := l.answer.Timeline
	if config := l.answer.Scenario.Log(); l.source.Stored { // the rolls of its past took no time
		return max(min(l.timeFor(config.SegmentBytes), config.MaxSegmentMs()), 1)
	}
	if rolls := t.Counts().Rolls; rolls > 0 {
		return max(min(t.Until()/units.Millis(rolls), new(l.answer.Scenario.Log()).MaxSegmentMs()), 1)
	}
	return max(t.Until(), 1)
}

// Pace returns how much simulated time to play per second after a row, up to the next event.
func (r *Row) Pace() units.Millis {
	const secondsPerSegment, secondsInAll, secondsPerWait, fewSegments = 6, 30, 2, 40
	l := r.log
	pace := max(l.segmentTime()/secondsPerSegment, (l.Span()-l.source.Now)/secondsInAll)
	if !l.Tiered() && l.answer.Timeline.Counts().Segments > fewSegments && r.At >= l.Opening() {
		pace = l.segmentTime() / secondsPerSegment
	}
	if r.Wait.Length > 0 {
		pace = min(pace, r.Wait.Length/secondsPerWait)
	}
	return max(pace, 1)
}
