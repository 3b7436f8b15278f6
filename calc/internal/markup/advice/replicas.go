package advice

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// Assignment is an entry of the file that kafka-reassign-partitions.sh reads.
type Assignment struct {
	Topic     string   `json:"topic"`
	Partition int32    `json:"partition"`
	Replicas  []int32  `json:"replicas"`
	LogDirs   []string `json:"log_dirs"` // of each replica; "any" leaves it where it is
}

// These introduce [MoveSteps.Back].
const (
	MoveBackTitle         = "To move back:"
	RestoreFollowersTitle = "Later, once the broker runs and has room, restore the replication factor"
)

// Plan is a reassignment with its file.
type Plan struct {
	Moves
	Partitions []Assignment
}

// MoveSteps is a reassignment for a person. The commands of one step can be pasted together. Those of several steps cannot, because
// some must wait for the end of the copy.
type MoveSteps struct {
	Note  string // the conditions that no step states
	Steps []Step
	Back  []Step // they restore the present assignment
}

// Reassign moves replicas. It returns the same steps twice: as plain lists for JSON, and numbered for a person. back restores the
// present assignment: before Kafka 4.2, the one that the tool prints omits the log directories. cautions are further sentences.
func (p Printer) Reassign(plan, back Plan, units format.Units, cautions ...string) (a Advice, shown MoveSteps) {
	steps := p.stepsOf(plan, "move.json")
	backSteps := p.stepsOf(back, "move-back.json")
	warnings := append(plan.Warnings(units), cautions...)
	// The way back has other destinations, so it can need precautions of its own.
	ownWarnings := slices.DeleteFunc(back.Warnings(units), func(text string) bool { return slices.Contains(warnings, text) })
	backSteps[0].note = textfmt.Sentences(ownWarnings...)
	shown = MoveSteps{Note: textfmt.Sentences(warnings...), Steps: numbered(steps), Back: numbered(backSteps)}

	a.Commands, a.Notes = listed(steps)
	a.Notes = append(warnings, a.Notes...)
	a.Undo, _ = listed(backSteps)
	if back.Exposed != nil {
		a.Notes = append(a.Notes, "The commands to move back protect a nearly full log directory. Run them one by one, and stop if one fails.")
	}
	return a, shown
}

// stepsOf returns the steps that write a plan to a file and carry it out.
func (p Printer) stepsOf(plan Plan, file string) []moveStep {
	text, _ := json.Marshal(plan.Partitions) // it has only strings and numbers
	save := moveStep{text: fmt.Sprintf("Save the moves as %s.", file), commands: []string{writePartitions(text, file)}}
	return append([]moveStep{save}, reassignment{plan.Moves, file, p.Tool}.steps()...)
}

func numbered(steps []moveStep) (all []Step) {
	for _, s := range steps {
		all = append(all, s.numbered())
	}
	return all
}

// listed returns the commands of [Printer.stepsOf] that always run, and their conditions.
func listed(steps []moveStep) (commands, notes []string) {
	for i, s := range steps {
		if s.ifOmitted != "" {
			notes = append(notes, s.ifOmitted)
			continue
		}
		if i == 0 || s.starts { // these texts state no condition
			s.text = ""
		}
		commands = append(commands, s.commands...)
		if note := textfmt.Sentences(s.text, s.note); note != "" {
			notes = append(notes, note)
		}
	}
	return commands, notes
}

// CancelMove says how to remove the -future directory of a move between log directories.
const CancelMove = "Cancel the move: run kafka-reassign-partitions.sh with --cancel --preserve-throttles and the file that started it. " +
	"Kafka then deletes the copy. Never delete it by hand unless the broker is stopped and has the replica in another log " +
	"directory, or this one goes offline."
