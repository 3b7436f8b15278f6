package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/reassign"
)

// replaceReplicas moves the measured replicas off some brokers, as after their loss. A replica stays if no other broker can take it, or has a
// copy of it.
func (d *Description) replaceReplicas(removed map[int32]bool) {
	if len(removed) == 0 {
		return
	}
	var racks reassign.Racks
	var lost []int32
	for i, b := range d.Brokers {
		if racks.Add(b.ID, b.Rack); removed[b.ID] {
			lost = append(lost, int32(i))
		}
	}
	type partition struct {
		*Topic
		number int
	}
	var partitions []partition
	index, planner := d.brokerIndex(), reassign.NewPlanner(&racks)
	isUnknown := func(id int32) bool { _, known := index[id]; return !known }
	for i := range d.Topics {
		t := &d.Topics[i]
		if t.Present == nil || t.Assignment == nil || slices.ContainsFunc(slices.Concat(t.Assignment...), isUnknown) {
			continue
		}
		if t.Assignment = convert(t.Assignment, slices.Clone); t.Dirs != nil {
			t.Dirs = convert(t.Dirs, slices.Clone)
		}
		for n, ids := range t.Assignment {
			partitions = append(partitions, partition{t, n})
			planner.Add(t.Name, convert(ids, func(id int32) int32 { return int32(index[id]) }))
		}
	}
	for _, move := range planner.Replace(lost) {
		p := partitions[move.Partition]
		replica := slices.IndexFunc(p.Assignment[p.number], func(id int32) bool { return removed[id] })
		if p.Assignment[p.number][replica] = d.Brokers[move.To].ID; p.Dirs != nil {
			p.Dirs[p.number][replica] = ""
		}
	}
}
