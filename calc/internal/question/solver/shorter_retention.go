package solver

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the fix that shortens the retention time of as few topics as possible.

// cuttable is a topic whose retention time a fix may shorten.
type cuttable struct {
	*cluster.Topic
	key       string // a tiered topic gets a local retention, and keeps its records
	retention units.Millis
	isGiven   bool         // the time is not a default
	bytes     units.Bytes  // by which it contributes to the problem
	shorter   units.Millis // the time that a fix sets
}

// mayCut is [effect.MayCut] for one of the solver's topics.
func (s *solver) mayCut(t *cluster.Topic) bool {
	in := s.topics.TopicInput(t)
	cluster.SetStandIn(&in, cluster.StandIn(s.topics, t))
	return effect.MayCut(t.Name, in)
}

// cuttableTopics returns the topics of an attempt that a shorter retention time would shrink, the largest first. An unlimited time is
// a decision to keep everything, and stays. So does that of a topic with a replica that is moving between log directories, because Kafka
// does not apply retention to that replica. If today's time is only assumed, nobody knows what a shorter one would delete.
func (s *solver) cuttableTopics(a *attempt) (all []cuttable) {
	w, paused := a.workload, cluster.PausedTopics(s.scenario.Input.Inventory)
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for i := range a.topics.Topics {
		t, first := &a.topics.Topics[i], next
		next += max(t.Count, 1)
		in := a.topics.TopicInput(t)
		c := cuttable{Topic: t, key: retentionKey(in)}
		c.retention, _ = cluster.LogOf(a.topics, t).LocalRetention()
		if c.key == "" || limit.IsForever(c.retention) || !s.written(t) || !s.mayCut(t) || cluster.RetentionAssumed(t) || slices.Contains(paused, t.Name) {
			continue
		}
		c.isGiven = in.IsSet(c.key) && !s.service.IsDefault(t, c.key)
		if s.target == Brokers { // more brokers can share any total, so only the largest replica counts
			for _, k := range w.Topics[first].Profiles {
				c.bytes = max(c.bytes, w.Profiles[k].Peak)
			}
		} else {
			c.bytes = units.Bytes(intmath.Mul(int64(w.bytesOf(&w.sizes.Topics[first])), int64(next-first)))
		}
		all = append(all, c)
	}
	stable.Sort(all, func(x, y cuttable) int { return cmp.Compare(y.bytes, x.bytes) })
	return all
}

// shorterRetention returns the fix with shorter retention times, in whole hours. It first finds a share of its own time that is small
// enough if every topic keeps it, and then the fewest of the largest topics that need it. One time for all would leave a topic that
// keeps months with the hours of a larger one.
func (s *solver) shorterRetention(a *attempt) (fix testedFix, ok bool) {
	const whole = 1 << 40
	all := s.cuttableTopics(a)
	start := int64(whole / 2)
	if largest := s.service.Limits.MaxDisk; s.target == Disk && 0 < largest && largest < a.disk {
		// a.disk is the solved size, so the excess is known: 20 TB on a service that sells 16 TB needs 80 % of the time. A margin of 2 %
		// covers whole segments.
		start = intmath.MulDiv(whole, int64(largest)*98/100, int64(a.disk))
	}
	for share := range geometric(start, 1, 2, func(n int64) int64 { return n }) {
		var longer []cuttable
		for _, c := range all {
			c.shorter = max(units.Hour, units.Millis(intmath.MulDiv(int64(c.retention), share, whole))/units.Hour*units.Hour)
			if c.shorter < c.retention {
				longer = append(longer, c)
			}
		}
		if longer == nil {
			break
		}
		if s.fitsWith(a, s.cut(longer)) {
			if fix, ok = s.cutFewest(a, longer); ok {
				return fix, true
			}
		}
		if !slices.ContainsFunc(longer, func(c cuttable) bool { return c.shorter > units.Hour }) || !s.mayTryAgain(a) {
			break
		}
	}
	return fix, false
}

// fitsWith reports whether the disks are large enough with some settings. It leaves out the service's other rules, which take far
// longer to check. A fix that needs over twice the balanced brokers of the attempt without it is not worth its deletions.
func (s *solver) fitsWith(without *attempt, settings []core.Pair) bool {
	other, err := s.with(settings...)
	if err != nil {
		return false
	}
	if s.target == Brokers {
		other.anyBrokers = true
		other.mostBrokers = max(2*without.workload.sizes.EvenBrokers(s.usageLimit(s.disk)), usage.ReasonableBrokers(0))
	}
	a, err := other.search()
	return err == nil && a.fits
}

// cutFewest returns the fix for the fewest of some topics, which fit if all are cut. One topic is usually enough, so it is tried
// before the bisection.
func (s *solver) cutFewest(a *attempt, topics []cuttable) (fix testedFix, ok bool) {
	tooFew, enough := 0, len(topics)
	for n := 1; enough-tooFew > 1 && s.progress.alive(); n = (tooFew + enough) / 2 {
		if s.fitsWith(a, s.cut(topics[:n])) {
			enough = n
		} else {
			tooFew = n
		}
	}
	if fix, ok = s.test(a, s.cut(topics[:enough])); ok || enough == len(topics) {
		return fix, ok
	}
	return s.test(a, s.cut(topics)) // the service may accept less data, such as on fewer brokers
}

// cut returns the settings that give some topics their shorter time. They name each topic, unless they are for all topics, and replace
// one value that the user has given all of them.
func (s *solver) cut(topics []cuttable) (settings []core.Pair) {
	first := topics[0]
	differs := func(c cuttable) bool { return !c.isGiven || c.key != first.key || c.retention != first.retention }
	if len(topics) == len(s.topics.Topics) && !slices.ContainsFunc(topics, differs) {
		return s.forAll(first.key, first.shorter.Text())
	}
	for _, c := range topics {
		settings = append(settings, core.Pair{Key: s.keyOf(c.Topic, c.key), Value: c.shorter.Text()})
	}
	return settings
}
