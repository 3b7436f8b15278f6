package problem

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/units"
)

// This file says how much of a broker's disk may be used.

// UsageLimit returns the most bytes that max.disk.usage and the service allow on a broker's disk.
func (p *Problem) UsageLimit(disk units.Bytes) units.Bytes {
	// Usage must stay below the share, so 80 % of 1,000 bytes allows 799.
	below := func(share int64) units.Bytes {
		return units.Bytes(intmath.MulDivUp(int64(disk), share, scenario.Whole)) - 1
	}
	free, overhead := p.ReservedByService()
	return min(below(p.MaxUsage())-overhead, disk-free)
}

// ReservedByService returns the space of a broker's disk that the service keeps free, and the space that it uses itself.
func (p *Problem) ReservedByService() (free, overhead units.Bytes) {
	dirs := units.Bytes(p.Template.FewestDirs())
	return p.Service.Limits.MinFree * dirs, p.Service.Limits.Overhead * dirs
}

// threshold returns the share of a disk at which the service first acts.
func (p *Problem) threshold() int64 { return cmp.Or(p.Service.Limits.UsagePercent*100, scenario.Whole) }

// MaxUsage returns the lower of max.disk.usage and the service's first threshold.
func (p *Problem) MaxUsage() int64 { return min(p.Usage, p.threshold()) }

// SmallestDisk returns the smallest disk per broker whose limit is at least peak, and that also holds internal, the bound of the internal
// topics. Its log directories can share it equally.
func (p *Problem) SmallestDisk(peak, internal units.Bytes) units.Bytes {
	// This inverts [Problem.UsageLimit]: 800 bytes at 80 % need 1,001. The cap keeps later sums within an int64.
	above := func(used units.Bytes, share int64) units.Bytes {
		return units.Bytes(min(intmath.MulDiv(int64(used), scenario.Whole, share), 1<<62)) + 1
	}
	free, overhead := p.ReservedByService()
	disk := max(above(peak+overhead, p.MaxUsage()), peak+free, peak+internal+1)
	dirs := units.Bytes(p.Template.FewestDirs())
	return (disk + dirs - 1) / dirs * dirs
}
