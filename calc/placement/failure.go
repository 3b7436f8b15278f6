package placement

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/reassign"
)

// LoseRack removes all brokers of a rack at once. Move is as in [LoseBroker].
type LoseRack struct {
	Rack string
	Move bool
}

func (s LoseBroker) apply(c *Cluster) error {
	m, err := c.broker(s.Broker)
	if err != nil {
		return err
	}
	return c.lose([]*member{m}, s.Move)
}

func (s LoseRack) apply(c *Cluster) error {
	var lost []*member
	for _, m := range c.brokers {
		if !m.lost && m.spec.Racked && m.spec.Rack == s.Rack {
			lost = append(lost, m)
		}
	}
	if lost == nil {
		return fmt.Errorf("no running broker is in rack %q", s.Rack)
	}
	return c.lose(lost, s.Move)
}

// lose takes brokers offline and, with move, starts copies of their replicas on other brokers.
func (c *Cluster) lose(lost []*member, move bool) error {
	for _, m := range lost {
		m.lost = true
		for _, dir := range m.dirs {
			c.dirs[dir].Offline = true
		}
	}
	var copies []replacement
	if move {
		copies = c.replacements()
	}
	c.forget(func(r placed) bool { return c.dirs[r.dir].Offline })
	for _, r := range copies {
		t := c.topics[r.Topic]
		dir, err := c.makeLog(r.to, r.Partition, t.spec.Partitions[r.Number], "")
		if err != nil {
			return err
		}
		t.partitions[r.Number] = append(t.partitions[r.Number], placed{broker: r.to.spec.ID, dir: dir, copying: true})
	}
	return nil
}

// replacement is a new replica of a partition.
type replacement struct {
	Partition
	to *member
}

// replacements returns the new replicas for those that are still assigned to lost brokers.
func (c *Cluster) replacements() (all []replacement) {
	specs := make([]BrokerSpec, len(c.brokers))
	index := make(map[int32]int32, len(c.brokers))
	for i, m := range c.brokers {
		specs[i], index[m.spec.ID] = m.spec, int32(i)
	}
	planner := reassign.NewPlanner(len(specs), NewReplacer(specs).Pick)
	var lost, holders []int32
	for i, m := range c.brokers {
		if m.lost {
			lost = append(lost, int32(i))
		} else if m.spec.Fenced {
			planner.Exclude(int32(i))
		}
	}
	var partitions []Partition
	for _, name := range c.names {
		for number, replicas := range c.topics[name].partitions {
			holders = holders[:0]
			for _, r := range replicas {
				holders = append(holders, index[r.broker])
			}
			planner.Add(name, holders)
			partitions = append(partitions, Partition{name, int32(number)})
		}
	}
	for _, m := range planner.Replace(lost) {
		all = append(all, replacement{partitions[m.Partition], c.brokers[m.To]})
	}
	return all
}

// Unavailable is the replica count that marks a lost or fenced broker for [Replacer.Pick].
const Unavailable = reassign.Unavailable

// Replacer chooses the brokers that receive lost replicas, as an operator's rack-aware reassignment
// does. It identifies brokers by their index in the list passed to [NewReplacer].
type Replacer struct {
	ids    []int32
	rackOf []int32
	racks  [][]int32 // the brokers of each rack, in ascending order
}

// NewReplacer returns a Replacer for a list of brokers.
func NewReplacer(brokers []BrokerSpec) *Replacer {
	r := &Replacer{rackOf: make([]int32, len(brokers))}
	index := map[rack]int32{}
	for i, b := range brokers {
		k, known := index[rack{b.Rack, b.Racked}]
		if !known {
			k = int32(len(r.racks))
			index[rack{b.Rack, b.Racked}] = k
			r.racks = append(r.racks, nil)
		}
		r.ids = append(r.ids, b.ID)
		r.rackOf[i], r.racks[k] = k, append(r.racks[k], int32(i))
	}
	return r
}

// Pick returns the broker with the fewest replicas among those that do not have the partition,
// preferring racks without the partition. holders are the brokers that still have it, and counts is
// the number of replicas per broker. ok is false if no broker is available.
func (r *Replacer) Pick(holders []int32, counts []int) (broker int32, ok bool) {
	for _, usedRacks := range [...]bool{false, true} {
		broker = -1
		least := Unavailable
		for k, members := range r.racks {
			if usedRacks != slices.ContainsFunc(holders, func(h int32) bool { return r.rackOf[h] == int32(k) }) {
				continue
			}
			for _, b := range members {
				if n := counts[b]; (n < least || n == least && broker >= 0 && r.ids[b] < r.ids[broker]) && !slices.Contains(holders, b) {
					broker, least = b, n
				}
			}
		}
		if broker >= 0 {
			return broker, true
		}
	}
	return 0, false
}
