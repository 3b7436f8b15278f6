package diff

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the existing replicas off the brokers and volumes that a change adds.
//
// Source: Kafka's documentation, "Expanding your cluster", and LogManager.nextLogDirs, which only new replicas use.

// existingPart returns the new cluster without the brokers and log directories that the change adds. located reports that
// the brokers have their real IDs. With allBrokers, only the log directories are left out.
func existingPart(old, now usage.Cluster, located, allBrokers bool) usage.Cluster {
	part := now
	part.Brokers = nil
	origins := originsOf(old.Brokers, now.Brokers, diskOf)
	for i, b := range now.Brokers {
		origin := origins[i]
		if located {
			origin = slices.IndexFunc(old.Brokers, func(o placement.BrokerSpec) bool { return o.ID == b.ID })
		}
		if origin >= 0 {
			b.Dirs = existingDirs(old.Brokers[origin].Dirs, b.Dirs)
		}
		if origin >= 0 || allBrokers {
			part.Brokers = append(part.Brokers, b)
		}
	}
	return part
}

func existingDirs(old, now []placement.DirSpec) (dirs []placement.DirSpec) {
	for i, origin := range originsOf(old, now, func(d placement.DirSpec) units.Bytes { return d.Size }) {
		if origin >= 0 {
			dirs = append(dirs, now[i])
		}
	}
	return dirs
}

// originsOf returns the index of the old broker or log directory that each new one is, or −1 if it is added. Their IDs and
// paths may only be positions, so each old one becomes the smallest that is not smaller, or else the largest.
func originsOf[T any](old, now []T, size func(T) units.Bytes) []int {
	bySize := func(items []T) (order []int) {
		for i := range items {
			order = append(order, i)
		}
		slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(size(items[a]), size(items[b])) })
		return order
	}
	origins, free := slices.Repeat([]int{-1}, len(now)), bySize(now)
	for _, i := range bySize(old) {
		if len(free) == 0 {
			break
		}
		k, _ := slices.BinarySearchFunc(free, size(old[i]), func(k int, least units.Bytes) int { return cmp.Compare(size(now[k]), least) })
		k = min(k, len(free)-1)
		origins[free[k]] = i
		free = slices.Delete(free, k, k+1)
	}
	return origins
}

func diskOf(b placement.BrokerSpec) units.Bytes {
	return usage.Cluster{Brokers: []placement.BrokerSpec{b}}.Capacity()
}

// stay returns the topics with their existing partitions assigned to a part of the cluster, in its worst placement. existing
// has the number of those partitions by topic. stays reports whether there are any.
func (l *layout) stay(part usage.Cluster, topics []usage.Topic, existing map[string]int, progress func(done, all int) bool) (all []usage.Topic, stays bool, err error) {
	var staying []usage.Topic
	var positions []int // of each in all
	for i, t := range topics {
		n := min(existing[t.Name], len(t.Profiles))
		isAdded := i > 0 && topics[i-1].Name == t.Name // these partitions follow the assigned ones
		stays = stays || n > 0
		if n == 0 || isAdded || t.Dirs != nil || t.Replication > len(part.Brokers) || !isWithin(t.Assignment, part) {
			all = append(all, t)
			continue
		}
		added := t
		if t.Assignment == nil {
			added.Profiles, added.Initial = t.Profiles[n:], 0
			t.Profiles = t.Profiles[:n]
		}
		staying = append(staying, t)
		positions = append(positions, len(all))
		all = append(all, t)
		if t.Assignment == nil && len(added.Profiles) > 0 {
			all = append(all, added)
		}
	}
	if staying == nil {
		return all, stays, nil
	}
	brokers, dirs, err := l.evaluate(part, staying, progress).WorstAssignment()
	if err != nil {
		return nil, false, placementError(err)
	}
	for _, i := range positions {
		n := len(all[i].Profiles)
		all[i].Assignment = brokers[:n]
		all[i].Dirs = dirs[:n]
		brokers = brokers[n:]
		dirs = dirs[n:]
	}
	return all, true, nil
}

// isWithin reports whether a cluster has all brokers of an assignment.
func isWithin(assignment [][]int32, c usage.Cluster) bool {
	return !slices.ContainsFunc(slices.Concat(assignment...), func(id int32) bool {
		return !slices.ContainsFunc(c.Brokers, func(b placement.BrokerSpec) bool { return b.ID == id })
	})
}
