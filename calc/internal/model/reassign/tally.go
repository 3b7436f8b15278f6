package reassign

import (
	"slices"
	"sort"
)

// tally counts the replicas of each broker, and keeps the brokers of each rack in that order. A choice among many brokers
// then looks at only a few.
type tally struct {
	racks  *Racks
	ranks  []int64   // by broker: its replicas times perReplica, plus its ID
	byRack [][]int32 // the lowest rank first
}

const perReplica = 1 << 32

func newTally(racks *Racks, counts []int) *tally {
	t := new(tally)
	t.copyFrom(&tally{racks, make([]int64, len(counts)), racks.members})
	for b, count := range counts {
		t.ranks[b] = int64(count)*perReplica + int64(racks.ids[b])
	}
	for _, members := range t.byRack {
		sort.Slice(members, func(i, k int) bool { return t.ranks[members[i]] < t.ranks[members[k]] })
	}
	return t
}

// copyFrom makes the tally a copy of another, in its own memory.
func (t *tally) copyFrom(other *tally) {
	t.racks, t.ranks = other.racks, append(t.ranks[:0], other.ranks...)
	t.byRack = slices.Grow(t.byRack[:0], len(other.byRack))[:len(other.byRack)]
	for rack, members := range other.byRack {
		t.byRack[rack] = append(t.byRack[rack][:0], members...)
	}
}

// add changes the count of a broker.
func (t *tally) add(broker int32, replicas int) {
	members := t.byRack[t.racks.rackOf[broker]]
	from := slices.Index(members, broker)
	others := append(members[:from], members[from+1:]...)
	t.ranks[broker] += int64(replicas) * perReplica
	to := sort.Search(len(others), func(i int) bool { return t.ranks[others[i]] > t.ranks[broker] })
	copy(members[to+1:], others[to:])
	members[to] = broker
}

// pick returns the broker with the lowest count among those that do not have a partition, preferably in a rack without it.
// Among equals, it is the one with the lowest rank.
func (t *tally) pick(holders []int32, counts []int) (broker int32, ok bool) {
	for _, usedRacks := range [...]bool{false, true} {
		for rack, members := range t.byRack {
			if usedRacks != t.racks.holds(rack, holders) {
				continue
			}
			b, found := firstLowest(members, holders, counts)
			if found && (!ok || counts[b] < counts[broker] || counts[b] == counts[broker] && t.ranks[b] < t.ranks[broker]) {
				broker, ok = b, true
			}
		}
		if ok {
			break
		}
	}
	return broker, ok
}

// firstLowest returns the first of some brokers with the lowest count. It skips the holders, and those that are unavailable.
func firstLowest(brokers, holders []int32, counts []int) (broker int32, found bool) {
	lowest := Unavailable
	for _, b := range brokers {
		if counts[b] < lowest && !slices.Contains(holders, b) {
			if broker, lowest = b, counts[b]; lowest == 0 {
				break
			}
		}
	}
	return broker, lowest != Unavailable
}
