package usage

import (
	"iter"

	"github.com/partsize/partsize/calc/units"
)

// RateBefore returns the throughput that is assumed before a series of times and rates: the average of its first day. The first
// entry alone may be a night or a peak. If that day has no traffic, the result is the first rate that follows.
func RateBefore(series iter.Seq2[units.Millis, units.Rate]) units.Rate {
	var average, rate units.Rate
	var from units.Millis
	until := func(end units.Millis) {
		if end > from {
			average = average.Plus(rate.Scaled(int64(end-from), int64(units.Day)))
		}
	}
	for at, next := range series {
		if at >= units.Day && (!average.Zero() || !rate.Zero()) {
			break
		}
		until(min(at, units.Day))
		from, rate = at, next
	}
	until(units.Day)
	if average.Zero() {
		return rate
	}
	return average
}
