package scenario

import (
	"cmp"
	"slices"
	"sync"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file says what a running cluster already has at its service, and which numbers of brokers it can get.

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

// existingOn returns the brokers of today's cluster, if a rule of a service depends on them. The service may be nil.
func (s *Scenario) existingOn(offer *provider.Service) provider.Existing {
	if offer == nil || !offer.DependsOnLayout() || s.IsNew() {
		return provider.Existing{}
	}
	today := s.unchanged()
	return provider.Existing{Brokers: countOf(today.brokerCount()), Zones: today.rackCount()}
}

// KeptByLayout is [provider.Request.KeptByLayout] for the scenario, which may be nil.
func (s *Scenario) KeptByLayout(key string) *provider.Rule {
	if s == nil || s.Offer() == nil {
		return nil
	}
	request := s.requestFor(core.Input{})
	return request.KeptByLayout(key)
}

// ChoosesBrokers reports whether the service decides how many brokers an instance has. The scenario may be nil.
func (s *Scenario) ChoosesBrokers() bool {
	if s == nil || s.Offer() == nil {
		return false
	}
	_, changes := (&Service{Offer: s.Offer(), Options: s.serviceOptions()}).onPlan().SaleOf("brokers")
	return !changes
}

// OffersMoreBrokers reports whether a fix may add brokers. With a total storage, they would add no space. The scenario may be nil.
func (s *Scenario) OffersMoreBrokers() bool {
	_, changes := s.saleOf("brokers")
	return s == nil || s.Offer() == nil || changes && s.Input.SharedDisk() == ""
}

// OffersBrokers reports whether a fix may have some number of brokers. The scenario may be nil.
func (s *Scenario) OffersBrokers(count int) bool {
	sale, _ := s.saleOf("brokers")
	isListed := sale.Counts == nil || sale.Next(int64(s.BrokersToday()), int64(count)) == int64(count)
	return s.OffersMoreBrokers() && isListed && s.AtMostSold(count) == count
}

// AtMostSold lowers a number of brokers to the maximum of the service. The scenario may be nil.
func (s *Scenario) AtMostSold(count int) int {
	if most := s.diskLimits().MaxBrokers; most > 0 {
		return min(count, most)
	}
	return count
}

// SoldBrokers is [usage.BrokerSearch.Sold] for the scenario, which may be nil. A running cluster can keep its brokers.
func (s *Scenario) SoldBrokers() []int {
	sale, _ := s.saleOf("brokers")
	sold := sale.Counts
	if sold == nil {
		return nil
	}
	if today := s.BrokersToday(); 0 < today && today < slices.Max(sold) {
		sold = slices.Compact(slices.Sorted(slices.Values(append(slices.Clip(sold), today))))
	}
	return sold
}
