package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// rackLimits returns the most that each log directory may hold after the moves that restore the spread over the racks. One of
// unknown size may hold what the fullest holds without them.
func (b *balancing) rackLimits() []units.Bytes {
	limits := make([]units.Bytes, len(b.evaluation.Placement.Dirs))
	if !b.today.KnowsRacks {
		return limits
	}
	var fullest units.Bytes
	for i, dir := range b.evaluation.Placement.Dirs {
		fullest = max(fullest, intmath.Add(b.evaluation.bound(b.kafka.partitionsOf[i]), dir.Other))
	}
	for i, dir := range b.evaluation.Placement.Dirs {
		if limits[i] = fullest; dir.Size > 0 {
			limits[i] = b.evaluation.Placement.UsageLimit.Of(dir.Size)
		}
	}
	return limits
}

// addsRacks reports whether a layout has its partitions in more racks than Kafka's has.
func (b *balancing) addsRacks(l *layout) bool {
	count := func(l *layout) (n int) {
		for _, dirs := range l.dirsOf {
			rackOf := func(dir int32) string {
				return b.evaluation.Placement.Brokers[b.evaluation.Placement.Dirs[dir].Broker].Rack
			}
			for i, dir := range dirs {
				if !slices.ContainsFunc(dirs[:i], func(other int32) bool { return rackOf(other) == rackOf(dir) }) {
					n++
				}
			}
		}
		return n
	}
	return b.today.KnowsRacks && count(l) > count(b.kafka)
}
