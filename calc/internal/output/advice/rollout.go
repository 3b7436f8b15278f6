package advice

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/output/quote"
)

// Step is one step of carrying out a placement.
type Step struct {
	Text string // what to do
	Code string // commands, or the content of File
	File string // the name under which to save Code, or ""
	Note string // conditions and side effects
}

// MovesFile is the name under which the commands expect a [ReassignmentFile].
const MovesFile = "moves.json"

// ReassignmentFile returns the input of kafka-reassign-partitions.sh, or "" if there is nothing to move.
func ReassignmentFile(plan []Assignment) string {
	if len(plan) == 0 {
		return ""
	}
	lines := make([]string, len(plan))
	for i, a := range plan {
		line, _ := json.Marshal(a) // strings and numbers cannot fail
		lines[i] = "  " + string(line)
	}
	return `{"version":1,"partitions":[` + "\n" + strings.Join(lines, ",\n") + "\n]}\n" //text:no
}

// ExportCreateOn is [ExportCreate] with the brokers of each partition. Kafka refuses counts beside them.
//
//text:no
func ExportCreateOn(topic string, brokers [][]int32, configs []calc.Pair) string {
	partitions := make([]string, len(brokers))
	for n, ids := range brokers {
		texts := make([]string, len(ids))
		for i, id := range ids {
			texts[i] = strconv.Itoa(int(id))
		}
		partitions[n] = strings.Join(texts, ":")
	}
	return create("--topic "+quote.Shell(topic)+" --replica-assignment "+strings.Join(partitions, ","), configs)
}

// CheckCreation shows whether [ExportCreateOn] has had its effect.
func CheckCreation() Step {
	return Step{
		Text: "Check the result. The replicas of each partition should match its command.",
		Code: "kafka-topics.sh" + exportedServer + " --describe", //text:no
	}
}

// Moves is what the commands for a [ReassignmentFile] depend on.
type Moves struct {
	Partitions int
	Version    calc.Version
	Copies     bool // the partitions have data
	Repairs    bool // a broker is down
	Additional bool // another reassignment is running
	Reorders   bool // a preferred leader changes
}

//text:no
const (
	reassignTool = "kafka-reassign-partitions.sh" + exportedServer + " --reassignment-json-file " + MovesFile
	keepsFactor  = "--disallow-replication-factor-change"
)

// Steps returns the commands that run the file, and wait for its end.
func (m Moves) Steps() []Step {
	steps := []Step{m.start(), {
		Text: fmt.Sprintf("Repeat this until it reports %s as completed. Its exit code does not tell you.",
			textfmt.Count(m.Partitions, "partition", "partitions")),
		Code: reassignTool + " --verify --preserve-throttles", //text:no
	}}
	if m.Reorders { // an election of all partitions fails while one of them is offline
		steps = append(steps, Step{
			Text: "Elect the preferred leaders of those partitions.",
			Code: "kafka-leader-election.sh" + exportedServer + " --election-type preferred --path-to-json-file " + MovesFile, //text:no
		})
	}
	return steps
}

func (m Moves) start() Step {
	s := Step{Text: "Start the move. Keep the output, which has the assignment to go back to."}
	s.Code = reassignTool + " --execute" //text:no
	var notes []string
	switch {
	case m.Repairs:
		s.Text = "Start the move."
		notes = append(notes, "Do not add --throttle: the tool then fails, because a broker is down.")
	case m.Copies:
		notes = append(notes, "This sets no speed limit. To set one, add --throttle with bytes per second, "+
			"and omit --preserve-throttles in the next step.")
	}
	if m.Additional {
		s.Code += " --additional" //text:no
		notes = append(notes, "The move shares the bandwidth and throttles of the reassignment that is running.")
	}
	if m.Version >= calc.V4_1 { // KIP-860
		s.Code += " " + keepsFactor
		notes = append(notes, fmt.Sprintf("Before Kafka 4.1, omit %s.", keepsFactor))
	}
	s.Note = strings.Join(notes, " ")
	return s
}
