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
	t := (&tally{racks, counts, racks.members}).clone()
	for _, members := range t.byRack {
		slices.SortFunc(members, t.compare)
	}
	return t
}

func (t *tally) clone() *tally {
	c := &tally{t.racks, slices.Clone(t.counts), make([][]int32, len(t.byRack))}
	for rack, members := range t.byRack {
		c.byRack[rack] = slices.Clone(members)
	}
	return c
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
