package fit

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file gives a course the dates of the answer. It searches no curve.

// drawDates adds when the usage passes the limit, and when a disk reaches its ceiling.
func (dr drawer) drawDates(course *usage.Course) {
	c := dr.cluster
	course.AboveAt, course.FullAt = c.aboveAt(), units.Never
	switch worst := c.outlook.worst; {
	case c.Disks.growth == nil && c.Baseline != nil && !c.isInstance() && c.fromToday().Way != nil:
		course.AboveAt = c.fromToday().Way.AboveFrom
	case worst.Logs.Failure != usage.NoFailure && worst.Logs.Size > 0:
		course.AboveAt = worst.Reaches(c.Disks.limit().Of(worst.Logs.Size) + 1)
	}
	if course.AboveAt != units.Never {
		course.Above = format.Date(course.AboveAt)
		if course.IsRough && !course.IsObserved {
			course.Above = format.RoundedDown(course.AboveAt)
		}
	}
	verdict := c.fullVerdict()
	if c.Baseline != nil {
		verdict = c.fromToday().Qualify(verdict)
	}
	if full, fills := verdict.Fact.(brief.FillsUp); fills && (c.Disks.growth == nil || !c.isInstance()) {
		course.FullAt, course.Full = full.At, full.FullAt.Phrase(brief.Words{Units: c.Disks.Units}).Capital()
	}
	dr.drawAutoscaling(course)
	dr.drawThreshold(course)
	if c.Disks.growth != nil {
		dr.drawEndOfGrowth(course)
	}
}

// drawEndOfGrowth adds when disk.growth takes a disk to its ceiling, if nothing else does so sooner.
func (dr drawer) drawEndOfGrowth(course *usage.Course) {
	c := dr.cluster
	var w brief.Words
	var inCase brief.Part
	full := c.growthDates().Full
	switch worst := c.outlook.worst; {
	case worst.Logs.Failure != usage.NoFailure: // the other dates are for normal operation
		inCase = w.Say("with %s", brief.Lost(worst.Logs.Failure))
		full, _ = worst.End()
	case full >= c.outlook.logsAt && course.FullAt != units.Never:
		return
	}
	switch {
	case full >= course.FullAt:
	case full <= course.Span*units.Millis(len(course.Changed)):
		course.FullAt, course.Full = full, w.Join(" ", brief.FullAt{At: full, Ceiling: c.outlook.ceiling}, inCase).Capital()
	case !c.isDistant(full):
		course.FullLater = w.Join(" ", w.Say("%s", format.Date(full)), inCase).String()
	}
}

// drawDeadline adds the [Cluster.Deadline] to a course.
func (dr drawer) drawDeadline(course *usage.Course) {
	c := dr.cluster
	deadline := c.Deadline()
	if deadline == nil || deadline.IsUpperEnd {
		return
	}
	course.DeadlineAt, course.Deadline = deadline.At, deadline.FullAt.Phrase(brief.Words{}).String()
	if before := &c.Baseline.outlook; before.endsByLag() {
		course.DeadlineLevel = before.lag().Size
	} else if deadline.Ceiling.Action != usage.Fills {
		course.DeadlineLevel = deadline.Ceiling.Of(course.Today.Size)
	}
}
