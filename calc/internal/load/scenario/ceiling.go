package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/provider"
)

// This file finds the usage that ends a disk's time on each service.

// Ceiling returns the first threshold at which the service blocks writes or deletes unexpired records, or else the maximum of its autoscaling,
// or else the full disk.
func (c *Cluster) Ceiling() usage.Ceiling { return c.Service.ceiling(c.Description) }

func (svc *Service) ceiling(d *cluster.Description) (ceiling usage.Ceiling) {
	if svc.Offer == nil || !svc.HasDisks() {
		return ceiling
	}
	ceiling = svc.Limits.Ceiling
	if a := cluster.AutoscalingOf(d); a != nil && !ceiling.IsThreshold() {
		ceiling.Action, ceiling.Largest = usage.Outgrows, a.Most
	}
	isTiered := func(t cluster.Topic) bool { return cluster.LogOf(d, &t).RemoteStorage }
	if slices.ContainsFunc(svc.Limits.Thresholds, func(g provider.Rung) bool { return g.Trims }) && slices.ContainsFunc(d.Topics, isTiered) {
		ceiling.Proviso = usage.UnlessTrimmed
	}
	return ceiling
}

// UsageRule returns the rule with the plan's thresholds of disk usage, or nil.
func (svc *Service) UsageRule() *provider.Rule {
	return svc.rule(func(r *provider.Rule) bool { return r.Ladder != nil })
}

// AutoscalingRule returns the rule by which the plan enlarges its disks, or nil.
func (svc *Service) AutoscalingRule() *provider.Rule {
	return svc.rule(func(r *provider.Rule) bool { return r.Staircase != nil })
}

// Resizes reports whether a running cluster can get larger disks.
func (svc *Service) Resizes() bool {
	_, changes := svc.onPlan().SaleOf("disk")
	return changes
}

// onPlan returns a request that has only the service, its plan and the existing brokers.
func (svc *Service) onPlan() *provider.Request {
	r := provider.Request{Service: svc.Offer, Existing: svc.existing}
	_ = r.Set("plan", svc.Option("plan")) // an empty one is the first, and the question reports an invalid one
	return &r
}

// rule returns the first of the plan's rules that matches, or nil.
func (svc *Service) rule(matches func(*provider.Rule) bool) *provider.Rule {
	r := svc.onPlan()
	for i := range svc.Offer.Rules {
		if rule := &svc.Offer.Rules[i]; matches(rule) && (rule.Plans == nil || slices.Contains(rule.Plans, r.Plan().ID)) {
			return rule
		}
	}
	return nil
}

// ManagesStorage reports whether the customer of a service has no storage that could fill up. With "", the service is the scenario's.
func (s *Scenario) ManagesStorage(service string) bool {
	there := s.termsOn(service)
	return there.Service != nil && (there.Service.AlwaysTiered || there.limits().Scope == provider.NoStorage)
}
