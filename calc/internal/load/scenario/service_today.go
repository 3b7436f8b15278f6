package scenario

import (
	"cmp"
	"sync"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// todayOn returns [provider.Request.Today]. before is the state before a change, and may be nil. Files alone are no evidence, because
// a check may ask whether their topics can move to the service.
func (s *Scenario) todayOn(service *provider.Service, before *Scenario) func() *provider.Request {
	if service == nil || s.Offer() != service {
		return nil
	}
	return sync.OnceValue(func() *provider.Request {
		today := cmp.Or(before, s.statedToday())
		if today == nil || today.Offer() != service {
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
	isMeasured := first.Input.DiskUsed() != "" || first.Goals.Growth > 0
	if !isMeasured || len(first.Input.Files) > 0 || first.Given(cluster.MeasuredRetention) != nil {
		return nil
	}
	return first
}

// OneRetention returns the rule by which the scenario's plan has one retention time for all topics, or nil.
func (s *Scenario) OneRetention() *provider.Rule {
	if s.Offer() == nil {
		return nil
	}
	request := s.requestFor(core.Input{})
	return request.OneRetention()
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
