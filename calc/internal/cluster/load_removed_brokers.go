package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/placement"
)

// RemovedBrokers returns the IDs of the brokers that the settings remove, in ascending order. It is nil unless the input shows where
// some replicas are.
func RemovedBrokers(d *Description) (ids []int32) {
	for _, b := range d.reassignment.removed {
		ids = append(ids, b.ID)
	}
	slices.Sort(ids)
	return ids
}

// withRemovedBrokers returns the brokers during a reassignment.
func (d *Description) withRemovedBrokers() []placement.BrokerSpec {
	return slices.Concat(d.Brokers, d.reassignment.removed)
}

// resize changes the number of brokers. New brokers are empty.
func (l *loader) resize(count int) {
	isAssigned := func(t Topic) bool {
		return t.Assignment != nil || l.filed[t.Name].Assignment != nil || l.realCluster.lists(t.Name)
	}
	if count > len(l.Brokers) || !slices.ContainsFunc(l.Topics, isAssigned) {
		l.Brokers = BrokersOf(l.Description).Resized(count).Brokers
		return
	}
	l.Brokers, l.reassignment.removed = BrokersOf(l.Description).Shrunk(count)
	l.reassignment.RemovesBrokers = true
}
