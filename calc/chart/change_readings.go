package chart

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file lists the figures along the curves of a change, which the page shows under the pointer.

// reading is one moment of a chart. The page's readout decodes it from the attribute data-readings.
type reading struct {
	X                    float64 // in percent of the chart's width
	Y, WithoutY          float64 // in pixels
	Time, Level, Without string  // only Level is never empty
}

// axisMonth is a month of the time axis, whose twelfth ends the year.
const axisMonth = 365 * units.Day / 12

func (c *changeChart) writeReadings() {
	list, _ := json.Marshal(c.readings()) // all numbers are finite
	c.element("g", "data-readings", string(list))
}

func (c *changeChart) readings() (all []reading) {
	changed, unchanged, step := c.levelsOf(c.Changed), c.levelsOf(c.Unchanged), readingStep(c.end())
	for at := units.Millis(0); at <= c.end(); at += step {
		x, used, size := c.x(at), c.Today.Used, cmp.Or(c.Enlarged.Today, c.Today.Size)
		r := reading{X: math.Round(1000*x/c.width) / 10, Y: math.Round(c.changed.at(x)), Time: c.readingTime(at, step)}
		if at > 0 {
			used, size = changed(at), c.Size
		}
		if r.Level = format.OnDisk(c.units, used, size); size > 0 {
			r.Level = c.shareOfMost(used, size, at > 0 && c.Enlarged.Changed > 0) + ", " + r.Level
		}
		if at > 0 && c.isFullInTime(used, c.Size) && used > c.After {
			r.Level = "Full"
		}
		if at > 0 && c.hasOther() && x <= c.unchanged[len(c.unchanged)-1].x {
			r.WithoutY, r.Without = math.Round(c.unchanged.at(x)), withoutIt+": "+c.shareOfMost(unchanged(at), c.Today.Size, c.Enlarged.Today > 0)
			if c.isFullInTime(unchanged(at), c.Today.Size) {
				r.Without = "Without it: full"
			}
		}
		if at > 0 || !c.isNew {
			all = append(all, r)
		}
	}
	return all
}

// shareOfMost is [changeChart.shareOf] for a size that may be the maximum of autoscaling, which the disk need not have at that time.
func (c *changeChart) shareOfMost(used, size units.Bytes, isMaximum bool) string {
	if isMaximum {
		return fmt.Sprintf("%s of the maximum", format.Share(used, size))
	}
	return c.shareOf(used, size)
}

// isFullInTime reports whether a level is above the size of its disk beside a rise that never ends. No disk gets that far.
func (c *changeChart) isFullInTime(used, size units.Bytes) bool {
	return c.Rises && size > 0 && used > size
}

// levelsOf returns the usage along the peaks of a series. It has one scale, so the figures are the same at every width.
func (c *changeChart) levelsOf(series []units.Bytes) func(units.Millis) units.Bytes {
	const size = 400
	scale := &changeChart{Course: c.Course, high: c.high, intervals: c.intervals}
	scale.right, scale.bottom = size, size+changeTop
	peaks := scale.peaksOf(series)
	return func(at units.Millis) units.Bytes {
		return units.Bytes(math.Round((scale.bottom - peaks.at(scale.x(at))) / size * float64(c.high)))
	}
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

func (c *changeChart) readingTime(at, step units.Millis) string {
	switch {
	case at == 0:
		return "Today"
	case c.Undated:
		return ""
	case step >= axisMonth:
		return fmt.Sprintf("After %s", textfmt.Count(int64(at/axisMonth), "month", "months"))
	}
	return fmt.Sprintf("After %s", format.Duration(at))
}
