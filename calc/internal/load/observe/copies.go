package observe

import (
	"cmp"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/units"
)

// This file tells a replica from its copies in one listing, such as /data/kafka/orders-0 from /data/kafka.bak/orders-0.

// isWrittenApart reports whether two directories of a partition have closed segments, but none with the same name and date, as those
// of two brokers on one host do. They are then not one directory under two paths.
func (d *directory) isWrittenApart(other *directory) bool {
	own := slices.DeleteFunc(slices.Clone(d.files), func(f shell.File) bool { return !isSegment(f) || !f.SubMilli })
	dates := map[string]units.Millis{}
	for _, f := range other.files {
		if isSegment(f) && f.SubMilli {
			dates[f.Name] = f.Modified
		}
	}
	return len(own) > 1 && len(dates) > 1 && !slices.ContainsFunc(own, func(f shell.File) bool { return dates[f.Name] == f.Modified })
}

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
