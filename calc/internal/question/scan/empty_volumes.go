package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// doubtSharing leaves the forecast of a volume open if its log directories may be separate disks, which would have a better
// verdict. Their growth then is a guess.
func (m *model) doubtSharing(v *volume) {
	if !v.mayBeSeveral { // empty disks of one size report the same free space, and so look like one volume
		return
	}
	status := func(u trajectory) string {
		_, peak := u.peak()
		return m.limit().Status(sum(v.outside(), peak), v.total)
	}
	shared := status(v.usage)
	// Sharing decides only if every log directory would have another status on a disk of its own.
	v.sharingDecides = !slices.ContainsFunc(v.dirs, func(d *logDir) bool { return status(d.usage) == shared })
	for i := 0; i < len(v.usage) && v.sharingDecides; i++ {
		l := &v.usage[i]
		l.low = min(l.low, v.replicas)
		l.guess = max(l.highest()-v.replicas, 0)
	}
}

// sharingGap asks for the disk size that makes each log directory of an empty volume a disk.
func (m *model) sharingGap() gap.Gap {
	v, disk := m.DiskIfSeparate()
	g := brief.DiskCountGap(gap.Set("", "disk="+format.UnitsOf(v.Total, format.Decimal).SettingDown(disk)))
	g.MayExcuse = false // another volume fails either way
	return g
}

// exceedsOneVolume reports whether disk=SIZE is so large that it must be the sum of several volumes of some size.
// The threshold is halfway between one volume and two.
func (m *model) exceedsOneVolume(size units.Bytes) bool { return m.disk > size+size/2 }
