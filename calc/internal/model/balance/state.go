package balance

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// planner is a plan in progress.
type planner struct {
	racks    []rack
	brokers  []broker
	disks    []disk
	topics   []topic
	replicas []replica
	repairs  bool // some replica is lost, or see [Cluster.OnlyMissing]
	within   bool // see [Cluster.WithinBrokers]

	// These count only the disks that can receive replicas.
	weight                 int64
	openRacks, openBrokers int
}

type rack struct {
	weight int64 // of its open disks
	load   units.Bytes
}

type broker struct {
	index  int
	rack   *rack
	down   bool
	disks  int
	weight int64   // of its open disks
	roomy  []*disk // its open disks that are not crowded

	shareOf *topic // the last call of [planner.share]
	share   int
}

// fullWeight is the weight of the largest disk. Every number up to 16 divides it.
const fullWeight = 720720

type disk struct {
	index    int32
	position int // among the disks of its broker
	broker   *broker
	weight   int64
	open     bool
	crowded  bool

	free           units.Bytes // see [Disk.Free]
	load, room     units.Bytes
	limit, usable  units.Bytes
	given          units.Bytes // the peaks of the replicas that it gave
	fill           int64       // see [disk.fillWith]
	replicas       int
	gave, received int // existing replicas
	created        int // new replicas
	movable        shelf
	roaming        shelf // those of movable that may change their rack
}

type topic struct {
	partitions []partition
	replicas   []replica
	counts     []int32 // replicas by broker; nil for a topic that is small beside the number of brokers
}

type partition struct {
	*Partition
	topic    *topic
	replicas []replica
	stays    bool
	copies   bool // it has a [Copy]
	roams    bool // it is not spread equally over all racks
	leader   int  // index in replicas
}

type replica struct {
	*partition
	home, disk *disk // today and as planned; nil if there is none
}

func newPlanner(c Cluster) *planner {
	p := &planner{topics: make([]topic, len(c.Topics)), within: c.WithinBrokers, repairs: c.OnlyMissing}
	p.addDisks(c)
	count := 0
	for _, partitions := range c.Topics {
		for n := range partitions {
			count += len(partitions[n].Disks)
		}
	}
	p.replicas = make([]replica, 0, count)
	for i, partitions := range c.Topics {
		p.addTopic(&p.topics[i], partitions)
	}
	return p
}

func (p *planner) addDisks(c Cluster) {
	p.racks = make([]rack, len(c.Brokers))
	for i, b := range c.Brokers {
		p.brokers = append(p.brokers, broker{index: i, rack: &p.racks[b.Rack], down: b.Down})
	}
	var largest int64
	for _, d := range c.Disks {
		largest = max(largest, d.Weight)
	}
	p.disks = make([]disk, len(c.Disks))
	for i, given := range c.Disks {
		b := &p.brokers[given.Broker]
		d := disk{
			index: int32(i), position: b.disks, broker: b, weight: max(1, intmath.MulDiv(given.Weight, fullWeight, largest)),
			open: !given.Closed && !b.down, load: given.Other, room: given.Room, limit: given.Limit,
			crowded: given.Crowded, free: given.Free, usable: given.Usable,
		}
		d.fill = d.fillWith(0)
		b.disks++
		p.disks[i] = d
		if d.open && !d.crowded {
			b.roomy = append(b.roomy, &p.disks[i])
		}
		if d.open {
			p.openBrokers += oneIf(b.weight == 0)
			p.openRacks += oneIf(b.rack.weight == 0)
			b.weight += d.weight
			b.rack.weight += d.weight
			p.weight += d.weight
		}
	}
}

// countsPerReplica limits the memory of [topic.counts].
const countsPerReplica = 64

func (p *planner) addTopic(t *topic, partitions []Partition) {
	t.partitions = make([]partition, len(partitions))
	first := len(p.replicas)
	for n := range partitions {
		own, start := &t.partitions[n], len(p.replicas)
		for _, index := range partitions[n].Disks {
			r := replica{partition: own}
			if index >= 0 {
				r.home = &p.disks[index]
			}
			p.replicas = append(p.replicas, r)
		}
		*own = partition{Partition: &partitions[n], topic: t, replicas: p.replicas[start:]}
		own.copies = slices.Contains(own.Disks, Copy)
		own.stays = own.Stays || p.isBeyondRepair(own)
	}
	t.replicas = p.replicas[first:]
	if len(p.brokers) <= countsPerReplica*len(t.replicas) {
		t.counts = make([]int32, len(p.brokers))
	}
	for i := range t.replicas {
		r := &t.replicas[i]
		p.repairs = p.repairs || r.isLost()
		if r.home != nil && (r.stays || !r.isLost()) {
			r.moveTo(r.home)
		}
	}
}

// isBeyondRepair reports whether a partition has lost all replicas, or more than other brokers can replace.
func (p *planner) isBeyondRepair(own *partition) bool {
	lost, free := 0, p.openBrokers
	for i := range own.replicas {
		r := &own.replicas[i]
		lost += oneIf(r.isLost())
		free -= oneIf(r.home != nil && r.home.broker.weight > 0)
	}
	return lost == len(own.replicas) || lost > free || lost > 0 && p.within
}

func (r *replica) isLost() bool { return r.home != nil && r.home.broker.down }

func (r *replica) moveTo(d *disk) {
	if r.disk != nil {
		r.book(-1)
	}
	r.disk = d
	r.book(1)
}

// book adds a replica to the sums of its disk, or subtracts it.
func (r *replica) book(sign int) {
	d := r.disk
	d.load += units.Bytes(sign) * r.Peak
	d.room -= units.Bytes(sign) * r.Early
	d.fill = d.fillWith(0)
	d.replicas += sign
	d.broker.rack.load += units.Bytes(sign) * r.Peak
	if r.topic.counts != nil {
		r.topic.counts[d.broker.index] += int32(sign)
	}
	if r.home == nil {
		d.created += sign
	} else if r.home != d {
		r.home.gave += sign
		r.home.given += units.Bytes(sign) * r.Peak
		d.received += sign
	}
	if r.isCopiedTo(d) {
		d.free -= units.Bytes(sign) * r.Now
	}
}

// isCopiedTo reports whether a disk would receive existing records with the replica.
func (r *replica) isCopiedTo(d *disk) bool { return r.home != d && (r.home != nil || r.copies) }

// avoids reports whether a replica must not be copied to a disk, because that is crowded and its broker has a better one.
func (r *replica) avoids(d *disk) bool {
	if !d.crowded || !r.isCopiedTo(d) {
		return false
	}
	mustMove := r.disk == nil
	return slices.ContainsFunc(d.broker.roomy, func(other *disk) bool { return !mustMove || r.Now <= other.free })
}

// fillWith returns what the largest disk would hold if it were as full as this one with some more bytes.
func (d *disk) fillWith(more units.Bytes) int64 {
	load := int64(max(d.load+more, 0))
	if d.weight == fullWeight {
		return load
	}
	return intmath.MulDiv(load, fullWeight, d.weight)
}

// isOn reports whether a partition has a replica on a broker.
func (p *partition) isOn(b *broker) bool {
	for i := range p.replicas {
		if d := p.replicas[i].disk; d != nil && d.broker == b {
			return true
		}
	}
	return false
}

// peersIn returns the number of the partition's other replicas in a rack.
func (r *replica) peersIn(k *rack) (n int) {
	for i := range r.replicas {
		peer := &r.replicas[i]
		n += oneIf(peer != r && peer.disk != nil && peer.disk.broker.rack == k)
	}
	return n
}

// countOn returns the number of a topic's replicas on a broker.
func (t *topic) countOn(b *broker) (n int) {
	if t.counts != nil {
		return int(t.counts[b.index])
	}
	for i := range t.partitions {
		n += oneIf(t.partitions[i].isOn(b))
	}
	return n
}

// share returns the number of a topic's replicas that a broker has if they are spread evenly, rounded up.
func (p *planner) share(t *topic, b *broker) int {
	if b.shareOf == t {
		return b.share
	}
	among := p.weight
	if len(t.replicas) >= len(t.partitions)*p.openRacks { // every rack has every partition
		among = b.rack.weight * int64(p.openRacks)
	}
	b.shareOf = t
	b.share = int(intmath.MulDivUp(int64(len(t.replicas)), b.weight, max(among, 1)))
	return b.share
}
