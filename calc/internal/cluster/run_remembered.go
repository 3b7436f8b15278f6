package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file remembers logs. Most edits, fixes and cases leave most topics as they were.

// inputKey identifies the input of a class among all descriptions.
type inputKey struct {
	classKey
	defaults string // the settings of the description
	hidden   string // the settings that the files hide
	start    calc.Millis
}

// scenarioKey identifies a [resolved] class.
type scenarioKey struct {
	inputKey
	horizon calc.Millis
}

// logKey identifies a [simulated] class.
type logKey struct {
	scenarioKey
	until    calc.Millis // the horizon of its scenario
	axis     usage.Axis
	stops    bool
	isSample bool // the value is then nil if the log cannot be sampled
	stored   usage.Stored
}

// The limits are in bytes. They suffice for all cases of some thousands of topics.
var (
	recentScenarios = memo.New(24<<20, func(k scenarioKey, v *resolved) int { return k.bytes() + v.bytes() })
	recentLogs      = memo.New(48<<20, func(k logKey, s *simulated) int { return k.bytes() + s.bytes() })
)

func (k inputKey) bytes() int {
	return 512 + len(k.config) + len(k.own) + len(k.defaults) + len(k.hidden)
}

func (v *resolved) bytes() int {
	if slices.ContainsFunc(CurveKeys, v.input.IsSet) { // the scenario keeps every change of the throughput
		return 2<<10 + int(min(4*v.events, 4<<20))
	}
	return 2 << 10
}

func (s *simulated) bytes() int {
	if s == nil {
		return 0
	}
	size := 512 + 8*(cap(s.low)+cap(s.high))
	if s.cleaning != nil {
		size += 8 * cap(s.high)
	}
	return size
}

// resolve sets the input and the scenario of a class.
func (r *runner) resolve(c *class) {
	calculate := func() *resolved { return r.resolveAnew(c) }
	if c.running > 0 {
		c.resolved = *calculate()
		return
	}
	c.resolved = *recentScenarios.Get(scenarioKey{c.key, r.d.Horizon}, calculate)
}

// simulate sets the result of class number i.
func (r *runner) simulate(i int, logs *surveyor) {
	c := &r.classes[i]
	if c.running > 0 || r.d.changesConfig() { // the result then depends on more than its input
		if !r.maySample(c) || !r.simulateSampled(c, logs) {
			r.simulateAnew(i, logs)
		}
		if _, borrows := r.lenders[i]; !borrows {
			c.addOverhead()
		}
		for _, k := range r.borrowers[i] {
			r.classes[k].addOverhead()
		}
		return
	}
	key := logKey{scenarioKey: scenarioKey{c.key, r.d.Horizon}, until: c.scenario.Horizon(), axis: r.axis(), stops: c.stops}
	if r.maySample(c) {
		sampleKey := key
		sampleKey.isSample = true
		sample := recentLogs.GetComplete(sampleKey, func() (*simulated, bool) {
			if !r.simulateSampled(c, logs) {
				return nil, !logs.canceled
			}
			return c.toRemember(), !logs.canceled
		})
		if sample != nil {
			c.simulated = *sample
			return
		}
	}
	// A log that cannot be sampled is the same in a search as in the answer, so a fix with other hardware does not simulate it again.
	c.simulated = *recentLogs.GetComplete(key, func() (*simulated, bool) {
		r.simulateAnew(i, logs)
		return c.toRemember(), !logs.canceled
	})
}

// toRemember completes the result of a class, and returns a copy without spare memory.
func (c *class) toRemember() *simulated {
	c.addOverhead()
	c.low, c.high = c.low.Trimmed(), c.high.Trimmed()
	return new(c.simulated)
}
