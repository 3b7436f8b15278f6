package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/layout"
)

// This file writes the recovery steps.

const (
	// recoveryLines is the most lines that the steps take on the first screen.
	recoveryLines = 35
	// checkLines are added for each command that first checks its broker, so that the check does not push the commands off the screen.
	checkLines = 26
	// moveStepLines are added for each numbered step of a reassignment, for the same reason.
	moveStepLines = 2
)

// subItem marks an action within a recovery step.
const subItem = "   -"

// writeRecovery writes all ways to recover, with their commands.
func (r *Result) writeRecovery(l layout.Writer) {
	if r.Failure == nil {
		return
	}
	l.Heading("Recovery steps")
	writeStages(l, r.Failure.Stages())
}

func writeStages(l layout.Writer, stages []Stage) {
	write := func(marker string, steps ...Step) {
		for _, s := range steps {
			if s.Move.Steps != nil {
				writeMove(l, marker, s.Title, "", s.Move)
			} else {
				l.Item(marker, s.Title, s.Text, s.Commands)
			}
		}
	}
	for i, stage := range stages {
		write(fmt.Sprintf("%d.", i+1), stage.Step)
		write(subItem, stage.Then...)
		if stage.Others != nil {
			l.Item("  ", "Other ways to make room:", "", nil)
			write(subItem, stage.Others...)
		}
	}
}

// shortRecovery returns the recovery steps for the first screen, with only the best way to make room. If even that is too
// long, its actions have only their titles: a command must not appear without its conditions or its predecessors. A last
// resort is never shortened, because it was asked for.
func (f *Failure) shortRecovery() string {
	stages := stagesOf(f.Steps)
	for i := range stages {
		stages[i].Others = nil
	}
	text := stagesText(stages)
	room := slices.IndexFunc(stages, func(s Stage) bool { return s.Stage == stageMakeRoom && len(s.Then) > 0 })
	lines := recoveryLines
	for _, s := range f.Steps {
		if s.Alternative {
			continue
		}
		lines += moveStepLines * len(s.Move.Steps)
		if slices.Contains([]StepKind{StepRemoveDeleted, StepMoveReplicas, StepRemoveReplicas}, s.Kind) {
			lines += checkLines
		}
	}
	// Only a stage with several actions can be shortened. A step that deletes records is the last resort.
	if strings.Count(text, "\n") <= lines || room < 0 || slices.ContainsFunc(f.Steps, func(s Step) bool { return s.Deletes }) {
		return text
	}
	stages[room].Text = "--details has the commands and their conditions."
	for k, s := range stages[room].Then {
		stages[room].Then[k] = Step{Title: s.Title}
	}
	return stagesText(stages)
}

func stagesText(stages []Stage) string {
	var t layout.Terminal
	t.Heading("Recovery steps")
	writeStages(&t, stages)
	return t.String()
}

// freesByHand reports whether the best way to make room has commands that free space.
func (f *Failure) freesByHand() bool {
	return f != nil && slices.ContainsFunc(f.Steps, func(s Step) bool {
		// A larger volume is only the alternative if a plan frees enough without it.
		return s.Deletes || s.Kind == StepEnlarge && s.Alternative
	})
}
