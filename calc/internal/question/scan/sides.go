package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/units"
)

// continuation is the future of one log under a config. Each side of it is simulated when it is first needed, and only once.
type continuation struct {
	*forecaster
	replica     *replica
	log         *snapshot.Log
	config      *config
	size        units.Bytes // now; it replaces the simulated size at the start
	guessesKeys bool
	sides       map[traffic.Side]run // nil until one is simulated
}

// sizes are those of a log at each time of the forecast: the size at that time for [traffic.Low], and otherwise the peak
// since the previous time.
type sizes struct {
	size   []units.Bytes
	copied []units.Bytes // as in [sizeSeries]; nil if nothing is copied
}

func (s sizes) copyAt(i int) units.Bytes {
	if s.copied == nil {
		return 0
	}
	return s.copied[i]
}

func (f *forecaster) continuation(r *replica, c *config) *continuation {
	log := r.standIn()
	return &continuation{
		// The .deleted files are about to be removed, so they are no part of the size.
		forecaster: f, replica: r, log: log, config: c, size: max(estimate.LogBytes(log)-log.DeletedBytes, log.Bytes),
		guessesKeys: !r.stalled && r.partition.awaitsCompaction(log, c),
	}
}

// on returns the sizes of the log on one side of its forecast.
func (c *continuation) on(side traffic.Side) sizes {
	p := c.replica.partition
	key := memoKey{partition: p.ID, broker: c.log.Broker, dir: c.log.Dir, planned: *c.config, rate: p.rate, side: side}
	return c.model.remember(p.topic, key, func() sizes {
		r := c.runOn(side)
		if side == traffic.High && r.isLike(c.runOn(traffic.Mean)) { // this saves a simulation
			return c.on(traffic.Mean)
		}
		r.simulate(c.model.times, p.topic.parts, &c.sizeSeries)
		out := sizes{size: slices.Clone(c.sizeSeries.high)}
		if side == traffic.Low {
			copy(out.size, c.sizeSeries.at)
		}
		// The simulated log only approximates today's, so its change is added to the measured size.
		for i, size := range out.size {
			out.size[i] = max(sum(size-c.sizeSeries.at[0], c.size), 0)
		}
		if slices.Max(c.sizeSeries.copied) > 0 {
			out.copied = slices.Clone(c.sizeSeries.copied)
		}
		return out
	})
}

// runOn returns the simulation for a side.
func (c *continuation) runOn(side traffic.Side) run {
	if c.sides == nil {
		p := c.replica.partition
		low, high := c.model.runs(p, c.log, c.replica.stalled, c.config)
		mean := p.meanRun(&low, &high)
		if c.guessesKeys {
			mean = withStoredKeys(mean, c.log, c.config)
		}
		c.sides = map[traffic.Side]run{traffic.Low: low, traffic.Mean: mean, traffic.High: high, traffic.Lasting: mean, traffic.Worst: high}
	}
	r := c.sides[side]
	r.side = side
	return r
}

// isLike reports whether the upper end of a log has the same series as its mean.
func (r *run) isLike(mean run) bool {
	hasSameWrites := mean.shape == nil && mean.rate == r.rate
	return hasSameWrites && mean.keys == r.keys && mean.shift == r.shift
}
