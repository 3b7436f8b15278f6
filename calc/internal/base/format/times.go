package format

import (
	"fmt"

	"github.com/partsize/partsize/calc/units"
)

// This file writes the times of a forecast, which have one unit.

// unitOf returns the largest unit of which a time has at least two.
func unitOf(t units.Millis) (size units.Millis, name string) {
	switch {
	case t >= 2*units.Day:
		return units.Day, "d"
	case t >= 2*units.Hour:
		return units.Hour, "h"
	case t >= 2*units.Minute:
		return units.Minute, "min"
	}
	return units.Second, "s"
}

// RoundedDown formats a time in one unit, rounded down.
func RoundedDown(t units.Millis) string {
	unit, name := unitOf(t)
	return fmt.Sprintf("%d %s", t/unit, name)
}

// About formats a time to the nearest of the unit that [RoundedDown] uses.
func About(t units.Millis) string {
	unit, _ := unitOf(t)
	return RoundedDown(t + unit/2)
}

// RoundedUp formats a time in one unit, rounded up.
func RoundedUp(t units.Millis) string {
	unit, name := unitOf(t)
	return fmt.Sprintf("%d %s", t/unit+min(t%unit, 1), name)
}

// TimeRange rounds a range outward, such as "3 to 6 d".
func TimeRange(earliest, latest units.Millis) string {
	low, high := RoundedDown(earliest), RoundedUp(latest)
	lowUnit, _ := unitOf(earliest)
	highUnit, _ := unitOf(latest)
	switch {
	case low == high:
		return low
	case lowUnit == highUnit:
		return fmt.Sprintf("%d to %s", earliest/lowUnit, high) //text:yes
	}
	return fmt.Sprintf("%s to %s", low, high) //text:yes
}

// Nearest rounds a time to the nearest value that two units can show.
func Nearest(t units.Millis) units.Millis {
	for _, u := range [...]struct{ from, unit units.Millis }{
		{100 * units.Day, units.Day}, {units.Day, units.Hour}, {10 * units.Minute, units.Minute}, {10 * units.Second, units.Second},
	} {
		if t >= u.from && t < units.Never-u.unit {
			return (t + u.unit/2) / u.unit * u.unit
		}
	}
	return t
}
