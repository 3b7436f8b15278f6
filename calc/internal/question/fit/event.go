package fit

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file tells a load or a cut that ends from what happens to the disks anyway.

// Event returns nil unless the cluster has a [Cluster.Baseline], and such a load or cut.
func (c *Cluster) Event() *brief.Event {
	if c.event == nil && c.Baseline != nil {
		c.event = new(c.findEvent())
	}
	if c.event == nil {
		return nil
	}
	return *c.event
}

func (c *Cluster) eventLeads() bool { return c.Event() != nil && c.Event().Leads }

func (c *Cluster) findEvent() *brief.Event {
	r := c.stageReader()
	if r == nil {
		return nil
	}
	from := c.fromToday()
	e := &brief.Event{
		Stages: r.stages(), Restore: c.Restore(), Limit: c.Disks.limit(), Enlarged: c.Disks.sizes,
		MaxSize: r.future.Logs.Size, LoadEnds: r.delta.LoadEnds, IsUndated: !from.hasDates(), OnlyCuts: c.onlyCuts(),
	}
	if e.Restore != nil && e.Restore.WaitsForSpace {
		r.onTodaysDisks(e)
	}
	for i := range e.Stages {
		s := &e.Stages[i]
		s.NeverFits = s.Kind == usage.StageRestore && e.Restore.Outcome == brief.RestoreNever
		if days := c.Disks.Scenario.Input.Calendar(); days.HasDate && !e.HidesTime(*s) {
			s.Date = e.DateOf(*s, days)
		}
	}
	peak, cut, end := e.Stages.Of(usage.StagePeak), e.Stages.Of(usage.StageCut), c.outlook.end
	switch {
	case peak != nil:
		if end != nil && end.At > 0 && end.At <= peak.At+r.span && peak.Used >= end.Ceiling.Of(peak.Size) {
			e.FillsAt(r.withinInterval(end.At, end.Ceiling.Of(peak.Size)), end.Ceiling)
			e.Full.IsLatest = end.IsLatest
		}
		e.Deletes = r.delta.FreedLater()
	case cut != nil:
		if after := e.Stages.Of(usage.StageAfter); after != nil && e.Restore.Outcome == brief.RestoreNever && e.Restore.Level.Size > 0 {
			e.Restore.Level = brief.Amount{Bytes: after.Used, Size: after.Size} // the search has tried another day
		}
		e.IsAtBest = slices.ContainsFunc(from.Topics(), func(t cluster.TopicChange) bool { return cluster.IsDiskUsage(t.Topic) && t.Dip().To > 0 })
		if from.Settles && c.Disks.growth != nil && (e.UntilSpace.Size == 0 || c.Disks.Cluster.DirCount() == r.today.Dirs) && c.Disks.limit().Status(cut.Used, cut.Size) == brief.OK {
			e.BelowUntil = r.future.Staying(r.cutLogs).Reaches(c.Disks.limit().Of(cut.Size) + 1)
		}
	default: // it is after the horizon
		return nil
	}
	if e.Leads = r.isAboutEvent(e); e.Leads {
		e.Anyway = r.anyway(e)
	}
	return e
}

// isAboutEvent reports whether the level of the answer is that of the event, or else no higher than without the change. A lasting part of
// the change that needs more room keeps the headline. So do a disk that is full already, a failure and autoscaling, which have their own words,
// and a horizon that ends before the load has expired.
func (r *stageReader) isAboutEvent(e *brief.Event) bool {
	level, end := r.cluster.level(), r.cluster.outlook.end
	if level.Size == 0 || level.Failure != usage.NoFailure || r.cluster.IsAutoscaled() || r.cluster.fullNow || end != nil && end.At == 0 ||
		r.delta.LoadExpires > r.cluster.result.Horizon || e.IsUndated || r.delta.Unknown != nil || cluster.KeysAssumed(r.cluster.result) || r.cluster.isInstance() {
		return false
	}
	if e.LoadEnds == 0 && end != nil && end.At <= r.restoreAt {
		return false
	}
	const rounding = 10 // per mille
	highest, without := format.Permille(level.Peak, level.Size), r.cluster.futureWithoutChange().Peak()
	if peak := e.Stages.Of(usage.StagePeak); peak != nil && (e.Full != nil || highest <= format.Permille(peak.Used, peak.Size)+rounding/2) {
		return true
	}
	return e.OnlyCuts || highest <= format.Permille(without.Peak, without.Size)+rounding
}

// anyway returns the dates that the disks have apart from the event.
func (r *stageReader) anyway(e *brief.Event) brief.Anyway {
	dates, size := r.cluster.Dates(), r.future.Logs.Size
	a := brief.Anyway{Above: units.Never, Full: brief.FullAt{At: units.Never, Ceiling: r.cluster.outlook.ceiling}, Within: cmp.Or(r.cluster.Trend().Time, r.cluster.result.Horizon)}
	apart := func(date brief.Date, mark units.Bytes) units.Millis {
		switch {
		case !date.IsKnown:
			return units.Never
		case e.LoadEnds > 0 && r.delta.LoadStarts <= date.At && date.At <= e.Stages.Ends():
			if r.delta.LoadExpires == e.LoadEnds { // its records stay
				return units.Never
			}
			date.At = r.future.WithoutLoad(r.delta.LoadStarts, e.Stages.Ends()).Reaches(mark)
		}
		if date.At > a.Within && (r.cluster.Disks.growth == nil || r.cluster.isDistant(date.At) || r.cluster.outlastsLoad(date.At)) {
			return units.Never
		}
		return date.At
	}
	a.Full.At = apart(dates.Full, r.cluster.outlook.ceiling.Of(size))
	// A restore that takes a disk above the limit is the cause of that date.
	if last := e.Stages[len(e.Stages)-1]; e.LoadEnds > 0 || r.cluster.Disks.limit().Status(last.Used, last.Size) == brief.OK {
		a.Above = apart(dates.AboveLimit, r.cluster.Disks.limit().Of(size)+1)
	}
	if deadline := r.cluster.Deadline(); deadline != nil {
		a.IsAsToday = format.Date(deadline.At) == format.Date(a.Full.At)
	}
	return a
}

// onlyCuts reports whether a comparison does nothing but lower retention limits.
func (c *Cluster) onlyCuts() bool {
	delta, today := cluster.DeltaOf(c.input.Description), c.Disks.Scenario.BeforeChange()
	if delta == nil || today == nil || delta.LoadEnds > 0 || c.Disks.Scenario.Input.Factors() != nil || c.Disks.Cluster.Capacity() != delta.Start.Capacity {
		return false
	}
	if !slices.EqualFunc(c.Disks.Scenario.Input.Files, today.Input.Files, func(a, b cluster.File) bool { return bytes.Equal(a.Data, b.Data) }) {
		return false // no setting shows what else they change
	}
	isOther := func(p conf.Edit) bool {
		key := p.Key
		return key != "horizon" && !strings.Contains(key, "retention.")
	}
	return !slices.ContainsFunc(slices.Concat(c.Disks.Scenario.SettingsSince(today), c.Disks.Scenario.DroppedSince(today)), isOther) && delta.OnlyLowersLimits()
}

// addEvent makes the stages the rows of a comparison.
func (c *Cluster) addEvent(d *brief.Draft) {
	e := c.Event()
	c.addPeakAfterHorizon(d)
	if e == nil {
		if end := c.outlook.end; c.fromToday().endsBeforeLoad(end) {
			d.Add(brief.Entry{Rank: brief.Failure, Says: brief.GrowthComesFirst(end.Ceiling)})
		}
		return
	}
	d.Change.Event = e
	if without := d.Appendix.Without; d.Rows == nil && without != nil && without.Within > 0 { // the throughput grows
		d.Rows = []brief.Bar{rowOf(brief.Bar{Peak: without.Peak.Bytes, Size: without.Peak.Size}, e.Stages[0].Used, nil, without.Within)}
	}
	if len(d.Bars) > 0 {
		d.Rows = e.Rows(d.Words(), d.Rows)
	}
	if peak := e.Stages.Of(usage.StagePeak); peak != nil && d.Transition != nil && c.Disks.growth != nil {
		d.Transition.GrownPeak, d.Transition.GrownPeakAt = peak.Used, peak.At
	}
	if peak := e.Stages.Of(usage.StagePeak); peak != nil && peak.Likely > 0 && c.Disks.limit().Status(peak.Used, peak.Size) != brief.OK {
		d.Add(brief.Entry{Rank: brief.Risk, Says: brief.PeakIsBound{Peak: *peak, Interval: c.result.Span}})
	}
	if until := e.UntilSpace; until.Size > 0 && c.Disks.limit().Status(until.Bytes, until.Size) != brief.OK {
		d.Add(brief.Entry{Rank: brief.Risk, Status: brief.Tight, Says: e.BeforeSpace(d.Words())})
		d.CauseLines = slices.Concat([]brief.Part{e.BeforeSpace(d.Words())}, d.CauseLines) // the cut misses its purpose, so no finding may hide that
	}
	if e.Leads && !e.Anyway.IsInTime() {
		d.Add(brief.Entry{Rank: brief.Risk, Says: e.Apart(d.Words())})
	}
}

// addPeakAfterHorizon keeps a specified horizon from hiding a peak of the event that is above the limit.
func (c *Cluster) addPeakAfterHorizon(d *brief.Draft) {
	description := c.input.Description
	last := cluster.LastPeak(description)
	if !cluster.HorizonChosen(description) || last <= c.result.Horizon || c.Disks.Again == nil || c.Fails() {
		return
	}
	var restore conf.Edits
	if cut := c.fromToday().Delta; cut != nil && cut.Cut.Ends() {
		restore = append(restore, restoreAfter(cut.Cut.To-cut.Cut.From))
	}
	worst, found := c.Disks.worstOf(c.Disks.Until(last).Again(restore))
	if !found || c.Disks.limit().Status(worst.Peak, worst.Size) == brief.OK || !usage.Differ(worst.Peak, c.level().Peak) && c.isTooFull() {
		return
	}
	d.Add(brief.Entry{
		Rank: brief.Risk, Status: brief.Tight, Clause: d.Words().Say("a disk needs %s after the horizon", format.Share(worst.Peak, worst.Size)),
		Says: d.Words().Say("the horizon ends before the last peak of this change"),
		Next: []brief.Step{{Type: "horizon=" + last.Text(), For: "to see that peak, and its fixes"}},
	})
}

// drawEvent adds the stages to a course.
func (dr drawer) drawEvent(course *usage.Course) {
	c := dr.cluster
	course.LoadAt, course.LoadOn = cluster.LoadStarts(c.input.Description), c.Disks.Scenario.Input.LoadDate()
	e := c.Event()
	if e == nil || c.isInstance() && !c.judgesInstance() {
		return
	}
	course.Stages, course.UntilSpace, course.HasNoDay = e.Stages, e.UntilSpace.Bytes, e.Restore != nil && e.Restore.HasNoDay()
	if days := c.Disks.Scenario.Input.Calendar(); days.HasDate && !e.IsUndated {
		course.DayAfter = days.DayAfter
	}
	if level := cmp.Or(e.Stages.Of(usage.StagePeak), e.Stages.Of(usage.StageCut)); course.Rises {
		if course.After, course.AfterAt = level.Used, level.At; course.UntilSpace > 0 {
			course.After = usage.OnDiskOf(course.Size, []units.Bytes{level.Used}, level.Size)[0]
		}
	}
}
