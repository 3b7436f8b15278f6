package advice

import (
	"encoding/json"
	"strconv"
	"strings"
)

// Step is one step of carrying out a placement.
type Step struct {
	Text string // what to do, in one sentence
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

// ExportPartitionsOn is [ExportPartitions] with the brokers of all partitions. The tool ignores those of the existing ones.
func ExportPartitionsOn(topic string, brokers [][]int32) string {
	return strings.TrimSuffix(ExportPartitions(topic, int64(len(brokers))), "\n") + nextLine + assignmentFlag(brokers) + "\n"
}

//text:no
func assignmentFlag(brokers [][]int32) string {
	partitions := make([]string, len(brokers))
	for n, ids := range brokers {
		partitions[n] = joinIDs(ids, ":")
	}
	return "--replica-assignment " + strings.Join(partitions, ",")
}

func joinIDs(ids []int32, separator string) string {
	texts := make([]string, len(ids))
	for i, id := range ids {
		texts[i] = strconv.Itoa(int(id))
	}
	return strings.Join(texts, separator)
}

// CheckCreation shows whether new topics have got their [NewTopic.Brokers].
func CheckCreation() Step {
	return Step{
		Text: "Check that the replicas of each partition match its command.",
		Code: "kafka-topics.sh" + exportedServer + " --describe", //text:no
	}
}
