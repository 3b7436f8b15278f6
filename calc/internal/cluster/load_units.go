package cluster

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
)

// UnitChoice returns the units that the settings ask for. If they ask for none, the busiest planned topic of the files decides.
func UnitChoice(d *Description) format.Choice {
	if d.units.Made() {
		return d.units
	}
	var busiest *Topic
	for i := range d.Topics {
		t := &d.Topics[i]
		if t.Present != nil || t.observed != nil { // a measurement has no units
			return d.units
		}
		if !t.Produce.Zero() && (busiest == nil || t.Produce.PerSecond() > busiest.Produce.PerSecond()) {
			busiest = t
		}
	}
	if busiest != nil {
		return format.Choose(InputOf(d, busiest).Given)
	}
	hasSize := func(p conf.Edit) bool {
		return strings.HasSuffix(p.Key, "retention.bytes") && p.Value != "-1" || p.Sets(conf.ProduceSeries)
	}
	if slices.ContainsFunc(d.Settings, hasSize) || slices.ContainsFunc(d.Topics, func(t Topic) bool { return slices.ContainsFunc(t.Settings, hasSize) }) {
		return d.units
	}
	return format.PerThroughput()
}
