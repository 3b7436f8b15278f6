package report

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// LaneTableRow is one row of the tiered chart's data table.
type LaneTableRow struct{ Clock, Local, Alone, Remote, Dangling, Segments, What string }

// laneStop is a table row before orphaned data is added.
type laneStop struct {
	at    units.Millis
	what  string
	usage sim.Usage
	alone units.Bytes
}

// laneStops returns rows at equal intervals, at the peak, and at the start and end of each outage.
func laneStops(a *core.Answer, w Window, yield func() bool) (stops []laneStop, ok bool) {
	step := timeStep(w.To-w.From, 12)
	for at := (w.From + step - 1) / step * step; at <= w.To; at += step {
		stops = append(stops, laneStop{at: at})
	}
	stops = markedStops(stops, w, a.Timeline.Peak().Allocated.At, "local peak")
	outages := a.Scenario.Outages()
	for _, o := range outages[:min(len(outages), maxOutages)] {
		stops = markedStops(stops, w, o.From, "remote outage starts")
		stops = markedStops(stops, w, o.To, "remote outage ends")
	}
	sim := a.Timeline.At(w.From)
	steps := 0
	for i := range stops {
		s := &stops[i]
		for {
			next, more := sim.Next()
			if !more || next > s.at {
				break
			}
			if steps++; steps%stepsBetween == 0 && yield != nil && !yield() {
				return nil, false
			}
			sim.StepBefore(s.at+1, false)
		}
		s.usage = sim.Usage()
		s.alone = min(sim.NotCopied(), s.usage.Log)
	}
	return stops, true
}

// markedStops labels the stop at a time within the window, and adds it if necessary.
func markedStops(stops []laneStop, w Window, at units.Millis, what string) []laneStop {
	if at < w.From || at > w.To {
		return stops
	}
	i, found := slices.BinarySearchFunc(stops, at, func(s laneStop, at units.Millis) int { return cmp.Compare(s.at, at) })
	if !found {
		return slices.Insert(stops, i, laneStop{at: at, what: what})
	}
	if stops[i].what == "" {
		stops[i].what = what
	}
	return stops
}

// Table returns the chart as a data table.
func (p *LanePlay) Table(danger Danger) (rows []LaneTableRow) {
	unit, size := clockUnit(p.window), outcome.SizesOf(&p.answer).Text
	for i := range p.stops {
		s := &p.stops[i]
		local := sampleOf(s.at, s.usage)
		dangling, stays := danger.at(s.at)
		rows = append(rows, LaneTableRow{Clock(s.at, unit), size(local.total()), size(s.alone), size(s.usage.Remote + stays),
			size(dangling), Number(s.usage.Segments) + " / " + Number(s.usage.RemoteSegments), s.what})
	}
	return rows
}
