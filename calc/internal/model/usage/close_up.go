package usage

import "github.com/partsize/partsize/calc/units"

// This file decides when the intervals of a simulation are too long to date a full disk.

// UsualHorizon is the shortest horizon that is chosen automatically.
const UsualHorizon = 30 * units.Day

// CloseUp returns the horizon of a shorter simulation that dates a time more exactly, or 0 if none is needed. at is the start of an interval.
// Each interval adds up the peaks of all partitions, so a time can be some intervals too early.
func (a Axis) CloseUp(at units.Millis) units.Millis {
	const manyIntervals = 50
	switch {
	case a.Horizon > UsualHorizon && at < min(UsualHorizon, manyIntervals*a.Span): // so a longer horizon does not move an early date
		return UsualHorizon
	case at < 2*a.Span && a.Span > 10*units.Second: // it may be less than half of the real time
		return 2 * a.Span
	}
	return 0
}
