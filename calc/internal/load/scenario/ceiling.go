package scenario

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/provider"
)

// This file finds the usage that ends a disk's time on each service.

// ceilingsByRule has what the effect of a threshold does not say, by the IDs of its service and its rule.
var ceilingsByRule = map[[2]string]usage.Ceiling{
	{"aiven", "disk.use"}:          {Action: usage.BlocksWrites, Proviso: usage.UnlessAutoscaler},
	{"apsaramq", "cloud"}:          {Action: usage.MayDeleteRecords}, // it deletes expired records sooner before that
	{"doublecloud", "disk.use"}:    {Action: usage.Fills, Proviso: usage.UnlessEnlarged},
	{"huawei-dms", "disk.use"}:     {Action: usage.DeletesOrBlocks, Proviso: usage.UnlessAutoscaler},
	{"strimzi", "quotas"}:          {Action: usage.StopsProducers},
	{"tencent-ckafka", "disk.use"}: {Action: usage.CutsRetention, Proviso: usage.IfDynamicRetention},
	{"yandex", "disk.use"}:         {Action: usage.BlocksWrites, Proviso: usage.UnlessAutoscaler},
}

// Ceiling returns the first threshold at which the service blocks writes or deletes unexpired records, or else the maximum of its autoscaling,
// or else the full disk.
func (c *Cluster) Ceiling() (ceiling usage.Ceiling) {
	svc := &c.Service
	if svc.Offer == nil || !svc.HasDisks() {
		return ceiling
	}
	if rule := svc.UsageRule(); rule != nil {
		ceiling = ceilingsByRule[[2]string{svc.Offer.ID, rule.ID}]
	}
	ceiling.Service, _, _ = strings.Cut(svc.Offer.Name, " ")
	rungs := svc.Limits.Thresholds
	first := slices.IndexFunc(rungs, func(g provider.Rung) bool { return g.Effect == provider.Blocked || g.Effect == provider.Lost })
	if first < 0 {
		ceiling.Action = usage.Fills
		if a := cluster.AutoscalingOf(c.Description); a != nil {
			ceiling.Action, ceiling.Largest = usage.Outgrows, a.Most
		}
		return ceiling
	}
	ceiling.Percent, ceiling.Free, ceiling.Own = rungs[first].Percent, rungs[first].Free, svc.Limits.Overhead
	if rungs[first].Effect == provider.Lost {
		ceiling.Action = cmp.Or(ceiling.Action, usage.DeletesRecords)
	}
	ceiling.Action = cmp.Or(ceiling.Action, usage.BlocksWrites)
	isTiered := func(t cluster.Topic) bool { return cluster.LogOf(c.Description, &t).RemoteStorage }
	if slices.ContainsFunc(rungs, func(g provider.Rung) bool { return g.Trims }) && slices.ContainsFunc(c.Topics, isTiered) {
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
	forbids := func(r *provider.Rule) bool {
		return r.Fixed != nil && r.Fixed.Key == "disk" && r.Fixed.May == provider.NoChange && r.Effect == provider.Refused
	}
	return svc.Offer == nil || svc.rule(forbids) == nil
}

// rule returns the first of the plan's rules that matches, or nil.
func (svc *Service) rule(matches func(*provider.Rule) bool) *provider.Rule {
	r := provider.Request{Service: svc.Offer}
	_ = r.Set("plan", svc.Option("plan")) // an empty one is the first, and the question reports an invalid one
	for i := range svc.Offer.Rules {
		if rule := &svc.Offer.Rules[i]; matches(rule) && (rule.Plans == nil || slices.Contains(rule.Plans, r.Plan().ID)) {
			return rule
		}
	}
	return nil
}

// ManagesStorage reports whether the customer of a service has no storage that could fill up. With "", the service is the scenario's.
func (s *Scenario) ManagesStorage(service string) bool {
	there := &Scenario{Input: s.Input}
	there.ServiceID = cmp.Or(service, s.ServiceID)
	offer := there.Offer()
	if offer == nil {
		return false
	}
	request := there.requestFor(calc.Input{})
	return offer.AlwaysTiered || request.Limits().Scope == provider.NoStorage
}
