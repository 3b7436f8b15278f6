package estimate

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/units"
)

// PeakRatio returns the highest throughput of a topic in the next week, relative to its mean. The ratio 1 is [traffic.Whole].
func PeakRatio(t *Topic) int64 {
	ratio := int64(traffic.Whole)
	if mean := t.Throughput.Mean; mean > 0 {
		ratio = max(ratio, intmath.MulDiv(traffic.Whole, int64(max(t.Throughput.High, t.Surge)), int64(mean)))
	}
	for _, step := range t.Shape.Steps(traffic.Mean, 7*units.Day) {
		ratio = max(ratio, step)
	}
	return ratio
}
