package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file gives a topic the hot partitions that it has today. More partitions do not spread a hot key, and neither does a specified
// throughput.

// MeasuredWeights returns the relative throughputs that the sizes of a topic's partitions show, or nil if they are even or show none.
func MeasuredWeights(d *Description, t *Topic) []int64 {
	switch {
	case t.size == nil || t.observed != nil: // a scan measures the throughputs themselves
		return nil
	case t.size.Applies():
		return t.size.Weights()
	case LogOf(d, t).Compact: // its size follows the number of keys
		return nil
	}
	return measured.Weights(t.size.Sizes)
}

// KeepingHot returns the skew of some partitions, if what today's partitions receive above their median stays together, and the rest is spread
// evenly. It is even unless the hottest partition is then clearly above the average.
func KeepingHot(today []int64, partitions int) Skew {
	if len(today) == 0 || partitions < 2 {
		return Skew{}
	}
	median := slices.Sorted(slices.Values(today))[(len(today)-1)/2]
	var spread int64
	for _, weight := range today {
		spread += min(weight, median)
	}
	weights := slices.Repeat([]int64{spread}, partitions) // all are multiplied by the number of partitions
	for i, weight := range today {
		weights[i%partitions] += max(weight-median, 0) * int64(partitions)
	}
	if !usage.Differ(slices.Max(weights), intmath.Sum(today)) {
		return Skew{}
	}
	return Skew{Kind: Weights, Weights: measured.Weights(weights)}
}
