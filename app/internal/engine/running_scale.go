package engine

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

// This file puts the bars of a running cluster on one scale, also where the files show only some of the disks.

// scale returns the size that the whole width of every bar stands for.
func (s *scanned) scale() units.Bytes {
	var capacity, replicas, peak units.Bytes
	for _, d := range s.result.LogDirs {
		if d.Capacity != nil {
			capacity = max(capacity, *d.Capacity)
		} else if d.Used != nil {
			replicas, peak = max(replicas, *d.Used), max(peak, *d.Used, *cmp.Or(d.PeakHigh, d.Used))
		}
	}
	if capacity == 0 { // a bar across the whole width would look like a full disk
		return peak + peak/2
	}
	return max(capacity, replicas) // the peak of an unchecked broker would squeeze the disks that were measured
}

// assumedDisk returns the smallest known capacity. It is 0 if all are known, or none.
func (s *scanned) assumedDisk() (smallest units.Bytes) {
	lacksOne := false
	for _, d := range s.result.LogDirs {
		if d.Capacity != nil {
			smallest = min(cmp.Or(smallest, *d.Capacity), *d.Capacity)
		}
		lacksOne = lacksOne || lacksCapacity(&d)
	}
	if !lacksOne {
		return 0
	}
	return smallest
}

// mayBeOn reports whether a log directory may be on a volume whose broker is unknown.
func mayBeOn(d, volume *answer.ScanLogDir) bool {
	return d.Broker != nil && d.Used != nil && slices.Contains(volume.Candidates, *d.Broker) &&
		strings.HasPrefix(d.Path+"/", strings.TrimSuffix(volume.Path, "/")+"/")
}

// foldedVolumes returns the volumes of an unknown broker that are drawn within the bars of their candidates. If two of them
// may be one disk, they are from several hosts, and each keeps its own bar. So does a volume whose replicas are listed.
func (s *scanned) foldedVolumes() (folded []*answer.ScanLogDir) {
	taken := map[int]int{} // the volume, by log directory
	for i := range s.result.LogDirs {
		volume, fits := &s.result.LogDirs[i], false
		for k := 0; k < len(s.result.LogDirs) && volume.Candidates != nil && volume.Replicas == 0; k++ {
			if !mayBeOn(&s.result.LogDirs[k], volume) {
				continue
			}
			if other, isTaken := taken[k]; isTaken && other != volume.Volume {
				return nil
			}
			taken[k], fits = volume.Volume, true
		}
		if fits {
			folded = append(folded, volume)
		}
	}
	return folded
}

// perhapsOn returns what else is on the disk of a log directory, if a folded volume is that disk.
func (s *scanned) perhapsOn(d *answer.ScanLogDir) units.Bytes {
	for _, volume := range s.foldedVolumes() {
		if mayBeOn(d, volume) {
			rest := *volume.VolumeUsed
			for i := range s.result.LogDirs {
				if other := &s.result.LogDirs[i]; sameBroker(*other, *d) && mayBeOn(other, volume) {
					rest -= *other.Used
				}
			}
			return rest
		}
	}
	return 0
}
