// Package balance plans where replicas go so that the disks are equally full at their future peaks. One algorithm serves new
// topics, added replicas, added brokers or disks, and lost or removed brokers:
//
//  1. Each new or lost replica goes to the emptiest disk that may have it, the largest first.
//  2. Partitions that are in too few racks get the others, as far as the disks stay within their limits.
//  3. Fuller disks pass replicas to emptier ones. After a loss, no other existing replica moves.
//  4. The partitions whose brokers change get their preferred leaders.
//
// A disk only gives existing replicas, or only receives them. In any order of the copies, it thus holds no more than before or
// than afterwards. Only in step 2 may it do both, if it stays within its limit with all of them. No move lowers the number of
// racks that a partition is in.
package balance

import (
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// Cluster is the input of a plan. The sum of all its sizes must fit in 61 bits.
type Cluster struct {
	Brokers []Broker
	Disks   []Disk
	Topics  [][]Partition // their order decides between equal choices
	// WithinBrokers keeps existing replicas on their brokers.
	WithinBrokers bool
	// OnlyMissing moves no existing replica unless it is lost.
	OnlyMissing bool
}

// Broker is a broker with at least one disk.
type Broker struct {
	Rack int  // from 0, and below the number of brokers
	Down bool // its replicas are lost
}

// Disk is a log directory.
type Disk struct {
	Broker int         // index in Cluster.Brokers
	Weight int64       // in proportion to its size; above 0
	Other  units.Bytes // data that cannot move
	Room   units.Bytes // the limit for the sum of [Partition.Early]
	Limit  units.Bytes // the most that it may hold at its peak after a move that adds a rack; with 0, it receives none
	Usable units.Bytes // its usage limit; 0 if that is unknown
	Closed bool        // it receives nothing
	// Crowded is for a disk that is too full today. If its broker has an open disk that is not, it gets no existing replica, and a
	// lost one only if [Partition.Now] exceeds Free on all those others.
	Crowded bool
	Free    units.Bytes
}

// These stand for the disk of a replica that does not exist yet. It always gets one.
const (
	New  = -1 // in a new partition
	Copy = -2 // in an existing partition, whose preferred leader then stays if it can
)

// Partition has no more replicas than there are brokers.
type Partition struct {
	Disks []int32     // index in Cluster.Disks, [New] or [Copy] for each replica, the preferred leader first
	Peak  units.Bytes // of one replica
	Early units.Bytes // its peak in the time during which no disk may fill up
	Now   units.Bytes // what a copy of it has today
	Rate  units.ByteRate
	Stays bool // its existing replicas must not move
}

// Plan returns the disks of each partition of each topic, the preferred leader first.
//
// A partition stays as it is if it has no replica left to copy, or if too few brokers can replace its lost ones. A new or lost
// replica exceeds [Disk.Room] only if every disk that keeps its spread over the racks lacks room.
func Plan(c Cluster) [][][]int32 {
	p := newPlanner(c)
	p.place()
	p.spread()
	p.level()
	p.lead()
	planned, disks := make([][][]int32, len(p.topics)), make([]int32, 0, len(p.replicas))
	for i, t := range p.topics {
		planned[i] = make([][]int32, len(t.partitions))
		for n := range t.partitions {
			partition, start := &t.partitions[n], len(disks)
			for _, r := range partition.replicas {
				disks = append(disks, r.disk.index)
			}
			own := slices.Clip(disks[start:])
			for k := partition.leader; k > 0; k-- {
				own[k-1], own[k] = own[k], own[k-1]
			}
			planned[i][n] = own
		}
	}
	return planned
}
