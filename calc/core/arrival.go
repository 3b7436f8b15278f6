package core

import "github.com/partsize/partsize/calc/units"

// Arrivals returns the cumulative bytes of appended record batches: element i covers the time up to and including i ×
// every. every must be at least 1 ms. The last element is at the first multiple that is not before the horizon.
//
// The totals ignore what the log does with the batches, so other disk models can use the same traffic. The result is
// cut off after 1,000,001 elements.
func (s Scenario) Arrivals(every units.Millis) []units.Bytes {
	const most = 1_000_001
	every = max(every, 1)
	// There is an element for time 0, one per whole interval, and one for a partial last interval, if there is one.
	n := min(int64(s.horizon/every)+2, most)
	if s.horizon%every == 0 {
		n = min(int64(s.horizon/every)+1, most)
	}
	all := make([]units.Bytes, n)
	c := cursor{later: s.work.newSource(s.steps)} // there may be too many runs to list
	for i := range all {
		all[i] = c.upTo(min(units.Millis(i)*every, s.horizon))
	}
	return all
}
