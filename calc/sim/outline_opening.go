package sim

// This file lets the outlines of several plans continue from one state, if the plans differ only after some time.

// Forking is a [StepSource] that begins with the same steps as the sources of other plans.
type Forking interface {
	// OpeningID identifies those steps. It is empty if there are none.
	OpeningID() string
	// Opening returns a source of those steps alone.
	Opening() StepSource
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
// log without remote storage has one.
func (p Plan) OpeningKey(width Millis) (key OpeningKey, ok bool) {
	steps, forks := p.Steps.(Forking)
	if !forks || !p.AllowOutline || p.Past == nil || p.Remote != nil || p.Cleaner != nil {
		return key, false
	}
	key = OpeningKey{steps.OpeningID(), p.Past, p.Log, p.Broker, p.Version, p.Epoch, p.Until, width}
	return key, key.steps != ""
}

// Opening is the outline of a plan until the end of the steps that it shares with others. Nothing changes it.
type Opening struct {
	outline  outline
	steps    StepSource // at its end
	usage    Usage
	stats    runStats // without the envelope
	envelope []outlinedBucket
}

// outlinedBucket is the part of a [Bucket] that an outline fills for a local log. It needs a third of the memory.
type outlinedBucket struct{ log, apparent, allocated Range[Bytes] }

// SurveyOpening outlines the opening of a plan that has an [OpeningKey], for [Plan.Opening]. The result is nil if the plan cannot be
// outlined, or ends within its opening. The other arguments and ok are those of [SurveyWhile].
func SurveyOpening(p Plan, spent *Timeline, width Millis, alive func() bool) (_ *Opening, ok bool) {
	r := newSurvey(p, spent, width, nil, alive)
	if !r.sim.canOutline() {
		return nil, true
	}
	r.start()
	steps := p.Steps.(Forking).Opening()
	r.sim.follow(delayedSteps{steps, r.sim.Now()})
	o := r.newOutline()
	o.waitsForSteps = true
	if !o.start() || !o.run() || !o.isWaiting {
		return nil, !r.cancelled
	}
	opening := &Opening{outline: o.clone(nil), steps: steps, usage: r.usage, stats: r.t.runStats}
	plan := &opening.outline.sim.plan
	plan.Steps, plan.Producers = nil, nil // they can refer to much memory
	opening.stats.envelope, opening.envelope = nil, make([]outlinedBucket, len(r.t.envelope))
	for i, b := range r.t.envelope {
		opening.envelope[i] = outlinedBucket{b.Log, b.Apparent, b.Allocated}
	}
	return opening, true
}

// continuedBy returns the outline of a runner that has just started, as it is at the end of the opening.
func (g *Opening) continuedBy(r *runner, steps Forking) outline {
	t, start := r.t, r.sim.Now()
	o := g.outline.clone(t.stretches)
	o.r, o.waitsForSteps, o.isWaiting = r, false, false
	o.sim.follow(delayedSteps{steps.After(g.steps), start})
	r.sim, r.usage = o.sim, g.usage

	envelope := t.envelope[:len(g.envelope)]
	for i, b := range g.envelope {
		from := start + Millis(i)*t.width
		envelope[i] = Bucket{From: from, To: from + t.width, Log: b.log, Apparent: b.apparent, Allocated: b.allocated}
	}
	t.runStats = g.stats
	t.envelope = envelope
	return o
}

// clone returns a copy of the outline of a local log, without its runner. It reuses the memory of spent, which may be nil.
func (o *outline) clone(spent []stretch) outline {
	c := *o
	c.r, c.sim, c.removals = nil, o.sim.Clone(), o.removals.clone()
	c.stretches = deque[stretch]{items: append(spent[:0], o.stretches.all()...)}
	return c
}

// follow replaces the steps that have not begun.
func (s *Simulation) follow(steps StepSource) {
	s.steps, s.known = steps, false
	s.ahead, s.more = steps.Next()
}

// Size estimates the memory of the opening in bytes. g may be nil.
func (g *Opening) Size() int {
	const fixed, perBucket, perStretch = 4 << 10, 48, 320
	if g == nil {
		return fixed
	}
	return fixed + len(g.envelope)*perBucket + g.outline.stretches.len()*perStretch
}
