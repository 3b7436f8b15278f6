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
// or else the full disk. Autoscaling counts only if it keeps up with the daily growth of the fullest disk.
func (c *Cluster) Ceiling(fullest usage.Fullest, daily calc.Bytes) (ceiling usage.Ceiling) {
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
		if ceiling.Largest, ceiling.OutrunsAutoscaling = svc.autoscaled(fullest, daily); ceiling.Largest > 0 {
			ceiling.Action = usage.Outgrows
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

// autoscaled returns the size to which autoscaling enlarges a disk, or 0 if that is off, or too slow for a daily growth.
func (svc *Service) autoscaled(disk usage.Fullest, daily calc.Bytes) (_ calc.Bytes, isTooSlow bool) {
	rule, most, target := svc.AutoscalingRule(), svc.Option("disk.max"), svc.Option("auto.scaling.target")
	if rule == nil || daily == 0 || most == "" && target == "" {
		return 0, false
	}
	steps := rule.Staircase
	largest, _ := calc.ParseBytes(most) // both are 0 if they are not set
	share, _ := parseUsage(calc.Pair{}, target)
	largest = min(cmp.Or(max(largest, 0), steps.Most), steps.Most)
	percent := cmp.Or(share/100, steps.Target)
	if largest <= disk.Size || percent < steps.From || percent > steps.To {
		return 0, false
	}
	perSecond := calc.ByteRate(daily/calc.Bytes(calc.Day/calc.Second) + 1)
	if grown := steps.Climb(disk.Size, disk.Peak, -1, largest, perSecond, percent, usage.LongestFill); !grown.Keeps && grown.Disk < largest {
		return 0, true
	}
	return largest, false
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
