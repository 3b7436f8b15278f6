package diff

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file has the most that more partitions, or larger or older segments, can add to a topic that only time or compaction limits. Each
// replica keeps up to one segment that is neither deleted nor cleaned.

// partitionsThatKeepMore returns the number of partitions that can keep more in that way.
func (t *Topic) partitionsThatKeepMore() int {
	if t.Before.addsUp() || t.After.addsUp() || !t.before.deletes() || !t.after.deletes() {
		return 0
	}
	if old, now := t.before.log, t.after.log; now.SegmentBytes > old.SegmentBytes || now.SegmentMs > old.SegmentMs {
		return t.after.Partitions
	}
	return max(0, t.after.Partitions-t.before.Partitions)
}

// moreSegments returns the most that one replica of each of those partitions can add.
func (t *Topic) moreSegments() units.Bytes {
	if partitions := t.partitionsThatKeepMore(); partitions > 0 {
		return times(t.after.log.SegmentBytes, partitions)
	}
	return 0
}

// moreSegmentsOnDisk returns the most that a topic can add to one log directory.
func (r *Result) moreSegmentsOnDisk(t *Topic) units.Bytes {
	partitions, racks := t.partitionsThatKeepMore(), r.brokers.Racks()
	if partitions == 0 || len(racks) == 0 || r.brokerChanges != nil { // existing replicas stay off new brokers
		return t.moreSegments()
	}
	// Kafka spreads each partition over the racks, and a topic about evenly over the brokers of a rack.
	brokers := len(slices.MinFunc(racks, func(a, b []int32) int { return len(a) - len(b) }))
	inRack := intmath.MulDivUp(int64(t.after.Replication), 1, int64(len(racks)))
	most := int(intmath.MulDivUp(int64(partitions), inRack, int64(brokers))) + t.after.Replication
	listed := map[int32]int{}
	for _, id := range slices.Concat(t.after.Assignment...) {
		listed[id]++
		most = max(most, listed[id])
	}
	return times(t.after.log.SegmentBytes, min(most, partitions))
}

// allMoreSegmentsOnDisk returns the most that all topics can add to one log directory.
func (r *Result) allMoreSegmentsOnDisk() (added units.Bytes) {
	for i := range r.Topics {
		added = intmath.Add(added, r.moreSegmentsOnDisk(&r.Topics[i]))
	}
	return added
}

// segmentsFinding returns the level above the limit that the fullest disk can reach in that way. It is "" if there is none, or if the disks
// can hold more of which the size is unknown.
func (r *Result) segmentsFinding() string {
	if !r.hasUsedSpace || !r.segmentsMayPassLimit() || r.some((*Topic).mayGrow) {
		return ""
	}
	most := Dir{Peak: intmath.Add(r.Disk.Fullest.Peak, r.allMoreSegmentsOnDisk()), Size: r.Disk.Fullest.Size}
	if !r.Disk.above(most) {
		return ""
	}
	return fmt.Sprintf("More or larger segments can take the fullest disk up to %s.", format.Share(most.Peak, most.Size))
}

// minorShare is the part of a log directory, 5 %, that segments may add to a usage that is unknown. It is a quarter of the space that
// the usual limit reserves, and covers a few dozen more partitions on a disk of 1 TB.
const minorShare = 20

// segmentsMayPassLimit reports whether those of all topics can take a log directory above the usage limit.
func (r *Result) segmentsMayPassLimit() bool {
	d := r.Disk
	if d == nil || d.above(d.Fullest) {
		return false
	}
	added, smallest := r.allMoreSegmentsOnDisk(), d.Fullest.Size
	for _, b := range r.brokers.Brokers {
		for _, dir := range b.Dirs {
			if dir.Size > 0 {
				smallest = min(smallest, dir.Size)
			}
		}
	}
	if !r.hasUsedSpace && len(d.uncounted) > 0 && added > smallest/minorShare {
		return true
	}
	return d.above(Dir{Peak: intmath.Add(d.Fullest.Peak, added), Size: d.Fullest.Size}) || d.above(Dir{Peak: added, Size: smallest})
}
