package usage

import (
	"iter"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file derives a throughput from the shape of a day.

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

// OffPeak returns the throughput of the other hours of a day that has some average, and a peak of some length. All three have
// the same unit. It is rounded up, and is 0 if the peak alone reaches the average.
func OffPeak(average, peak int64, length units.Millis) int64 {
	if length >= units.Day {
		return 0
	}
	return max(average-intmath.MulDiv(max(peak-average, 0), int64(length), int64(units.Day-length)), 0)
}
