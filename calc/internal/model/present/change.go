package present

import (
	"cmp"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Comparable returns a changed scenario that lasts as long as the log's own. An illustration keeps its throughput.
func (l *Log) Comparable(after core.Scenario) core.Scenario {
	var settings conf.Edits
	if l.Basis == Illustrated && !after.Input().HasThroughput() {
		settings = append(settings, conf.Produce.ToText(l.Scenario.Input().Text(conf.Produce)))
	}
	if after.Horizon() < l.Scenario.Horizon() {
		settings = append(settings, conf.Horizon.To(l.Scenario.Horizon()))
	}
	if longer, err := changed(after.Input(), settings...); err == nil { // otherwise it has too many events, and ends sooner
		after = longer
	}
	return after
}

// Lasting returns a scenario with at least some horizon, unless that has too many events.
func Lasting(s core.Scenario, horizon units.Millis) core.Scenario {
	if s.Horizon() >= horizon {
		return s
	}
	if longer, err := changed(s.Input(), conf.Horizon.To(horizon)); err == nil {
		return longer
	}
	return s
}

// Changed returns the log that equals l until a time, and then follows the plan of another scenario. It also returns that
// time. It is the start instead if the change is one that no running log can make, such as another number of keys.
func (l *Log) Changed(after core.Scenario, plan sim.Plan, at units.Millis, alive func() bool) (*Log, units.Millis) {
	c := *l
	c.Scenario, c.Plan = after, plan
	if l.Stored || at > 0 {
		c.Plan = spliced(l.Plan, plan, at)
	}
	if after.Input().HasThroughput() && l.Basis < Scanned {
		c.Daily = after.MeanBytes(units.Day)
	}
	if l.Stored {
		c.Plan.Cleaner = cmp.Or(plan.Cleaner, l.Plan.Cleaner)
	}
	c.Run(alive)
	if !l.Stored && at > 0 && alive() && c.Timeline.At(at).Usage().Log != l.Timeline.At(at).Usage().Log {
		return l.Changed(after, plan, 0, alive)
	}
	return &c, at
}

// spliced returns the plan that follows before until a time, and then after.
func spliced(before, after sim.Plan, at units.Millis) sim.Plan {
	head, _ := cut(before.Steps, at)
	skipped, tail := cut(after.Steps, at)
	head = append(head, sim.Step{At: at, Do: sim.Configure{Log: after.Log}})
	for _, step := range skipped {
		switch step.Do.(type) {
		case sim.Append:
		case sim.Configure, sim.CopyEvery: // they last
			head = append(head, sim.Step{At: at, Do: step.Do})
		default:
			if step.At == at {
				head = append(head, step)
			}
		}
	}
	tail.first = append(head, tail.first...)
	after.Log, after.Steps = before.Log, tail
	return after
}

// cut splits steps just after a time. A run of appends that spans it is split too.
func cut(steps sim.StepSource, at units.Millis) (head sim.StepList, tail *chain) {
	tail = &chain{rest: steps.Clone()}
	for step, ok := tail.rest.Next(); ok; step, ok = tail.rest.Next() {
		if step.At > at {
			tail.first = append(tail.first, step)
			break
		}
		if run, appends := step.Do.(sim.Append); appends && run.IntervalNum > 0 {
			done := min(run.Count, intmath.FirstAt(int64(at+1-step.At), run.IntervalNum, run.IntervalDen))
			if rest := run; done < run.Count {
				rest.Count -= done
				rest.Timestamp.From += run.Timestamp.Step * units.Millis(done*run.Batches)
				tail.first = append(tail.first, sim.Step{At: step.At + units.Millis(intmath.MulDiv(done, run.IntervalNum, run.IntervalDen)), Do: rest})
			}
			run.Count = done
			step.Do = run
		}
		head = append(head, step)
	}
	stable.Sort(tail.first, func(a, b sim.Step) int { return cmp.Compare(a.At, b.At) })
	return head, tail
}

// chain is a list of steps, followed by those of a source.
type chain struct {
	first sim.StepList
	rest  sim.StepSource
}

func (c *chain) Next() (sim.Step, bool) {
	if step, ok := c.first.Next(); ok {
		return step, true
	}
	return c.rest.Next()
}

func (c *chain) Clone() sim.StepSource { return &chain{c.first, c.rest.Clone()} }
