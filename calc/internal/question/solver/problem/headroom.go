package problem

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/units"
)

// This file says how much of a broker's disk may be used.

// UsageLimit returns the most bytes that max.disk.usage and the service allow on a broker's disk.
func (p *Problem) UsageLimit(disk units.Bytes) units.Bytes {
	free, overhead := p.ReservedByService()
	return min(p.MaxUsage().Below(disk)-overhead, disk-free)
}

// ReservedByService returns the space of a broker's disk that the service keeps free, and the space that it uses itself.
func (p *Problem) ReservedByService() (free, overhead units.Bytes) {
	dirs := units.Bytes(p.template.FewestDirs())
	return p.service.Limits.MinFree * dirs, p.service.Limits.Overhead * dirs
}

// MaxUsage returns the lower of max.disk.usage and the service's first threshold.
func (p *Problem) MaxUsage() goal.Limit {
	return p.usage.AtMost(cmp.Or(p.service.Limits.UsagePercent, 100))
}

// SmallestDisk returns the smallest disk per broker whose limit is at least peak, and that also holds internal, the bound of the internal
// topics. Its log directories can share it equally.
func (p *Problem) SmallestDisk(peak, internal units.Bytes) units.Bytes {
	free, overhead := p.ReservedByService()
	disk := max(p.MaxUsage().DiskAbove(peak+overhead), peak+free, peak+internal+1)
	dirs := units.Bytes(p.template.FewestDirs())
	return (disk + dirs - 1) / dirs * dirs
}
