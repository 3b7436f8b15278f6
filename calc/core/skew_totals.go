package core

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// skew resolves the skew setting. The scenario then simulates the hottest partition.
func (r *resolver) skew(s *Scenario) {
	s.hottest = fraction{1, 1}
	_, text := r.usable(conf.Skew)
	skew, _ := parseSkew(text)
	if skew.Even() || !r.sound(conf.Partitions) {
		return
	}
	shares, sum, err := skew.Shares(int(s.partitions))
	if err != nil {
		r.addTo(conf.Skew, err.(*units.FieldError))
		return
	}
	// Equal weights are no skew. With the weights 8 1 1, the hottest partition has 8 × 3 / 10 = 2.4 times the average throughput.
	if most := slices.Max(shares); most != slices.Min(shares) {
		s.shares, s.hottest = shares, fraction{most * s.partitions, sum}
	}
}

// Skewed reports whether the partitions have different throughputs. The timeline is then that of the hottest partition.
func (s Scenario) Skewed() bool { return s.shares != nil }

// Rate returns the throughput of the simulated partition before patterns, growth and bursts: produce, or the
// partition's share of topic.produce. It is zero with produce.series.
func (s Scenario) Rate() units.Rate {
	if len(s.work.series) > 0 {
		return units.Rate{}
	}
	return s.work.rate
}

// TopicRate is like [Scenario.Rate] for all partitions together, before replication.
func (s Scenario) TopicRate() units.Rate {
	return s.Rate().Scaled(s.hottest.den*s.partitions, s.hottest.num)
}

// fraction is a ratio of two positive numbers.
type fraction struct{ num, den int64 }
