package estimate

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// Volume is a file system with the log directories on it. A log directory of unknown capacity is a volume of its own.
type Volume struct {
	Dirs          []Dir
	Total, Usable units.Bytes // both 0 if the capacity is unknown
	// MayBeSeveral reports that its log directories hold too little to tell one volume from several of that size.
	MayBeSeveral bool
}

// Dir is a log directory that is online.
type Dir struct {
	Broker *snapshot.Broker
	*snapshot.LogDir
	Index    int32       // in the broker's LogDirs
	Replicas units.Bytes // the size of its logs
}

// Replicas returns the size of the logs on the volume.
func (v *Volume) Replicas() (sum units.Bytes) {
	for _, d := range v.Dirs {
		sum = intmath.Add(sum, d.Replicas)
	}
	return sum
}

// Outside returns the space that is neither free nor used by logs. It includes reserved blocks.
func (v *Volume) Outside() units.Bytes { return max(v.Total-v.Usable-v.Replicas(), 0) }

// LogBytes returns the size of all files of a log if a listing shows them, and otherwise that of its .log files.
func LogBytes(l *snapshot.Log) units.Bytes { return cmp.Or(l.DiskBytes, l.Bytes) }

// volumesOf groups the log directories by volume. Kafka does not name the volume, but reports its size for each directory.
func volumesOf(s *snapshot.Snapshot) (volumes []Volume) {
	sizes := map[[2]int32]units.Bytes{}
	for _, t := range s.Topics {
		for _, p := range t.Partitions {
			for i, l := range p.Logs {
				sizes[[2]int32{l.Broker, l.Dir}] += LogBytes(&p.Logs[i]) // snapshot.Read has checked the sum
			}
		}
	}
	byTotal := map[units.Bytes][]int{}
	for i := range s.Brokers {
		b := &s.Brokers[i]
		for k := range b.LogDirs {
			d := Dir{b, &b.LogDirs[k], int32(k), sizes[[2]int32{b.ID, int32(k)}]}
			switch {
			case d.Error != "":
				continue
			case d.Total == nil || d.Usable == nil || *d.Total <= 0 || *d.Usable < 0:
				volumes = append(volumes, Volume{Dirs: []Dir{d}})
				continue
			}
			same := byTotal[*d.Total]
			same = same[max(len(same)-maxCandidates, 0):]
			if at := slices.IndexFunc(same, func(n int) bool { return volumes[n].holds(d) }); at >= 0 {
				v := &volumes[same[at]]
				v.Dirs, v.Usable = append(v.Dirs, d), min(v.Usable, *d.Usable)
			} else {
				byTotal[*d.Total] = append(byTotal[*d.Total], len(volumes))
				volumes = append(volumes, Volume{Dirs: []Dir{d}, Total: *d.Total, Usable: min(*d.Usable, *d.Total)})
			}
		}
	}
	return separateEmpty(volumes)
}

// separateEmpty undoes the grouping of log directories without data, where those of the other brokers are separate. Two empty
// volumes report the same free space, and so look like one. If no broker shows which it is, they stay grouped, and are marked.
func separateEmpty(volumes []Volume) (all []Volume) {
	isEmpty := func(v Volume) bool { return v.Replicas() <= v.Total/1000 }
	peers := slices.DeleteFunc(slices.Clone(volumes), func(v Volume) bool { return isEmpty(v) || v.Total == 0 })
	alone := map[string]bool{} // by path: whether it has a volume to itself on every broker that stores data in it
	for _, v := range peers {
		for _, d := range v.Dirs {
			before, seen := alone[d.Path]
			alone[d.Path] = len(v.Dirs) == 1 && (before || !seen)
		}
	}
	for _, v := range volumes {
		if len(v.Dirs) == 1 || !isEmpty(v) || slices.ContainsFunc(v.Dirs, func(d Dir) bool { return d.Mount != "" || !alone[d.Path] }) {
			// Separate volumes would not have the same amount of other data, apart from their reserved blocks.
			v.MayBeSeveral = len(v.Dirs) > 1 && isEmpty(v) && v.Outside() <= v.Total/10 && slices.ContainsFunc(v.Dirs, func(d Dir) bool {
				_, seen := alone[d.Path]
				return d.Mount == "" && !seen
			})
			all = append(all, v)
			continue
		}
		for _, d := range v.Dirs {
			all = append(all, Volume{Dirs: []Dir{d}, Total: v.Total, Usable: min(*d.Usable, v.Total)})
		}
	}
	return all
}

// Paths returns the distinct paths of the log directories on the volume.
func (v *Volume) Paths() (paths []string) {
	for _, d := range v.Dirs {
		if !slices.Contains(paths, d.Path) {
			paths = append(paths, d.Path)
		}
	}
	return paths
}

// DiskIfSeparate returns the first volume that may be several, and the disk size of the smallest broker if all of those are. It
// returns nil if there is none.
func (c *Cluster) DiskIfSeparate() (first *Volume, disk units.Bytes) {
	disks := map[*snapshot.Broker]units.Bytes{}
	for i := range c.Volumes {
		v := &c.Volumes[i]
		share := v.Total / units.Bytes(len(v.Dirs))
		if v.MayBeSeveral {
			first, share = cmp.Or(first, v), v.Total
		}
		for _, d := range v.Dirs {
			if share > 0 {
				disks[d.Broker] = intmath.Add(disks[d.Broker], share)
			}
		}
	}
	if first == nil {
		return nil, 0
	}
	return first, slices.Min(slices.Collect(maps.Values(disks)))
}

// maxCandidates is the number of earlier volumes that a log directory is compared with.
const maxCandidates = 64

// The free space of one volume can change by this much between the answers of one broker, and of two. It changes by at
// most driftPercent of the used space.
const (
	driftInBroker = 16 * units.MiB
	driftInHost   = 256 * units.MiB
	driftPercent  = 5
)

// holds reports whether a log directory with the same total size is on the volume.
func (v *Volume) holds(d Dir) bool {
	last := v.Dirs[len(v.Dirs)-1]
	sameBroker := last.Broker == d.Broker
	if d.Mount != last.Mount && d.Mount != "" && last.Mount != "" {
		return false
	}
	if sameBroker && d.Mount != "" && last.Mount != "" {
		return true
	}
	drift, used := driftInBroker, *d.Total-*d.Usable
	if d.Used != nil {
		used = *d.Used
	}
	if !sameBroker {
		if drift = driftInHost; !v.mayShareHost(d) {
			return false
		}
	}
	drift = min(drift, used/100*driftPercent)
	// On equal but separate disks, the used space is too small for both, or the free space differs as the replicas do.
	lessFree, moreData := *last.Usable-*d.Usable, d.Replicas-last.Replicas
	return abs(lessFree) <= drift && intmath.Add(v.Replicas(), d.Replicas) <= intmath.Add(used, used/100) &&
		abs(lessFree-moreData) >= abs(lessFree)/4
}

// mayShareHost reports whether the broker of a directory may run on the volume's machine. Without addresses, brokers
// with the same path do not.
func (v *Volume) mayShareHost(d Dir) bool {
	host := func(b *snapshot.Broker) string { return b.Address[:max(strings.LastIndexByte(b.Address, ':'), 0)] }
	if own := host(d.Broker); own != "" {
		return own == host(v.Dirs[0].Broker)
	}
	return !slices.ContainsFunc(v.Dirs, func(other Dir) bool { return other.Path == d.Path })
}

func abs(b units.Bytes) units.Bytes { return max(b, -b) }
