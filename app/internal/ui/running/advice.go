package running

import (
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file draws the box above the picture: what a tried change deletes, or else what to do about the disks.

func (s *state) advice() any {
	if s.Tried != nil {
		return s.triedAdvice()
	}
	if s.Level != view.Error && !s.HasCause {
		return nil
	}
	return ui.El("div.row.next", s.nextSteps(),
		ui.When(s.CanBalance, ui.Button(".solid#plan-moves", view.Action{Label: "Plan the moves", Act: actPlan, Value: view.Balanced})),
		ui.When(s.hasFreeSpace(), ui.Button(".solid#free-space", view.Action{Label: "Free space", Act: view.ActUnfold, Key: freeID})))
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
