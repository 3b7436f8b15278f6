package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/provider"
)

// This file says which numbers of brokers the scenario's service sells.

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
