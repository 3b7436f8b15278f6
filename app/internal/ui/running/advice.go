package running

import (
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file draws the box above the picture: what a tried change deletes, or else what to do about the disks.

// updateRemedy asks for the remedy only while the picture is up to date. A change cancels it, so the picture never waits.
func (v *View) updateRemedy(s *state) {
	s.remedy.Stale = true
	if s.Running != nil && s.HasForecast && !s.stale && s.mayHaveRemedy() {
		if s.remedy = s.page.Store.Use(view.RemedyPanel, s.page.Store.Running.Request()); !s.remedy.Stale {
			v.remedy = s.remedy.Data
		}
	}
	s.remedy.Data = v.remedy
}

// mayHaveRemedy is false where a tried change or the recovery steps take its place.
func (s *state) mayHaveRemedy() bool { return s.Tried == nil && len(s.WayOut) == 0 }

// expectsRemedy reports whether one is likely on its way.
func (s *state) expectsRemedy() bool {
	return s.remedy.Stale && !s.stale && (s.Level == view.Error || s.Level == view.Warning)
}

func (s *state) advice() any {
	r := s.remedy.Data
	switch {
	case s.Tried != nil:
		return s.triedAdvice()
	case !s.mayHaveRemedy():
		return ui.El("div.row.next", ui.When(s.hasFreeSpace(), freeSpaceButton(".solid", "")))
	case r != nil && len(r.Text) > 0:
		return s.remedyAdvice(r)
	case s.expectsRemedy(): // it keeps the picture in place
		return adviceBox(nil, nil, []view.Words{view.Plain("Finding the first step…")}, nil)
	}
	return nil
}

func (s *state) remedyAdvice(r *view.Remedy) ui.Node {
	var commands any
	buttons := s.nextSteps()
	switch {
	case r.Command != "":
		commands, buttons = s.commandsToPaste("the first step", r.Command), nil
	case r.Check != "":
		commands, buttons = s.page.Commands("the first step", strings.Split(r.Check, "\n")...), nil
	case r.Balances:
		buttons = append(buttons, movesButton(".solid#plan-moves"))
	case r.InFree:
		buttons = append(buttons, freeSpaceButton(ui.If(len(r.Loss) == 0, ".solid"), r.FreeIn))
	}
	return adviceBox(r.Text, r.Loss, r.Notes, commands, buttons...)
}

func movesButton(selector string) ui.Node {
	return ui.Button(selector, view.Action{Label: "Plan the moves", Act: actPlan, Value: view.Balanced})
}

// freeSpaceButton opens the options for a log directory, or for the selected one if dir is "".
func freeSpaceButton(class, dir string) ui.Node {
	return ui.Button(class+"#free-space", view.Action{Label: "Free space", Act: view.ActUnfold, Key: freeID, Value: dir})
}

func (s *state) nextSteps() []ui.Node {
	if !s.HasCause {
		return nil
	}
	return []ui.Node{ui.Button("#next-steps", view.Action{Label: "Next steps", Act: view.ActUnfold, Key: findingsID})}
}

func (s *state) triedAdvice() any {
	t := s.Tried
	var buttons []ui.Node
	if t.HasCommands {
		buttons = append(buttons, ui.Button("#free-space", view.Action{Label: "Show the command", Act: view.ActUnfold, Key: freeID}))
	}
	if t.NeedsToday {
		buttons = append(buttons, ui.Button(".solid#plan-what-if", view.Action{Label: "Enter today's retention", Act: actPlan}))
	}
	if len(t.Loss)+len(t.Notes) == 0 {
		return ui.El("div.row.next", buttons)
	}
	var check any
	if t.Check != "" {
		check = []any{ui.El("p.small", "List the configs with this command, and paste its output:"), s.page.Commands("list the configs", t.Check)}
	}
	return adviceBox(nil, t.Loss, t.Notes, check, buttons...)
}

// adviceBox draws a sentence, the records that are lost, further lines, commands and buttons. Each of them is optional.
func adviceBox(text, loss view.Words, notes []view.Words, commands any, buttons ...ui.Node) ui.Node {
	return ui.El("div.findings#findings",
		ui.El("div.causes", ui.El("ul", ui.When(len(text) > 0, ui.El("li.first", text)), ui.When(len(loss) > 0, ui.El("li.alarm", loss)),
			ui.Each(notes, func(note view.Words) ui.Node { return ui.El("li", note) }))),
		commands, ui.El("div.row.next", buttons))
}
