package pullrequest

import (
	"reflect"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// This file turns a change of the files into the two scenarios of any other comparison.

// Facts are what the comparison of the topics has found. The maps are by the name of a topic.
type Facts struct {
	Unapplied  map[string]bool           // the tool may leave the topic as it is, so its saving does not count
	LooseLimit map[string]bool           // its size limit is above any disk, and so shows no size
	Rates      map[string]*cluster.Topic // has the throughput, which the files may have on one side only
	Places     map[string]usage.Topic    // where its existing replicas stay, although brokers or volumes are added
	Balanced   bool                      // replicas move to the added ones
	IsEmpty    bool                      // no topic and no broker changes
}

// Sides returns today's cluster and the changed one. Further settings, such as those of a fix, apply on top of them.
func (c *Change) Sides(f Facts) (today, changed *scenario.Scenario) {
	old, now := c.SharingBrokers(c.brokersBefore, c.brokersAfter)
	exists := func(on *scenario.Cluster) map[string]*cluster.Topic {
		all := map[string]*cluster.Topic{}
		for i := range on.Description.Topics {
			all[on.Description.Topics[i].Name] = &on.Description.Topics[i]
		}
		return all
	}
	was, is := exists(c.Before), exists(c.After)
	today = c.before.scenario.Edited(func(in *scenario.Input) {
		in.Finish = func(d *cluster.Description, _ conf.Edits) {
			f.finish(d, was)
			if !reflect.DeepEqual(old.Brokers, c.brokersBefore.Brokers) {
				d.Brokers = slices.Clone(old.Brokers)
			}
		}
	})
	changed = c.after.scenario.Edited(func(in *scenario.Input) {
		in.Inventory, in.Settings, in.FilesChangeNoSize = c.measured, slices.Clone(in.Settings), f.IsEmpty
		for _, t := range c.After.Description.Topics {
			if c.repartitioned[t.Name] { // as a setting, the count keeps the measured replicas
				in.Settings = append(in.Settings, conf.Partitions.To(int64(t.Partitions)).For(t.Name))
			}
		}
		if f.Balanced {
			in.Settings = append(in.Settings.Without("placement"), conf.Edit{Key: "placement", Value: "balanced"})
		}
		in.Finish = func(d *cluster.Description, settings conf.Edits) {
			for i, t := range d.Topics {
				if f.Unapplied[t.Name] && was[t.Name] != nil {
					d.Topics[i] = *was[t.Name]
				}
			}
			f.finish(d, is)
			if !reflect.DeepEqual(now.Brokers, c.brokersMerged) {
				d.Brokers = c.withTyped(now, cluster.BrokersOf(d), settings)
			}
			on := cluster.BrokersOf(d)
			for i := range d.Topics {
				c.place(&d.Topics[i], f.Places, on)
			}
		}
	})
	return today, changed
}

// withCountsOf returns an inventory in which some topics have today's number of partitions.
func withCountsOf(today *inventory.Inventory, inv inventory.Inventory, topics map[string]bool) *inventory.Inventory {
	counts := map[string]*inventory.Count{}
	for _, t := range today.Topics {
		counts[t.Name] = t.Partitions
	}
	inv.Topics = slices.Clone(inv.Topics)
	for i, t := range inv.Topics {
		if topics[t.Name] {
			inv.Topics[i].Partitions = counts[t.Name]
		}
	}
	return &inv
}

// finish removes the topics that a side lacks, and completes the others.
func (f Facts) finish(d *cluster.Description, exists map[string]*cluster.Topic) {
	d.Topics = slices.DeleteFunc(d.Topics, func(t cluster.Topic) bool { return exists[t.Name] == nil })
	for i := range d.Topics {
		t := &d.Topics[i]
		if own := exists[t.Name]; cluster.IsDiskUsage(t) && t.Replication != own.Replication { // another default changes no existing topic
			t.Replication = own.Replication
			cluster.Redistribute(t)
		}
		if rate := f.Rates[t.Name]; rate != nil && !t.HasThroughput() {
			_ = t.Set("topic.produce", "0/s") // marks it as specified
			t.Produce = rate.Produce
		}
		if f.LooseLimit[t.Name] {
			_ = t.Set("retention.bytes", "-1") // it is valid
		}
	}
}

// withTyped returns the brokers after the change, with the count and the disks that further settings have given the merged ones.
func (c *Change) withTyped(on, merged usage.Cluster, settings conf.Edits) []placement.BrokerSpec {
	isTyped := func(key string) bool {
		return settings.Get(key) != c.after.scenario.Input.Settings.Get(key)
	}
	if isTyped("brokers") {
		on = on.Resized(len(merged.Brokers))
	}
	if isTyped("disk") {
		on = on.WithDisk(merged.Disk())
	}
	return slices.Clone(on.Brokers)
}

// place says where the existing replicas of a topic are after the change.
func (c *Change) place(t *cluster.Topic, places map[string]usage.Topic, on usage.Cluster) {
	switch stays, ok := places[t.Name]; {
	case c.Relocates:
		t.Assignment, t.Dirs = nil, nil
	case ok && t.Assignment == nil && !on.Balanced && len(stays.Assignment) <= t.Partitions && stays.Replication == t.Replication:
		t.Assignment, t.Dirs = stays.Assignment, stays.Dirs
	}
}

// SharingBrokers returns the brokers of both sides. A side that does not define them has those of the other.
func (c *Change) SharingBrokers(old, now usage.Cluster) (_, _ usage.Cluster) {
	switch {
	case old.Disk() == 0 || c.Before.Description.BrokersAssumed() && len(old.Brokers) <= len(now.Brokers):
		old.Brokers = now.Brokers
	case now.Disk() == 0 || c.After.Description.BrokersAssumed() && len(now.Brokers) <= len(old.Brokers):
		now.Brokers = old.Brokers
	}
	return old, now
}
