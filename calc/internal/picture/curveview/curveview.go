// Package curveview turns the fullest disk of an answer into a [chart.Outlook]. The marks have the answer's own figures.
package curveview

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// outlook is a chart whose marks are being collected.
type outlook struct {
	chart.Outlook
	*usage.Course
	drawn   answer.PlanCase
	disk    answer.PlanDisk // the fullest
	rows    []answer.Bar    // today's, and that of the change, if a side keeps rising
	units   format.Units
	limit   units.Bytes // 0 for none
	summary []string
	from    units.Millis // the start of the axis
}

// Of returns the fullest disk of a case over time. The case is one of the plan of an answer.
func Of(a *answer.Answer, plan *answer.Plan, c answer.PlanCase) chart.Outlook {
	if len(c.Course) == 0 || c.Span <= 0 {
		return chart.Outlook{}
	}
	o := &outlook{drawn: c, disk: c.Disks[c.Fullest], units: format.Decimal, summary: []string{"Usage of the fullest disk"}}
	if plan.BinaryUnits {
		o.units = format.Binary
	}
	size := cmp.Or(o.disk.Maximum, o.disk.Size)
	if c.Change == nil {
		o.Course = o.courseOfNew(size)
	} else if o.Course = usage.CourseOf(c.Change); o.Rises {
		o.rows = a.Brief().Rows
	}
	o.limit = cmp.Or(o.Limit, usage.OnDiskOf(o.size(), []units.Bytes{a.UsageLimit(size)}, size)[0])
	o.Outlook = chart.Outlook{
		Usage: o.Changed, Start: o.onAxis(o.Today.Used)[0], Span: o.Course.Span, End: o.end(), LoadAt: o.Course.LoadAt, Size: o.size(),
		StartName: cmp.Or(plan.Start, "Today"), IsChange: !o.ChangesNothing, IsUndated: o.Undated || o.HasNoDay, Read: o.read,
	}
	if o.Stages != nil {
		o.from, o.End = o.aroundEvent()
		o.Usage = atEnds(o.Usage) // a late event has only a few intervals
		o.drawUntilSpace()
	}
	if o.IsChange {
		o.Without = o.onAxis(o.Unchanged...)
	}
	switch {
	case c.Change == nil:
		o.markNew()
	case o.isTimeless():
		o.markBars(a)
	default:
		o.markCourse()
	}
	o.markLines()
	if o.from > 0 {
		o.startAt(o.from)
	}
	o.Summary = strings.Join(o.summary, ". ") + "."
	return o.Outlook
}

// Drawing returns an outlook as the drawing of a card.
func Drawing(o chart.Outlook) func(width, height float64) (svg string, used float64) {
	o.Read = nil // nobody can point at an image
	return func(width, height float64) (string, float64) {
		sized := o
		sized.Width, sized.Height = width, height
		return sized.Chart().Within(width), height
	}
}

func (o *outlook) size() units.Bytes { return o.Course.Size }

// isEnlarged reports whether autoscaling changes the size of the disks on either side. The axis is then in bytes. Otherwise each side
// is a share of its own disks.
func (o *outlook) isEnlarged() bool { return o.Enlarged.Today > 0 || o.Enlarged.Changed > 0 }

// onAxis returns the heights of levels on today's disks.
func (o *outlook) onAxis(levels ...units.Bytes) []units.Bytes {
	if o.isEnlarged() {
		return levels
	}
	return usage.OnDiskOf(o.size(), levels, o.Today.Size)
}

// levelText returns a level as a share of its disk. If the axis has another disk, that share alone would not match its height.
func (o *outlook) levelText(level, ofDisk units.Bytes) string {
	switch {
	case ofDisk == 0 || o.size() == 0:
		return format.OnDisk(o.units, level, ofDisk)
	case o.isEnlarged() && ofDisk != o.size():
		return fmt.Sprintf("%s (%s of %s)", format.OnDisk(o.units, level, ofDisk), format.Share(level, ofDisk), format.OnDisk(o.units, ofDisk, o.size()))
	}
	return format.Share(level, ofDisk)
}

// shortLevelText is [outlook.levelText] without a second figure.
func (o *outlook) shortLevelText(level, ofDisk units.Bytes) string {
	if o.isEnlarged() && ofDisk != o.size() {
		return format.OnDisk(o.units, level, ofDisk)
	}
	return o.levelText(level, ofDisk)
}

func (o *outlook) changedText(level units.Bytes) string {
	return o.levelText(level, cmp.Or(o.Enlarged.Changed, o.size()))
}

func (o *outlook) todayText() string {
	return o.shortLevelText(o.Today.Used, cmp.Or(o.Enlarged.Today, o.Today.Size))
}

// isTimeless reports whether the usage has its last level at once.
func (o *outlook) isTimeless() bool {
	return o.Stages == nil && o.SettlesAt == 0 && !o.Rises && (o.FullAt == 0 || o.FullAt == units.Never)
}

// end returns the end of the time axis: soon after a disk is full, or else after the usage has settled.
func (o *outlook) end() units.Millis {
	const fewestIntervals = 6
	whole := o.Course.Span * units.Millis(len(o.Changed))
	end := whole
	switch peakAt := o.peakAt(); {
	case 0 < o.FullAt && o.FullAt < whole:
		end = o.FullAt
		for _, soon := range []units.Millis{peakAt, o.DeadlineAt, o.SettlesAt} {
			if soon < 3*o.FullAt {
				end = max(end, soon)
			}
		}
		end += end / 4
	case 0 < o.SettlesAt && o.SettlesAt < whole && !o.Rises:
		end = o.SettlesAt + o.SettlesAt*2/5
		if o.AboveAt < whole {
			end = max(end, o.AboveAt+o.AboveAt/10)
		}
	}
	return min(max(end, fewestIntervals*o.Course.Span), whole)
}

func (o *outlook) peakAt() units.Millis {
	if o.Overshoots {
		return o.PeakAt
	}
	return 0
}

// mark adds a mark. said is its sentence in the text alternative, or "".
func (o *outlook) mark(m chart.Mark, said string, forms ...string) {
	m.Text = forms
	o.Marks = append(o.Marks, m)
	o.say(said)
}

func (o *outlook) say(sentence string) {
	if sentence != "" {
		o.summary = append(o.summary, sentence)
	}
}
