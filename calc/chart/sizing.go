package chart

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sizing"
)

// Sizing draws the disk usage of the fullest broker in a result's limiting case.
//
// Deprecated: Ask answer.Size, and draw its Plan.
func Sizing(r *sizing.Result) Chart {
	const top, height = 20.0, 220.0
	series := &r.Chart
	if len(series.Bytes) == 0 || series.Span <= 0 {
		return Chart{}
	}
	horizon := series.Span * calc.Millis(len(series.Bytes))
	peak, disk := slices.Max(series.Bytes), calc.Bytes(0)
	if r.DiskBytes != nil {
		disk = *r.DiskBytes
	}
	high := max(peak, disk, r.LimitBytes, 1)
	y := func(b calc.Bytes) float64 { return height * (1 - float64(b)/float64(high)) }

	var c canvas
	c.sizeAxis(sizeTicks(high, r.BinaryUnits, y), top)
	total := polyline(series.Bytes, y)
	closed := "V" + markup(height*10) + "H0Z"
	if series.FailureAt == nil {
		c.paths(top, height, path{"a-log", total + closed}, path{"l-now", total})
		c.legend.fill(true, "a-log", "Disk usage")
	} else {
		// The normal usage is capped, so that it never covers more than the total.
		normal := slices.Clone(series.Bytes)
		for i := range min(len(normal), len(series.Normal)) {
			normal[i] = min(normal[i], series.Normal[i])
		}
		c.paths(top, height, path{"a-more", total + closed}, path{"a-log", polyline(normal, y) + closed}, path{"l-now", total})
		c.vertical("check", percent(100*float64(*series.FailureAt)/float64(horizon)), top, top+height)
		c.legend.fill(true, "a-log", "Normal operation")
		c.legend.fill(true, "a-more", fmt.Sprintf("Replicas moved here after a failure at %s", report.Span(*series.FailureAt)))
	}
	if disk > 0 {
		c.horizontal("l-total", top+y(disk))
		size := r.Size(disk)
		if r.SolvedFor == sizing.Disk && r.Fits && r.StorageBytes == nil {
			size = r.Headline // which is rounded up
		}
		c.label(fmt.Sprintf("Full: %s", size), 100, 0, top+y(disk)-5, "end")
	}
	if r.LimitBytes > 0 && r.LimitBytes != disk {
		c.horizontal("limit", top+y(r.LimitBytes))
		c.label(fmt.Sprintf("Maximum usage: %s", r.Size(r.LimitBytes)), 0, 6, top+y(r.LimitBytes)-5, "")
	}
	c.timeAxis(timeTicks(horizon), top+height)
	return c.chart(top+height+timeAxisHeight, fmt.Sprintf("Disk usage of the fullest broker over %s. The peak is %s.", report.Span(horizon), r.Size(peak)))
}

// polyline returns path data for values of equal intervals, starting from an empty disk.
func polyline(values []calc.Bytes, y func(calc.Bytes) float64) string {
	var b strings.Builder
	b.WriteString("M0 " + markup(math.Round(10*y(0))))
	for i, v := range values {
		b.WriteString("L" + strconv.Itoa(10000*(i+1)/len(values)) + " " + markup(math.Round(10*y(v))))
	}
	return b.String()
}

// sizeTicks returns up to six ticks from zero to high, in decimal or binary units.
func sizeTicks(high calc.Bytes, binary bool, y func(calc.Bytes) float64) []report.Tick {
	family := format.Decimal
	if binary {
		family = format.Binary
	}
	largest := family.UnitFor(high)
	unit := float64(largest.Size)
	step := roundStep(float64(high) / unit / 5)
	ticks := []report.Tick{{At: y(0), Label: "0"}}
	for n := 1.0; n*step*unit <= float64(high); n++ {
		ticks = append(ticks, report.Tick{At: y(calc.Bytes(n * step * unit)), Label: markup(n*step) + "\u00a0" + largest.Name})
	}
	return ticks
}

// timeTicks returns up to seven ticks from zero to span, in whole minutes, hours or days.
func timeTicks(span calc.Millis) (ticks []report.Tick) {
	unit, name := calc.Day, "d"
	if span < 3*calc.Hour {
		unit, name = calc.Minute, "min"
	} else if span < 3*calc.Day {
		unit, name = calc.Hour, "h"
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
