package report

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the threshold that decides the verdict on an instance's disk, and fits the plot to it.

// diskEvent is the highest threshold that a disk reaches, or else its lowest.
type diskEvent struct {
	line      int          // index in Disk.Lines
	at        units.Millis // or [units.Never]
	retention units.Millis // the longest within the simulation, or 0
	end       units.Millis // of the time axis
}

func eventOf(d *provider.Disk) diskEvent {
	e := diskEvent{at: units.Never, end: d.Until}
	if len(d.Lines) == 0 {
		return e
	}
	for i, l := range d.Lines {
		if at := reachedAt(d, l); at != units.Never {
			e.line, e.at = i, at
		}
	}
	for _, k := range d.Kept {
		if k.Configured <= d.Until {
			e.retention = max(e.retention, k.Configured)
		}
	}
	last := e.at
	if !d.Lines[e.line].Effect.Breach() { // the usage may rise further, so the axis includes its peak
		last = firstWith(d, d.Peak.Bytes-d.Peak.Bytes/50)
		if e.at != units.Never {
			last = max(last, e.at)
		} else { // two more daily cleanups show that it rises no further
			last = min(last, d.Until) + 2*units.Day
		}
	}
	last = min(max(last, e.retention, d.Until/100, 1), d.Until)
	e.end = min(last+last/10, d.Until)
	return e
}

// reachedAt returns when the service first acts on a threshold, or [units.Never].
func reachedAt(d *provider.Disk, l provider.Line) units.Millis {
	kinds := map[provider.Effect][]provider.Cleaning{provider.Lost: {provider.Forced, provider.Purge}, provider.Blocked: {provider.Protected}}[l.Effect]
	if i := slices.IndexFunc(d.Marks, func(m provider.Mark) bool { return slices.Contains(kinds, m.Kind) }); i >= 0 {
		return d.Marks[i].At
	}
	if kinds == nil || slices.ContainsFunc(kinds, func(kind provider.Cleaning) bool { return d.Counts[kind] > 0 }) { // the marks may be cut
		return firstWith(d, l.Bytes)
	}
	return units.Never
}

// firstWith returns about when a disk first has some usage, or [units.Never].
func firstWith(d *provider.Disk, used units.Bytes) units.Millis {
	for _, s := range d.Spans {
		if s.Used.High >= used {
			rise := float64(max(used-s.Used.Low, 0)) / float64(max(s.Used.High-s.Used.Low, 1))
			return s.From + units.Millis(rise*float64(s.To-s.From))
		}
	}
	return units.Never
}

// showEvent makes the disk size the top of the plot, and marks the event.
func (p *LevelPlot) showEvent(d *provider.Disk, e diskEvent, usage []Swing) {
	w, l := p.Window, d.Lines[e.line]
	p.scale, p.Sizes, p.Times = scale{high: d.Size, height: p.Height}, nil, ticksFrom("Start", w)
	p.placeLevels(p.scale)
	pointAt := func(at units.Millis, used units.Bytes) point {
		return point{px(w.X(at)), py(p.scale.y(min(used, d.Size)))}
	}
	curve := []point{pointAt(0, usage[0].Low)}
	for _, s := range usage {
		if s.From < e.at && e.at < s.To {
			curve = append(curve, pointAt(e.at, l.Bytes))
		}
		curve = append(curve, pointAt(s.To, s.High))
	}
	p.Total, p.Least, p.Swing = line(curve), area(curve, floor(curve, py(p.Height))), ""

	p.Full = fmt.Sprintf("Full: %s", format.Disk(p.sizes().Units, d.Size))
	name := fmt.Sprintf("%d%s%%: %s", l.Percent, space, shortAction(l, e.line))
	p.Deciding = &Level{Bytes: l.Bytes, Name: name, Says: l.Action, Breach: l.Effect.Breach(), Y: p.scale.y(l.Bytes)}
	if e.retention > 0 {
		p.Retention = &Tick{At: w.X(e.retention), Label: "Retention time"}
		if slices.ContainsFunc(d.Kept, func(k provider.Kept) bool { return k.Configured != e.retention }) {
			p.Retention.Label = fmt.Sprintf("Retention of %s", Span(e.retention))
		}
	}
	if e.at == units.Never {
		p.Summary = fmt.Sprintf("Usage peaks at %s, and stays below all thresholds of the service.", p.sizes().Text(d.Peak.Bytes))
		return
	}
	when := e.at
	if when >= 10*units.Hour {
		when -= when % units.Hour
	}
	p.Reached = &Tick{At: w.X(e.at), Label: fmt.Sprintf("From %s", Span(when))}
	p.Summary = fmt.Sprintf("Usage reaches %d%s%% after %s. Then %s.", l.Percent, space, Span(when), l.Action)
}

// shortAction says what the threshold with an index means, in so few words that they fit on a phone.
func shortAction(l provider.Line, index int) string {
	switch {
	case l.Effect == provider.Blocked:
		return "blocks writes"
	case l.Effect == provider.Lost:
		return "deletes unexpired records"
	case index > 0:
		return "deletes expired records"
	}
	return "recommended maximum"
}
