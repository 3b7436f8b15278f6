package sim

import "slices"

// This file lets the surveys of several plans continue from one state, if the plans differ only after some time.

// Forking is a [StepSource] that begins with the same steps as the sources of other plans.
type Forking interface {
	// OpeningID identifies those steps. It is empty if there are none.
	OpeningID() string
	// Opening returns a source of those steps alone. Their calls precede end, and the remaining steps do not.
	Opening() (steps StepSource, end Millis)
	// After returns the remaining steps. It does not change opening, which has the same ID and has been read to its end.
	After(opening StepSource) StepSource
}

// OpeningKey has everything that an [Opening] depends on.
type OpeningKey struct {
	steps               string
	past                *Simulation
	log                 LogConfig
	broker              BrokerConfig
	version             Version
	epoch, until, width Millis
}

// OpeningKey returns the key of the plan's [Opening] in a survey with buckets of at least width. Only a plan that continues a
// log without remote storage and without a log cleaner has one.
func (p Plan) OpeningKey(width Millis) (key OpeningKey, ok bool) {
	steps, forks := p.Steps.(Forking)
	if !forks || !p.AllowOutline || p.Past == nil || p.Remote != nil || p.Cleaner != nil {
		return key, false
	}
	key = OpeningKey{steps.OpeningID(), p.Past, p.Log, p.Broker, p.Version, p.Epoch, p.Until, width}
	return key, key.steps != ""
}

// Opening is the survey of a plan until the end of the steps that it shares with others. Nothing changes it.
type Opening struct {
	runner   runner   // without its timeline
	outline  *outline // nil if the log was simulated step by step
	steps    StepSource
	start    Millis   // of the first bucket
	stats    runStats // without the envelope
	envelope []openingBucket
}

// openingBucket is what an opening keeps of a [Bucket]. It needs a third of the memory.
type openingBucket struct{ log, apparent, allocated Range[Bytes] }

// SurveyOpening returns [Plan.Opening] for a plan that has an [OpeningKey]. It is nil if the plan ends within its opening. The other
// arguments and ok are those of [SurveyWhile].
func SurveyOpening(p Plan, spent *Timeline, width Millis, alive func() bool) (_ *Opening, ok bool) {
	fork := p.Steps.(Forking)
	r := newSurvey(surveyed(p), spent, width, nil, alive)
	if r.sim.canOutline() {
		steps, _ := fork.Opening()
		if o := r.outlineAll(steps); o != nil {
			return r.opening(steps, o), true
		}
		r = newSurvey(surveyed(p), spent, width, nil, alive)
	}
	steps, end := fork.Opening()
	if !r.stepThroughAll(steps, end) {
		return nil, !r.cancelled
	}
	return r.opening(steps, nil), true
}

// outlineAll outlines some steps in place of the plan's, and pauses after them. It returns nil if it does not get there.
func (r *runner) outlineAll(steps StepSource) *outline {
	r.start()
	r.sim.follow(delayedSteps{steps, r.sim.Now()})
	o := r.newOutline()
	o.waitsForSteps = true
	if !o.start() || !o.run() || !o.isWaiting {
		return nil
	}
	return &o
}

// stepThroughAll simulates some steps in place of the plan's, and pauses at their end. It reports whether it has got there.
func (r *runner) stepThroughAll(steps StepSource, end Millis) bool {
	r.start()
	start := r.sim.Now()
	r.sim.follow(delayedSteps{stepsUntil{steps, end}, start})
	r.stepBefore(start + end)
	next, goesOn := r.sim.Next()
	return goesOn && next >= start+end && !r.cancelled
}

// stepsUntil follows the last step of a source with one that has no action. The simulation skips no task beyond that one.
type stepsUntil struct {
	source StepSource
	end    Millis
}

func (u stepsUntil) Next() (Step, bool) {
	if step, ok := u.source.Next(); ok {
		return step, true
	}
	return Step{At: u.end}, true
}

func (u stepsUntil) Clone() StepSource { return stepsUntil{u.source.Clone(), u.end} }

// opening copies the state of a runner that has read some steps to their end. o is its outline, or nil.
func (r *runner) opening(steps StepSource, o *outline) *Opening {
	g := &Opening{runner: *r, steps: steps, start: r.t.envelope[0].From, stats: r.t.runStats, envelope: make([]openingBucket, len(r.t.envelope))}
	for i, b := range r.t.envelope {
		g.envelope[i] = openingBucket{b.Log, b.Apparent, b.Allocated}
	}
	g.stats.envelope = nil
	own := &g.runner
	own.t, own.progress, own.sim, own.steadyState = nil, nil, r.sim.Clone(), steadyState{}
	own.sim.plan.Steps, own.sim.plan.Producers = nil, nil // they can refer to much memory
	if o != nil {
		g.outline = new(o.copyFor(own, nil))
	}
	return g
}

// continuedBy returns a copy of the opening's simulation with the remaining steps of a plan.
func (g *Opening) continuedBy(p Plan) *Simulation {
	s := g.runner.sim.Clone()
	s.follow(delayedSteps{p.Steps.(Forking).After(g.steps), g.start})
	return s
}

// runFrom is [runner.run] for the result of [Opening.continuedBy]. It returns false if an outline cannot go on.
func (r *runner) runFrom(g *Opening) bool {
	t, own := r.t, g.runner
	own.t, own.sim, own.progress, own.enough, own.work = t, r.sim, r.progress, r.enough, r.work
	*r = own

	envelope := slices.Grow(t.envelope, buckets+1)[:len(g.envelope)]
	t.runStats = g.stats
	t.envelope, t.counts.RollsBy, t.counts.DeletionsBy = envelope, slices.Clone(t.counts.RollsBy), slices.Clone(t.counts.DeletionsBy)
	for i, b := range g.envelope {
		from := g.start + Millis(i)*t.width
		envelope[i] = Bucket{From: from, To: from + t.width, Log: b.log, Apparent: b.apparent, Allocated: b.allocated}
	}
	if g.outline == nil {
		r.runToEnd()
		return true
	}
	o := g.outline.copyFor(r, t.stretches)
	return o.runToEnd()
}

// copyFor returns a copy of a paused outline that goes on with another runner. It reuses the memory of spent, which may be nil.
func (o *outline) copyFor(r *runner, spent []stretch) outline {
	c := *o
	c.r, c.sim, c.waitsForSteps, c.isWaiting = r, r.sim, false, false
	c.stretches, c.removals = deque[stretch]{items: append(spent[:0], o.stretches.all()...)}, o.removals.clone()
	c.limits = slices.Clone(o.limits)
	return c
}

// follow replaces the steps that have not begun.
func (s *Simulation) follow(steps StepSource) {
	s.steps, s.known = steps, false
	s.ahead, s.more = steps.Next()
}

// Size estimates the memory of the opening in bytes. g may be nil.
func (g *Opening) Size() int {
	const fixed, perBucket, perSegment, perStretch = 4 << 10, 48, 256, 320
	if g == nil {
		return fixed
	}
	size := fixed + len(g.envelope)*perBucket + g.runner.sim.kept()*perSegment
	if g.outline != nil {
		size += g.outline.stretches.len() * perStretch
	}
	return size
}
