package advice

import (
	"encoding/json"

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

// These introduce the [Advice.Undo] of [Printer.Reassign].
const (
	MoveBackTitle         = "To move back:"
	RestoreFollowersTitle = "Later, once the broker runs and has room, restore the replication factor"
)

// Plan is a reassignment with its file.
type Plan struct {
	Moves
	Partitions []Assignment
}

// Reassign moves replicas. back restores the present assignment: before Kafka 4.2, the one that the tool prints omits the log
// directories.
func (p Printer) Reassign(plan, back Plan, units format.Units) (a Advice) {
	a.Commands, a.Notes = p.execute(plan, "move.json")
	a.Notes = append(plan.Warnings(units), a.Notes...)
	a.Undo, _ = p.execute(back, "move-back.json")
	if back.Exposed != nil {
		a.Notes = append(a.Notes, "The commands to move back protect a nearly full log directory. Run them one by one, and stop if one fails.")
	}
	return a
}

// execute returns the commands that write a plan to a file and carry it out, and what their steps say.
func (p Printer) execute(plan Plan, file string) (commands, notes []string) {
	text, _ := json.Marshal(plan.Partitions) // it has only strings and numbers
	commands = []string{writePartitions(text, file)}
	for _, s := range (reassignment{plan.Moves, file, p.Tool}).steps() {
		if s.starts {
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
