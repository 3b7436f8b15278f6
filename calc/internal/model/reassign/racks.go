package reassign

import "slices"

// Racks has the rack of each broker, and chooses brokers as a rack-aware reassignment does.
type Racks struct {
	ids     []int32
	rackOf  []int
	names   []string
	members [][]int32 // by rack
}

// Add adds the next broker.
func (r *Racks) Add(id int32, rack string) {
	k := slices.Index(r.names, rack)
	if k < 0 {
		k = len(r.names)
		r.names, r.members = append(r.names, rack), append(r.members, nil)
	}
	r.members[k] = append(r.members[k], int32(len(r.ids)))
	r.ids, r.rackOf = append(r.ids, id), append(r.rackOf, k)
}

func (r *Racks) holds(rack int, holders []int32) bool {
	return slices.ContainsFunc(holders, func(b int32) bool { return r.rackOf[b] == rack })
}

// Pick returns the broker with the lowest count among those that do not have a partition, preferably in a rack without it.
// Among equals, it is the one with the lowest tie, and then with the lowest ID.
func (r *Racks) Pick(holders []int32, counts, ties []int) (broker int32, ok bool) {
	return r.pickAmong(r.members, false, holders, counts, ties)
}

// pickAmong is [Racks.Pick] for the members of each rack. If they are ordered by tie and ID, the first with a count of 0 is the
// best of its rack.
func (r *Racks) pickAmong(byRack [][]int32, ordered bool, holders []int32, counts, ties []int) (broker int32, ok bool) {
	for _, usedRacks := range [...]bool{false, true} {
		for k, members := range byRack {
			if usedRacks != r.holds(k, holders) {
				continue
			}
			for _, b := range members {
				if counts[b] != Unavailable && (!ok || r.before(b, broker, counts, ties)) && !slices.Contains(holders, b) {
					broker, ok = b, true
				}
				if ordered && counts[b] == 0 { // it is no holder, because those count
					break
				}
			}
		}
		if ok {
			break
		}
	}
	return broker, ok
}

func (r *Racks) before(a, b int32, counts, ties []int) bool {
	switch {
	case counts[a] != counts[b]:
		return counts[a] < counts[b]
	case ties[a] != ties[b]:
		return ties[a] < ties[b]
	}
	return r.ids[a] < r.ids[b]
}
