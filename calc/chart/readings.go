package chart

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file lists the figures along the curves of an outlook, which the page shows under the pointer.

// reading is one moment of a chart. The page's readout decodes it from the attribute data-readings.
type reading struct {
	X                    float64 // in percent of the plot's width
	Y, WithoutY          float64 // in pixels
	Time, Level, Without string  // only Level is never empty
}

// axisMonth is a month of the time axis, whose twelfth ends the year.
const axisMonth = 365 * units.Day / 12

func (p *outlookPlot) readings() string {
	var all []reading
	step := readingStep(p.End)
	levels := map[units.Millis]units.Bytes{} // of the peaks, which may lie between two steps
	for _, m := range p.Marks {
		if m.Kind == Peak && 0 < m.At && m.At <= p.End {
			levels[m.At] = m.Level
		}
	}
	times := slices.Collect(maps.Keys(levels))
	for at := p.origin() % step; at <= p.End; at += step {
		times = append(times, at)
	}
	slices.Sort(times)
	for _, at := range slices.Compact(times) {
		x := p.pointOf(at, 0).x
		read := func(c curve) (level units.Bytes, y float64) {
			if c == nil || x > c[len(c)-1].x {
				return -1, 0
			}
			return units.Bytes(math.Round((1 - c.at(x)/field) * float64(p.high))), math.Round(p.place(point{x, c.at(x)}).y)
		}
		used, y := read(p.usage)
		without, withoutY := read(p.without)
		r := reading{X: math.Round(1000*x/field) / 10, Y: y, WithoutY: withoutY, Time: p.readingTime(at, step)}
		if level, isPeak := levels[at]; isPeak && used >= 0 {
			used, r.Time = level, p.readingTime(p.origin()+format.Nearest(at-p.origin()), 0)
		}
		if r.Level, r.Without = p.Read(at, used, without); used >= 0 && r.Level != "" {
			all = append(all, r)
		}
	}
	list, _ := json.Marshal(all) // all numbers are finite
	return string(list)
}

// readingStep returns a round time that divides an axis into few enough parts for a finger.
func readingStep(end units.Millis) units.Millis {
	const most, year = 26, 12 * axisMonth
	for _, step := range []units.Millis{
		units.Minute, 5 * units.Minute, 15 * units.Minute, units.Hour, 3 * units.Hour, 6 * units.Hour, 12 * units.Hour,
		units.Day, 2 * units.Day, 7 * units.Day, axisMonth, 3 * axisMonth,
	} {
		if end/step <= most {
			return step
		}
	}
	return year * (end/year/most + 1)
}

func (p *outlookPlot) readingTime(at, step units.Millis) string {
	switch {
	case p.StartsLate && at < p.LoadAt:
		return "Before the load"
	case p.StartsLate && at == p.LoadAt:
		return "Load starts"
	case p.StartsLate && !p.IsUndated:
		return fmt.Sprintf("%s after the start", format.Duration(at-p.LoadAt))
	case at == 0:
		return cmp.Or(p.StartName, "Today")
	case p.IsUndated:
		return ""
	case step >= axisMonth:
		return fmt.Sprintf("After %s", textfmt.Count(int64(at/axisMonth), "month", "months"))
	}
	return fmt.Sprintf("After %s", format.Duration(at))
}
