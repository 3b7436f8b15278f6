package answer

import (
	"cmp"
	"context"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file answers a [Size] for a change of a running cluster.

// needsToday reports whether a question replaces the disks or the settings with which disk.growth was observed. It is then a change of them.
// For example, "--for disk disk=2TB disk.used=60% disk.growth=10GB/d" needs a disk for today's data and its growth, which only a
// comparison counts.
func (q Size) needsToday(s *Scenario) bool {
	replaces := q.For == solver.Retention || q.For == solver.Throughput || q.For == solver.SizeLimit || s.in.WithOpenDisk(string(q.For)).Given(string(q.For)) != nil
	_, declaresDisks := s.in.Input.Inventory.SmallestVolume()
	replaces = replaces || q.For == solver.Brokers && s.in.Input.Inventory.BrokerCount() > 0 || q.For == solver.Disk && declaresDisks
	return replaces && s.in.Goals.Growth > 0 && !s.in.Input.IsCompared() && !s.in.Input.StatesToday
}

// solveChange answers a [Size] with a Baseline, as it does for a plan with both sides.
func (q Size) solveChange(ctx context.Context, changed *Scenario) (*Answer, error) {
	today := cmp.Or(q.Baseline, changed)
	q.Baseline = nil
	if err := today.in.Input.NeedsToday(); err != nil {
		return nil, (&job{ctx, today}).refuse(err)
	}
	today = today.asToday()
	changed = changed.asToday()
	if q.For == solver.Throughput {
		changed = changed.derived(changed.in.WithOpenThroughput(today.in, q.Topic))
	}
	if added := changed.in.Input.AddedTopics(); q.Topic == "" && len(added) == 1 { // the existing topics are not in question
		q.Topic = added[0]
	}
	changed = changed.derived(changed.in.ReachingSomeTopic(today.in).ForSolving(string(q.For), q.Topic))
	return change{ctx: ctx, before: today, after: changed}.solve(q)
}

// shortest returns the settings of a solution, or one factor if that says the same as a throughput for each topic. For example,
// throughput=3.5x replaces orders:throughput=7MB/s clicks:throughput=3.5MB/s.
func (c change) shortest(q Size, a *Answer, solved conf.Edits) conf.Edits {
	factor := a.ofSize().solution.Factor
	hasOwnRates := c.after.in.Input.Factors() != nil || slices.ContainsFunc(c.after.in.SettingsSince(c.before.in), notation.IsLoad)
	if factor == nil || len(solved) < 2 || q.Topic != "" || q.Leading || hasOwnRates || c.after.in.Input.HasRows {
		return solved
	}
	return conf.Edits{conf.TopicProduce.ToText(factor.String() + "x")}
}

// solve searches from today's data, and then compares the solution with today.
func (c change) solve(q Size) (*Answer, error) {
	if q.For == solver.Retention || q.For == solver.SizeLimit {
		c.after = c.after.derived(c.after.in.Limiting(q.Topic))
	}
	before, after := compared(c.ctx, c.before, c.after, false)
	if today, err := before.in.Cluster(); err != nil {
		return nil, (&job{c.ctx, before}).refuse(err, today.Warnings...)
	}
	a, err := q.withoutBaseline(&job{c.ctx, after})
	if err != nil {
		return nil, err
	}
	p := a.plan()
	if p == nil || p.Solved == nil {
		c.addDeadline(a, q)
		return a, c.ctx.Err()
	}
	solution := c
	solution.after = c.after.with(c.shortest(q, a, p.Solved)...)
	checked, err := solution.compare(Cluster{Seeds: q.Seeds, AnswerOnly: true})
	if err != nil {
		return nil, err
	}
	solved, disks := checked.changed.a, checked.disks()
	// The search places all replicas anew, but the comparison moves today's, which can leave a disk fuller.
	const mostRepeats = 4
	if q.For == solver.Brokers && disks.ExceedsLimit() && c.repeats < mostRepeats {
		c.repeats++
		c.after = c.after.edited(func(in *scenario.Input) { in.LeastBrokers = len(disks.Disks.Cluster.Brokers) + 1 })
		return c.solve(q)
	}
	a.drawOver(c.course(disks, q.Seeds))
	a.ofSize().asChange = disks
	a.amend(func(d *brief.Draft) {
		disks.AddToSolution(d)
		solved.ofCluster().addUnemptied(d)
		c.addOtherReading(d, disks, q.Seeds)
		d.Appendix.Without = disks.WithoutChange()
		addDisksToAppendix(d, func() *Answer { return solved })
		editReportSource(d, func(o *reportSource) { o.change = &solution })
	})
	return a, nil
}

// addDeadline adds that date to the answer that no value fits a change.
func (c change) addDeadline(a *Answer, q Size) {
	a.amend(func(d *brief.Draft) {
		if compared, err := c.disks(Cluster{Seeds: q.Seeds, AnswerOnly: true}); err != nil {
			return
		} else if compared.Disks.Scenario.ChangesNothing() {
			compared.Baseline.AtWorst().AddOwnDeadline(d)
		} else {
			d.AddDeadline(compared.Deadline().Before(nil))
		}
	})
}
