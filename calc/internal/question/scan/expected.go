package scan

import (
	"math/bits"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/units"
)

// setExpected sets the size that a topic's replicas should have. It simulates a healthy topic from an empty log to its steady state,
// at the average throughput. Partitions whose throughputs are within a factor of two are simulated once.
func (f *forecaster) setExpected(t *topic) {
	c := &t.planned
	// Without traffic, the simulated log stays empty. An estimated throughput is derived from the size, so it would only confirm the size.
	if t.rate.Mean == 0 || t.estimated {
		return
	}
	// The config does not decide the size with another product's tiered storage, or if an application deletes the records.
	followsConfig := !t.isUnmodeled() && !t.estimate.IsPurged()
	if !followsConfig || !c.policyKnown || !c.limitKnown() {
		return
	}
	type group struct {
		rate       estimate.PerDay // the sums over the replicas
		keys, logs units.Bytes
	}
	var groups [64]group      // by the number of bits in the throughput
	var low, high units.Bytes // the minimum size of one record per key, and the maximum in the steady state
	for r := range t.replicas {
		p := r.partition
		g := &groups[bits.Len64(uint64(p.rate.Mean))]
		g.rate = sum(g.rate, p.rate.Mean)
		g.logs++
		if keys := p.estimate.Keys; t.keyBytes > 0 { // the user's record.keys replaces the estimate
			g.keys = sum(g.keys, t.keyBytes)
			low = sum(low, t.keyBytes)
		} else if keys != nil {
			g.keys = sum(g.keys, keys.Likely)
			low = sum(low, keys.LowBytes)
		}
	}
	if c.log.Compact {
		t.expected.Low = new(low) // one record per key stays, even if the simulations below give no upper bound
	}
	var steadyLow units.Bytes
	for _, g := range groups[1:] { // the first has the partitions without traffic
		if g.logs == 0 {
			continue
		}
		r := run{config: *c, past: c.log, rate: g.rate / estimate.PerDay(g.logs)}
		// Until keys are known to repeat, every key counts as new, and compaction removes nothing.
		r.log.Compact = c.log.Compact && (t.keyBytes > 0 || t.keysRepeat())
		if r.log.Compact {
			r.keys = max(g.keys/g.logs, 1) // 0 would mean that compaction removes nothing
		}
		const fewestCycles = 8 // times that all segments are replaced within maxAge, the longest simulation
		// A log without a limit has an endless lifetime, and no steady state.
		if r.lifetime() > maxAge/fewestCycles {
			return
		}
		r.simulate([]units.Millis{0, maxAge}, t.parts, &f.sizeSeries)
		if !f.sizeSeries.settled { // no steady state was reached, and a sum without this group would be too low
			return
		}
		steadyLow = sum(steadyLow, scaled(f.sizeSeries.steady.Low, g.logs, 1))
		high = sum(high, scaled(f.sizeSeries.steady.High, g.logs, 1))
	}
	// high is 0 if no replica has traffic, which gives no range. A compacted topic was simulated with the likely number of keys. With the
	// fewest keys, its size is low, which can be below the simulated minimum.
	if high > 0 && c.log.Compact {
		idle := groups[0].keys // partitions without traffic keep their keys
		t.expected = Range{new(min(low, sum(steadyLow, idle))), new(sum(high, idle))}
	} else if high > 0 {
		t.expected = Range{&steadyLow, &high}
	}
}
