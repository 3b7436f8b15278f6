package report

import (
	"math"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

// Tick is a tick mark on an axis.
type Tick struct {
	At    float64 // percent of the width, or pixels from the top
	Label string  // may be empty
	Minor bool    // the label may be hidden when space is tight
}

// scale maps bytes to pixels from the top.
type scale struct {
	low, high units.Bytes // of the axis
	height    float64     // pixels
}

func (s scale) y(b units.Bytes) float64 {
	if s.high <= s.low {
		return s.height
	}
	return s.height - float64(b-s.low)/float64(s.high-s.low)*s.height
}

// sizeScale returns an axis from low to high with about the given number of ticks. The axis starts at 0
// unless all values are near the top, where the curve would look flat; broken is then true.
func sizeScale(sizeUnits format.Units, low, high units.Bytes, height float64, ticks int) (s scale, marks []Tick, broken bool) {
	high = max(high, 1)
	broken = float64(low) > 0.7*float64(high)
	if !broken {
		low = 0
	}
	span := max(high-low, 1)
	stepIn := func(unit format.Unit) float64 {
		return roundStep(float64(span) / float64(ticks) / float64(unit.Size))
	}
	unit := sizeUnits.UnitFor(high)
	for unit.Size > 1 && stepIn(unit) < 0.01 {
		unit = sizeUnits.UnitFor(unit.Size - 1)
	}
	step, size := stepIn(unit), float64(unit.Size)
	if unit.Size == 1 {
		step = math.Max(step, 1)
	}
	first := math.Floor(float64(low) / size / step)
	last := math.Ceil(float64(high) / size / step)
	if float64(high)/size/step > last-0.01 {
		last++ // room above the line
	}
	if broken && float64(low)/size/step < first+0.1 && first > 0 {
		first--
	}
	s = scale{low: units.Bytes(first * step * size), high: units.Bytes(last * step * size), height: height}
	places := 0
	for p := step; p < 0.999 && places < 6; places++ {
		p *= 10
	}
	for i := first; i <= last; i++ {
		b := units.Bytes(i * step * size)
		label := unit.Number(b, places)
		if b == 0 {
			label = "0"
		}
		if i == last {
			label += space + unit.Name
		}
		marks = append(marks, Tick{At: s.y(b), Label: label})
	}
	return s, marks, broken
}

// timeSteps are the possible intervals between the ticks of a time axis.
var timeSteps = []units.Millis{
	1, 2, 5, 10, 20, 50, 100, 200, 500,
	units.Second, 2 * units.Second, 5 * units.Second, 10 * units.Second, 15 * units.Second, 30 * units.Second,
	units.Minute, 2 * units.Minute, 5 * units.Minute, 10 * units.Minute, 15 * units.Minute, 30 * units.Minute,
	units.Hour, 2 * units.Hour, 3 * units.Hour, 6 * units.Hour, 12 * units.Hour,
	units.Day, 2 * units.Day, 5 * units.Day, 7 * units.Day, 14 * units.Day, 28 * units.Day, 56 * units.Day, 91 * units.Day,
	182 * units.Day, 364 * units.Day, 2 * 364 * units.Day, 5 * 364 * units.Day, 10 * 364 * units.Day, 20 * 364 * units.Day,
}

// timeStep returns the smallest round step that divides span into at most the given number of parts.
func timeStep(span units.Millis, parts int64) units.Millis {
	for _, step := range timeSteps {
		if int64(span/step) <= parts {
			return step
		}
	}
	return timeSteps[len(timeSteps)-1]
}

// timeTicks returns the ticks of a window. A label omits the day if the previous label has it.
func timeTicks(w Window, parts int64) (ticks []Tick) {
	step := timeStep(w.To-w.From, parts)
	first := (w.From + step - 1) / step * step
	day := units.Millis(-1)
	for i, at := 0, first; at <= w.To; i, at = i+1, at+step {
		t := Tick{At: w.percent(at), Minor: i%2 == 1}
		switch d := at / units.Day; {
		case at == 0:
			t.Label, day = "0", 0
		case step >= units.Day:
			t.Label = strconv.FormatInt(int64(d), 10) + space + "d"
		case d != day:
			day = d
			t.Label, t.Minor = axisClock(at, step), false
		default:
			t.Label = axisClock(at%units.Day, step)
		}
		ticks = append(ticks, t)
	}
	return ticks
}

// axisClock formats a time compactly for an axis, such as "3 h 05" or "27 d 3 h".
func axisClock(at, step units.Millis) string {
	if step >= units.Hour || at%units.Hour == 0 && at >= units.Hour {
		return clock(at, units.Hour, true)
	}
	if at >= units.Hour && step >= units.Minute {
		text := Clock(at-at%units.Hour, units.Hour)
		m := int64(at % units.Hour / units.Minute)
		if m < 10 {
			return text + space + "0" + strconv.FormatInt(m, 10)
		}
		return text + space + strconv.FormatInt(m, 10)
	}
	unit := units.Second
	switch {
	case step < units.Second:
		unit = 1
	case step >= units.Minute:
		unit = units.Minute
	}
	return clock(at, unit, true)
}

// roundStep returns the smallest of 1, 2 and 5 times a power of ten that is about want or more.
func roundStep(want float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(want)))
	for _, factor := range [...]float64{1, 2, 5} {
		if factor*power >= want*0.999 {
			return factor * power
		}
	}
	return 10 * power
}
