package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file describes a running cluster of which only the throughputs are known.

// beforeChange returns the description of today's cluster.
func beforeChange(d *Description) *Description {
	if d.change != nil {
		return d.change.baseline.d
	}
	return d
}

// LacksSizes reports whether none of today's topics has a measured size.
func LacksSizes(d *Description) bool {
	return !slices.ContainsFunc(beforeChange(d).Topics, func(t Topic) bool { return t.size != nil || t.Present != nil })
}

// DailyWrites returns what all replicas of today's topics receive per day, and the number of log directories that they have.
func DailyWrites(d *Description) (total units.Bytes, dirs int) {
	today := beforeChange(d)
	for i := range today.Topics {
		t := &today.Topics[i]
		total = intmath.Add(total, units.Bytes(intmath.Mul(today.dailyBytes(t), int64(t.Replication)*int64(max(t.Count, 1)))))
	}
	return total, max(BrokersOf(today).DirCount(), 1)
}
