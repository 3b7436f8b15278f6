package balance

import (
	"cmp"
	"slices"
)

// spread moves replicas out of racks that have their partition twice, into racks that lack it. The largest go first, which
// packs the disks best. If the space does not suffice for all, the smallest go first, which helps more partitions.
func (p *planner) spread() {
	if p.repairs || p.within || p.openRacks < 2 {
		return
	}
	var crowded []*partition
	for i := range p.topics {
		for n := range p.topics[i].partitions {
			if own := &p.topics[i].partitions[n]; !own.stays && p.lacksRack(own) {
				crowded = append(crowded, own)
			}
		}
	}
	slices.SortStableFunc(crowded, func(a, b *partition) int { return cmp.Compare(b.Peak, a.Peak) })
	if p.spreadAll(crowded) {
		return
	}
	for _, own := range crowded {
		for i := range own.replicas {
			own.replicas[i].moveTo(own.replicas[i].home)
		}
	}
	slices.Reverse(crowded)
	p.spreadAll(crowded)
}

// lacksRack reports whether an existing partition has two replicas in one rack, and none in another that is open.
func (p *planner) lacksRack(own *partition) bool {
	shares, open := false, 0
	for i := range own.replicas {
		r := &own.replicas[i]
		if r.home == nil {
			return false
		}
		k := r.disk.broker.rack
		isFirst := !slices.ContainsFunc(own.replicas[:i], func(peer replica) bool { return peer.disk.broker.rack == k })
		shares = shares || !isFirst
		open += oneIf(isFirst && k.weight > 0)
	}
	return shares && open < p.openRacks
}

// spreadAll reports whether every partition has got all the racks that it can have.
func (p *planner) spreadAll(crowded []*partition) (complete bool) {
	complete = true
	for _, own := range crowded {
		for p.lacksRack(own) {
			r := own.fullestSharing()
			to := p.diskInNewRack(r)
			if to == nil {
				complete = false
				break
			}
			r.moveTo(to)
		}
	}
	return complete
}

// fullestSharing returns the replica on the fullest disk, among those that share their rack with another.
func (p *partition) fullestSharing() (fullest *replica) {
	for i := range p.replicas {
		if r := &p.replicas[i]; r.peersIn(r.disk.broker.rack) > 0 && (fullest == nil || r.disk.fill > fullest.disk.fill) {
			fullest = r
		}
	}
	return fullest
}

// diskInNewRack returns the best disk for a replica in the racks that lack its partition, or nil if none has room. It counts on
// no space that another move frees.
func (p *planner) diskInNewRack(r *replica) (best *disk) {
	for i := range p.disks {
		d := &p.disks[i]
		if !d.open || d.load+d.given+r.Peak > d.limit || r.Early > d.room || r.peersIn(d.broker.rack) > 0 || r.avoids(d) {
			continue
		}
		if best == nil || cmp.Or(p.surplus(r.topic, d.broker)-p.surplus(r.topic, best.broker), compareDisks(d, best)) < 0 {
			best = d
		}
	}
	return best
}
