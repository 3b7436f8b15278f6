// Package striped chooses the brokers of new partitions as Kafka's controller does.
//
// Kafka: StripedReplicaPlacer.
package striped

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/hashorder"
)

// Broker is a broker that the controller knows.
type Broker struct {
	ID     int32
	Rack   string
	Racked bool // broker.rack is set
	Fenced bool
}

// Draws returns random numbers as Java's Random.nextInt(bound) does.
type Draws interface{ Below(bound int32) int32 }

// rack is the name of a rack; no rack is one too.
type rack struct {
	name  string
	named bool
}

func (r rack) hash() uint32 {
	if !r.named {
		return 0
	}
	return hashorder.String(r.name)
}

// ring is brokers taken in turn.
//
// Kafka: StripedReplicaPlacer.BrokerList.
type ring struct {
	sorted, ids          []int32
	index, offset, epoch int
}

// next is the next broker of an epoch; ok is false when all were taken.
func (r *ring) next(epoch int) (id int32, ok bool) {
	n := len(r.ids)
	if n == 0 {
		return 0, false
	}
	if r.epoch != epoch {
		r.epoch, r.index, r.offset = epoch, 0, wrap(r.offset+1, n)
	}
	if r.index >= n {
		return 0, false
	}
	r.index++
	return r.ids[wrap(r.index-1+r.offset, n)], true
}

// rackRings is the brokers of a rack.
type rackRings struct {
	rack
	fenced, unfenced ring
}

// Placer places topics on some brokers. Nothing but the random numbers carries over from one topic to the next.
type Placer struct {
	brokers  []Broker
	mapOrder []*rackRings // as Java's HashMap returns them
	byName   []*rackRings
	unfenced int

	draws  Draws
	racks  []*rackRings // in the order in which they take turns
	offset int          // whose turn it is, in racks
	epoch  int
}

// New returns the placer for some brokers.
func New(brokers []Broker) *Placer {
	p, rings, byHash := &Placer{brokers: brokers}, map[rack]*rackRings{}, new(hashorder.Map)
	var r *rackRings
	for _, b := range brokers {
		name := rack{b.Rack, b.Racked}
		if r == nil || r.rack != name {
			r = rings[name]
		}
		if r == nil {
			r = &rackRings{rack: name}
			rings[name] = r
			byHash.Put(int32(len(p.byName)), name.hash())
			p.byName = append(p.byName, r)
		}
		if b.Fenced {
			r.fenced.sorted = append(r.fenced.sorted, b.ID)
		} else {
			r.unfenced.sorted = append(r.unfenced.sorted, b.ID)
			p.unfenced++
		}
	}
	for _, i := range byHash.AppendKeys(nil) {
		r := p.byName[i]
		slices.Sort(r.fenced.sorted)
		slices.Sort(r.unfenced.sorted)
		p.mapOrder = append(p.mapOrder, r)
	}
	slices.SortStableFunc(p.byName, func(a, b *rackRings) int {
		if a.named != b.named {
			if a.named {
				return 1
			}
			return -1
		}
		return hashorder.Compare(a.name, b.name)
	})
	return p
}

// Brokers returns those of [New].
func (p *Placer) Brokers() []Broker { return p.brokers }

// Unfenced returns the number of brokers that can lead.
func (p *Placer) Unfenced() int { return p.unfenced }

// Start draws the offsets for a new topic.
func (p *Placer) Start(draws Draws) {
	p.draws, p.racks, p.epoch = draws, append(p.racks[:0], p.byName...), 0
	for _, rings := range p.mapOrder {
		for _, r := range []*ring{&rings.fenced, &rings.unfenced} {
			if n := len(r.sorted); n > 0 {
				*r = ring{sorted: r.sorted, ids: append(r.ids[:0], r.sorted...), offset: int(draws.Below(int32(n)))}
			}
		}
	}
	if len(p.racks) > 0 {
		p.offset = int(draws.Below(int32(len(p.racks))))
	}
}

// shuffle orders everything anew. The rings go on where they were.
func (p *Placer) shuffle() {
	shuffle(p.racks, p.draws)
	for _, r := range p.mapOrder {
		shuffle(r.fenced.ids, p.draws)
		shuffle(r.unfenced.ids, p.draws)
	}
}

// shuffle is java.util.Collections.shuffle.
func shuffle[T any](items []T, draws Draws) {
	for k := len(items); k > 1; k-- {
		j := draws.Below(int32(k))
		items[k-1], items[j] = items[j], items[k-1]
	}
}

// patience is how many times round the racks without a broker it takes to know that there will be none.
const patience = 4

// Next fills room with the replicas of the next partition. It reports false if Kafka's search would never end.
func (p *Placer) Next(room []int32) bool {
	if p.epoch == p.unfenced && p.unfenced > 1 {
		p.shuffle()
		p.epoch = 0
	}
	if p.offset == len(p.racks) {
		p.offset = 0
	}
	replicas := room[:0]
	turn, tries := p.offset, 0
	for {
		if id, ok := p.racks[turn].unfenced.next(p.epoch); ok {
			replicas = append(replicas, id)
			break
		}
		turn = wrap(turn+1, len(p.racks))
		if tries++; tries > patience*len(p.racks) {
			return false
		}
	}
	leader := turn
	turn, tries = p.offset, 0
	for len(replicas) < len(room) {
		rings := p.racks[turn]
		var id int32
		var ok bool
		if turn == leader {
			leader = -1
		} else if id, ok = rings.unfenced.next(p.epoch); !ok {
			id, ok = rings.fenced.next(p.epoch)
		}
		turn = wrap(turn+1, len(p.racks))
		tries++
		if ok {
			replicas = append(replicas, id)
			tries = 0
		} else if tries > patience*len(p.racks) {
			return false
		}
	}
	p.epoch++
	p.offset++
	return true
}

// wrap returns i % n for an i below 2n. It saves a division per replica.
func wrap(i, n int) int {
	if i >= n {
		return i - n
	}
	return i
}
