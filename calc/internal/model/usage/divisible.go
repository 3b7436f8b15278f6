package usage

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Divisible is the topic that stands for data which is known to fill the same share of every disk.
type Divisible struct {
	Topic   string // "" if there is none
	Brokers int    // that it is on today
}

// PinsDivisible reports whether the log directories of [Cluster.DivisiblePlaces] must be followed. Equal ones get equal shares anyway, as long
// as that topic has its own request.
func (c Cluster) PinsDivisible() bool {
	differ := func(b placement.BrokerSpec) bool {
		return slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return d.Size != b.Dirs[0].Size })
	}
	return c.placesDivisible(0) && slices.ContainsFunc(c.Brokers, differ)
}

// placesDivisible reports whether Kafka's placement would give the disks different shares of [Cluster.Divisible]. replication is 0 if only
// the log directories are in question.
func (c Cluster) placesDivisible(replication int) bool {
	isSpecial := func(b placement.BrokerSpec) bool { return b.Cordoned != nil || len(b.Dirs) == 0 }
	if c.Divisible.Topic == "" || slices.ContainsFunc(c.Brokers, isSpecial) {
		return false
	}
	if c.HasUnequalRacks() {
		return true
	}
	// Kafka can also fill equal racks unevenly: if each has one broker, or if only some get a further replica of a partition.
	racks := max(len(c.Racks()), 1)
	isUneven := replication%racks != 0 && (racks == len(c.Brokers) || replication > racks)
	return isUneven || c.DirCount() > len(c.Brokers)
}

// HasUnequalRacks reports whether the racks differ in their number of brokers.
func (c Cluster) HasUnequalRacks() bool {
	racks := c.Racks()
	return slices.ContainsFunc(racks, func(rack []int32) bool { return len(rack) != len(racks[0]) })
}

// HasUnequalBrokers reports whether the brokers differ in the total size of their disks.
func (c Cluster) HasUnequalBrokers() bool {
	return c.Capacity() > c.Disk()*units.Bytes(len(c.Brokers))
}

// sharesDivisibleByRack reports whether a change has left racks of different sizes. Each rack then keeps the same share of
// [Cluster.Divisible], so the brokers of a small one have more.
func (c Cluster) sharesDivisibleByRack() bool {
	return c.HasUnequalRacks() && len(c.Brokers) != c.Divisible.Brokers
}

// DivisibleStep returns a number of partitions whose multiples fill the fullest disks of [Cluster.DivisiblePlaces] equally.
func (c Cluster) DivisibleStep() int {
	if !c.sharesDivisibleByRack() {
		return 1
	}
	racks := c.Racks()
	smallest := slices.MinFunc(racks, func(a, b []int32) int { return len(a) - len(b) })
	return len(racks) * len(smallest) * max(c.FewestDirs(), 1)
}

// divisibleBrokers returns the function that gives each partition in turn the indexes of its brokers.
func (c Cluster) divisibleBrokers(replication int) func(partition int) []int32 {
	racks, byRack := c.Racks(), c.sharesDivisibleByRack()
	placed := make([]int, len(racks))
	return func(n int) (brokers []int32) {
		for k := 0; len(brokers) < replication; k++ {
			if !byRack {
				brokers = append(brokers, int32((n+k)%len(c.Brokers))) // neighbours are in different racks
			} else if rack := (n + k) % len(racks); k/len(racks) < len(racks[rack]) { // otherwise each of its brokers has a replica
				brokers = append(brokers, racks[rack][placed[rack]%len(racks[rack])])
				placed[rack]++
			}
		}
		return brokers
	}
}

// DivisiblePlaces returns the brokers and the log directories of a topic if it is [Cluster.Divisible] and needs them, and otherwise nil.
func (c Cluster) DivisiblePlaces(topic string, partitions, replication int) (brokers [][]int32, dirs [][]string) {
	if cmp.Or(topic, unnamed) != c.Divisible.Topic || replication > len(c.Brokers) || !c.placesDivisible(replication) {
		return nil, nil
	}
	counts := map[DirID]int{}
	emptiest := func(b placement.BrokerSpec) string {
		roomPerReplica := func(d placement.DirSpec) int64 {
			const anySize = 1 << 40
			return int64(cmp.Or(d.Size, anySize)) / int64(counts[DirID{Broker: b.ID, Path: d.Path}]+1)
		}
		return slices.MaxFunc(b.Dirs, func(x, y placement.DirSpec) int { return cmp.Compare(roomPerReplica(x), roomPerReplica(y)) }).Path
	}
	brokers, dirs = make([][]int32, partitions), make([][]string, partitions)
	brokersOf := c.divisibleBrokers(replication)
	for n := range partitions {
		for _, i := range brokersOf(n) {
			b := c.Brokers[i]
			path := emptiest(b)
			counts[DirID{Broker: b.ID, Path: path}]++
			brokers[n], dirs[n] = append(brokers[n], b.ID), append(dirs[n], path)
		}
	}
	return brokers, dirs
}
