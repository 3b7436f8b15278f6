package reassign

import "slices"

// Racks has the rack of each broker.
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
	for _, b := range holders {
		if r.rackOf[b] == rack {
			return true
		}
	}
	return false
}
