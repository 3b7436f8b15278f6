package usage

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/balance"
	"github.com/partsize/partsize/calc/units"
)

// This file repairs a failure in the balanced placement by size, as the exported reassignment does.

// mostRepairWork limits the replicas times the brokers for which every failure gets such a plan. In larger clusters, equal counts
// give nearly equal sizes.
const mostRepairWork = 500_000

// repairsBySize reports whether it is worth planning the repairs by size.
func (e *Evaluation) repairsBySize() bool {
	return len(e.Profiles) > 1 && e.replicas*len(e.Brokers) <= mostRepairWork
}

// improveRepair returns the moves that package balance plans for lost brokers, unless those by count do at least as well.
func (b *balancing) improveRepair(l *layout, lost []int32, byCount []move) []move {
	if len(byCount) == 0 {
		return byCount
	}
	after := balancing{Evaluation: b.Evaluation, kafka: l, today: b.today, shift: b.shift}
	after.today.WithinBrokers, after.today.Staying, after.today.Crowded = false, nil, nil
	c, order := after.disks(), after.canonicalOrder()
	c.Topics = after.partitionsIn(order)
	for _, broker := range lost {
		c.Brokers[broker].Down = true
	}
	for k, i := range order {
		for n := range c.Topics[k] {
			c.Topics[k][n].Disks = l.dirsOf[b.firstPartition[i]+n]
		}
	}
	bySize := slices.DeleteFunc(slices.Clone(byCount), func(m move) bool { return int(m.partition) < b.partitions }) // the internal topics
	for k, planned := range balance.Plan(c) {
		for n, dirs := range planned {
			for _, dir := range dirs {
				if !slices.Contains(c.Topics[k][n].Disks, dir) {
					bySize = append(bySize, move{int32(b.firstPartition[order[k]] + n), int32(b.Dirs[dir].Broker)})
				}
			}
		}
	}
	if len(bySize) == len(byCount) && b.fullestAfter(l, bySize) < b.fullestAfter(l, byCount) {
		return bySize
	}
	return byCount
}

// fullestAfter returns the summed peaks in the fullest log directory after some moves, scaled like [Fullest.Scaled].
func (e *Evaluation) fullestAfter(l *layout, moves []move) (most units.Bytes) {
	for dir, received := range e.newRepair(l).store(moves) {
		sum := intmath.Add(intmath.Add(e.bound(l.partitionsOf[dir]), e.bound(received)), e.Dirs[dir].Other)
		most = max(most, e.scale(dir, sum, e.disk))
	}
	return most
}
