package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/parallel"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file simulates a load or a cut that ends once more, with intervals that end at its own times.

// TurnsOf returns the times at which a topic starts or stops to grow or to shrink because of the event.
func TurnsOf(d *Description) (times []units.Millis) {
	for i := range d.Topics {
		t := &d.Topics[i]
		if t.cut.Ends() {
			times = append(times, t.cut.From, t.cut.To, d.refilledAt(t))
		}
		if load := t.Load(); load.Ends() {
			old, short := LogOf(d, t), LogOf(d, DuringCut(t))
			for _, at := range []units.Millis{load.From, load.To} {
				times = append(times, at, usage.ExpiryOfLoad(old, at), usage.ExpiryOfLoad(short, at))
			}
		}
	}
	slices.Sort(times)
	return slices.Compact(times)
}

// Closely returns the usage of the fullest disk at some moments. series is that usage in the intervals of the result, which have the maximum of
// each log. It is lowered as far as the logs are smaller at those moments.
func Closely(r *Result, series usage.Series, m usage.Moments, alive func() bool) usage.Series {
	run, levels := r.layout.runner, m.From(series, r.Span, 0)
	var e *usage.Evaluation
	var worst usage.Case
	var err error
	if way := run.transition; way != nil {
		e, worst = way.Evaluation(), way.Highest
	} else {
		e = EvaluationOf(r)
		worst, err = e.Worst(usage.LogDir, usage.NoFailure)
	}
	coarse, fine := make([]usage.Series, len(run.classes)), make([]usage.Series, len(run.classes))
	if err != nil || !parallel.While(len(fine), func(int) bool { return alive() }, func(alive func() bool) func(int) {
		logs := &surveyor{alive: alive}
		return func(i int) {
			coarse[i] = m.From(run.classes[i].high, r.Span, 0)
			fine[i] = slices.Clone(coarse[i])
			for k, size := range run.sizesAt(&run.classes[i], m, logs) {
				fine[i][k] = min(fine[i][k], size)
			}
		}
	}) {
		return levels
	}
	most := e.Closely(worst, m, coarse, worst.Size)
	for i, size := range e.Closely(worst, m, fine, worst.Size) {
		levels[i] = units.Bytes(intmath.MulDiv(int64(levels[i]), int64(size), int64(max(most[i], 1))))
	}
	return levels
}

// sizesAt returns the maximum sizes of a replica at some moments. It returns nil if the intervals of the run say as much.
func (r *runner) sizesAt(c *class, m usage.Moments, logs *surveyor) (sizes usage.Series) {
	t := c.topic
	takesPart := t.Load().Ends() || t.cut.Ends()
	switch {
	case c.running > 0 && takesPart:
		sizes = r.d.cutOf(t).Closely(t.continuer, t.Load(), t.Name, c.running-1, r.conditionsOf(c), r.d.change.LoadStarts, m)
	case c.running > 0 || c.unknown || c.scenario.Log().Compact || t.isSteady && !takesPart:
		return nil
	default:
		s, until := c.scenario, m[len(m)-1]
		if until > s.Horizon() {
			var err error
			if s, err = scenarioFor(c.input, until); err != nil { // it has too many segments to simulate
				return nil
			}
		}
		plan := s.Plan()
		if plan.Until = until; c.stored.Bytes > 0 {
			plan = c.stored.Continue(plan)
		}
		plan.Bounds = m
		sizes = m.Surveyed(logs.survey(plan), StandIn(r.d, t), s.SparseFiles())
	}
	sizes = usage.OverheadOf(c.input.Given).OnSeries(sizes)
	if r.keepsRest(c) {
		return convert(sizes, c.sizeWithRest(r.d.restReading, r.horizon))
	}
	return sizes
}
