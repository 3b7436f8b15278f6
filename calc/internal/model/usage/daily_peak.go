package usage

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// OffPeak returns the throughput of the other hours of a day that has some average, and a peak of some length. All three have
// the same unit. It is rounded up, and is 0 if the peak alone reaches the average.
func OffPeak(average, peak int64, length units.Millis) int64 {
	if length >= units.Day {
		return 0
	}
	return max(average-intmath.MulDiv(max(peak-average, 0), int64(length), int64(units.Day-length)), 0)
}
