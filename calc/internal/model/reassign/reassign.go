// Package reassign decides which brokers receive the replicas of lost ones. A broker is its index in the cluster.
package reassign

import (
	"math"
	"slices"
	"strings"
	"sync"
)

// Unavailable is the replica count of a broker that receives nothing.
const Unavailable = math.MaxInt

// Planner plans the repair of any failure on one assignment.
type Planner struct {
	racks      *Racks
	topics     []topic
	partitions []partition
	brokers    []int32   // of all replicas, by partition
	held       [][]int32 // by broker, as indexes in partitions
	excluded   []int32
	// The many small replicas of internal topics are counted separately, so that they do not make the others uneven.
	ofUsers, internal []int
	tallies           func() (ofUsers, internal *tally) // of those, once all partitions are added
}

type partition struct {
	from, to int32 // in Planner.brokers
	topic    int32
}

type topic struct {
	name     string
	from, to int32 // in Planner.brokers
}

func isInternal(topic string) bool { return strings.HasPrefix(topic, "__") }

// Move is a new replica. Partitions are numbered in the order of [Planner.Add].
type Move struct{ Partition, To int32 }

// NewPlanner returns a planner for empty brokers.
func NewPlanner(racks *Racks) *Planner {
	brokers := len(racks.ids)
	p := &Planner{racks: racks, held: make([][]int32, brokers), ofUsers: make([]int, brokers), internal: make([]int, brokers)}
	p.tallies = sync.OnceValues(func() (*tally, *tally) { return newTally(racks, p.ofUsers), newTally(racks, p.internal) })
	return p
}

// Reserve makes room for the partitions and their replicas, before any is added.
func (p *Planner) Reserve(partitions, replicas int) {
	p.partitions, p.brokers = slices.Grow(p.partitions, partitions), slices.Grow(p.brokers, replicas)
	each := replicas / len(p.held) * 5 / 4
	room := make([]int32, each*len(p.held))
	for b := range p.held {
		p.held[b], room = room[:0:each], room[each:]
	}
}

// Exclude keeps new replicas from a broker, such as a fenced one.
func (p *Planner) Exclude(broker int32) { p.excluded = append(p.excluded, broker) }

// Add adds a partition with the brokers of its replicas. Those of one topic must be added one after the other, and all
// before the first call of [Planner.Replace].
func (p *Planner) Add(name string, brokers []int32) {
	counts := p.ofUsers
	if isInternal(name) {
		counts = p.internal
	}
	for _, b := range brokers {
		p.held[b] = append(p.held[b], int32(len(p.partitions)))
		counts[b]++
	}
	from := int32(len(p.brokers))
	p.brokers = append(p.brokers, brokers...)
	if len(p.topics) == 0 || p.topics[len(p.topics)-1].name != name {
		p.topics = append(p.topics, topic{name: name, from: from})
	}
	last, to := len(p.topics)-1, int32(len(p.brokers))
	p.topics[last].to = to
	p.partitions = append(p.partitions, partition{from, to, int32(last)})
}

// scratch is the memory of one call of [Planner.Replace]. A search makes one for each broker of hundreds of placements.
type scratch struct {
	ofUsers, internal tally
	plan              topicPlan
}

var scratches = sync.Pool{New: func() any { return new(scratch) }}

func (s *scratch) reset(p *Planner) {
	ofUsers, internal := p.tallies()
	s.ofUsers.copyFrom(ofUsers)
	s.internal.copyFrom(internal)
	s.plan.Planner, s.plan.counts = p, slices.Grow(s.plan.counts[:0], len(p.held))[:len(p.held)]
}

// Replace returns the moves that replace the replicas of lost brokers, by partition. Nothing else moves, and a partition
// that has lost all its replicas has no move. Each topic is spread as evenly as possible, so the plan suits any sizes.
func (p *Planner) Replace(lost []int32) []Move {
	own := scratches.Get().(*scratch)
	defer scratches.Put(own)
	own.reset(p)
	ofUsers, internal := &own.ofUsers, &own.internal
	var replicas []int32
	for _, b := range lost {
		replicas = append(replicas, p.held[b]...)
	}
	if len(lost) > 1 {
		slices.Sort(replicas)
	}
	moves, plan := make([]Move, 0, len(replicas)), &own.plan
	plan.lost, plan.unavailable = lost, append(append(plan.unavailable[:0], lost...), p.excluded...)
	for len(replicas) > 0 {
		index := p.partitions[replicas[0]].topic
		topic := p.topics[index]
		plan.moves, plan.totals = plan.moves[:0], ofUsers
		if isInternal(topic.name) {
			plan.totals = internal
		}
		counts := plan.counts
		clear(counts)
		for _, b := range p.brokers[topic.from:topic.to] {
			counts[b]++
		}
		for _, b := range plan.unavailable {
			counts[b] = Unavailable
		}
		for ; len(replicas) > 0 && p.partitions[replicas[0]].topic == index; replicas = replicas[1:] {
			plan.replace(replicas[0])
		}
		plan.improve()
		moves = append(moves, plan.moves...)
	}
	return moves
}
