package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file draws disk.growth into the course of the fullest disk.

// CourseOfGrowth is [Cluster.Course] for a cluster without a baseline. It is nil without disk.growth.
func (c *Cluster) CourseOfGrowth() *usage.Course {
	if !c.CountsGrowth() {
		return nil
	}
	disk := c.Deciding()
	if c.growth == nil && disk.Failure == usage.NoFailure {
		disk.Fullest = c.fullestToday()
	}
	course := &usage.Course{Span: c.result.Span, Size: disk.Size, Changed: disk.Series, FullAt: units.Never}
	course.ChangesNothing = c.Growth().Today != nil || c.EndsGrowth() && !c.differsFromToday()
	if c.growth == nil {
		c.drawYoungLogs(course)
	}
	_, today := cluster.FullestToday(c.result)
	course.Today = usage.Start{Used: usage.OnDiskOf(disk.Size, []units.Bytes{today.Used}, today.Size)[0], Size: disk.Size}
	if delta := cluster.DeltaOf(c.input.Description); delta != nil {
		course.Today = delta.Start.AsMeasured()
	}
	if c.isInstance() {
		_, course.Today.Used = c.instance()
		course.Today.Size, course.OwnSize = disk.Size, true
	} else if c.Growth().Today != nil && c.StartsSteady(c.input.Description) {
		course.Today.Used = disk.Peak
	}
	course.RatesToday = c.rates()
	return c.withGrowth(course)
}

// drawYoungLogs marks where a course levels off, or fills its disk, if the logs are all of the growth.
func (c *Cluster) drawYoungLogs(course *usage.Course) {
	course.Peak = slices.Max(course.Changed)
	course.Settled = course.Peak
	course.PeakAt = levelsOffAt(course.Changed, course.Span)
	course.SettlesAt = course.PeakAt
	course.AboveAt = usage.FirstAt(course.Changed, c.limit().Of(course.Size)+1, course.Span)
	if course.AboveAt != units.Never {
		course.Above = format.Date(course.AboveAt)
	}
	if full, fills := c.fullVerdict().Fact.(brief.FillsUp); fills {
		course.FullAt, course.Full = full.At, full.FullAt.Phrase(brief.Words{Units: c.Units}).Capital()
	}
}

// withGrowth continues a simulated course for the time to plan for, and gives it the dates of the headline.
func (c *Cluster) withGrowth(course *usage.Course) *usage.Course {
	const intervals = 730 // half days of a year
	g := c.growth
	if g == nil {
		c.drawAutoscaling(course)
		c.drawThreshold(course)
		return course
	}
	disk := c.Deciding()
	span := course.Span
	end := g.Time
	// A long retention may fill up later, and the level of the answer includes that.
	if early := course.Changed[:min(end/span+1, units.Millis(len(course.Changed)))]; usage.Differ(slices.Max(early), slices.Max(course.Changed)) {
		end = usage.FirstAt(course.Changed, slices.Max(course.Changed), span) + span
	}
	course.Span = (end + intervals - 1) / intervals
	curveOf := func(growth usage.GrowingDisks, of usage.Fullest) []units.Bytes {
		return usage.OnDiskOf(course.Size, growth.Curve(of, span, intervals, course.Span), of.Size)
	}
	way := disk.Fullest // with today's records, which the case leaves out if they only expire
	way.Series = usage.OnDiskOf(disk.Size, course.Changed, course.Size)
	if course.Size != disk.Size { // the growth makes a smaller disk the fullest
		way.Series = disk.Series
	}
	course.Changed = curveOf(g.In(disk.Failure), way)
	for _, first := range g.first { // of unequal disks, another may reach a mark first
		if first.Size > 0 && first.Size != disk.Size {
			for i, b := range curveOf(g.GrowingDisks, first) {
				course.Changed[i] = max(course.Changed[i], b)
			}
		}
	}
	if course.Unchanged != nil {
		before := c.Baseline.Deciding().Fullest
		before.Series = usage.OnDiskOf(before.Size, course.Unchanged, course.Today.Size)
		course.Unchanged = usage.OnDiskOf(course.Today.Size, c.growthWithoutChange().Curve(before, span, intervals, course.Span), before.Size)
	}
	course.Peak = slices.Max(course.Changed)
	course.PeakAt = usage.FirstAt(course.Changed, course.Peak, course.Span)
	course.SettlesAt = units.Never
	course.Overshoots = course.Overshoots && usage.Differ(course.Peak, course.Changed[intervals-1])
	course.IsRough = !course.ChangesNothing && (course.IsRough || course.Undated)
	course.Undated, course.IsObserved = false, true
	c.drawAutoscaling(course)
	c.drawThreshold(course)
	c.dateCourse(course, span, end)
	return course
}

// dateCourse marks when a course with the growth passes the limit, and when its disk reaches the ceiling. span is that of the simulation.
func (c *Cluster) dateCourse(course *usage.Course, span, end units.Millis) {
	disk := c.Deciding()
	dates := c.growthDates()
	w := brief.Words{}
	var inCase brief.Part
	above, full := dates.Above.At, min(dates.Full, c.outlook.logsAt)
	if disk.Failure != usage.NoFailure { // those dates are for normal operation
		growth := c.growth.In(disk.Failure)
		inCase = w.Say("with %s", brief.Lost(disk.Failure))
		above = growth.At(c.limit().Of(disk.Size)+1, disk.Fullest, span)
		full = growth.At(c.outlook.ceiling.Of(disk.Size), disk.Fullest, span)
	}
	if drawn := usage.FirstAt(course.Changed, c.limit().Of(course.Size)+1, course.Span); drawn > 0 && drawn < above-above/10 { // the logs gain more
		above = drawn
	}
	course.AboveAt = above
	course.Above = format.Date(above)
	switch {
	case full >= course.FullAt:
	case full <= end:
		course.FullAt = full
		course.Full = w.Join(" ", brief.FullAt{At: full, Ceiling: c.outlook.ceiling}, inCase).Capital()
	default:
		course.FullLater = w.Join(" ", w.Say("%s", format.Date(full)), inCase).String()
	}
}
