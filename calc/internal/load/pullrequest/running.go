package pullrequest

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file applies a change of the pools to a running cluster. The merge alone keeps the brokers and log directories that
// a snapshot or a listing shows.

// resizeVolumes gives the running cluster's log directories the new sizes of their volumes. What is in use stays so, also if it
// is not Kafka's.
func (s *side) resizeVolumes(before *side) {
	inv, pools := s.scenario.Input.Inventory, before.scenario.Input.Inventory.Pools
	type resize struct{ from, to units.Bytes }
	var all []resize
	for i := range pools {
		now := poolNamed(inv.Pools, pools[i].Name)
		if len(pools) == 1 && len(inv.Pools) == 1 { // as when a Kafka resource gets a node pool
			now = &inv.Pools[0]
		}
		for k, old := range pools[i].Volumes {
			v := cmp.Or(sameVolume(cmp.Or(now, &pools[i]), &pools[i], k), &old)
			all = append(all, resize{old.Bytes, v.Bytes})
		}
	}
	inv.LogDirs = slices.Clone(inv.LogDirs)
	for i := range inv.LogDirs {
		dir := &inv.LogDirs[i]
		if dir.Total == 0 || all == nil { // without a size, the merge applies the volumes
			continue
		}
		// No file says which pool a broker belongs to, so its volume is the one whose size is nearest, or the one of those that stays smallest.
		distance := func(r resize) units.Bytes { return max(r.from-dir.Total, dir.Total-r.from) }
		r := slices.MinFunc(all, func(a, b resize) int { return cmp.Or(cmp.Compare(distance(a), distance(b)), cmp.Compare(a.to, b.to)) })
		if r.from == r.to || r.from == 0 || r.to == 0 {
			continue
		}
		if dir.Usable > 0 { // otherwise it is unknown
			dir.Usable = max(dir.Usable+r.to-dir.Total, 1)
		}
		dir.Total = r.to
	}
}

// resizeRunning adds the brokers that the change adds. After a reassignment, it also removes brokers, and gives the others
// their new volumes. Without one, [lostStorage] decides.
func (c *Change) resizeRunning() {
	old := volumesByBroker(c.before.scenario.Input.Inventory)
	now := volumesByBroker(c.after.scenario.Input.Inventory)
	brokers := cluster.BrokersOf(c.After.Description)
	isRunning := len(c.after.scenario.Input.Inventory.LogDirs) > 0 || len(now) < len(old)
	if !isRunning || old == nil || now == nil || len(brokers.Brokers) != len(old) || c.after.scenario.Input.Settings.Has("brokers") ||
		len(now) < len(old) && !brokers.Balanced {
		return
	}
	resized := brokers.Resized(len(now)).Brokers
	c.resized = len(now) != len(old)
	c.Relocates = len(now) < len(old)
	sameSize := func(a, b inventory.Volume) bool { return a.Bytes == b.Bytes }
	for i, volumes := range now {
		switch {
		case volumes == nil || c.after.scenario.Input.Settings.Has("disk", "volumes", "log.dirs"):
		case slices.EqualFunc(volumes, old[i%len(old)], sameSize): // the measured sizes are more exact
		case i >= len(old):
			setVolumes(&resized[i], volumes)
		case brokers.Balanced:
			c.Relocates = c.Relocates || len(volumes) < len(resized[i].Dirs)
			setVolumes(&resized[i], volumes)
		}
	}
	c.After.Description.Brokers = resized
	if c.Relocates {
		for i := range c.After.Description.Topics {
			c.After.Description.Topics[i].Assignment, c.After.Description.Topics[i].Dirs = nil, nil
		}
	}
}

// volumesByBroker returns the volumes of each broker in the order of the pools, or nil if the number of brokers is not known.
func volumesByBroker(inv *inventory.Inventory) (all [][]inventory.Volume) {
	if count := inv.BrokerCount(); count <= 0 || count > cluster.MaxDirs {
		return nil
	}
	for _, p := range inv.Pools {
		all = append(all, slices.Repeat([][]inventory.Volume{p.Volumes}, int(p.Brokers))...)
	}
	return all
}

// setVolumes gives a broker one log directory for each volume. The existing ones keep their paths.
func setVolumes(b *placement.BrokerSpec, volumes []inventory.Volume) {
	hasDir := func(path string) bool {
		return slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return d.Path == path })
	}
	b.Dirs = b.Dirs[:min(len(b.Dirs), len(volumes))]
	for n := len(b.Dirs); len(b.Dirs) < len(volumes); n++ {
		if path := cluster.CountedDir(n); !hasDir(path) {
			b.Dirs = append(b.Dirs, placement.DirSpec{Path: path})
		}
	}
	for k, v := range volumes {
		b.Dirs[k].Size = v.Bytes
	}
	b.Cordoned = without(b.Cordoned, func(path string) bool { return !hasDir(path) })
}
