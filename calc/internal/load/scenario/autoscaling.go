package scenario

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file reads the storage autoscaling of a service, for the questions that judge the disks.

// Autoscaling is what the input says about that.
type Autoscaling struct {
	Rule   *provider.Rule // nil unless the plan can enlarge its disks
	Keys   []string       // the options that the user or the files set
	Most   units.Bytes    // as specified, or 0
	Target int64
}

// AutoscalingOn returns the autoscaling of a service. With "", that is the scenario's.
func (s *Scenario) AutoscalingOn(service string) (a Autoscaling) {
	there := s.termsOn(service)
	if there.Service == nil {
		return a
	}
	r := there.requestFor(core.Input{})
	svc := Service{Offer: r.Service, Options: r.Given()}
	if a.Rule = svc.AutoscalingRule(); a.Rule == nil {
		return a
	}
	a.Target = a.Rule.Staircase.Target
	if text := svc.Option(provider.MaxDiskKey); text != "" {
		a.Keys = append(a.Keys, provider.MaxDiskKey)
		a.Most, _ = units.ParseBytes(text) // the request has validated both values
	}
	if text := svc.Option(provider.ScalingTargetKey); text != "" {
		a.Keys = append(a.Keys, provider.ScalingTargetKey)
		share, _ := parseUsage(conf.Edit{}, text)
		a.Target = share * 100 / figure.Whole
	}
	return a
}

// Limit returns the maximum size that applies, or 0 if autoscaling is off, or if the service rejects its target.
func (a Autoscaling) Limit() units.Bytes {
	if a.Keys == nil || a.Target < a.Rule.Staircase.From || a.Target > a.Rule.Staircase.To {
		return 0
	}
	return usage.Staircase(*a.Rule.Staircase).Limit(a.Most)
}

// Assumed returns the maximum or the target if only the other one is specified, and otherwise nil.
func (a Autoscaling) Assumed() []core.Assumption {
	switch {
	case a.Limit() == 0:
	case a.Most == 0:
		const why = "Only the target of autoscaling is specified. This is the largest disk that the service sells."
		return []core.Assumption{{Key: provider.MaxDiskKey, Value: a.Limit().Text(), Why: why}}
	case !slices.Contains(a.Keys, provider.ScalingTargetKey):
		const why = "Only the maximum of autoscaling is specified. Each policy has its own target, and a higher one leaves less room before a step."
		return []core.Assumption{{Key: provider.ScalingTargetKey, Value: strconv.FormatInt(a.Target, 10), Why: why}}
	}
	return nil
}

// Policy returns the autoscaling of some brokers. ok is false unless each has one disk, and those are below the maximum.
func (a Autoscaling) Policy(c usage.Cluster) (_ usage.Autoscaling, ok bool) {
	size := c.Disk()
	if size == 0 || size >= a.Limit() || c.DirCount() != len(c.Brokers) {
		return usage.Autoscaling{}, false
	}
	return usage.Autoscaling{Steps: usage.Staircase(*a.Rule.Staircase), Target: a.Target, Bought: size, Start: size, Most: a.Limit()}, true
}

// Autoscales reports whether the service enlarges the scenario's disks.
func (s *Scenario) Autoscales() bool {
	a := s.AutoscalingOn("")
	if a.Limit() == 0 {
		return false
	}
	_, ok := a.Policy(s.managedDisks())
	return ok
}

// managedDisks returns the brokers of the input, each with the one disk that it has at a managed service.
func (s *Scenario) managedDisks() usage.Cluster {
	d := s.Description()
	if s.Given("volumes") == nil {
		cluster.JoinDirs(d)
	}
	return cluster.BrokersOf(d)
}

// Autoscale gives the cluster the disks that autoscaling provides, if that is on. isToday reports that its topics have been running.
func (c *Cluster) Autoscale(isToday bool) { c.autoscale(isToday, c.source.running) }

// AutoscaleAfter is [Cluster.Autoscale] for the new side of a change to the files.
func (c *Cluster) AutoscaleAfter(before *Cluster) { c.autoscale(true, before.source.fullestToday) }

func (c *Cluster) autoscale(isToday bool, today func() usage.Running) {
	s := c.source
	if c.Description == nil || c.Service.Offer == nil || cluster.AutoscalingOf(c.Description) != nil {
		return
	}
	stated := s.AutoscalingOn("")
	a, ok := stated.Policy(cluster.BrokersOf(c.Description))
	if !ok {
		return
	}
	c.Assumed = slices.Concat(stated.Assumed(), c.Assumed)
	if s.Today().DiskUsed() == "" { // that is a part of the disk in the input
		isTyped := func(t cluster.Topic) bool { return t.Present == nil && t.HasThroughput() }
		a.IsSteady = s.Today().StartsSteady(c.Description) || isToday && slices.ContainsFunc(c.Description.Topics, isTyped)
		if measured := cluster.MeasuredFullest(s.Description()).Peak; measured > a.Bought { // the disks have grown since
			a.Start = a.Holding(measured)
		}
	}
	a.Today = today()
	cluster.Autoscale(c.Description, a)
}

// running returns the fullest disk that the scenario has before its change or its fixes. It is empty for a plan.
func (s *Scenario) running() usage.Running {
	if s.Input.comparison != nil {
		return s.Input.comparison.scenario.fullestToday()
	}
	if !s.Today().IsRunning() {
		return usage.Running{}
	}
	for s.base != nil && s.base.Today().IsRunning() && s.base.Input.used.asTyped() == s.Input.used.asTyped() && s.base.managedDisks().Disk() > 0 {
		s = s.base
	}
	return s.fullestToday()
}

// fullestToday returns the fullest disk of a scenario that describes a running cluster.
func (s *Scenario) fullestToday() usage.Running {
	disks := s.managedDisks()
	today := usage.Running{Size: disks.Disk(), Used: s.Today().UsedBytes()}
	if s.Today().DiskUsed() == "" && s.Today().HasMeasuredSizes() {
		today.Used = cluster.MeasuredFullest(s.Description()).Peak
	}
	if a, isOn := s.AutoscalingOn("").Policy(disks); isOn {
		if s.Today().DiskUsed() == "" && today.Used > today.Size { // the disks have grown since
			today.Size = a.Holding(today.Used)
		}
		if today.Size < a.Most {
			today.Target = a.Target
		}
	}
	return today
}

// startingSize returns that volume, unless the user has entered today's size or chosen another service.
func (in *Input) startingSize() (_ inventory.Volume, mayHaveGrown bool) {
	inv := in.Inventory
	volume, isDeclared := inv.SmallestVolume()
	if !isDeclared || in.Settings.Has("disk") || in.ServiceID != "" && in.ServiceID != inv.Service {
		return volume, false
	}
	return volume, slices.ContainsFunc(inv.ServiceOptions, func(o inventory.Setting) bool {
		most, _ := units.ParseBytes(o.Value)
		return o.Key == "disk.max" && most > volume.Bytes
	})
}
