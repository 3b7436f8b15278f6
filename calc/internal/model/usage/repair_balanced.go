package usage

import (
	"cmp"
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
	return len(e.Profiles) > 1 && e.Placement.replicas*len(e.Placement.Brokers) <= mostRepairWork
}

// improveRepair returns the moves that package balance plans for lost brokers, unless those by count do at least as well.
func (b *balancing) improveRepair(l *layout, lost []int32, byCount []move) []move {
	if len(byCount) == 0 {
		return byCount
	}
	after := balancing{evaluation: b.evaluation, kafka: l, today: b.today, shift: b.shift}
	after.today.WithinBrokers, after.today.Staying, after.today.Crowded = false, nil, nil
	after.today.Reassignment = Reassignment{} // it has ended
	c, order := after.disks(), after.canonicalOrder()
	c.Topics = after.partitionsIn(order)
	for _, broker := range lost {
		c.Brokers[broker].Down = true
	}
	for k, i := range order {
		for n := range c.Topics[k] {
			c.Topics[k][n].Disks = l.dirsOf[b.evaluation.Placement.firstPartition[i]+n]
		}
	}
	bySize := slices.DeleteFunc(slices.Clone(byCount), func(m move) bool { return int(m.partition) < b.evaluation.Placement.partitions }) // the internal topics
	for k, planned := range balance.Plan(c) {
		for n, dirs := range planned {
			for _, dir := range dirs {
				if !slices.Contains(c.Topics[k][n].Disks, dir) {
					bySize = append(bySize, move{int32(b.evaluation.Placement.firstPartition[order[k]] + n), int32(b.evaluation.Placement.Dirs[dir].Broker)})
				}
			}
		}
	}
	if len(bySize) == len(byCount) && b.evaluation.fullestAfter(l, bySize) < b.evaluation.fullestAfter(l, byCount) {
		return bySize
	}
	return byCount
}

// storeBySize is [repair.store] for a reassignment that names the log directories. Each replica gets the emptiest one of its broker,
// the largest replica first. loads is the result of [Evaluation.loadsOf].
func (e *Evaluation) storeBySize(loads []units.Bytes, moves []move) [][]int32 {
	moves = slices.DeleteFunc(slices.Clone(moves), func(m move) bool { return int(m.partition) >= e.Placement.partitions })
	received, loads := make([][]int32, len(e.Placement.Dirs)), slices.Clone(loads)
	slices.SortStableFunc(moves, func(a, b move) int { return cmp.Compare(e.peakOf(b.partition), e.peakOf(a.partition)) })
	candidates := e.Placement.candidates()
	for _, m := range moves {
		with := func(dir int) units.Bytes { return intmath.Add(loads[dir], e.peakOf(m.partition)) }
		dir := slices.MinFunc(candidates[m.to], func(a, b int) int {
			return cmp.Compare(e.Placement.scale(a, with(a), e.disk), e.Placement.scale(b, with(b), e.disk))
		})
		loads[dir], received[dir] = with(dir), append(received[dir], m.partition)
	}
	for _, partitions := range received {
		slices.Sort(partitions)
	}
	return received
}

// loadsOf returns the summed peaks and the other data in each log directory.
func (e *Evaluation) loadsOf(l *layout) []units.Bytes {
	loads := make([]units.Bytes, len(e.Placement.Dirs))
	for dir, partitions := range l.partitionsOf {
		loads[dir] = intmath.Add(e.bound(partitions), e.Placement.Dirs[dir].Other)
	}
	return loads
}

// fullestAfter returns the summed peaks in the fullest log directory after some moves, scaled like [Fullest.Scaled].
func (e *Evaluation) fullestAfter(l *layout, moves []move) (most units.Bytes) {
	for dir, received := range e.Placement.newRepair(l).storeReplaced(moves) {
		sum := intmath.Add(intmath.Add(e.bound(l.partitionsOf[dir]), e.bound(received)), e.Placement.Dirs[dir].Other)
		most = max(most, e.Placement.scale(dir, sum, e.disk))
	}
	return most
}
