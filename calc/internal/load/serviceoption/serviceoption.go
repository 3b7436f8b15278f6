// Package serviceoption separates the options of a managed service from the usual names of settings.
package serviceoption

import (
	"slices"

	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// IsPurchased reports whether a value of "throughput" is the purchased capacity, and not the write throughput. service may be "" or
// "all". hasLoad reports whether other input says how much is written.
func IsPurchased(service, value string, hasLoad bool) bool {
	onSale := throughputsOnSale(service)
	if onSale == nil && service != "all" {
		return false
	}
	rate, err := units.ParseRate(value)
	_, noCount := units.ParseCount(value)
	if hasLoad || err != nil {
		return hasLoad || noCount == nil
	}
	return slices.ContainsFunc(onSale, func(megabytes string) bool {
		offered, _ := units.ParseRate(megabytes + "MB/s") //text:no
		return !rate.Records() && rate.PerSecond() == offered.PerSecond()
	})
}

// throughputsOnSale returns the capacities that a service sells, in MB/s.
func throughputsOnSale(service string) (all []string) {
	offer, err := provider.ServiceOf(service)
	if err != nil {
		return nil
	}
	for i := range offer.Rules {
		if condition := offer.Rules[i].If; condition.Key == "throughput" {
			all = append(all, condition.Value)
		}
	}
	return all
}
