package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file handles compacted topics without a key count. The simulation takes every key as unique, so they never stop growing. Such a
// topic, or one with unlimited retention, decides nothing if it is negligible.

// ExpectPeak says how full a solver is going to make the fullest log directory, whatever the topics of an attempt store.
func ExpectPeak(d *Description, peak units.Bytes) { d.expectedPeak = peak }

// LacksKeys reports whether a topic is compacted, and has no key count.
func LacksKeys(d *Description, t *Topic) bool {
	return LogOf(d, t).Compact && !d.TopicInput(t).IsSet(conf.RecordKeys)
}

func assumesKeys(s *core.Scenario) bool {
	c, compacts := s.Compaction()
	return compacts && c.Enabled && c.KeysAssumed
}

// isUnbounded reports whether nothing is known to limit a class: its keys are taken as unique, or its retention is unlimited.
func (c *class) isUnbounded() bool {
	if assumesKeys(&c.scenario) {
		return c.growing || c.running > 0
	}
	_, hasSizeLimit := limit.OfReplica(c.scenario.Log())
	return c.growing && c.settles == units.Never && !hasSizeLimit && !c.input.IsSet(conf.ProduceGrowth)
}

// writtenIn returns what a partition receives in some time, also beyond the horizon, if each day is like its busiest.
func (c *class) writtenIn(time units.Millis) units.Bytes {
	day := min(units.Day, c.scenario.Horizon())
	return measured.Over(c.scenario.MostBytes(day), day).In(time)
}

// growthUntil returns the most that an unbounded replica gains from today until some time. A scan's forecast may be above its average writes.
func (c *class) growthUntil(until, horizon units.Millis) units.Bytes {
	if c.running == 0 {
		return c.writtenIn(until)
	}
	return max(c.writtenIn(until), measured.Over(c.load.Bytes-c.high[0], horizon).In(until))
}

// boundKeyless counts the unbounded topics as settled if their writes of a year, or of a longer horizon, are under 1 % of the fullest log
// directory. Unless a horizon was specified, they then have their size at the end of that year.
func (r *runner) boundKeyless() {
	if !slices.ContainsFunc(r.classes, func(c class) bool { return c.isUnbounded() }) {
		return
	}
	until := max(PlannedTime, r.d.Horizon)
	for _, i := range r.negligibleClasses(until) {
		c := &r.classes[i]
		c.growing, c.keysBounded = false, true
		if HorizonChosen(r.d) || c.running > 0 && limit.Expires(c.scenario.Log()) {
			continue
		}
		c.load.Bytes += c.writtenIn(max(until-r.horizon, 0))
		c.high = convert(c.high, func(units.Bytes) units.Bytes { return c.load.Bytes }) // a curve that creeps up would peak only at its end
	}
}

// negligibleClasses returns the unbounded classes that [runner.boundKeyless] applies to. A topic that exceeds the limit by itself does not
// count against the others.
func (r *runner) negligibleClasses(until units.Millis) (classes []int) {
	dirs := int64(max(BrokersOf(r.d).DirCount(), 1))
	isBounded := func(i int) bool { return i == internalClass || !r.classes[i].isUnbounded() }
	var stored units.Bytes
	growths := make([]units.Bytes, len(r.topics)) // in one log directory
	for k, t := range r.topics {
		var hottest units.Bytes
		for n, i := range t.classes {
			if !isBounded(i) {
				hottest = max(hottest, r.classes[i].growthUntil(until, r.horizon))
			} else if i != internalClass {
				stored = intmath.Add(stored, units.Bytes(intmath.Mul(int64(r.classes[i].load.Bytes), int64(t.replicasOf(n)))))
			}
		}
		onOneDir := intmath.MulDivUp(int64(len(t.classes)), min(int64(t.mostReplicas()), dirs), dirs)
		growths[k] = units.Bytes(intmath.Mul(int64(hottest), onOneDir))
	}
	most := cmp.Or(r.d.expectedPeak, stored/units.Bytes(dirs)) / 100
	var added units.Bytes
	matters := map[int]bool{} // topics can share a class
	for k, t := range r.topics {
		if growths[k] < most {
			added, classes = intmath.Add(added, growths[k]), append(classes, t.classes...)
			continue
		}
		for _, i := range t.classes {
			matters[i] = true
		}
	}
	if added >= most {
		return nil
	}
	slices.Sort(classes)
	return slices.DeleteFunc(slices.Compact(classes), func(i int) bool {
		return isBounded(i) || matters[i] || stored == 0 && !assumesKeys(&r.classes[i].scenario) // unlimited topics are all that there is
	})
}

// staysNegligible reports whether a topic without a limit cannot matter at any horizon, even if all others were like it. c is its average
// partition.
func (d *Description) staysNegligible(t *Topic, c *class) bool {
	written := intmath.Mul(int64(c.writtenIn(usage.LongestFill)), int64(t.Partitions*max(t.Count, 1)*len(d.Topics)))
	return written < int64(BrokersOf(d).SmallestDir()/100) && !HasSetting(d, t, keyset.Curve...)
}

// IsNegligible reports whether a simulated topic has no key count or no retention limit, but is too small for that to matter.
func IsNegligible(w *Workload, t WorkloadTopic) bool {
	p := &w.Profiles[t.Profiles[0]]
	isUnlimited := p.Settles == units.Never && p.Rate > 0
	return !p.Growing && (assumesKeys(&p.Scenario) || isUnlimited) && !limit.Expires(p.Scenario.Log())
}

// Keyless returns the topics of a simulated description whose missing key count matters, by whether they have a measured size.
func Keyless(d *Description, w *Workload) (sized, others []string) {
	grows := func(i int) bool { return w.Profiles[i].Growing && assumesKeys(&w.Profiles[i].Scenario) }
	for _, t := range w.Topics {
		if !slices.ContainsFunc(t.Profiles, grows) || d.isContinued(t.Name) {
			continue
		}
		if slices.ContainsFunc(d.Topics, func(own Topic) bool { return own.Name == t.Name && own.Present != nil }) {
			sized = append(sized, t.Name)
		} else {
			others = append(others, t.Name)
		}
	}
	return sized, others
}

// isContinued reports whether a scan's forecast follows a topic.
func (d *Description) isContinued(name string) bool {
	i := slices.IndexFunc(d.Topics, func(t Topic) bool { return t.Name == name })
	return i >= 0 && ContinuerOf(d, &d.Topics[i]) != nil
}

// WithoutWrites returns a copy of a description in which some topics have no throughput, and so keep their measured size.
func WithoutWrites(d *Description, names []string) *Description {
	with := *d
	with.Topics = slices.Clone(d.Topics)
	for i := range with.Topics {
		if t := &with.Topics[i]; slices.Contains(names, t.Name) {
			t.Produce, t.unset.produce = units.Rate{}, true
		}
	}
	return &with
}
