package answer

import (
	"cmp"
	"context"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/overlay"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file is the pass compare, for all topics.

// comparison is a change whose two sides have been judged.
type comparison struct {
	change   change
	question Cluster
	today    todaysSide
	changed  *checkedAnswer // it goes on through the passes, and so becomes the answer of the comparison
	topic    *compareResult // the selected topic, if the first screen has its figures too; otherwise nil
}

// todaysSide is what a comparison needs of its baseline. That is only forecast, because nobody is shown its own verdict.
type todaysSide struct {
	disks       *fit.Cluster
	warnings    []string
	modelLimits []string        // see [Answer.ModelLimits]
	unused      func() []string // the keys that its answer does not use
}

// disks returns the changed disks, whose Baseline is today's.
func (both *comparison) disks() *fit.Cluster { return both.changed.a.ofCluster().disks }

// compare checks the changed cluster, and sets today's disks beside it.
func (c change) compare(q Cluster) (*comparison, error) {
	baseline, changed := compared(c.ctx, c.before, c.after, false)
	if leaving := changed.in.Input.NamedRemovals(); leaving != nil {
		baseline = baseline.edited(func(in *scenario.Input) { in.Leaving = leaving })
	}
	today, err := baseline.judgeToday(c.ctx)
	if err != nil {
		return nil, err
	}
	changed, restore, err := changed.withRestoreTime(c.ctx, q, today.disks)
	if err != nil {
		return nil, err
	}
	after, err := (&job{c.ctx, changed}).check(q)
	if err != nil {
		return nil, err
	}
	disks := after.a.ofCluster().disks
	if restore != nil {
		disks.ReuseRestore(*restore)
	}
	both := &comparison{change: c, question: q, today: baseline.asLongAs(c.ctx, today, disks), changed: after}
	both.addToday(baseline.in, changed.in)
	return both, nil
}

// addToday gives the changed side the warnings, the disks and the unused keys of today's. baseline and changed are the input of both.
func (both *comparison) addToday(baseline, changed *scenario.Scenario) {
	a, r := both.changed.a, both.changed.a.ofCluster()
	for _, warning := range both.today.warnings {
		if !slices.Contains(a.Warnings, warning) {
			a.Warnings = append(slices.Clip(a.Warnings), warning)
		}
	}
	a.ModelLimits = slices.Concat(a.ModelLimits, both.today.modelLimits)
	r.disks.Baseline, r.disks.ListsDisks = both.today.disks, both.change.isPlanOfFiles
	if a.upperEnd != nil {
		a.upperEnd.ofCluster().disks.Baseline = both.today.disks.AtWorst()
	}
	a.amend(func(d *brief.Draft) {
		r.disks.AddBaseline(d)
		r.addUnemptied(d)
		for _, kept := range overlay.KeptPools(changed, baseline) { // the change may have been meant to replace them
			d.Say(brief.Doubt, format.Sentence(kept))
		}
		d.Unused = unusedOnBothSides(d.Unused, baseline, both.today.unused)
	})
}

// judgeToday forecasts today's side of a comparison. Both sides are at the mean traffic, so the upper end is only noted.
func (s *Scenario) judgeToday(ctx context.Context) (todaysSide, error) {
	q := Cluster{}.withoutDetails()
	j, a, err := q.forecast(&job{ctx, s.forBaseline()})
	if err != nil {
		return todaysSide{}, cmp.Or(ctx.Err(), err)
	}
	disks := *a.ofCluster().disks
	if hasRange(j.observed()) && a.Status != Fails && a.Fullest != nil && a.Fullest.Size > 0 {
		if upper, _ := j.askIfFull(q, *a.Fullest); upper != nil && !(upper.Status == Fails && j.scenario.in.Input.IsCompared()) {
			disks.AtUpperEnd = upper.ofCluster().disks
		}
	}
	return todaysSide{disks: &disks, warnings: a.Warnings, modelLimits: a.ModelLimits, unused: func() []string { return a.draft().Unused }}, ctx.Err()
}

// asLongAs returns today's side for the horizon of the changed one, if each has ended when its own disks are full.
func (s *Scenario) asLongAs(ctx context.Context, today todaysSide, changed *fit.Cluster) todaysSide {
	horizon, grows := changed.GrowsAfter()
	if own, growsToo := today.disks.GrowsAfter(); !grows || !growsToo || own == horizon {
		return today
	}
	longer, err := s.edited(func(in *scenario.Input) {
		in.Settings = append(slices.Clip(in.Settings), conf.Horizon.To(horizon))
	}).judgeToday(ctx)
	if err != nil {
		return today
	}
	longer.disks.Disks.Scenario = s.in // the horizon is no setting of the user
	return longer
}

// withRestoreTime finds the time of restore=auto for the new side of a comparison, and returns the result of that search, or nil. It refuses
// a restore that has nothing to return to.
func (s *Scenario) withRestoreTime(ctx context.Context, q Cluster, today *fit.Cluster) (*Scenario, *brief.Restore, error) {
	if s.in.Input.Restore() == nil {
		return s, nil, nil
	}
	j := &job{ctx, s}
	c, err := j.cluster()
	if err != nil {
		return s, nil, nil // the question reports it
	}
	if err := cluster.CheckRestore(c.Description, s.in.Input.Restore()[0]); err != nil {
		if c.Service.SharesRetention() {
			err = cluster.Invalid(s.in.Input.Restore()[0], "has no cut to end, because this plan has one retention time for all topics", "shorten that of all topics")
		}
		return nil, nil, j.refuse(err)
	}
	if !s.in.Input.RestoresByItself() {
		return s, nil, nil
	}
	r := fit.RestoreOf(j.scenario.in, c, today, Cluster{Seeds: q.Seeds}.withFix(j), j.alive)
	if r != nil && r.Safe > 0 {
		s = s.edited(func(in *scenario.Input) { in.RestoreAfter(r.Safe - r.CutAt) })
	}
	return s, r, nil
}

// forBaseline returns a copy of the scenario as today's side of a comparison.
func (s *Scenario) forBaseline() *Scenario {
	today := *s.in.FromTodaysUsage()
	today.Input.IsBaseline = true
	return s.derived(&today)
}

// addUnemptied adds to a draft why the export of a comparison cannot empty the brokers that it names.
func (r *clusterResult) addUnemptied(d *brief.Draft) {
	if changed := r.disks.Disks.Scenario; changed.Input.NamedRemovals() != nil {
		r.rolloutGuide().AddUnemptied(d, existing.ReassignmentOf(changed, r.disks.Baseline.Disks.Scenario).GrowsDisks)
	}
}

// compared is [scenario.Compared].
func compared(ctx context.Context, baseline, changed *Scenario, oneTopic bool) (_, _ *Scenario) {
	before, after := scenario.Compared(baseline.in, changed.in, oneTopic, (&job{ctx, baseline}).step)
	return baseline.derived(before), changed.derived(after)
}
