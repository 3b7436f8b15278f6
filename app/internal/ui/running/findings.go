package running

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// The IDs of the folds.
const findingsID, freeID, assumptionsID = "running-findings", "running-free", "running-assumed"

// largeCauses draws the causes that the headline has no room for.
func (s *state) largeCauses() any {
	line := func(cause view.Words) ui.Node { return ui.El("li", cause) }
	return ui.When(len(s.LargeCauses) > 0, ui.El("ul.summary#large-causes", ui.Each(s.LargeCauses, line)))
}

// wayOut draws the recovery steps, which follow the causes.
func (s *state) wayOut() any {
	return ui.When(len(s.WayOut) > 0, ui.El("div#way-out", ui.El("h2", "Recovery steps"), s.oldWarning(false), s.steps(s.WayOut)))
}

// steps draws a numbered list. What follows the last step is numbered too, unless that step only heads several actions.
func (s *state) steps(steps []view.RunningStep) ui.Node {
	if n := len(steps) - 1; n >= 0 && len(steps[n].Then) == 1 {
		steps = slices.Concat(steps, steps[n].Then)
		steps[n].Then = nil
	}
	return ui.El("ol.way-out", ui.Each(steps, s.recoveryStep))
}

func (s *state) recoveryStep(step view.RunningStep) ui.Node {
	return ui.El("li", ui.El("b", step.Title), ui.Text("p", step.Text), ui.Text("p.alarm", step.Loss),
		s.commands(step.Title, view.RunningChange{Commands: step.Commands, Undo: step.Undo, Move: step.Move}, step.Loss != ""),
		ui.When(len(step.Then) > 0, ui.El("ul.lines", ui.Each(step.Then, s.recoveryStep))),
		ui.When(len(step.Others) > 0, ui.El("details", ui.El("summary", "Other ways to make room"),
			ui.El("ul.lines", ui.Each(step.Others, s.recoveryStep)))))
}

// oldWarning precedes commands that rest on an old snapshot.
func (s *state) oldWarning(withCommand bool) any {
	return ui.When(s.Old, ui.El("div.rows.old-snapshot", ui.Notice(view.Noticef(view.Warning,
		"%s The cluster has changed since then. Scan it again before you run a command.", view.Strong("This data is over a day old."))),
		ui.When(withCommand, s.page.Commands("a new scan", ui.ScanCommand))))
}

func (s *state) findings() any {
	if s.OnlyVolumes && len(s.Findings) == 0 {
		return nil
	}
	hint := cmp.Or(s.NoFindings, ui.If(len(s.Findings) > 0, view.Count(len(s.Findings), "%s, with its next step", "%s, with their next steps")))
	if len(s.Findings) == 0 && len(s.Remarks) > 0 {
		hint = view.Count(len(s.Remarks), "%s note", "%s notes")
	}
	return s.page.Fold(findingsID, "Findings", hint, func() any {
		return []any{s.oldWarning(true), ui.When(len(s.Findings) > 0, ui.El("ul.diagnoses", ui.Each(s.Findings, s.finding))),
			ui.Each(s.Remarks, func(w view.Words) ui.Node { return ui.El("p.small", w) }), ui.Text("p.small", s.NoFindings),
			ui.When(len(s.NotChecked) > 0, ui.El("div#not-checked", ui.El("h3", "Not checked"),
				ui.El("ul.lines", ui.Each(s.NotChecked, func(text string) ui.Node { return ui.El("li", text) }))))}
	})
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
	add("Next step", f.Next, []any{s.page.Commands(f.Title, f.Commands...), ui.When(f.Balances, ui.El("p", movesButton("")))})
	add("To undo", ui.If(len(f.Undo) > 0, "This restores the old setting."), s.page.Commands("undo", f.Undo...))
	return ui.El("li.find", ui.Attrs{"data-finding", f.ID}, ui.Icon(view.Warning), ui.El("div", ui.El("h3", f.Title), ui.El("dl.reasons", reasons)))
}

// hasFreeSpace reports whether there can be options to free space, or the command of a what-if.
func (s *state) hasFreeSpace() bool {
	return s.Selected != "" && (!s.OnlyVolumes || len(s.WayOut) > 0) || s.Tried != nil && s.Tried.HasCommands
}

// freeSpace draws the ways to free space in the selected log directory. Only this fold has commands that delete records,
// so a healthy disk does not offer it.
func (s *state) freeSpace() any {
	isNeeded := !s.HasRoom || s.Tried != nil || len(s.WayOut) > 0 || s.page.IsOpen(freeID)
	if !s.hasFreeSpace() || !isNeeded {
		return nil
	}
	return s.page.Fold(freeID, "Free space", "Includes options that delete records", s.freeOptions)
}

func (s *state) freeOptions() any {
	p := s.page
	result := store.Result[view.FreeSpace]{Stale: true}
	if !s.forecast.Stale && s.problems == nil {
		result = p.Store.Use(view.FreeSpacePanel, p.Store.Running.FreeRequest())
	}
	free := cmp.Or(result.Data, &view.FreeSpace{})
	var options []any
	for i, o := range free.Options {
		switch {
		case i > 0 && o.Deletes == free.Options[i-1].Deletes:
		case o.Deletes:
			options = append(options, ui.El("h3", "Delete data"), ui.El("p.small", "The records are deleted on all brokers and cannot be restored."))
		default:
			options = append(options, ui.El("h3", "Keep all data"))
		}
		options = append(options, s.option(o, result.Stale))
	}
	return ui.El("div.rows.wide-gap",
		ui.El("p.small", "Partsize never runs a command. The options start from the cluster as it was measured."), s.oldWarning(false),
		ui.When(len(free.Changes) > 0, ui.El("div.opts", ui.Attrs{"class", ui.If(result.Stale, "outdated-part"), "data-focus-after", "answer"},
			ui.El("h3", "Apply the what-if"), ui.Each(free.Changes, func(c view.RunningChange) ui.Node { return s.change(c, result.Stale) }))),
		ui.When(len(free.First) > 0 && !result.Stale, ui.El("div#free-first", ui.El("h3", "First"), s.steps(free.First))),
		ui.When(s.Selected != "", ui.El("div.cells",
			ui.Cell(view.Field{Key: freeField, Like: store.TopicSize, Label: "Free at least", Text: p.Store.Running.Free, Placeholder: free.Amount, Problem: p.NoteProblem(freeField, free.Problem)}),
			ui.Cell(view.Field{Key: dirField, Label: "In log directory", Text: cmp.Or(free.Dir, s.Selected), Choices: slices.Concat(free.Offline, s.Selectable)}))),
		ui.When(result.Data == nil && s.problems == nil, ui.Working()), ui.Progress(result.Progress),
		ui.When(free.Lasting != "" && !result.Stale, ui.El("p", free.Lasting)),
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
		ui.El("div", ui.El("div.row", ui.El("h4", o.Title),
			ui.When(len(o.Settings) > 0,
				ui.Button(".try", view.Action{Label: "Try", Act: view.ActFix, Value: link.Encode(o.Settings)}, "aria-label", view.EscapeBidi(fmt.Sprintf("Try: %s", o.Title))))),
			ui.Text("p.note", o.Note)),
		ui.El("dl", fact("div", "Frees at least", ui.El("b", o.Freed)), fact("div", "How soon", o.Within),
			fact("div", "Afterwards", cmp.Or(o.UsedAfter, "–"), ui.Text("span.under", o.FullIn)),
			fact("div.lost", "Data", ui.El("span", ui.Attrs{"class", ui.If(o.Deletes, "alarm")}, o.Loss), ui.Text("span.under", o.Unread))),
		s.commands(o.Title, o.RunningChange, o.Deletes))
}
