package cluster

import (
	"maps"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// This file reads what the total and the free space of a listed log directory say about its volume.

// volumeShare is a log directory's part of a volume. other is neither free nor in the listed replicas.
type volumeShare struct{ size, other units.Bytes }

// sharesOfVolumes returns the share of each log directory. Those of a broker that report the same total and free space are on
// one volume if their replicas fit its used space, unless they are nearly empty. They divide the rest of it equally.
func sharesOfVolumes(dirs []inventory.LogDir, listed map[listedDir]units.Bytes) []volumeShare {
	type volume struct {
		broker        int32
		total, usable units.Bytes
	}
	counts, sums := map[volume]units.Bytes{}, map[volume]units.Bytes{}
	for _, dir := range dirs {
		v := volume{dir.Broker, dir.Total, dir.Usable}
		counts[v], sums[v] = counts[v]+1, intmath.Add(sums[v], listed[listedDir{dir.Broker, dir.Path}])
	}
	return convert(dirs, func(dir inventory.LogDir) volumeShare {
		if dir.Usable == 0 {
			return volumeShare{size: dir.Total}
		}
		v, own, used := volume{dir.Broker, dir.Total, dir.Usable}, listed[listedDir{dir.Broker, dir.Path}], dir.Total-dir.Usable
		count, sum := counts[v], sums[v]
		if sum-used > used/20 || sum <= dir.Total/20 {
			count, sum = 1, own
		}
		return volumeShare{own + (dir.Total-sum)/count, (used - sum) / count}
	})
}

// noteOtherData counts the other data of a log directory, if it is over a twentieth. It stays if another size is specified.
func (l *loader) noteOtherData(dir inventory.LogDir, share volumeShare) {
	if share.other <= share.size/20 {
		return
	}
	l.warn(dir.Place, "broker %d: %s of the volume of %s is not used by the listed replicas and not free, so it does not count as capacity",
		dir.Broker, share.other, dir.Path)
	if l.Description.other == nil {
		l.Description.other = usage.OtherData{}
	}
	l.Description.other[usage.DirID{Broker: dir.Broker, Path: dir.Path}] = share.other
}

// UseOnEachDisk gives every log directory at least some other data.
func UseOnEachDisk(d *Description, size units.Bytes) {
	other := usage.OtherData{usage.EveryDir: size}
	maps.Copy(other, d.other)
	d.other = other
}
