package solver

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addBrokersAfterUploads names the fewer brokers that a change to tiered storage needs later. The solved count must still hold today's records.
func (s *solver) addBrokersAfterUploads(d *brief.Draft, a *attempt) {
	delta := cluster.DeltaOf(a.topics)
	if s.target != Brokers || !a.fits || delta == nil || !slices.ContainsFunc(delta.Topics(), cluster.TopicChange.StartsTiering) {
		return
	}
	later := *s
	later.onlySettled = true
	if fewer, err := later.searchOnce(); err == nil && fewer.fits && fewer.brokers < a.brokers {
		d.Add(brief.Entry{Rank: brief.Risk, Says: brief.BrokersAfterUploads(fewer.brokers)})
	}
}
