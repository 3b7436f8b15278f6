package solver

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
)

// This file finds the fix that shortens the retention time of as few topics as possible.

// cuttable is a topic whose retention time a fix may shorten.
type cuttable struct {
	*cluster.Topic
	key       string // a tiered topic gets a local retention, and keeps its records
	retention calc.Millis
	isGiven   bool       // the time is not a default
	bytes     calc.Bytes // by which it contributes to the problem
}

// mayCut is [effect.MayCut] for one of the solver's topics.
func (s *solver) mayCut(t *cluster.Topic) bool {
	in := s.topics.TopicInput(t)
	cluster.SetStandIn(&in, cluster.StandIn(s.topics, t))
	return effect.MayCut(t.Name, in)
}

// cuttableTopics returns the topics of an attempt that a shorter retention time would shrink, the largest first. An unlimited time is
// a decision to keep everything, and stays. So does that of a topic with a replica that is moving between log directories, because Kafka
// does not apply retention to that replica.
func (s *solver) cuttableTopics(a *attempt) (all []cuttable) {
	w, paused := a.workload, cluster.PausedTopics(s.scenario.Inventory)
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for i := range a.topics.Topics {
		t, first := &a.topics.Topics[i], next
		next += max(t.Count, 1)
		in := a.topics.TopicInput(t)
		c := cuttable{Topic: t, key: retentionKey(in)}
		c.retention, _ = cluster.LogOf(a.topics, t).LocalRetention()
		if c.key == "" || limit.IsForever(c.retention) || !s.written(t) || !s.mayCut(t) || slices.Contains(paused, t.Name) {
			continue
		}
		c.isGiven = in.IsSet(c.key) && !s.service.IsDefault(t, c.key)
		if s.target == Brokers { // more brokers can share any total, so only the largest replica counts
			for _, k := range w.Topics[first].Profiles {
				c.bytes = max(c.bytes, w.Profiles[k].Peak)
			}
		} else {
			c.bytes = calc.Bytes(intmath.Mul(int64(w.bytesOf(&w.sizes.Topics[first])), int64(next-first)))
		}
		all = append(all, c)
	}
	slices.SortStableFunc(all, func(x, y cuttable) int { return cmp.Compare(y.bytes, x.bytes) })
	return all
}

// shorterRetention returns the fix with a shorter retention time, in whole hours. It first finds a time that is short enough if all
// topics get it, and then the fewest of the largest topics that need it.
func (s *solver) shorterRetention(a *attempt) (fix testedFix, ok bool) {
	all := s.cuttableTopics(a)
	if len(all) == 0 || all[0].retention <= 2*calc.Hour {
		return fix, false
	}
	start := int64(all[0].retention) / 2
	if largest := s.service.Limits.MaxDisk; s.target == Disk && 0 < largest && largest < a.disk {
		// a.disk is the solved size, so the excess is known: 20 TB on a service that sells 16 TB needs 80 % of the time. A margin of 2 %
		// covers whole segments.
		start = intmath.MulDiv(int64(all[0].retention), int64(largest)*98/100, int64(a.disk))
	}
	for retention := range geometric(start, 1, 2, func(n int64) calc.Millis { return max(calc.Hour, calc.Millis(n)/calc.Hour*calc.Hour) }) {
		longer := slices.DeleteFunc(slices.Clone(all), func(c cuttable) bool { return c.retention <= retention })
		if fix, ok = s.test(a, s.cut(longer, retention)); ok {
			return s.cutFewest(a, fix, longer, retention), true
		}
		if retention == calc.Hour || !s.mayTryAgain(a) {
			break
		}
	}
	return fix, false
}

// cutFewest narrows a fix that cuts all of some topics. One topic is usually enough, so it is tried before the bisection.
func (s *solver) cutFewest(a *attempt, fix testedFix, topics []cuttable, retention calc.Millis) testedFix {
	tooFew, enough := 0, len(topics)
	for n := 1; enough-tooFew > 1 && s.progress.alive(); n = (tooFew + enough) / 2 {
		if fewer, ok := s.test(a, s.cut(topics[:n], retention)); ok {
			fix, enough = fewer, n
		} else {
			tooFew = n
		}
	}
	return fix
}

// cut returns the settings that give some topics a retention time. They name each topic, unless they are for all topics, and replace one
// value that the user has given all of them.
func (s *solver) cut(topics []cuttable, retention calc.Millis) (settings []calc.Pair) {
	first := topics[0]
	differs := func(c cuttable) bool { return !c.isGiven || c.key != first.key || c.retention != first.retention }
	if len(topics) == len(s.topics.Topics) && !slices.ContainsFunc(topics, differs) {
		return s.forAll(first.key, retention.Text())
	}
	for _, c := range topics {
		settings = append(settings, calc.Pair{Key: s.keyOf(c.Topic, c.key), Value: retention.Text()})
	}
	return settings
}
