package running

import (
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file draws the box above the picture: what a tried change deletes, or else what to do about the disks.

// updateRemedy asks for the remedy only while the picture is up to date. A change cancels it, so the picture never waits.
func (v *View) updateRemedy(s *state) {
	s.remedy.Stale = true
	if s.Running != nil && s.HasForecast && !s.stale && s.mayHaveRemedy() {
		if s.remedy = store.Use(s.page.Store, view.RemedyPanel, s.page.RunningRequest()); !s.remedy.Stale {
			v.remedy = s.remedy.Data
		}
	}
	s.remedy.Data = v.remedy // that of other files is never shown
}

// mayHaveRemedy is false where a tried change or the recovery steps take its place, and without topics to change.
func (s *state) mayHaveRemedy() bool {
	return s.Tried == nil && len(s.WayOut) == 0 && s.AllTopics > 0
}

func (s *state) advice() any {
	r := s.remedy.Data
	switch {
	case s.Tried != nil:
		return s.triedAdvice()
	case !s.mayHaveRemedy():
	case r != nil && len(r.Text) > 0:
		return s.remedyAdvice(r)
	case s.remedy.Stale && !s.stale && (s.Level == view.Error || s.Level == view.Warning): // it keeps the picture in place
		return adviceBox(nil, nil, []view.Words{view.Plain("Looking for a way to free space…")}, s.nextSteps())
	}
	return ui.El("div.row.next", s.nextSteps(), ui.When(s.Level == view.Error && s.hasFreeSpace(), freeSpaceButton(".solid", "")))
}

func (s *state) remedyAdvice(r *view.Remedy) ui.Node {
	action := movesButton(".solid#plan-moves")
	if !r.Balances {
		action = freeSpaceButton(ui.If(r.FreeIn != "" && len(r.Loss) == 0, ".solid"), r.FreeIn)
	}
	return adviceBox(r.Text, r.Loss, r.Notes, s.nextSteps(), action)
}

func movesButton(selector string) ui.Node {
	return ui.Button(selector, view.Action{Label: "Plan the moves", Act: actPlan, Value: view.Balanced})
}

// freeSpaceButton opens the options for a log directory, or for the selected one if dir is "".
func freeSpaceButton(class, dir string) ui.Node {
	return ui.Button(class+"#free-space", view.Action{Label: "Free space", Act: view.ActUnfold, Key: freeID, Value: dir})
}

func (s *state) nextSteps() any {
	return ui.When(s.HasCause, ui.Button("#next-steps", view.Action{Label: "Next steps", Act: view.ActUnfold, Key: findingsID}))
}

func (s *state) triedAdvice() any {
	t := s.Tried
	command := ui.When(t.HasCommands, ui.Button("#free-space", view.Action{Label: "Show the command", Act: view.ActUnfold, Key: freeID}))
	if len(t.Loss)+len(t.Notes) == 0 {
		return ui.When(t.HasCommands, ui.El("div.row.next", command))
	}
	return adviceBox(nil, t.Loss, t.Notes, command)
}

// adviceBox draws a sentence, the records that are lost, further lines and buttons. Each of them is optional.
func adviceBox(text, loss view.Words, notes []view.Words, buttons ...any) ui.Node {
	return ui.El("div.findings#findings",
		ui.El("div.causes", ui.El("ul", ui.When(len(text) > 0, ui.El("li.first", text)), ui.When(len(loss) > 0, ui.El("li.alarm", loss)),
			ui.Each(notes, func(note view.Words) ui.Node { return ui.El("li", note) }))),
		ui.El("div.row.next", buttons))
}
