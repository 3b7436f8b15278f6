package balance

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// kind is what disks must have in common to keep their order after each has received the same replica.
type kind struct {
	rack   *rack
	weight int64
	open   bool
}

// group is the disks of one kind.
type group struct {
	kind
	disks ranking

	// The first disks are often on brokers that have their share of the topic that is being placed.
	topic  *topic
	served int
}

// offer is a disk for a replica, and what speaks against it, the worst first.
type offer struct {
	group *group
	disk  *disk

	closed  int
	peers   int // of the replica in the disk's rack
	surplus int // replicas of the topic beyond the broker's share; the highest value if the disk has no room
	fill    int64
}

// place gives each new or lost replica a disk.
func (p *planner) place() {
	var waiting shelf
	for i := len(p.replicas) - 1; i >= 0; i-- {
		if r := &p.replicas[i]; r.disk == nil {
			waiting = append(waiting, item{r.Peak, int32(i)})
		}
	}
	slices.SortFunc(waiting, compareItems)
	groups := p.groups()
	for _, next := range slices.Backward(waiting) {
		r := &p.replicas[next.replica]
		var best offer
		for _, g := range groups {
			p.improve(&best, g, r)
		}
		best.group.disks.remove(best.disk)
		r.moveTo(best.disk)
		best.group.disks.add(best.disk)
		if best.surplus > 0 {
			best.group.served = 0
		}
	}
}

func (p *planner) groups() (all []*group) {
	byKind := map[kind]*group{}
	for i := range p.disks {
		d := &p.disks[i]
		k := kind{d.broker.rack, d.weight, d.open}
		g := byKind[k]
		if g == nil {
			g = &group{kind: k}
			byKind[k], all = g, append(all, g)
		}
		g.disks = append(g.disks, d)
	}
	for _, g := range all {
		g.disks.sort()
	}
	return all
}

// improve replaces the best offer for a replica if a group has a better one.
func (p *planner) improve(best *offer, g *group, r *replica) {
	o := offer{group: g, closed: oneIf(!g.open), peers: r.peersIn(g.rack)}
	if best.disk != nil && o.closed >= best.closed && o.peers > best.peers {
		return
	}
	if g.topic != r.topic {
		g.topic, g.served = r.topic, 0
	}
	for g.served < len(g.disks) && p.surplus(r.topic, g.disks[g.served].broker) > 0 {
		g.served++
	}
	o.disk, o.surplus = p.firstOf(g.disks[g.served:], r)
	if o.disk == nil || o.surplus > 0 {
		o.disk, o.surplus = p.firstOf(g.disks, r)
	}
	if o.disk == nil {
		return
	}
	o.fill = o.disk.fillWith(r.Peak)
	if best.disk == nil || o.beats(best) {
		*best = o
	}
}

// firstOf returns the first of some disks with the lowest [offer.surplus]. It is nil if none may have the replica.
func (p *planner) firstOf(disks ranking, r *replica) (first *disk, lowest int) {
	for _, d := range disks {
		surplus := math.MaxInt // where space is short, only space matters
		if r.Early <= d.room {
			surplus = p.surplus(r.topic, d.broker)
		}
		if first != nil && surplus >= lowest || r.isOn(d.broker) || r.avoids(d) {
			continue
		}
		first, lowest = d, surplus
		if lowest == 0 {
			break
		}
	}
	return first, lowest
}

// surplus returns by how much one more replica of a topic would exceed a broker's share.
func (p *planner) surplus(t *topic, b *broker) int { return max(0, t.countOn(b)+1-p.share(t, b)) }

func (o *offer) beats(other *offer) bool {
	order := cmp.Or(o.closed-other.closed, o.peers-other.peers, o.surplus-other.surplus)
	switch {
	case order != 0:
		return order < 0
	case o.fill != other.fill:
		return o.fill < other.fill
	}
	return cmp.Or(cmp.Compare(o.group.rack.fill(), other.group.rack.fill()), compareDisks(o.disk, other.disk)) < 0
}

func (k *rack) fill() int64 { return intmath.MulDiv(int64(k.load), fullWeight, max(k.weight, 1)) }
