package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
)

// This file says beside the verdict how the retention times have changed what is assumed about a service.

func (a *Answer) addServiceConditions(d *brief.Draft, s *scenario.Scenario) {
	offer := s.Offer().Service
	if a.Instance != nil { // a check may be for another service than the scenario's
		offer = a.Instance.Request.Service
	}
	if offer == nil || !offer.Cleans {
		return
	}
	c := s.Service(offer, nil)
	addEdition(d, s, c.Request)
	if c.Retention.Value != "" && !a.solvesFor(sizing.Retention) {
		says := fmt.Sprintf("This plan has one retention time for the instance, so the longest applies to all topics: retention.ms=%s. %s",
			core.Printable(c.Retention.Value), c.Request.PlansWithOwnRetention())
		d.Add(brief.Entry{Rank: brief.Cause, Says: brief.Text(says)})
	}
}

// addEdition names an edition that is assumed only because of a retention time. It lowers the usage to a third.
func addEdition(d *brief.Draft, s *scenario.Scenario, r provider.Request) {
	isShared := slices.Contains(s.Input.Assumed, scenario.SharedEdition)
	if isShared && fitsStandardEdition(r) { // only the baseline needs it, which the comparison says
		return
	}
	isLarger := func(a core.Assumption) bool {
		return a.Key == scenario.SharedEdition.Key && a.Value == scenario.SharedEdition.Value
	}
	if !isShared && !slices.ContainsFunc(d.Assumed, isLarger) {
		return
	}
	says := "More than 7 days of retention need the Professional Edition, where a record counts once towards the disk, and not three times."
	d.Add(brief.Entry{Rank: brief.Doubt, Clause: d.Words().Say("this needs the Professional Edition"), Says: brief.Text(says)})
}

// fitsStandardEdition reports whether that edition allows the retention times of a request.
func fitsStandardEdition(r provider.Request) bool {
	standard := provider.Request{Service: r.Service}
	_ = standard.Set("edition", "standard") // a valid value
	longest := r.LongestRetention()
	return 0 <= longest && longest <= standard.Limits().MaxRetention
}
