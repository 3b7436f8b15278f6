package scan

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file names the log directories of a result, and compares how full they are.

// subject names a log directory, or the volume that it shares.
func (r *Result) subject(d *LogDir) brief.Part {
	switch {
	case r.isOnlyDisk(d):
		return brief.Words{}.Say("broker %d", *d.Broker)
	case d.Capacity != nil && len(d.dir.volume.dirs) > 1:
		return brief.Words{}.Say("the volume of %s", d.Name)
	case len(r.LogDirs) == 1 && d.Broker == nil && shownPath(d.Path) != d.Path: // the listing shows only "." or ".."
		return brief.TheDisk
	case len(r.LogDirs) == 1 && d.Broker == nil:
		return brief.Name(d.Path)
	}
	return brief.Name(d.Name)
}

// isOnlyDisk reports whether the name of its broker is enough for a log directory. Pasted output may omit the broker's other ones.
func (r *Result) isOnlyDisk(d *LogDir) bool {
	m, b := r.model, d.at.broker
	showsAll := m.isSnapshot() && !m.notGiven(snapshot.GapLogDirs, b) || m.hasCompleteFile(b)
	return d.Broker != nil && len(b.LogDirs) == 1 && showsAll && len(d.dir.volume.dirs) == 1 && len(m.otherVolumes()) == 0
}

// shortSubject names a disk without its path, which the first bar shows.
func (r *Result) shortSubject(d *LogDir) brief.Part {
	if d.Broker == nil {
		return brief.TheDisk
	} else if r.isOnlyDisk(d) {
		return r.subject(d)
	}
	return brief.Words{}.Say("a disk of %s", brokerList([]int32{*d.Broker}))
}

// used returns the usage of the volume of a log directory that is online, or that of its replicas if the capacity is unknown.
func (d *LogDir) used() units.Bytes { return *cmp.Or(d.VolumeUsed, d.Used) }

func (d *LogDir) levelOf(size units.Bytes) brief.Level {
	return brief.Level{Bytes: size, Size: valueOf(d.Capacity)}
}

func (d *LogDir) fillsUp() bool { return d.Verdict == Fills || d.Verdict == MayFill }

func (r *Result) isAboveLimit(d LogDir) bool {
	return d.Capacity != nil && r.model.limit().Status(*d.VolumeUsed, *d.Capacity) != brief.OK
}

// fullness orders log directories by a size: by its share of the capacity if any is known, and else by the size itself.
func (m *model) fullness(d *LogDir, size units.Bytes) int64 {
	switch {
	case d.Capacity != nil:
		return scaled(int64(1_000_000), size, *d.Capacity)
	case slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.total > 0 }):
		// A size in bytes cannot be compared with a share, so it comes after all disks of known capacity.
		return -1
	}
	return int64(size)
}

// fullestBy returns the log directory in which a size is largest. All must be online.
func (r *Result) fullestBy(size func(*LogDir) units.Bytes) *LogDir {
	fullest := &r.LogDirs[0]
	for i := range r.LogDirs {
		if d := &r.LogDirs[i]; r.model.fullness(d, size(d)) > r.model.fullness(fullest, size(fullest)) {
			fullest = d
		}
	}
	return fullest
}

// isSameOnEachBroker reports whether all of several brokers have one log directory, and a size shows as the same figure in each.
func (r *Result) isSameOnEachBroker(size func(*LogDir) units.Bytes) bool {
	w, first := brief.Words{Units: r.Units}, &r.LogDirs[0]
	return r.hasOneDirEach() && !slices.ContainsFunc(r.LogDirs, func(d LogDir) bool {
		return d.levelOf(size(&d)).Phrase(w) != first.levelOf(size(first)).Phrase(w)
	})
}

func (r *Result) hasOneDirEach() bool {
	return r.Brokers > 1 && len(r.LogDirs) == r.Brokers && r.model.brokersWithoutSizes() == nil
}

// equallyFull returns the number of brokers with the same percentage as a log directory, or 0 unless each has only one.
func (r *Result) equallyFull(fullest *LogDir) (brokers int) {
	if !r.hasOneDirEach() || fullest.Capacity == nil {
		return 0
	}
	for _, d := range r.LogDirs {
		if d.Capacity != nil && format.Share(*d.VolumeUsed, *d.Capacity) == format.Share(*fullest.VolumeUsed, *fullest.Capacity) {
			brokers++
		}
	}
	return brokers
}
