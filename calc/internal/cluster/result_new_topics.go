package cluster

import (
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// NewTopicsIn returns what the topics that a change adds hold over time, in some log directories together.
func NewTopicsIn(r *Result, dirs ...int) []units.Bytes {
	l := r.layout
	sum := make([]units.Bytes, len(r.Cluster.High))
	if l.runner.d.change == nil {
		return sum
	}
	adder := usage.NewAdder(sum)
	for _, dir := range dirs {
		for _, replica := range l.snapshot[len(l.snapshot)-1].of(dir) {
			if replica.class != internalClass && l.runner.d.change.baseline.of(l.topics[replica.topic]) == nil {
				adder.Add(l.runner.classes[replica.class].high, 1)
			}
		}
	}
	adder.Finish()
	return sum
}
