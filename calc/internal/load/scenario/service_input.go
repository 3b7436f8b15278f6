package scenario

import (
	"cmp"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the input of a service's rules: its options, and what a running cluster already has there.

// serviceOptions returns the options of the service that the user has set, without those of the brokers.
func (in *Input) serviceOptions() conf.Edits {
	options := without(in.Settings, func(p conf.Edit) bool { return !isServiceOption(p) })
	if in.checks.instance != nil && in.checks.service == in.ServiceID {
		return slices.Concat(in.checks.instance, options)
	}
	return options
}

// withoutInstance returns the settings without those of the service's instance, which only its rules can judge.
func (s *Scenario) withoutInstance() conf.Edits {
	offer := s.Input.service()
	if offer == nil {
		return without(s.Input.Settings, s.Input.isUnreadOption)
	}
	r := s.Offer().requestFor(core.Input{})
	hasNoDisks := !s.Input.KafkaDefaults && (offer.Cleans || r.Limits().Scope == provider.ReservedStorage)
	return without(s.Input.Settings, func(p conf.Edit) bool {
		return isServiceOption(p) || p.SetsUnnamed(conf.Disk) && hasNoDisks
	})
}

// todayOn returns [provider.Request.Today]. before is the state before a change, and may be nil. Files alone are no evidence, because
// a check may ask whether their topics can move to the service.
func (s *Scenario) todayOn(service *provider.Service, before *Scenario) func() *provider.Request {
	if service == nil || s.Input.service() != service {
		return nil
	}
	return sync.OnceValue(func() *provider.Request {
		today := cmp.Or(before, s.statedToday())
		if today == nil || today.Input.service() != service {
			return nil
		}
		request := today.Service(service, nil).Request
		request.Today = nil
		return &request
	})
}

// statedToday returns the baseline of a change, or else the settings that the user has typed beside a used space or a growth. It is nil
// if the input has neither.
func (s *Scenario) statedToday() *Scenario {
	if s.Input.IsCompared() {
		return s.Input.comparison.scenario
	}
	if before, _ := s.PlannedChange(); before != nil {
		return before
	}
	first := s
	for first.base != nil { // the others try a fix
		first = first.base
	}
	isMeasured := first.Today().DiskUsed() != "" || first.Goals.Growth > 0
	if !isMeasured || len(first.Input.Files) > 0 || first.Given(cluster.MeasuredRetention) != nil {
		return nil
	}
	return first
}

// LongestRetention returns the longest retention time that the service accepts, or 0 without a limit. A cluster can keep a longer one.
func (svc *Service) LongestRetention() units.Millis {
	most := svc.Limits.MaxRetention
	if most == 0 || svc.running == nil || svc.running() == nil {
		return most
	}
	today := svc.running().LongestRetention()
	if today < 0 {
		return 0
	}
	return max(most, today)
}

// SharesRetention reports whether the topics ask for several retention times, of which the plan applies only the longest.
func (svc *Service) SharesRetention() bool { return svc.shared.Value != "" }

// existingOn returns the brokers of today's cluster, if a rule of a service depends on them. The service may be nil.
func (in *Input) existingOn(offer *provider.Service, goals Goals) provider.Existing {
	if offer == nil || !offer.DependsOnLayout() || in.measurements(goals).IsNew() {
		return provider.Existing{}
	}
	today := in
	if in.IsCompared() {
		today = &in.comparison.scenario.Input
	}
	return provider.Existing{Brokers: countOf(today.brokerCount()), Zones: today.rackCount()}
}
