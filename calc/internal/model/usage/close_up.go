package usage

import "github.com/partsize/partsize/calc/units"

// This file decides when the intervals of a simulation are too long to date a full disk.

// NeedsCloseUp reports whether a time, which is the start of an interval, may be less than half of the real one. Intervals of a few seconds
// are short enough for any time.
func NeedsCloseUp(at, span units.Millis) bool { return at < CloseUpOf(span) && span > 10*units.Second }

// CloseUpOf returns the horizon of a simulation that finds such a time.
func CloseUpOf(span units.Millis) units.Millis { return 2 * span }
