package curveview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file shows a load or a cut that ends. Its marks are the stages of the answer, and their times count from its start.

// aroundEvent returns the ends of an axis of which the event takes over half.
func (o *outlook) aroundEvent() (from, end units.Millis) {
	const fewestIntervals = 3
	span, starts := o.Course.Span, o.Stages.Starts()
	lasts := max(o.Stages.Ends()-starts, fewestIntervals*span)
	if starts > lasts/2 {
		from = max(starts-max(lasts/6, span), 0) / span * span
	}
	end = starts + lasts + lasts/5
	if soon := o.FullAt + lasts/20; o.FullAt != units.Never && soon <= from+2*lasts {
		end = max(end, soon)
	}
	return from, min(end, span*units.Millis(len(o.Changed)))
}

// atEnds returns the level at the end of each interval of a series that has their maximums. A falling one has that at its start.
func atEnds(series []units.Bytes) []units.Bytes {
	ends := slices.Clone(series)
	for i := 1; i < len(series)-1; i++ {
		if series[i] <= series[i-1] {
			ends[i] = min(series[i], series[i+1])
		}
	}
	return ends
}

// cutOnTodaysDisks returns the stage of a cut if the disks of today still hold the records at some time. Otherwise it returns nil.
func (o *outlook) cutOnTodaysDisks(at units.Millis) *usage.Stage {
	if restore := o.Stages.Of(usage.StageRestore); o.UntilSpace == 0 || restore != nil && at >= restore.At && at > o.Course.Span {
		return nil
	}
	return o.Stages.Of(usage.StageCut)
}

// drawUntilSpace makes the curve a share of today's disks until the space is added.
func (o *outlook) drawUntilSpace() {
	intervals := 0
	for intervals < len(o.Usage) && o.cutOnTodaysDisks(o.Course.Span*units.Millis(intervals+1)) != nil {
		intervals++
	}
	for i := range intervals {
		cut := o.Stages.Of(usage.StageCut)
		grown := intmath.MulDiv(int64(max(o.UntilSpace-cut.Used, 0)), int64(i), int64(intervals))
		o.Usage[i] = o.heightOf(cut.Used+units.Bytes(grown), cut.Size)
	}
}

// heightOf returns the height of a stage's level on a disk of some size.
func (o *outlook) heightOf(level, ofDisk units.Bytes) units.Bytes {
	if o.isEnlarged() {
		return level
	}
	return usage.OnDiskOf(o.size(), []units.Bytes{level}, ofDisk)[0]
}

func (o *outlook) isDuringEvent(at units.Millis) bool {
	return o.Stages != nil && o.Stages.Starts() <= at && at <= o.Stages.Ends()
}

// markStages marks all stages after today.
func (o *outlook) markStages() {
	for _, s := range o.Stages[1:] {
		level := o.shortLevelText(s.Used, s.Size)
		m := chart.Mark{Kind: chart.After, At: s.At, Level: o.heightOf(s.Used, s.Size), Rank: chart.Usual}
		switch s.Kind {
		case usage.StageStart:
			when := brief.Later{At: s.At, Date: s.Date}.Phrase(brief.Words{})
			m.Rank = chart.Essential
			o.mark(m, fmt.Sprintf("Load starts %s, at %s", when, level), fmt.Sprintf("Load starts\n%s", when), fmt.Sprintf("Start\n%s", cmp.Or(s.Date, when.String())))
		case usage.StageCut:
			m.Kind, m.Rank, m.At = chart.Peak, chart.Essential, s.At+o.End/10 // apart from today's dot
			if restore := o.Stages.Of(usage.StageRestore); restore != nil {
				m.At = min(m.At, (s.At+restore.At)/2)
			}
			text := fmt.Sprintf("With the cut: %s", level)
			if o.UntilSpace > 0 {
				o.mark(m, fmt.Sprintf("%s of today's disks", text), fmt.Sprintf("Cut: %s of today's disks", level), text, level)
			} else {
				o.mark(m, text, text, level)
			}
		case usage.StagePeak:
			m.Kind, m.Rank = chart.Peak, chart.Essential
			text := fmt.Sprintf("Load peaks at %s", o.levelText(s.Used, s.Size))
			if s.Likely > 0 {
				level = fmt.Sprintf("up to %s", level)
				text = fmt.Sprintf("Load peaks at %s", level)
			}
			if s.Used > s.Size && s.Size > 0 {
				text = fmt.Sprintf("The load needs %s", level)
			}
			o.markPeakOn(s.Date, m, text, level)
		case usage.StageSecondPeak:
			m.Kind, m.Rank = chart.Peak, chart.Major
			o.markPeakOn(s.Date, m, fmt.Sprintf("Second peak %s", level), level)
		case usage.StageRestore:
			m.Rank = chart.Major
			if o.HasNoDay {
				o.mark(m, "Restore once the space is added", "Restore once the\nspace is added", "Add space,\nrestore")
			} else if s.NeverFits {
				o.markLater(m, s, fmt.Sprintf("If restored %s", o.sinceStart(s.At)), "if restored")
			} else if o.UntilSpace > 0 {
				o.markLater(m, s, fmt.Sprintf("Restore on the new disks %s", o.sinceStart(s.At)), "new disks, restore", "restore")
			} else {
				o.markLater(m, s, fmt.Sprintf("Restore %s", o.sinceStart(s.At)), "restore")
			}
		case usage.StageAfter:
			then := fmt.Sprintf("back to %s", level)
			if o.UntilSpace > 0 { // the new disks have never had that level
				then = fmt.Sprintf("refilled to %s", level)
			}
			if o.Undated || o.HasNoDay {
				o.mark(m, fmt.Sprintf("Afterwards %s", level), fmt.Sprintf("Afterwards\n%s", level))
			} else {
				o.markLater(m, s, fmt.Sprintf("Afterwards %s, %s", level, o.sinceStart(s.At)), then, level)
			}
		}
	}
}

// markPeakOn marks a peak, whose lane has room for one line. date may be "".
func (o *outlook) markPeakOn(date string, m chart.Mark, text, level string) {
	if date == "" {
		o.mark(m, text, text, level)
		return
	}
	o.mark(m, text, fmt.Sprintf("%s on %s", text, date), date+": "+level, withoutYear(date)+": "+level)
}

// markLater marks a stage with its date, or else with the time since the start. what has the longest words first.
func (o *outlook) markLater(m chart.Mark, s usage.Stage, said string, what ...string) {
	if s.Date == "" {
		o.mark(m, said, dated(format.Date(s.At-o.Stages.Starts()), what...)...)
	} else {
		o.mark(m, said, onDate(s.Date, what[0], what[len(what)-1])...)
	}
}

// onDay returns the forms of a mark. If the input has a date, each has the mark's own above what happens.
func (o *outlook) onDay(at units.Millis, what string, others ...string) []string {
	if o.DayAfter == nil {
		return others
	}
	return onDate(o.DayAfter(at), what, what)
}

func onDate(date, long, short string) []string {
	return []string{date + "\n" + long, date + "\n" + short, withoutYear(date) + "\n" + short}
}

// withoutYear shortens a date for a narrow chart, on which the start of the load keeps its year.
func withoutYear(date string) string {
	_, monthAndDay, _ := strings.Cut(date, "-")
	return monthAndDay
}

func (o *outlook) sinceStart(at units.Millis) string {
	if o.Stages.Starts() == 0 {
		return fmt.Sprintf("after %s", format.Date(at))
	}
	return fmt.Sprintf("%s after the start", format.Date(at-o.Stages.Starts()))
}

// startAt leaves out the time before a late event.
func (o *outlook) startAt(from units.Millis) {
	first := int(from / o.Course.Span)
	o.StartsLate, o.Start, o.Usage = true, o.Usage[first], o.Usage[first:]
	if len(o.Without) > 0 {
		o.Without = o.Without[min(first, len(o.Without)-1):]
	}
	o.End, o.Outlook.LoadAt = o.End-from, o.Outlook.LoadAt-from
	o.Read = func(at units.Millis, used, without units.Bytes) (level, other string) {
		return o.read(at+from, used, without)
	}
	var shown []chart.Mark
	for _, m := range o.Marks {
		if isMoment := m.Kind <= chart.Peak; !isMoment {
			shown = append(shown, m)
		} else if m.At -= from; m.At >= 0 {
			shown = append(shown, m)
		}
	}
	o.Marks = shown
}
