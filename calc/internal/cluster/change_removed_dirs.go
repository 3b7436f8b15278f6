package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the replicas in the log directories that a change removes.

// EmptiedDirs returns the removed log directories that have replicas today.
func EmptiedDirs(d *Description) []string { return d.emptiedDirs }

// eachKeepsOneOf reports whether every broker has one of some paths. Otherwise they are misspelled, or those of other brokers.
func (l *loader) eachKeepsOneOf(paths []string) bool {
	for i := range l.Description.Brokers {
		if b := &l.Description.Brokers[i]; !slices.ContainsFunc(paths, func(path string) bool { return hasDir(b, path) }) {
			return false
		}
	}
	return true
}

// emptyRemovedDirs moves the replicas of a removed log directory, and asks for the balanced placement.
func (l *loader) emptyRemovedDirs() {
	for i := range l.Description.Brokers {
		b := &l.Description.Brokers[i]
		b.Cordoned = slices.DeleteFunc(slices.Clone(b.Cordoned), func(path string) bool { return !hasDir(b, path) })
	}
	index := l.Description.brokerIndex()
	stored := map[usage.DirID]units.Bytes{}
	var homeless []homelessReplica
	for _, t := range l.Description.Topics {
		for n, paths := range t.Dirs {
			var size units.Bytes
			if n < len(t.Present) {
				size = t.Present[n]
			}
			for k, path := range paths {
				if path == "" {
					continue
				}
				b := &l.Description.Brokers[index[t.Assignment[n][k]]]
				if hasDir(b, path) {
					id := usage.DirID{Broker: b.ID, Path: path}
					stored[id] = intmath.Add(stored[id], size)
					continue
				}
				paths[k], l.Description.balanced = "", true
				if size > 0 {
					homeless = append(homeless, homelessReplica{b, size, &paths[k]})
				}
				if !slices.Contains(l.Description.emptiedDirs, path) {
					l.Description.emptiedDirs = append(l.Description.emptiedDirs, path)
				}
			}
		}
	}
	shareBySize(homeless, stored)
}

// homelessReplica is a measured replica in a removed log directory.
type homelessReplica struct {
	broker *placement.BrokerSpec
	size   units.Bytes
	path   *string // in [Topic.Dirs]
}

// shareBySize gives each replica, the largest first, the log directory of its broker that stores least. Kafka would choose by count, and
// balancing cannot correct that between disks that are all too full.
func shareBySize(replicas []homelessReplica, stored map[usage.DirID]units.Bytes) {
	stable.Sort(replicas, func(a, b homelessReplica) int { return cmp.Compare(b.size, a.size) })
	for _, r := range replicas {
		var emptiest usage.DirID
		for _, dir := range r.broker.Dirs {
			id := usage.DirID{Broker: r.broker.ID, Path: dir.Path}
			if !slices.Contains(r.broker.Cordoned, dir.Path) && (emptiest.Path == "" || stored[id] < stored[emptiest]) {
				emptiest = id
			}
		}
		*r.path, stored[emptiest] = emptiest.Path, intmath.Add(stored[emptiest], r.size)
	}
}
