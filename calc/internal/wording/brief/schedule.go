package brief

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/units"
)

// This file words the scheduled changes and the traffic patterns of a plan.

// Scheduled is one scheduled change.
type Scheduled struct {
	At   units.Millis
	Does Part // such as "broker 2 is lost"
	Loss Part // such as "deletes records older than 1 d"; nil if no record is lost
	// IsOfCut reports that it starts or ends a shorter retention, as the stages of an [Event] do.
	IsOfCut bool
}

// When returns words such as "after 5 days".
func (s Scheduled) When(w Words) Phrase {
	if s.At == 0 {
		return w.Say("at the start")
	}
	return w.Say("after %s", format.SpellOut(format.Duration(s.At)))
}

// Phrase returns words such as "broker 2 is lost (after 5 days)".
func (s Scheduled) Phrase(w Words) Phrase { return w.Say("%s (%s)", s.Does, s.When(w)) }

// ScheduledLoss is the alert for a scheduled change that deletes records.
type ScheduledLoss Scheduled

// Phrase returns words such as "after 5 days, the plan deletes records older than 1 d".
func (s ScheduledLoss) Phrase(w Words) Phrase {
	return w.Say("%s, the plan %s", Scheduled(s).When(w), s.Loss)
}

// PlanDeletes is the alert that stands for those, which then follow the headline.
type PlanDeletes struct{}

// Phrase returns the warning.
func (PlanDeletes) Phrase(w Words) Phrase { return w.Say("the plan deletes records") }

// shortenScheduledLoss makes room for the verdict and its conditions, and reports whether it could.
func (h *headline) shortenScheduledLoss() bool {
	i := slices.IndexFunc(h.alerts, is[ScheduledLoss])
	if i < 0 {
		return false
	}
	h.further = slices.Insert(h.further, 0, h.alerts[i])
	if h.alerts[i] = (PlanDeletes{}); i > 0 && h.leadsWithLoss { // the first alert says that already
		h.alerts = slices.Delete(h.alerts, i, i+1)
	}
	return true
}

// Pattern is the settings that shape the traffic of some topics.
type Pattern struct {
	Topics   string // such as "topic orders"; "" if there is no other
	Settings conf.Edits
}

// mostScheduled is the length of the table of scheduled changes. Those that lose records come on top of that.
const mostScheduled = 50

// schedule writes that table.
func (r *report) schedule() {
	w := r.brief.Words()
	t := layout.Table{Title: "Scheduled changes", Rows: [][]string{{"When", "Date", "Change", "Loss"}}, Remarks: true, Words: []int{0, 1, 2}}
	all := slices.DeleteFunc(slices.Clone(r.brief.Appendix.Schedule), func(s Scheduled) bool { return s.IsOfCut && r.brief.Event() != nil })
	for i, s := range all {
		var loss string
		if s.Loss != nil {
			loss = strong(r.prose(format.SpellOut(s.Loss.Phrase(w).String())))
		} else if i >= mostScheduled {
			continue
		}
		t.Add(text(s.When(w).Capital()), r.dayAfter(s.At), text(format.SpellOut(s.Does.Phrase(w).Capital())), loss)
	}
	if more := len(all) + 1 - len(t.Rows); more > 0 {
		t.More = textfmt.Count(more, "later change loses no records.", "later changes lose no records.")
	}
	if len(t.Rows) > 1 {
		r.m.Table(withoutEmptyColumns(t))
	}
}

// patterns returns a sentence for each traffic pattern.
func (r *report) patterns() (all []string) {
	for _, pattern := range r.brief.Appendix.Patterns {
		var settings []string
		for _, p := range pattern.Settings {
			if p.Sets(conf.ProduceDaily, conf.ProduceWeekly) {
				p.Value = strings.Join(strings.FieldsFunc(p.Value, func(r rune) bool { return r == ',' || r == ' ' || r == '%' }), ", ") + "%"
			}
			settings = append(settings, r.setting(conf.Edit{Key: p.Key, Value: textfmt.Clip(p.Value, 160)}))
		}
		if list := strings.Join(settings, "; "); pattern.Topics == "" {
			all = append(all, fmt.Sprintf("Traffic: %s.", list))
		} else {
			all = append(all, fmt.Sprintf("Traffic of %s: %s.", text(pattern.Topics), list))
		}
	}
	if more := len(all) - mostInList; more > 0 {
		return append(all[:mostInList], textfmt.Count(more, "more traffic pattern is not listed.", "more traffic patterns are not listed."))
	}
	return all
}

// irreversible returns the warning of a report whose scheduled changes lose records, or "".
func (r *report) irreversible() string {
	if slices.ContainsFunc(r.brief.Appendix.Schedule, func(s Scheduled) bool { return s.Loss != nil }) {
		return "Deleted records cannot be restored."
	}
	return ""
}
