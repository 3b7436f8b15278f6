package logview

import (
	"fmt"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file continues today's log with a change, and finds the moment that shows its effect.

// try adds the log that the change makes of today's.
func (s *Stage) try(t, changed *Topic) {
	today := s.Today
	after := today.source.Comparable(changed.Simulated.Scenario)
	s.opening = today.Opening()
	isAtRisk := len(today.danger().Windows) > 0
	addsRisk := !isAtRisk && !today.source.Stored && len(report.DangerOf(changed.Metadata).Windows) > 0
	isScheduled := after.Input().IsSet(conf.Steps) || t.Simulated.Scenario.Input().IsSet(conf.Steps)
	at := s.opening
	keepsLosses := isAtRisk && after.Input().Value(conf.Steps) == t.Simulated.Scenario.Input().Value(conf.Steps)
	if isScheduled && !keepsLosses || addsRisk { // scheduled changes and the check of the metadata count from the start
		at = today.source.Now
	}
	// A later moment would hide the records that are deleted, or the segments that have lost their metadata.
	looksAhead := !isScheduled && !addsRisk && !isAtRisk && today.source.Outlook == present.Continues &&
		effect.OfRuns(t.Simulated, changed.Simulated).Loss != effect.Retained
	if looksAhead && !changed.Simulated.Scenario.HorizonGiven() {
		after = present.Lasting(after, intmath.Add(at-today.source.Now, changed.renewal()))
	}
	tried, at := today.source.Changed(after, t.planFor(after), at, today.alive)
	if !today.alive() {
		return
	}
	s.Try = newLog(tried, changed.Surroundings)
	s.ChangedAt, s.EffectAt = at, at
	s.Try.Yield, s.Try.units = today.Yield, today.units
	switch {
	case addsRisk:
		s.opening = s.Try.Opening()
		s.extendToday(t, s.Try.Span())
	case isAtRisk && at > 0:
		s.Try.inheritRisk(today, at)
	case looksAhead && (at > 0 || today.source.Stored):
		s.findEffect(t)
	}
	s.addStops()
}

// planFor returns the plan of a scenario, which continues the scanned log if there is one.
func (t *Topic) planFor(s core.Scenario) sim.Plan {
	if scanned := t.scanned(s); scanned != nil {
		return scanned.Plan
	}
	return s.Plan()
}

// renewal returns a time that suffices to delete or clean every segment of the topic, or 0.
func (t *Topic) renewal() units.Millis {
	timeline := t.Simulated.Timeline
	if cleanings := timeline.Counts().Cleanings; cleanings > 0 {
		return timeline.Until() / units.Millis(cleanings) * 3
	}
	return intmath.Add(t.Stay, t.Stay/4)
}

// findEffect sets EffectAt. Only a simulated log opens there, because a measured one is what the user has come to see.
func (s *Stage) findEffect(t *Topic) {
	at := s.Try.renewedAfter(s.ChangedAt)
	if at > s.Try.answer.Timeline.Until() {
		return
	}
	s.extendToday(t, s.endAfter(at))
	if at > s.Today.answer.Timeline.Until() || s.Today.seek(at).Usage() == s.Try.seek(at).Usage() {
		return
	}
	s.EffectAt = at
	if !s.Today.source.Stored {
		s.opening = at
	}
}

// endAfter returns the end of a time axis that shows a little of what follows the effect.
func (s *Stage) endAfter(effect units.Millis) units.Millis { return effect + (effect-s.ChangedAt)/6 }

// renewedAfter returns when the last file with the records of some time is gone, or [units.Never]. A cleaning replaces files too,
// and counts half-way to the next one.
func (l *Log) renewedAfter(at units.Millis) units.Millis {
	simulation := l.seek(at).Clone()
	config := simulation.Config()
	_, _, end, _ := simulation.Offsets()
	awaitsRemote := l.Tiered() && (config.RetentionMs >= 0 || config.RetentionBytes >= 0)
	isRenewed := func(s *sim.Simulation) bool {
		if start, _, _, _ := s.Offsets(); awaitsRemote {
			return start >= end
		}
		return s.Oldest() >= end || s.LastCleaning().End >= end
	}
	if nearer := l.answer.Timeline.Latest(func(s *sim.Simulation) bool { return !isRenewed(s) }); nearer.Now() > at {
		simulation = nearer
	}
	last := l.advance(simulation, func(sim.Event) bool { return isRenewed(simulation) })
	if config.Compact && last.At != units.Never {
		// Right after a cleaning, the log is at its smallest, and has no segment of the new size.
		next := l.advance(simulation, func(e sim.Event) bool { return e.Kind == sim.Cleaned && e.At > last.At })
		if next.At != units.Never {
			last.At += (next.At - last.At) / 2
		}
	}
	return intmath.Add(last.At, config.FileDeleteDelayMs)
}

// extendToday simulates today's log for as long as the changed one, if it ends before some time.
func (s *Stage) extendToday(t *Topic, until units.Millis) {
	short := s.Today
	if until <= short.answer.Timeline.Until() {
		return
	}
	longer := present.Lasting(short.answer.Scenario, s.Try.answer.Scenario.Horizon())
	source, _ := short.source.Changed(short.answer.Scenario, t.planFor(longer), short.source.Now, short.alive)
	if short.alive() {
		s.Today = newLog(source, short.Surroundings)
		s.Today.Yield = short.Yield
		s.Today.units = short.units
		s.Today.opening = short.opening
	}
}

// addStops adds the events of the changed log to today's.
func (s *Stage) addStops() {
	stops := []Event{{At: s.ChangedAt, What: "The change is made"}}
	if s.hasEffect() {
		stops = append(stops, Event{At: s.EffectAt, What: "Try shows its effect"})
	}
	simulation := s.Try.seek(s.ChangedAt).Clone()
	if deleted := s.Try.advance(simulation, func(e sim.Event) bool { return e.Kind == sim.Delete }); deleted.At != units.Never {
		s.freed = point{deleted.At + simulation.Config().FileDeleteDelayMs, 0}
		s.freed.bytes = s.Try.total(s.Try.seek(s.freed.at).Usage())
		if s.freed.bytes == s.Today.total(s.Today.seek(s.freed.at).Usage()) { // today's log has the same deletion, so it is no effect of Try
			s.freed = point{}
		} else {
			stops = append(stops, Event{At: deleted.At, What: "Try deletes its first segments"}, Event{At: s.freed.at, What: "Try frees disk space"})
		}
	}
	s.Today.stops = stops
}

func (s *Stage) hasEffect() bool { return s.EffectAt > s.ChangedAt }

// marksChange reports whether the change is a moment within the log's history, and neither its start nor now.
func (s *Stage) marksChange() bool { return s.ChangedAt > s.Today.source.Now }

// Opening returns the moment that is shown until the user chooses one.
func (s *Stage) Opening() units.Millis {
	if s.Try == nil {
		return s.Today.Opening()
	}
	return s.opening
}

// Playback returns how much time to play per second after a row of today, and until when. The way from the change to its effect does
// not wait at each event, because it may have thousands.
func (s *Stage) Playback(r *Row, next Event) (pace, until units.Millis) {
	const seconds = 8
	if r.At < s.ChangedAt || r.At >= s.EffectAt {
		return r.Pace(), next.At
	}
	pace = (s.EffectAt-s.ChangedAt)/seconds + 1
	return pace, min(r.At+pace, s.EffectAt)
}

// Ahead says what the change makes of a measured log, until a row has reached that. Otherwise it returns "".
func (s *Stage) Ahead(r *Row) string {
	if !s.Today.source.Stored || r.At >= s.EffectAt {
		return ""
	}
	count := s.renewed.get(s.Try, true, func() int64 { return s.Try.Row(s.EffectAt).Local.Count() })
	return fmt.Sprintf("%s in %s", segments(count), r.in(s.EffectAt))
}

// TryTotal says how much the changed log stores, and what its first deletion leaves.
func (s *Stage) TryTotal(r *Row) report.Words {
	total := r.Total()
	switch expired := r.Local.Bytes(Expired); {
	case s.ChangedAt <= r.At && r.At < s.freed.at && s.freed.bytes < r.log.total(r.Usage)/10*9:
		fall := "; falls to *%s* in %s"
		if r.log.Tiered() {
			fall = "; the local log falls to *%s* in %s"
		}
		return append(total, svgtext.Marked(fmt.Sprintf(fall, r.log.Size(s.freed.bytes), r.in(s.freed.at)))...)
	case s.marksChange() && r.Remote.Count(AtRisk) > 0:
		return append(total, svgtext.Marked(fmt.Sprintf("; *%s* still at risk", segments(r.Remote.Count(AtRisk))))...)
	case expired > 0 && r.log.source.Outlook == present.Unexplained:
		return append(total, svgtext.Marked(fmt.Sprintf("; *%s* may be deleted", r.log.Size(expired)))...)
	case expired > 0 && r.log.source.Outlook != present.Continues:
		return append(total, svgtext.Marked(fmt.Sprintf("; the next retention check leaves *%s*", r.log.Size(r.Usage.Log-expired)))...)
	}
	return total
}
