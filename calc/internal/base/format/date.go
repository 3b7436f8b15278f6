package format

import "github.com/partsize/partsize/calc/units"

// Date formats the time until a disk passes its limit or is full, rounded down. No forecast knows the hour of a day that is over a month away.
func Date(t units.Millis) string {
	if t >= 30*units.Day {
		return RoundedDown(t)
	}
	return Duration(t)
}
