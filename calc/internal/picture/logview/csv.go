package logview

import (
	"slices"

	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file writes the curves of a [History] as a table.

// CSV returns the sizes of both logs in a time range, in the columns of [report.CSV]. Its times count like those of the chart's axis.
func (s *Stage) CSV(w report.Window) []byte {
	intervals := s.intervals(w)
	var logs []report.CSVLog
	for i, l := range s.logs() {
		_, compacted := l.answer.Scenario.Compaction()
		log := report.CSVLog{Prefix: []string{"", "try_"}[i], Compacted: compacted, Tiered: l.Tiered(), Spans: l.spans(intervals)}
		for k := range log.Spans {
			log.Spans[k].From -= l.source.Now
			log.Spans[k].To -= l.source.Now
		}
		logs = append(logs, log)
	}
	return report.CSVOf(logs...)
}

// intervals divides a time range. If today's log has too many events to replay, they are no finer than its envelope.
func (s *Stage) intervals(w report.Window) (all []report.Window) {
	const most = 1000
	length := (w.To - w.From + most - 1) / most
	if first := s.Today.answer.Timeline.Envelope()[0]; !s.Today.canReplay(w.To - w.From) {
		length = first.To - first.From
	}
	for from := w.From; from < w.To; from = all[len(all)-1].To {
		all = append(all, report.Window{From: from, To: min((from/length+1)*length, w.To)})
	}
	return all
}

// spans returns the ranges of the sizes in consecutive intervals, until the simulation ends. Like [Log.usageCurve], it replays the log
// if that has few events.
func (l *Log) spans(intervals []report.Window) (spans []sim.Bucket) {
	t := l.answer.Timeline
	if len(intervals) == 0 {
		return nil
	}
	replays := l.canReplay(intervals[len(intervals)-1].To - intervals[0].From)
	simulation := l.seek(min(intervals[0].From, t.Until())).Clone()
	for _, w := range intervals {
		if w.From >= t.Until() || !l.alive() {
			break
		}
		var span sim.Bucket
		if replays {
			span = replayed(simulation, w.To)
		} else {
			span = enclosing(t.Envelope(), w)
		}
		span.From, span.To = w.From, w.To
		spans = append(spans, span)
	}
	return spans
}

// replayed advances a simulation to just before a time, and returns the ranges on the way.
func replayed(simulation *sim.Simulation, to units.Millis) sim.Bucket {
	span := spanOf(simulation.Usage())
	for next, more := simulation.Next(); more && next < to; next, more = simulation.Next() {
		for _, e := range simulation.StepBefore(to, false) {
			if e.Kind == sim.Cleaned {
				span.Cleanings++
			}
		}
		widen(&span, spanOf(simulation.Usage()))
	}
	return span
}

// enclosing returns the ranges of the spans of an envelope that overlap an interval. A cleaning counts where its span begins.
func enclosing(envelope []sim.Bucket, w report.Window) sim.Bucket {
	first := slices.IndexFunc(envelope, func(b sim.Bucket) bool { return b.To > w.From })
	if first < 0 {
		first = len(envelope) - 1
	}
	span := envelope[first]
	span.Cleanings = 0
	for _, b := range envelope[first:] {
		if b.From >= w.To {
			break
		}
		if widen(&span, b); b.From >= w.From {
			span.Cleanings += b.Cleanings
		}
	}
	return span
}

func rangesOf(b *sim.Bucket) []*sim.Range[units.Bytes] {
	return []*sim.Range[units.Bytes]{&b.Log, &b.Indexes, &b.Awaiting, &b.Apparent, &b.Allocated, &b.Remote, &b.Clean, &b.Dirty}
}

// spanOf returns the ranges of one moment.
func spanOf(u sim.Usage) (span sim.Bucket) {
	sizes := []units.Bytes{u.Log, u.Indexes, u.Awaiting, u.Apparent, u.Allocated, u.Remote, u.Clean, u.Dirty}
	for i, r := range rangesOf(&span) {
		r.Low, r.High = sizes[i], sizes[i]
	}
	return span
}

// widen makes the ranges of a span include those of another.
func widen(span *sim.Bucket, other sim.Bucket) {
	theirs := rangesOf(&other)
	for i, r := range rangesOf(span) {
		r.Low, r.High = min(r.Low, theirs[i].Low), max(r.High, theirs[i].High)
	}
}
