package advice

import (
	"encoding/json"
	"fmt"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/output/quote"
)

// Assignment is an entry of the file that kafka-reassign-partitions.sh reads.
type Assignment struct {
	Topic     string   `json:"topic"`
	Partition int32    `json:"partition"`
	Replicas  []int32  `json:"replicas"`
	LogDirs   []string `json:"log_dirs"` // of each replica; "any" leaves it where it is
}

// Reassignments is what is known about reassignments in progress.
type Reassignments int

// The states.
const (
	NotRead Reassignments = iota
	NoneRunning
	Running
)

const (
	refusedWhileRunning = "Kafka refuses the move while another reassignment is running."
	moveEffects         = "The copy is not throttled, and existing throttles stay. To move back, run the plan that --execute prints."
)

// Reassign moves replicas. It sets no throttle, because that would replace the existing ones.
func (p Printer) Reassign(plan []Assignment, others Reassignments) (a Advice) {
	const tool, file = "kafka-reassign-partitions.sh", "move.json"
	execute := []string{"--execute", "--reassignment-json-file", file}
	switch others {
	case Running:
		execute = append(execute, "--additional")
		a.Notes = []string{"Another reassignment is running. This move is added to it, and shares its bandwidth and throttles."}
	case NotRead:
		a.Notes = []string{refusedWhileRunning}
	}
	a.Notes = append(a.Notes, "Repeat the last command until the move is complete.", moveEffects)
	text, _ := json.Marshal(plan) // it has only strings and numbers
	a.Commands = []string{
		"printf %s " + quote.Shell(`{"version":1,"partitions":`+string(text)+"}") + " > " + file, //text:no
		p.Tool(tool, execute...), p.Tool(tool, "--verify", "--preserve-throttles", "--reassignment-json-file", file),
	}
	return a
}

// ExportedPlan says how to run a reassignment that was written to a file.
const ExportedPlan = "Run kafka-reassign-partitions.sh with --reassignment-json-file FILE --execute, then with --verify " +
	"--preserve-throttles. All listed brokers must be running, and the assignment must be the current one. " +
	refusedWhileRunning + " " + moveEffects

// CancelMove says how to remove the -future directory of a move between log directories.
const CancelMove = "Cancel the move: run kafka-reassign-partitions.sh with --cancel --preserve-throttles and the file that started it. " +
	"Kafka then deletes the copy. Never delete it by hand unless the broker is stopped and has the replica in another log " +
	"directory, or this one goes offline."

const whileStopped = "Run this on the broker, and only while it is stopped and cannot restart by itself."

// MoveReplicas moves the directories of replicas to other log directories of the same broker, as pairs of paths.
func MoveReplicas(moves [][2]string) Advice {
	a := Advice{Notes: []string{whileStopped, "Nothing is lost."}}
	for _, m := range moves {
		a.Commands = append(a.Commands, Command("mv", Path(m[0]), Path(m[1])+"/"))
	}
	return a
}

// RemoveReplicas removes the directories that a stopped broker has left behind after a [Printer.Reassign].
func (p Printer) RemoveReplicas(paths []string) (a Advice) {
	for i := 0; i < len(paths) && p.MayDelete; i++ {
		a.Notes = []string{"Wait until the move is complete; then nothing is lost.", whileStopped}
		a.Commands = append(a.Commands, Command("rm", "-r", Path(paths[i])))
	}
	return a
}

// Cut is the oldest segments of a replica.
type Cut struct {
	Topic  Topic
	Path   string      // of the replica's directory
	Before calc.Offset // the base offset of the first segment that stays
}

// RemoveSegments removes the oldest segments of replicas, with their indexes. loss names the records in them. ok is false
// if the rules forbid it.
func (p Printer) RemoveSegments(cuts []Cut, loss string) (a Advice, ok bool) {
	for _, c := range cuts {
		if !p.mayDelete(c.Topic, loss) {
			return Advice{}, false
		}
		a.Commands = append(a.Commands, fmt.Sprintf(`(%s && ls | awk '/^[0-9]/ && $0 < "%020d"' | xargs rm -f)`, //text:no
			Command("cd", Path(c.Path)), c.Before))
	}
	a.Loss = Lost(loss)
	a.Notes = []string{"Other brokers delete their copies too, once this one leads the partition.", whileStopped}
	return a, true
}
