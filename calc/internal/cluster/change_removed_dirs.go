package cluster

import "slices"

// This file finds the replicas in the log directories that a change removes.

// EmptiedDirs returns the removed log directories that have replicas today.
func EmptiedDirs(d *Description) []string { return d.emptiedDirs }

// eachKeepsOneOf reports whether every broker has one of some paths. Otherwise they are misspelled, or those of other brokers.
func (l *loader) eachKeepsOneOf(paths []string) bool {
	for i := range l.Brokers {
		if b := &l.Brokers[i]; !slices.ContainsFunc(paths, func(path string) bool { return hasDir(b, path) }) {
			return false
		}
	}
	return true
}

// emptyRemovedDirs leaves it to the balanced placement where the replicas of a removed log directory go.
func (l *loader) emptyRemovedDirs() {
	for i := range l.Brokers {
		b := &l.Brokers[i]
		b.Cordoned = slices.DeleteFunc(slices.Clone(b.Cordoned), func(path string) bool { return !hasDir(b, path) })
	}
	index := l.brokerIndex()
	for _, t := range l.Topics {
		for n, paths := range t.Dirs {
			for k, path := range paths {
				if path != "" && !hasDir(&l.Brokers[index[t.Assignment[n][k]]], path) {
					paths[k], l.balanced = "", true
					if !slices.Contains(l.emptiedDirs, path) {
						l.emptiedDirs = append(l.emptiedDirs, path)
					}
				}
			}
		}
	}
}
