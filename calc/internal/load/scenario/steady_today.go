package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/provider"
)

// This file decides whether disk.growth has a level of today to start from.

// IsRunning reports whether the input has a measurement of a running cluster: a size, a used space or a growth.
func (s *Scenario) IsRunning() bool {
	return s.HasMeasuredSizes() || s.Input.DiskUsed() != "" || s.Goals.Growth > 0
}

// StartsSteady reports whether the cluster is running, because it grows, and only its simulated steady state can stand for today's usage.
func (s *Scenario) StartsSteady(d *cluster.Description) bool {
	return s.Goals.Growth > 0 && s.Input.DiskUsed() == "" && cluster.LacksSizes(d)
}

// MayBeFillingUp reports whether such a cluster may not have reached that state: a disk grows by at least half of its writes.
func (s *Scenario) MayBeFillingUp(svc *Service, d *cluster.Description) bool {
	if !s.StartsSteady(d) {
		return false
	}
	writes, disks := cluster.DailyWrites(d)
	if svc.Limits.Scope == provider.InstanceStorage {
		disks = 1
	}
	return writes == 0 || !s.Goals.SteadyToday && intmath.Mul(int64(s.Goals.Growth), 2*int64(disks)) >= int64(writes)
}

// CountedGrowth returns disk.growth, or 0 if the service has no disks to fill, or if nothing says how full they are today.
func (s *Scenario) CountedGrowth(svc *Service, d *cluster.Description) usage.DailyGrowth {
	if s.Goals.Growth == 0 || !svc.HasDisks() || s.MayBeFillingUp(svc, d) {
		return 0
	}
	return s.Goals.Growth
}

// RunningOn returns the scenario as if it had been loaded with a service, whose zones and replicas decide what [UsedKey] stands for.
func (s *Scenario) RunningOn(service string) *Scenario {
	if s.Input.ServiceID == service {
		return s
	}
	return s.Edited(func(in *Input) {
		in.ServiceID = service
		if s.Input.plan == nil && s.Input.comparison == nil && !slices.ContainsFunc(s.Input.changes, func(p core.Pair) bool { return p.Key != "plan" }) {
			in.unreadDiskUsed()
		}
	})
}
