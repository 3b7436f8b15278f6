package curveview

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/format"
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

func (o *outlook) isDuringEvent(at units.Millis) bool {
	return o.Stages != nil && o.Stages.Starts() <= at && at <= o.Stages.Ends()
}

// markStages marks all stages after today.
func (o *outlook) markStages() {
	for _, s := range o.Stages[1:] {
		level := o.shortLevelText(s.Used, s.Size)
		m := chart.Mark{Kind: chart.After, At: s.At, Level: s.Used, Rank: chart.Usual}
		switch s.Kind {
		case usage.StageStart:
			when := brief.Later{At: s.At, Date: s.Date}.Phrase(brief.Words{})
			m.Rank = chart.Essential
			o.mark(m, fmt.Sprintf("Load starts %s, at %s", when, level), fmt.Sprintf("Load starts\n%s", when), fmt.Sprintf("Start\n%s", when))
		case usage.StageCut:
			m.Kind, m.Rank, m.At = chart.Peak, chart.Essential, s.At+o.End/10 // apart from today's dot
			if restore := o.Stages.Of(usage.StageRestore); restore != nil {
				m.At = min(m.At, (s.At+restore.At)/2)
			}
			text := fmt.Sprintf("With the cut: %s", level)
			if s.Size == o.Stages[0].Size && s.Size != o.Stages[len(o.Stages)-1].Size {
				o.mark(m, fmt.Sprintf("%s of today's disks", text), fmt.Sprintf("Cut: %s of today's disks", level), text, level)
			} else {
				o.mark(m, text, text, level)
			}
		case usage.StagePeak:
			m.Kind, m.Rank = chart.Peak, chart.Essential
			text := fmt.Sprintf("Load peaks at %s", o.levelText(s.Used, s.Size))
			if s.Used > s.Size && s.Size > 0 {
				text = fmt.Sprintf("The load needs %s", level)
			}
			if s.Date == "" {
				o.mark(m, text, text, level)
			} else {
				o.mark(m, text, s.Date+"\n"+text, s.Date+"\n"+level, level)
			}
		case usage.StageSecondPeak:
			m.Kind, m.Rank = chart.Peak, chart.Major
			if text := fmt.Sprintf("Second peak %s", level); s.Date == "" {
				o.mark(m, text, text, level)
			} else {
				o.mark(m, text, s.Date+"\n"+text, s.Date+"\n"+level, level)
			}
		case usage.StageRestore:
			m.Rank = chart.Major
			if o.WaitsForSpace {
				o.mark(m, "Restore once the space is added", "Restore once the\nspace is added", "Restore")
			} else if s.NeverFits {
				o.markLater(m, s, fmt.Sprintf("If restored %s", o.sinceStart(s.At)), "if restored")
			} else {
				o.markLater(m, s, fmt.Sprintf("Restore %s", o.sinceStart(s.At)), "restore")
			}
		case usage.StageAfter:
			then := fmt.Sprintf("back to %s", level)
			if o.Undated || o.WaitsForSpace {
				o.mark(m, fmt.Sprintf("Afterwards %s", level), fmt.Sprintf("Afterwards\n%s", level))
			} else {
				o.markLater(m, s, fmt.Sprintf("Afterwards %s, %s", level, o.sinceStart(s.At)), then)
			}
		}
	}
}

// markLater marks a stage with its date, or with the time since the start.
func (o *outlook) markLater(m chart.Mark, s usage.Stage, said, what string) {
	forms := dated(format.Date(s.At-o.Stages.Starts()), what)
	if s.Date != "" {
		forms = append([]string{s.Date + "\n" + what}, forms...)
	}
	o.mark(m, said, forms...)
}

// onDay returns the forms of a mark. If the input has a date, the first has the mark's own above what happens.
func (o *outlook) onDay(at units.Millis, what string, others ...string) []string {
	if o.DayAfter == nil {
		return others
	}
	return append([]string{o.DayAfter(at) + "\n" + what}, others...)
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
