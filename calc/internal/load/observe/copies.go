package observe

import (
	"cmp"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/units"
)

// This file tells a replica from its copies in one listing, such as /data/kafka/orders-0 from /data/kafka.bak/orders-0.

// findCopies returns the directory of each partition that Kafka has written last, by name. isCopy has the directories that hold
// partitions, but none of those.
func (r *listingReader) findCopies() (originals map[string]*directory, isCopy map[string]bool) {
	partitions := slices.DeleteFunc(slices.Clone(r.dirs), func(d *directory) bool {
		_, isPartition := parsePartitionDir(path.Base(d.path))
		isOutside := r.logDirs != nil && !slices.Contains(r.logDirs, path.Dir(d.path))
		return !isPartition || isOutside || !slices.ContainsFunc(d.files, isSegment)
	})
	// The checkpoint of the log directory comes first, because cp gives the segments of a quiet partition later dates than Kafka did.
	checkpoint := func(d *directory) units.Millis {
		if parent := r.byPath[path.Dir(d.path)]; parent != nil {
			return parent.lastWrite()
		}
		return 0
	}
	originals, isCopy = map[string]*directory{}, map[string]bool{}
	for _, d := range partitions {
		isCopy[path.Dir(d.path)] = true
		other := originals[path.Base(d.path)]
		if other == nil || cmp.Or(cmp.Compare(checkpoint(d), checkpoint(other)), cmp.Compare(d.lastWrite(), other.lastWrite())) > 0 {
			originals[path.Base(d.path)] = d
		}
	}
	for _, d := range originals {
		delete(isCopy, path.Dir(d.path))
	}
	return originals, isCopy
}
