package reassign

import (
	"cmp"
	"slices"
)

// tally counts the replicas of each broker, and keeps the brokers of each rack in that order. A choice among many brokers
// then looks at only a few.
type tally struct {
	racks  *Racks
	counts []int     // by broker
	byRack [][]int32 // the fewest replicas first, and then the lowest ID
}

func newTally(racks *Racks, counts []int) *tally {
	t := new(tally)
	t.copyFrom(&tally{racks, counts, racks.members})
	for _, members := range t.byRack {
		slices.SortFunc(members, t.compare)
	}
	return t
}

// copyFrom makes the tally a copy of another, in its own memory.
func (t *tally) copyFrom(other *tally) {
	t.racks, t.counts = other.racks, append(t.counts[:0], other.counts...)
	t.byRack = slices.Grow(t.byRack[:0], len(other.byRack))[:len(other.byRack)]
	for rack, members := range other.byRack {
		t.byRack[rack] = append(t.byRack[rack][:0], members...)
	}
}

func (t *tally) compare(a, b int32) int {
	if t.counts[a] != t.counts[b] {
		return t.counts[a] - t.counts[b]
	}
	return cmp.Compare(t.racks.ids[a], t.racks.ids[b])
}

// add changes the count of a broker.
func (t *tally) add(broker int32, replicas int) {
	members := &t.byRack[t.racks.rackOf[broker]]
	from := slices.Index(*members, broker)
	*members = slices.Delete(*members, from, from+1)
	t.counts[broker] += replicas
	to, _ := slices.BinarySearchFunc(*members, broker, t.compare)
	*members = slices.Insert(*members, to, broker)
}
