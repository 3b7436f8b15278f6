package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file simulates the time in which new records replace those of today.

// startFromStored adds today's data to a class that has been simulated from an empty log.
func (r *runner) startFromStored(c *class, logs *surveyor) {
	if c.stored.Bytes == 0 {
		return
	}
	empty := c.simulated
	var early simulated
	p, joined := r.axis().FromStored(empty.profile(), c.settles, func(until calc.Millis) usage.Profile {
		if c.topic.isSteady && c.sawtooth != nil && c.sawtooth.period == 0 && c.cleaning == nil && until < r.horizon {
			settled := int(c.settles/r.span()) + 1 // the log only repeats its later cycles, which need no second simulation
			early = empty
			early.low, early.high = empty.low.From(settled), empty.high.From(settled)
			return early.profile()
		}
		early = r.simulateStored(c, until, logs)
		return early.profile()
	})
	if p.Settled != nil {
		c.settled = &empty
	}
	if joined == r.axis().Len() {
		c.simulated = early
		return
	}
	c.low, c.high, c.cleaning, c.load.Bytes = early.low.Then(joined, empty.low), p.High, p.Cleaning, p.Peak
	c.files, c.maps = max(empty.files, early.files), max(empty.maps, early.maps)
	if early.load.Bytes > empty.load.Bytes {
		c.atPeak = early.atPeak
	}
}

// simulateStored follows a class from today's data until some time.
func (r *runner) simulateStored(c *class, until calc.Millis, logs *surveyor) simulated {
	simulate := func() (*simulated, bool) {
		own := *c
		own.sawtooth = nil
		_ = own.input.Set("backlog", c.stored.Bytes.Text()) // these are valid values
		_ = own.input.Set("backlog.rate", presentRate)
		_ = own.input.Set("backlog.age", c.stored.Age.Text())
		s, err := scenarioFor(own.input, until)
		if err != nil { // it has too many segments to simulate, so none of them counts as deleted
			own.high = usage.Raise(c.high.Expanded(len(c.high)), c.stored.Bytes)
			own.load.Bytes, own.cleaning = slices.Max(own.high), nil
			return &own.simulated, true
		}
		own.scenario, own.returns = s, nil
		r.record(&own, logs.surveyUntil(s.Plan(), r.span(), nil))
		return own.toRemember(), !logs.canceled
	}
	if r.d.changesConfig() { // the result then depends on more than its input
		s, _ := simulate()
		return *s
	}
	return *recentLogs.GetComplete(logKey{scenarioKey: scenarioKey{c.key, r.d.Horizon}, until: until, axis: r.axis(), stored: c.stored}, simulate)
}

// followTransition decides which level the new side of a comparison is judged by. If that is the settled one, the classes then start empty.
// With steps that move replicas, the answer always starts from today's data.
func (r *runner) followTransition() {
	if r.d.change == nil || MovesReplicas(r.d) {
		return
	}
	sizes := r.sizes()
	e := usage.Evaluate(sizes, usage.NewPlacement(r.cluster, sizes.Topics))
	e.Alive = func() bool { r.tick(0); return !r.stopped }
	_, r.transition, _ = e.Transition(r.d.change.Start, r.d.change.goals) // the placement reports the same error
	for i := range r.classes {
		if c := &r.classes[i]; c.settled != nil && r.transition != nil && !r.transition.IsJudged {
			c.simulated, c.settled = *c.settled, nil
		}
	}
}

// TransitionOf returns nil unless a result is the new side of a comparison, and no step moves its replicas.
func TransitionOf(r *Result) *usage.Transition { return r.layout.transition }
