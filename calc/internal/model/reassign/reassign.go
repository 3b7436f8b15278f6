// Package reassign decides which brokers receive the replicas of lost ones. A broker is its index in the cluster.
package reassign

import (
	"math"
	"slices"
	"strings"
)

// Unavailable is the replica count of a broker that receives nothing.
const Unavailable = math.MaxInt

// Picker chooses a broker for a partition that holders still have. counts is the number of replicas per broker.
type Picker func(holders []int32, counts []int) (broker int32, ok bool)

// Planner plans the repair of any failure on one assignment.
type Planner struct {
	pick       Picker
	partitions []partition
	brokers    []int32   // of all replicas, by partition
	held       [][]int32 // by broker, as indexes in partitions
	excluded   []int32
	// The many small replicas of internal topics are counted separately, so that they do not make the others uneven.
	ofUsers, internal []int
}

type partition struct {
	from, to int32 // in Planner.brokers
	internal bool
}

// Move is a new replica. Partitions are numbered in the order of [Planner.Add].
type Move struct{ Partition, To int32 }

// NewPlanner returns a planner for a number of empty brokers.
func NewPlanner(brokers int, pick Picker) *Planner {
	return &Planner{pick: pick, held: make([][]int32, brokers), ofUsers: make([]int, brokers), internal: make([]int, brokers)}
}

// Exclude keeps new replicas from a broker, such as a fenced one.
func (p *Planner) Exclude(broker int32) { p.excluded = append(p.excluded, broker) }

// Add adds a partition with the brokers of its replicas. Partitions are repaired in this order.
func (p *Planner) Add(topic string, brokers []int32) {
	internal, counts := strings.HasPrefix(topic, "__"), p.ofUsers
	if internal {
		counts = p.internal
	}
	for _, b := range brokers {
		p.held[b] = append(p.held[b], int32(len(p.partitions)))
		counts[b]++
	}
	from := len(p.brokers)
	p.brokers = append(p.brokers, brokers...)
	p.partitions = append(p.partitions, partition{int32(from), int32(len(p.brokers)), internal})
}

// Replace returns the moves that replace the replicas of lost brokers. A partition that has lost all its replicas has none.
func (p *Planner) Replace(lost []int32) []Move {
	ofUsers, internal := slices.Clone(p.ofUsers), slices.Clone(p.internal)
	for _, b := range slices.Concat(lost, p.excluded) {
		ofUsers[b], internal[b] = Unavailable, Unavailable
	}
	var replicas []int32
	for _, b := range lost {
		replicas = append(replicas, p.held[b]...)
	}
	slices.Sort(replicas)
	moves := make([]Move, 0, len(replicas))
	var holders []int32
	for i, index := range replicas {
		partition, counts := p.partitions[index], ofUsers
		if partition.internal {
			counts = internal
		}
		if i == 0 || index != replicas[i-1] {
			holders = append(holders[:0], p.brokers[partition.from:partition.to]...)
			holders = slices.DeleteFunc(holders, func(b int32) bool { return slices.Contains(lost, b) })
		}
		if to, ok := p.pick(holders, counts); ok && len(holders) > 0 {
			counts[to]++
			holders = append(holders, to)
			moves = append(moves, Move{index, to})
		}
	}
	return moves
}
