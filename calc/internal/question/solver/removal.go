package solver

import "github.com/partsize/partsize/calc/internal/base/intmath"

// fitsAfterRemoval reports whether an attempt with fewer brokers also fits in the placement that a comparison shows and exports.
// That one starts from today's replicas, so it can be less even than the attempt's own.
func (s *solver) fitsAfterRemoval(a *attempt) (bool, error) {
	if len(s.existing) == 0 || a.brokers >= len(s.template.Brokers) {
		return true, nil
	}
	after, err := s.limiting(s.template.AfterRemoval(a.brokers, a.workload.sizes, s.existing))
	return intmath.Add(a.needs, max(after.Scaled-a.limiting.Scaled, 0)) <= s.limit(a), err
}
