package report

import (
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Cursor is a point in time on a chart.
type Cursor struct {
	X       float64 // percent of the window
	Y       float64 // pixels from the top of the detail plot, where the total is
	Clock   string
	Readout Words
}

// Gauge holds the values under a cursor.
type Gauge struct {
	usage     sim.Usage
	notCopied units.Bytes
	down      bool // remote storage is unavailable
}

// Gauge reads the log at a point in time.
func (l *Look) Gauge(at units.Millis) Gauge {
	sim := l.At(at)
	g := Gauge{usage: sim.Usage(), down: sim.RemoteIsDown()}
	g.notCopied = min(sim.NotCopied(), g.usage.Log)
	return g
}

// CursorOf positions a cursor on a chart.
func CursorOf(g Gauge, c *Chart, at units.Millis) (k Cursor) {
	s, size := sampleOf(at, g.usage), c.Detail.sizes().Text
	k.X, k.Y = c.Window.percent(at), c.Detail.y(s.total())
	k.Clock = Clock(at, clockUnit(c.Window))
	if g.usage.Dirty+g.usage.Clean > 0 {
		k.Readout.say(size(s.total()) + " on disk = clean " + size(g.usage.Clean) + " + dirty " + size(g.usage.Dirty) + " + indexes " + size(s.rest))
	} else {
		k.Readout.say(size(s.total()) + " on disk = log " + size(s.log) + " + indexes " + size(s.rest))
	}
	if s.wait > 0 {
		k.Readout.say(" + pending deletion " + size(s.wait))
	}
	return k
}

// y returns the vertical position of a size, clamped to the plot.
func (p *Plot) y(b units.Bytes) float64 {
	return max(0, min(p.scale.y(b), p.Height))
}
