package solver

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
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

// cuttableTopics returns the topics of an attempt that a shorter retention time would shrink, the largest first. An unlimited time is
// a decision to keep everything, and stays. So does that of a topic with a replica that is moving between log directories, because Kafka
// does not apply retention to that replica. If today's time is only assumed, nobody knows what a shorter one would delete.
func (ad *adviser) cuttableTopics() (all []cuttable) {
	p, a := ad.problem, ad.attempt
	w, paused := a.Workload, p.Input().Paused
	next := 0 // index in w.Topics, where a described topic with a Count has that many entries
	for i := range a.Topics.Topics {
		t, first := &a.Topics.Topics[i], next
		next += max(t.Count, 1)
		in := a.Topics.TopicInput(t)
		c := cuttable{Topic: t, key: problem.RetentionKey(in)}
		c.retention, _ = cluster.LogOf(a.Topics, t).LocalRetention()
		if c.key == "" || limit.IsForever(c.retention) || !p.Written(t) || !p.MayCut(t) || cluster.RetentionAssumed(t) || slices.Contains(paused, t.Name) {
			continue
		}
		c.isGiven = in.IsSetByName(c.key) && !p.Service().IsDefault(t, c.key)
		if p.BrokersAreOpen() { // more brokers can share any total, so only the largest replica counts
			for _, k := range w.Topics[first].Profiles {
				c.bytes = max(c.bytes, w.Profiles[k].Peak)
			}
		} else {
			c.bytes = units.Bytes(intmath.Mul(int64(w.BytesOf(&w.Sizes.Topics[first])), int64(next-first)))
		}
		all = append(all, c)
	}
	stable.Sort(all, func(x, y cuttable) int { return cmp.Compare(y.bytes, x.bytes) })
	return all
}

// shorterRetention returns the fix with shorter retention times, in whole hours. It first finds a share of its own time that is small
// enough if every topic keeps it, and then the fewest of the largest topics that need it. One time for all would leave a topic that
// keeps months with the hours of a larger one.
func (ad *adviser) shorterRetention() (fix testedFix, ok bool) {
	a := ad.attempt
	const whole = 1 << 40
	all := ad.cuttableTopics()
	start := int64(whole / 2)
	if largest := ad.problem.Service().Limits.MaxDisk; ad.problem.DiskIsOpen() && 0 < largest && largest < a.Disk {
		// a.Disk is the solved size, so the excess is known: 20 TB on a service that sells 16 TB needs 80 % of the time. A margin of 2 %
		// covers whole segments.
		start = intmath.MulDiv(whole, int64(largest)*98/100, int64(a.Disk))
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
		if ad.fitsWith(ad.cut(longer)) {
			if fix, ok = ad.cutFewest(longer); ok {
				return fix, true
			}
		}
		if !slices.ContainsFunc(longer, func(c cuttable) bool { return c.shorter > units.Hour }) || !ad.mayTryAgain() {
			break
		}
	}
	return fix, false
}

// fitsWith reports whether the disks are large enough with some settings. It leaves out the service's other rules, which take far
// longer to check. A fix that needs over twice the balanced brokers of the attempt without it is not worth its deletions.
func (ad *adviser) fitsWith(settings conf.Edits) bool {
	var limits search.Limits
	if p := ad.problem; p.BrokersAreOpen() {
		limits.AnyBrokers = true
		limits.MostBrokers = max(2*ad.attempt.Workload.Sizes.EvenBrokers(p.UsageLimit(p.Disk())), usage.ReasonableBrokers(0))
	}
	a := ad.solveWith(settings, limits)
	return a != nil && a.Fits
}

// cutFewest returns the fix for the fewest of some topics, which fit if all are cut. One topic is usually enough, so it is tried
// before the bisection.
func (ad *adviser) cutFewest(topics []cuttable) (fix testedFix, ok bool) {
	tooFew, enough := 0, len(topics)
	for n := 1; enough-tooFew > 1 && ad.progress.Alive(); n = (tooFew + enough) / 2 {
		if ad.fitsWith(ad.cut(topics[:n])) {
			enough = n
		} else {
			tooFew = n
		}
	}
	if fix, ok = ad.test(ad.cut(topics[:enough])); ok || enough == len(topics) {
		return fix, ok
	}
	return ad.test(ad.cut(topics)) // the service may accept less data, such as on fewer brokers
}

// cut returns the settings that give some topics their shorter time. They name each topic, unless they are for all topics, and replace
// one value that the user has given all of them.
func (ad *adviser) cut(topics []cuttable) (settings conf.Edits) {
	p := ad.problem
	first := topics[0]
	differs := func(c cuttable) bool { return !c.isGiven || c.key != first.key || c.retention != first.retention }
	if len(topics) == len(p.Topics().Topics) && !slices.ContainsFunc(topics, differs) {
		return p.ForAll(conf.Edit{Key: first.key, Value: first.shorter.Text()})
	}
	for _, c := range topics {
		settings = append(settings, p.ForTopic(c.Topic, conf.Edit{Key: c.key, Value: c.shorter.Text()}))
	}
	return settings
}
