package solver

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
)

// staysOnTodaysDisks reports whether an attempt continues from disk.used on today's brokers, so that no replica has to move.
func (s *solver) staysOnTodaysDisks(a *attempt) bool {
	c := a.placement.Cluster
	mayHaveAssignment := len(s.existing) > 0 || cluster.NamesBrokers(s.topics) // a search for brokers does not use it
	return s.scenario.Input.IsCompared() && c.Used != nil && c.Used.IsOn(c) && !c.Balanced && !mayHaveAssignment && !cluster.ChangesReplication(a.topics)
}

// fitsAfterRemoval reports whether an attempt with fewer brokers also fits in the placement that a comparison shows and exports.
// That one starts from today's replicas, so it can be less even than the attempt's own.
func (s *solver) fitsAfterRemoval(a *attempt) (bool, error) {
	if len(s.existing) == 0 || a.brokers >= len(s.template.Brokers) {
		return true, nil
	}
	after, err := s.limiting(s.template.AfterRemoval(a.brokers, a.workload.sizes, s.existing))
	return intmath.Add(a.needs, max(after.Scaled-a.limiting.Scaled, 0)) <= s.limit(a), err
}
