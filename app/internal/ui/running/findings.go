package running

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// The IDs of the headings that buttons scroll to.
const findingsID, freeID = "h-findings", "h-free"

// leadFinding draws the way out of a failure below the headline, or else the worst finding, with buttons that lead to the details.
func (s *state) leadFinding() any {
	if len(s.WayOut) > 0 {
		return ui.El("div#way-out", ui.El("h2", "The way out"), s.oldWarning(false), s.steps(s.WayOut))
	} else if len(s.Findings) == 0 || s.Findings[0].Minor {
		return nil
	}
	f := s.Findings[0]
	return ui.El("div.findings.lead-finding#lead-finding",
		ui.El("div.find", ui.Icon(view.Warning), ui.El("div", ui.El("p", ui.El("b", f.Title)), ui.El("p", f.Evidence))),
		ui.El("div.row", ui.Button("", view.Action{Label: view.Count(len(s.Findings), "See %s finding", "See %s findings"), Act: actScroll, Key: findingsID}),
			ui.When(s.Selected != "", ui.Button(".solid", view.Action{Label: "Free space", Act: actScroll, Key: freeID}))))
}

func (s *state) steps(steps []view.RunningStep) ui.Node {
	return ui.El("ol.way-out", ui.Each(steps, func(step view.RunningStep) ui.Node {
		return ui.El("li", ui.El("b", step.Title), ui.El("p", step.Text), s.page.Commands(step.Title, step.Commands...))
	}))
}

// oldWarning precedes commands that rest on an old snapshot.
func (s *state) oldWarning(withCommand bool) any {
	return ui.When(s.Old, ui.El("div.rows.old-snapshot", ui.Notice(view.Noticef(view.Warning,
		"%s The cluster has changed since then. Scan it again before you run a command.", view.Strong("This data is over a day old."))),
		ui.When(withCommand, s.page.Commands("a new scan", ui.ScanCommand))))
}

func (s *state) findings() ui.Node {
	return ui.El("section.block#running-findings", ui.Attrs{"aria-labelledby", findingsID},
		ui.El("h2", ui.Attrs{"id", findingsID, "tabindex", "-1"}, "Findings"), s.oldWarning(true), ui.Text("p.small", s.NoFindings),
		ui.When(len(s.Findings) > 0, ui.El("ul.causes", ui.Each(s.Findings, s.finding))),
		ui.When(len(s.NotChecked) > 0, s.page.Disclosure("not-checked", view.Count(len(s.NotChecked), "Not checked: %s item", "Not checked: %s items"), func() any {
			return ui.El("ul.lines", ui.Each(s.NotChecked, func(text string) ui.Node { return ui.El("li", text) }))
		})))
}

func (s *state) finding(f view.RunningFinding) ui.Node {
	var reasons []any
	add := func(label, text string, more any) {
		if text != "" {
			reasons = append(reasons, ui.El("dt", label), ui.El("dd", ui.El("span", text), more))
		}
	}
	add("Cause", f.Cause, nil)
	add("Evidence", f.Evidence, nil)
	add("Also in", f.Others, nil)
	add("Next step", f.Next, s.page.Commands(f.Title, f.Commands...))
	add("To undo", ui.If(len(f.Undo) > 0, "This restores the old setting."), s.page.Commands("undo", f.Undo...))
	return ui.El("li.find", ui.Attrs{"data-finding", f.ID}, ui.Icon(view.Warning), ui.El("div", ui.El("h3", f.Title), ui.El("dl.reasons", reasons)))
}

// freeSpace draws the ways to free space in the selected log directory.
func (s *state) freeSpace() any {
	if s.Selected == "" {
		return nil
	}
	p := s.page
	result := store.Result[view.FreeSpace]{Stale: true}
	if !s.forecast.Stale && s.problems == nil {
		result = store.Use(p.Store, view.FreeSpacePanel, p.FreeRequest(s.now))
	}
	free := cmp.Or(result.Data, &view.FreeSpace{})
	var options []any
	for i, o := range free.Options {
		switch {
		case i > 0 && o.Deletes == free.Options[i-1].Deletes:
		case o.Deletes:
			options = append(options, ui.El("h3", "Delete data, smallest loss first"), ui.El("p.small", "The records are deleted on all brokers and cannot be restored."))
		default:
			options = append(options, ui.El("h3", "Keep all data"))
		}
		options = append(options, s.option(o, result.Stale))
	}
	return ui.El("section.block#running-free", ui.Attrs{"aria-labelledby", freeID},
		ui.El("div.row.split", ui.El("h2", ui.Attrs{"id", freeID, "tabindex", "-1"}, "Free space"), ui.El("p.cap", "Partsize never runs a command.")),
		ui.El("div.cells",
			ui.Cell(view.Field{Key: freeField, Label: "Free at least", Text: p.Running.Free, Placeholder: free.Amount, Problem: free.Problem}),
			ui.Cell(view.Field{Key: dirField, Label: "In log directory", Text: s.Selected, Choices: view.Choices(s.Selectable...)})),
		s.oldWarning(false), ui.When(result.Data == nil && s.problems == nil, ui.Working()), ui.Progress(result.Progress),
		ui.El("div.opts", ui.Attrs{"class", ui.If(result.Stale, "outdated-part")}, options,
			ui.When(len(free.Steps) > 0 && !result.Stale, s.steps(free.Steps)),
			ui.Each(free.Notes, func(note string) ui.Node { return ui.El("p.small", note) })))
}

// option draws a way to free space. The commands of an outdated one cannot be copied.
func (s *state) option(o view.FreeOption, stale bool) ui.Node {
	fact := func(selector, label string, content ...any) ui.Node {
		return ui.El(selector, ui.El("dt", label), ui.El("dd", content))
	}
	return ui.El("div.card.opt", ui.Attrs{"inert", ui.If(stale, "true")},
		ui.El("div", ui.El("h4", o.Title), ui.Text("p", o.Note)),
		ui.El("dl", fact("div", "Frees at least", ui.El("b", o.Freed)), fact("div", "How soon", o.Within),
			fact("div", "Afterwards", cmp.Or(o.UsedAfter, "–"), ui.Text("span.under", o.FullIn)),
			fact("div.lost", "Data", ui.El("span", ui.Attrs{"class", ui.If(o.Deletes, "alarm")}, o.Loss), ui.Text("span.under", o.Unread))),
		s.page.Commands(o.Title, o.Commands...),
		ui.When(len(o.Undo) > 0, ui.El("p.small.undo", ui.If(o.Deletes, "Deleted records do not return. "), "This restores the old setting:")),
		s.page.Commands("undo", o.Undo...))
}
