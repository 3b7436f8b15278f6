package cluster

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/measured"
)

// This file handles compacted topics without a key count. The simulation takes every key as unique, so they never stop growing.

// ExpectPeak says how full a solver is going to make the fullest log directory, whatever the topics of an attempt store.
func ExpectPeak(d *Description, peak calc.Bytes) { d.expectedPeak = peak }

// LacksKeys reports whether a topic is compacted, and has no key count.
func LacksKeys(d *Description, t *Topic) bool {
	return LogOf(d, t).Compact && !d.TopicInput(t).IsSet("record.keys")
}

func assumesKeys(s *calc.Scenario) bool {
	c, compacts := s.Compaction()
	return compacts && c.Enabled && c.KeysAssumed
}

// isKeyless reports whether a class grows only because its keys are taken as unique. A scan has its own forecast of them.
func (c *class) isKeyless() bool { return c.growing && c.running == 0 && assumesKeys(&c.scenario) }

// writtenIn returns what a partition receives in some time, also beyond the horizon, if each day is like its busiest.
func (c *class) writtenIn(time calc.Millis) calc.Bytes {
	day := min(calc.Day, c.scenario.Horizon())
	return measured.Over(c.scenario.MostBytes(day), day).In(time)
}

// boundKeyless counts the keyless topics as settled if their writes of a year, or of a longer horizon, are under 1 % of the fullest log
// directory. Unless a horizon was specified, they then have their size at the end of that year.
func (r *runner) boundKeyless() {
	if !slices.ContainsFunc(r.classes, func(c class) bool { return c.isKeyless() }) {
		return
	}
	dirs, until := int64(max(BrokersOf(r.d).DirCount(), 1)), max(PlannedTime, r.d.Horizon)
	var added, stored calc.Bytes
	for _, t := range r.topics {
		var hottest calc.Bytes
		for n, i := range t.classes {
			if i != internalClass && r.classes[i].isKeyless() {
				hottest = max(hottest, r.classes[i].writtenIn(until))
			} else if i != internalClass {
				stored = intmath.Add(stored, calc.Bytes(intmath.Mul(int64(r.classes[i].load.Bytes), int64(t.replicasOf(n)))))
			}
		}
		onOneDir := intmath.MulDivUp(int64(len(t.classes)), min(int64(t.mostReplicas()), dirs), dirs)
		added = intmath.Add(added, calc.Bytes(intmath.Mul(int64(hottest), onOneDir)))
	}
	if added >= cmp.Or(r.d.expectedPeak, stored/calc.Bytes(dirs))/100 {
		return
	}
	for i := range r.classes {
		c := &r.classes[i]
		if !c.isKeyless() {
			continue
		}
		c.growing, c.keysBounded = false, true
		if r.horizon < until && !HorizonChosen(r.d) {
			c.load.Bytes += c.writtenIn(until - r.horizon)
			c.high = convert(c.high, func(calc.Bytes) calc.Bytes { return c.load.Bytes })
		}
	}
}

// KeysBounded reports whether a topic of a simulated description has no key count, but is too small for that to matter.
func KeysBounded(d *Description, w *Workload, t WorkloadTopic) bool {
	p := &w.Profiles[t.Profiles[0]]
	return !p.Growing && assumesKeys(&p.Scenario) && !limit.Expires(p.Scenario.Log()) && !d.isContinued(t.Name)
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
			t.Produce, t.unset.produce = calc.Rate{}, true
		}
	}
	return &with
}
