package balance

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// shelf is a list of replicas, the smallest first.
type shelf []item

type item struct {
	peak    units.Bytes
	replica int32 // index in planner.replicas
}

func compareItems(a, b item) int {
	if a.peak != b.peak {
		return oneIf(a.peak > b.peak) - oneIf(a.peak < b.peak)
	}
	return int(b.replica - a.replica)
}

func (s shelf) position(it item) int {
	i, _ := slices.BinarySearchFunc(s, it, compareItems)
	return i
}

func (s *shelf) pass(it item, to *shelf) {
	i := s.position(it)
	*s = slices.Delete(*s, i, i+1)
	*to = slices.Insert(*to, to.position(it), it)
}

// ranking is a list of disks, the emptiest first. A disk must be out of it while it changes.
type ranking []*disk

// sort turns any list of disks into a ranking.
func (r ranking) sort() { slices.SortFunc(r, compareDisks) }

func (r *ranking) add(d *disk) {
	i, _ := slices.BinarySearchFunc(*r, d, compareDisks)
	*r = slices.Insert(*r, i, d)
}

func (r *ranking) remove(d *disk) {
	i, _ := slices.BinarySearchFunc(*r, d, compareDisks)
	*r = slices.Delete(*r, i, i+1)
}

func compareDisks(a, b *disk) int {
	switch {
	case a.fill != b.fill:
		return oneIf(a.fill > b.fill) - oneIf(a.fill < b.fill)
	case a.replicas != b.replicas:
		return a.replicas - b.replicas
	case a.position != b.position:
		return a.position - b.position
	}
	x, y := a.turn(), b.turn()
	return oneIf(x > y) - oneIf(x < y)
}

// turn orders equal disks differently for each number of replicas. Otherwise the same brokers would share all their
// partitions, and few others could take over from a lost one. It is unique among those disks.
func (d *disk) turn() uint32 {
	const odd = 0x9e3779b1
	if d.replicas == 0 {
		return uint32(d.index)
	}
	x := (uint32(d.index) + uint32(d.replicas)*odd) * odd
	return (x ^ x>>15) * odd
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}
