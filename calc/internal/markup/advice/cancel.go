package advice

import "encoding/json"

// Original is a partition with its replicas from before a running reassignment. It has no log directories, because the tool would then
// cancel the moves between those too.
type Original struct {
	Topic     string  `json:"topic"`
	Partition int32   `json:"partition"`
	Replicas  []int32 `json:"replicas"`
}

// StopMover precedes a cancellation. These tools would start the move again.
const StopMover = "If Cruise Control or a KafkaRebalance owns the move, stop it first."

// CancelReassignment cancels the running moves of some partitions. Other moves go on, and keep their throttles.
func (p Printer) CancelReassignment(partitions []Original) Advice {
	list, _ := json.Marshal(partitions) // it has only strings and numbers
	r := reassignment{file: "cancel.json", tool: p.Tool}
	return Advice{
		Commands: []string{
			writePartitions(list, r.file),
			r.reassign("--cancel", "--preserve-throttles"),   //text:no
			p.Tool("kafka-reassign-partitions.sh", "--list"), //text:no
		},
		Notes: []string{
			"Kafka deletes the unfinished copies, and no record is lost. Partitions that have finished stay where they are.",
			"Cancelling can change the preferred leaders, because Kafka keeps the move's order of the replicas.",
			"Once --list shows no move, remove the throttle: repeat the second command with --verify in place of --cancel --preserve-throttles.",
		},
	}
}
