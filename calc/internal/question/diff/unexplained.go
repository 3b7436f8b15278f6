package diff

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/units"
)

// unexplainedSizes returns a gap for each topic that stores more than the figure with which it counts on the disks. It matters only if the
// change concerns that topic, or adds to the disks.
func (r *Result) unexplainedSizes(after *side) (gaps []gap.Gap) {
	if r.Disk == nil {
		return nil
	}
	for _, name := range cluster.Unexplained(r.change.After.Description) {
		s := after.byName[name]
		if s == nil || !s.figure().addsUp() || !r.mayAdd() && !slices.ContainsFunc(r.Topics, func(t Topic) bool { return t.after == s }) {
			continue
		}
		var oneCopy units.Bytes // no log directory has two replicas of a partition
		for _, size := range s.measured {
			oneCopy = intmath.Add(oneCopy, size)
		}
		if excess := times(oneCopy, s.Replication) - s.figure().Bytes; excess > 0 {
			g := fit.UnexplainedGap(name)
			g.AtMost = min(oneCopy, excess)
			gaps = append(gaps, g)
		}
	}
	return gaps
}
