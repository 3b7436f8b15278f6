package chart

import (
	"math"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// polyline returns path data for values of equal intervals, starting from an empty disk.
func polyline(values []units.Bytes, y func(units.Bytes) float64) string {
	var b strings.Builder
	b.WriteString("M0 " + markup(math.Round(10*y(0))))
	for i, v := range values {
		b.WriteString("L" + strconv.Itoa(10000*(i+1)/len(values)) + " " + markup(math.Round(10*y(v))))
	}
	return b.String()
}

// sizeTicks returns up to six ticks from zero to high, in decimal or binary units.
func sizeTicks(high units.Bytes, binary bool, y func(units.Bytes) float64) []report.Tick {
	family := format.Decimal
	if binary {
		family = format.Binary
	}
	largest := family.UnitFor(high)
	unit := float64(largest.Size)
	step := roundStep(float64(high) / unit / 5)
	ticks := []report.Tick{{At: y(0), Label: "0"}}
	for n := 1.0; n*step*unit <= float64(high); n++ {
		ticks = append(ticks, report.Tick{At: y(units.Bytes(n * step * unit)), Label: markup(n*step) + "\u00a0" + largest.Name})
	}
	return ticks
}

// timeTicks returns up to seven ticks from zero to span, in whole minutes, hours or days.
func timeTicks(span units.Millis) (ticks []report.Tick) {
	unit, name := units.Day, "d"
	if span < 3*units.Hour {
		unit, name = units.Minute, "min"
	} else if span < 3*units.Day {
		unit, name = units.Hour, "h"
	}
	step := max(roundStep(float64(span)/float64(unit)/6), 1)
	ticks = []report.Tick{{Label: "0"}}
	for n := step; n*float64(unit) <= float64(span); n += step {
		ticks = append(ticks, report.Tick{At: 100 * n * float64(unit) / float64(span), Label: markup(n) + "\u00a0" + name})
	}
	return ticks
}

// roundStep returns the smallest of 1, 2 and 5 times a power of ten that is at least want.
func roundStep(want float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(want)))
	for _, factor := range [...]float64{1, 2, 5} {
		if factor*power >= want {
			return factor * power
		}
	}
	return 10 * power
}
