package brief

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file has the stages of an [Event] in a report.

// stages writes their table. It has the changes of a cut that ends, which the schedule then leaves out.
func (r *report) stages() {
	e, w := r.brief.Event(), r.brief.Words()
	if e == nil {
		return
	}
	t := layout.Table{Rows: [][]string{{"Stage", "When", "Date", text(r.judged(w.Say("fullest disk")).Phrase(w).Capital()), "What happens"}}, Words: []int{0, 1, 2, 4}}
	for _, s := range e.Stages {
		var date string
		if !e.HidesTime(s) {
			date = e.DateOf(s, r.calendar())
		}
		label, when := e.Label(w, s), text(format.SpellOut(e.When(w, s).String()))
		if s.Kind == usage.StageStart && s.Date != "" { // the date means the same on every day
			when = ""
		}
		if after := e.refillOf(s); after != nil && s.NeverFits { // it is no plan, so its row has the level to which it would lead
			note := w.Join("; ", Text(r.atStage(e, s)), Text(text(format.SpellOut(e.refilled(w, *after).String()))))
			t.Add(label, when, date, r.level(Amount{Bytes: after.Used, Size: after.Size}), note.String())
			break
		}
		t.Add(label, when, date, r.levelOfStage(e, s), r.atStage(e, s))
	}
	r.m.Table(withoutEmptyColumns(t))
}

// levelOfStage has the same qualifier as the headline.
func (r *report) levelOfStage(e *Event, s usage.Stage) string {
	level := r.level(Amount{Bytes: s.Used, Size: s.Size})
	if s != e.deciding() || level == "" {
		return level
	}
	return e.qualified(r.brief.Words(), level, r.brief.isEventAtBest()).String()
}

// atStage says what changes at a stage, and which records that deletes.
func (r *report) atStage(e *Event, s usage.Stage) string {
	w := r.brief.Words()
	say := func(p Part) string { return text(format.SpellOut(p.Phrase(w).String())) }
	var notes []string
	switch {
	case s.NeverFits:
		return strong("the old retention does not fit")
	case s.Kind == usage.StagePeak && e.Full != nil:
		return strong(say(e.Fact(w, false)))
	case s.Kind == usage.StagePeak && s.At == e.LoadEnds:
		return "the load ends"
	case s.Kind == usage.StageSecondPeak:
		return "the old retention keeps the last records of the load"
	case s.Kind == usage.StageAfter && e.LoadEnds > 0:
		return "the records of the load have expired"
	case s.Kind == usage.StageAfter:
		return "the old retention has filled up again"
	case s.Kind == usage.StagePeak, s.Kind == usage.StageToday && e.LoadEnds == 0:
		return ""
	}
	steps := slices.DeleteFunc(slices.Clone(r.brief.Appendix.Schedule), func(step Scheduled) bool { return !step.IsOfCut || step.At != s.At })
	if e.UntilSpace.Size > 0 && s.Kind == usage.StageCut {
		notes = append(notes, "on today's disks")
	} else if e.UntilSpace.Size > 0 && s.Kind == usage.StageRestore {
		notes = append(notes, strong("only on the new disks"))
	}
	if s.Kind == usage.StageRestore && e.Restore.IsTooEarly() {
		notes = append(notes, strong("too early"))
	}
	const most = 3
	for _, step := range steps[:min(len(steps), most)] {
		if notes = append(notes, say(step.Does)); step.Loss != nil {
			notes = append(notes, strong(r.prose(format.SpellOut(step.Loss.Phrase(w).String()))))
		}
	}
	if len(steps) > most {
		notes = append(notes, textfmt.Count(len(steps)-most, "more change", "more changes"))
	}
	if s.Kind == usage.StageRestore && !e.HidesTime(s) && e.DateOf(s, r.calendar()) != r.dayAfter(s.At) {
		notes = append(notes, "the date allows for a start at any hour")
	}
	if s.Kind == usage.StageStart && e.Deletes > 0 {
		notes = append(notes, say(w.Say("today, that would be about %s", e.Deletes)))
	}
	if s.Kind == usage.StageCut && 0 < e.BelowUntil && e.BelowUntil <= e.Anyway.Within {
		notes = append(notes, say(w.Say("if the cut stays, the disk passes the limit after %s", format.RoundedDown(e.BelowUntil))))
	}
	return strings.Join(notes, "; ")
}
