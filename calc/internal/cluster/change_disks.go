package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/placement"
)

// This file gives the log directories of a change the sizes that their disks have today.

// NamesDirs reports whether the input says which log directories a broker has. Otherwise its disk is only a total.
func NamesDirs(d *Description) bool {
	isNamed := func(b placement.BrokerSpec) bool {
		return len(b.Dirs) > 1 || len(b.Dirs) == 1 && !hasDir(&b, DefaultLogDir)
	}
	return d.namesDirs || slices.ContainsFunc(d.Brokers, isNamed)
}

// AssumesNewDisk reports whether [Edits.Disks] lacks a log directory, and the change has no size for it.
func AssumesNewDisk(d *Description) bool { return d.assumesNewDisk }

// HasOtherDirs reports whether a change adds, removes or replaces a log directory.
func HasOtherDirs(old, now usage.Cluster) bool {
	if old.DirCount() != now.DirCount() {
		return true
	}
	for i := range min(len(old.Brokers), len(now.Brokers)) {
		was, b := old.Brokers[i], &now.Brokers[i]
		if was.ID == b.ID && !isRenamed(was.Dirs, b) && slices.ContainsFunc(was.Dirs, func(d placement.DirSpec) bool { return !hasDir(b, d.Path) }) {
			return true
		}
	}
	return false
}

// isRenamed reports whether a broker only has other paths for its log directories, as when one side of a change is a count.
func isRenamed(old []placement.DirSpec, b *placement.BrokerSpec) bool {
	return len(b.Dirs) <= len(old) && !slices.ContainsFunc(old, func(d placement.DirSpec) bool { return hasDir(b, d.Path) })
}

// keepDisks applies [Edits.Disks]. A size in log.dirs wins, and an added log directory is like the smallest of today.
func (l *loader) keepDisks(o brokerOverrides) {
	today := usage.Cluster{Brokers: l.Edits.Disks}
	smallest := today.SmallestDir()
	if smallest == 0 {
		return
	}
	dirsOf := map[int32][]placement.DirSpec{}
	for _, b := range today.Resized(max(len(l.Description.Brokers), len(today.Brokers))).Brokers {
		dirsOf[b.ID] = b.Dirs
	}
	isCounted := o.counted || o.dirs == nil && o.volumes > 0
	for i := range l.Description.Brokers {
		b := &l.Description.Brokers[i]
		old := dirsOf[b.ID]
		b.Dirs = slices.Clone(b.Dirs)
		for k, dir := range b.Dirs {
			if k < len(o.sizes) && o.sizes[k] > 0 {
				continue
			}
			same := slices.IndexFunc(old, func(d placement.DirSpec) bool { return d.Path == dir.Path })
			if same < 0 && isCounted && k < len(old) { // a count has invented paths, and keeps the first disks
				same = k
			}
			size := smallest
			if same >= 0 {
				size = old[same].Size
			}
			b.Dirs[k].Size = size
			delete(l.Description.dirSizes, dir.Path)
			l.Description.assumesNewDisk = l.Description.assumesNewDisk || same < 0 && !isRenamed(old, b) && !l.Description.realCluster.isDown(b.ID)
			l.Description.keepsSizes = l.Description.keepsSizes || size != dir.Size
		}
	}
}
