package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/stable"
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

// resize changes the number of brokers. New brokers are empty. Brokers that are down are removed first, and then those with the
// highest IDs.
func (l *loader) resize(count int) {
	isAssigned := func(t Topic) bool {
		return t.Assignment != nil || l.filed[t.Name].Assignment != nil || l.realCluster.lists(t.Name)
	}
	if count > len(l.Brokers) || !slices.ContainsFunc(l.Topics, isAssigned) {
		l.Brokers = BrokersOf(l.Description).Resized(count).Brokers
		return
	}
	down := func(b placement.BrokerSpec) int {
		if b.Fenced || l.realCluster.isDown(b.ID) {
			return 1
		}
		return 0
	}
	order := slices.Clone(l.Brokers)
	stable.Sort(order, func(a, b placement.BrokerSpec) int { return cmp.Or(down(a)-down(b), cmp.Compare(a.ID, b.ID)) })
	l.reassignment.removed, l.reassignment.RemovesBrokers = order[count:], true
	removed := RemovedBrokers(l.Description)
	l.Brokers = slices.DeleteFunc(slices.Clone(l.Brokers), func(b placement.BrokerSpec) bool { return slices.Contains(removed, b.ID) })
}
