package solver

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// addWithoutLocalRetention says when the disks are full if a solved local retention is not set. Kafka's default keeps all data on
// the brokers too, so a user who has only enabled tiered storage must not take the answer for a verdict that it fits.
func (s *solver) addWithoutLocalRetention(d *brief.Draft, r *Solution, a *attempt) {
	hasOne := func(i int) bool { return s.topics.TopicInput(&s.topics.Topics[i]).IsSet("local.retention.ms") }
	if r.value.Sought != brief.LocalRetention || slices.ContainsFunc(s.varied, hasOne) {
		return
	}
	at, interval := s.fillingInterval(s.topics, a.placement)
	if at == units.Never {
		return
	}
	// With a year of retention, an interval is longer than a day. So the time until the end of that interval is simulated again.
	sooner := *s.topics
	sooner.Horizon = at + 2*interval
	if exact, _ := s.fillingInterval(&sooner, a.placement); exact != units.Never {
		at = exact
	}
	d.Add(brief.Entry{Rank: brief.Risk, Clause: brief.FullWithoutIt(at)})
}

// fillingInterval returns the start and the length of the interval in which the first log directory is full. The start may be Never.
func (s *solver) fillingInterval(topics *cluster.Description, placed *usage.Placement) (start, length units.Millis) {
	w, err := s.simulateAny(topics)
	if err != nil {
		return units.Never, 0
	}
	e := usage.Evaluate(w.sizes, placed)
	if start, err = e.FullAt(); err != nil {
		return units.Never, 0
	}
	return start, e.Span
}
