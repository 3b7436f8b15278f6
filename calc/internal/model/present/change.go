package present

import (
	"cmp"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
)

// Comparable returns a changed scenario that lasts as long as the log's own. An illustration keeps its throughput.
func (l *Log) Comparable(after calc.Scenario) calc.Scenario {
	var settings []calc.Pair
	if l.Basis == Illustrated && !after.Input().HasThroughput() {
		settings = append(settings, calc.Pair{Key: "produce", Value: l.Scenario.Input().Get("produce")})
	}
	if after.Horizon() < l.Scenario.Horizon() {
		settings = append(settings, calc.Pair{Key: "horizon", Value: l.Scenario.Horizon().Text()})
	}
	if longer, err := changed(after.Input(), settings...); err == nil { // otherwise it has too many events, and ends sooner
		after = longer
	}
	return after
}

// Lasting returns a scenario with at least some horizon, unless that has too many events.
func Lasting(s calc.Scenario, horizon calc.Millis) calc.Scenario {
	if s.Horizon() >= horizon {
		return s
	}
	if longer, err := changed(s.Input(), calc.Pair{Key: "horizon", Value: horizon.Text()}); err == nil {
		return longer
	}
	return s
}

// Changed returns the log that equals l until a time, and then follows the plan of another scenario. It also returns that
// time. It is the start instead if the change is one that no running log can make, such as another number of keys.
func (l *Log) Changed(after calc.Scenario, plan calc.Plan, at calc.Millis, alive func() bool) (*Log, calc.Millis) {
	c := *l
	c.Scenario, c.Plan = after, plan
	if l.Stored || at > 0 {
		c.Plan = spliced(l.Plan, plan, at)
	}
	if after.Input().HasThroughput() && l.Basis < Scanned {
		c.Daily = after.MeanBytes(calc.Day)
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
func spliced(before, after calc.Plan, at calc.Millis) calc.Plan {
	head, _ := cut(before.Steps, at)
	skipped, tail := cut(after.Steps, at)
	head = append(head, calc.Step{At: at, Do: calc.Configure{Log: after.Log}})
	for _, step := range skipped {
		switch step.Do.(type) {
		case calc.Append:
		case calc.Configure, calc.CopyEvery: // they last
			head = append(head, calc.Step{At: at, Do: step.Do})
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
func cut(steps calc.StepSource, at calc.Millis) (head calc.StepList, tail *chain) {
	tail = &chain{rest: steps.Clone()}
	for step, ok := tail.rest.Next(); ok; step, ok = tail.rest.Next() {
		if step.At > at {
			tail.first = append(tail.first, step)
			break
		}
		if run, appends := step.Do.(calc.Append); appends && run.IntervalNum > 0 {
			done := min(run.Count, intmath.FirstAt(int64(at+1-step.At), run.IntervalNum, run.IntervalDen))
			if rest := run; done < run.Count {
				rest.Count -= done
				rest.Timestamp.From += run.Timestamp.Step * calc.Millis(done*run.Batches)
				tail.first = append(tail.first, calc.Step{At: step.At + calc.Millis(intmath.MulDiv(done, run.IntervalNum, run.IntervalDen)), Do: rest})
			}
			run.Count = done
			step.Do = run
		}
		head = append(head, step)
	}
	stable.Sort(tail.first, func(a, b calc.Step) int { return cmp.Compare(a.At, b.At) })
	return head, tail
}

// chain is a list of steps, followed by those of a source.
type chain struct {
	first calc.StepList
	rest  calc.StepSource
}

func (c *chain) Next() (calc.Step, bool) {
	if step, ok := c.first.Next(); ok {
		return step, true
	}
	return c.rest.Next()
}

func (c *chain) Clone() calc.StepSource { return &chain{c.first, c.rest.Clone()} }
