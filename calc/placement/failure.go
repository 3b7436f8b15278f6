package placement

import (
	"fmt"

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
		log := newLog{t, r.Number, int32(len(t.partitions[r.Number]))}
		t.partitions[r.Number] = append(t.partitions[r.Number], placed{broker: r.to.spec.ID, copying: true})
		c.announceLog(log, false)
	}
	return c.createLogs()
}

// replacement is a new replica of a partition.
type replacement struct {
	Partition
	to *member
}

// replacements returns the new replicas for those that are still assigned to lost brokers.
func (c *Cluster) replacements() (all []replacement) {
	var racks reassign.Racks
	index := make(map[int32]int32, len(c.brokers))
	for i, m := range c.brokers {
		index[m.spec.ID] = int32(i)
		racks.Add(m.spec.ID, m.spec.Rack)
	}
	planner := reassign.NewPlanner(&racks)
	var lost, holders []int32
	for i, m := range c.brokers {
		if m.lost {
			lost = append(lost, int32(i))
		} else if m.spec.Fenced || c.isRetiring(m) {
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
