package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
)

// This file says which numbers of brokers a cluster can order.

// ChoosesBrokers reports whether the service decides how many brokers an instance has.
func (o Offer) ChoosesBrokers() bool {
	if o.Service == nil {
		return false
	}
	_, changes := (&Service{Offer: o.Service, Options: o.options}).onPlan().SaleOf("brokers")
	return !changes
}

// SellsMoreBrokers reports whether a fix may add brokers. With a total storage, they would add no space.
func (o Offer) SellsMoreBrokers() bool {
	_, changes := o.saleOf("brokers")
	return o.Service == nil || changes && !o.isShared
}

// SellsBrokers reports whether a fix may have some number of brokers.
func (o Offer) SellsBrokers(count int) bool {
	sale, _ := o.saleOf("brokers")
	isListed := sale.Counts == nil || sale.Next(int64(o.today.Brokers()), int64(count)) == int64(count)
	return o.SellsMoreBrokers() && isListed && o.AtMostSold(count) == count
}

// AtMostSold lowers a number of brokers to the maximum of the service.
func (o Offer) AtMostSold(count int) int {
	if most := o.limits().MaxBrokers; most > 0 {
		return min(count, most)
	}
	return count
}

// SoldBrokers is [usage.BrokerSearch.Sold] for the offer. A running cluster can keep its brokers.
func (o Offer) SoldBrokers() []int {
	sale, _ := o.saleOf("brokers")
	sold := sale.Counts
	if sold == nil {
		return nil
	}
	if today := o.today.Brokers(); 0 < today && today < slices.Max(sold) {
		sold = slices.Compact(slices.Sorted(slices.Values(append(slices.Clip(sold), today))))
	}
	return sold
}

// KeptBrokers returns the number of today's brokers in a comparison if the service cannot remove any, and otherwise 0.
func (o Offer) KeptBrokers() int {
	if o.Service == nil {
		return 0
	}
	if request := o.requestFor(core.Input{}); request.Reduces("brokers") {
		return 0
	}
	return o.today.Brokers()
}
