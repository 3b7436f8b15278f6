package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// Window is a time range. Both ends are included.
type Window struct{ From, To units.Millis }

// percent returns the position of a time as a percentage of the width.
func (w Window) percent(at units.Millis) float64 {
	if w.To <= w.From {
		return 0
	}
	return float64(at-w.From) / float64(w.To-w.From) * 100
}

// Focus selects the time range of the detailed plot.
type Focus uint8

// The focuses.
const (
	FocusPeak  Focus = iota // around the peak
	FocusFirst              // the first deletion
	FocusAll                // everything
	FocusOwn                // a range that the user chose
)

// WindowFor returns the window for a focus. ok is false if the focus does not exist, such as a first deletion
// that never happens.
func WindowFor(a *core.Answer, f Focus) (w Window, ok bool) {
	until := a.Timeline.Until()
	counts := a.Timeline.Counts()
	switch f {
	case FocusAll:
		return Window{0, until}, true
	case FocusFirst:
		if counts.FirstDeletion == units.Never {
			return Window{0, until}, false
		}
		return around(counts.FirstDeletion, cycle(a), until), true
	}
	if counts.Deletions == 0 && (counts.Cleanings == 0 || outcome.KeepsGrowing(a)) {
		return Window{0, until}, true // usage only grows
	}
	return around(a.Timeline.Peak().Allocated.At, cycle(a), until), true
}

// cycle returns a duration that spans a few rolls and deletions.
func cycle(a *core.Answer) units.Millis {
	until := a.Timeline.Until()
	counts := a.Timeline.Counts()
	span := until
	if counts.Rolls > 0 {
		span = 6 * until / units.Millis(counts.Rolls)
	}
	if n := counts.Deletions; n > 0 {
		between := (until - counts.FirstDeletion) / units.Millis(n)
		span = max(span, 5*between, 4*a.Scenario.Broker().RetentionCheckInterval, 5*a.Scenario.Log().FileDeleteDelayMs)
	}
	if n := counts.Cleanings; n > 0 {
		span = max(span, 4*until/units.Millis(n))
	}
	// Whole steps of the axis.
	step := timeStep(span, 4)
	return max(min((span+step-1)/step*step, until), 1)
}

// around returns a window that starts on a tick, about two fifths of its length before a time.
func around(at, span, until units.Millis) Window {
	if span >= until {
		return Window{0, until}
	}
	step := timeStep(span, 4)
	from := (at - span*2/5) / step * step
	from = max(0, min(from, until-span))
	return Window{from, from + span}
}

// Zoom scales the window around a fixed time. The result is at least one second long and ends by until.
func (w Window) Zoom(at units.Millis, times float64, until units.Millis) Window {
	span := units.Millis(float64(w.To-w.From) * times)
	span = max(min(span, until), min(units.Second, until), 1)
	share := 0.5
	if w.To > w.From {
		share = min(max(float64(at-w.From)/float64(w.To-w.From), 0), 1)
	}
	from := at - units.Millis(share*float64(span))
	return Window{from, from + span}.within(until)
}

// Move shifts the window by a fraction of its length.
func (w Window) Move(parts float64, until units.Millis) Window {
	by := units.Millis(parts * float64(w.To-w.From))
	return Window{w.From + by, w.To + by}.within(until)
}

// within moves and shortens the window so that it ends by until.
func (w Window) within(until units.Millis) Window {
	span := min(w.To-w.From, until)
	from := max(0, min(w.From, until-span))
	return Window{from, from + span}
}

// Middle returns the center of the window.
func (w Window) Middle() units.Millis { return w.From + (w.To-w.From)/2 }

// Around centers the window on a time.
func (w Window) Around(at, until units.Millis) Window {
	half := (w.To - w.From) / 2
	return Window{at - half, at - half + (w.To - w.From)}.within(until)
}

// At returns the time at a fraction of the window, from 0 to 1.
func (w Window) At(part float64) units.Millis {
	part = max(0, min(part, 1))
	return w.From + units.Millis(part*float64(w.To-w.From)+0.5)
}

// Step returns a round slider step of about a thousandth of the window.
func (w Window) Step() units.Millis { return max(timeStep(w.To-w.From, 2000), 1) }
