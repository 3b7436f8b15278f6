package scenario

import (
	"cmp"
	"sync"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file says what a running cluster already has at its service.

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
func (s *Scenario) existingOn(offer *provider.Service) provider.Existing {
	if offer == nil || !offer.DependsOnLayout() || s.Today().IsNew() {
		return provider.Existing{}
	}
	today := s.unchanged()
	return provider.Existing{Brokers: countOf(today.Input.brokerCount()), Zones: today.Input.rackCount()}
}
