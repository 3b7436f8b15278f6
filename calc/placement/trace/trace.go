// Package trace reads recorded placement traces (kafka-placement-trace/1, kafka-replica-trace/1 and
// kafka-creation-trace/1), replays them with package placement, and compares every row. The formats are described
// beside the traces, in testdata.
package trace

import (
	"encoding/json"
	"strconv"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// The formats of traces, and of scenarios that are not recorded yet.
const (
	LogDirsFormat  = "kafka-placement-trace/1"
	ReplicasFormat = "kafka-replica-trace/1"
	CreationFormat = "kafka-creation-trace/1"

	logDirsScenario  = "kafka-placement-scenario/1"
	replicasScenario = "kafka-replica-scenario/1"
	creationScenario = "kafka-creation-scenario/1"
)

// Trace is a recorded or computed trace. Its format determines which one of Rows, Replicas and Creation is used.
type Trace struct {
	Format       string
	KafkaVersion string // "" for a scenario
	JavaVersion  string // set in creation traces
	Name         string
	Description  string

	LogDirs
	Rows []Row

	Replicas []ReplicaCase
	Creation []CreationCase
}

// Recorded reports whether the trace has results to compare. A scenario has none.
func (t *Trace) Recorded() bool { return t.KafkaVersion != "" }

// LogDirs is the scenario of a broker's directories.
type LogDirs struct {
	Prefix           string
	LogDirs          []string
	Cordoned         []string
	Metadata         bool // the first directory holds a __cluster_metadata-0
	DeleteDelay      units.Millis
	InitialTaskDelay units.Millis
	Dirs, Paths      []string // every directory named, in order of appearance
}

// Step is a step of a scenario. Kind, its first JSON key, determines which fields are used.
type Step struct {
	Kind      string
	Partition placement.Partition
	Dir       string   // the value of the kind itself, or of the key dir or to
	Target    string   // of create
	IsNew     bool     // of create
	At        int      // of add_dir
	Offline   []string // of a restart
	Stray     []placement.Partition
	Wait      units.Millis // of advance_ms
	given     map[string]bool
}

// Row is a step and its result. Directories have the scenario's names.
type Row struct {
	Step     Step
	T        units.Millis
	Dir      string // the directory that has the log, or ""
	Existing bool
	Error    string
	Failed   []string
	Halt     bool
	Up       bool // Live, Next and Counted are set
	Live     []string
	Next     []string
	Counted  []int
	Disk     [][4]int
	Names    []string

	refusal *placement.Refusal // set only in a computed row
}

// ReplicaCase is a list of topics that are placed in order.
type ReplicaCase struct {
	Name    string
	Seed    int64
	Brokers []placement.Candidate
	Topics  []ReplicaTopic
	Results []ReplicaResult
}

// ReplicaTopic is a topic or an addition of partitions.
type ReplicaTopic struct{ Start, Partitions, ReplicationFactor int }

// ReplicaResult is the placement of a topic's replicas.
type ReplicaResult struct {
	Draws       [][2]int32 // bound and value of each random number
	Assignments [][]int32
	Error       string

	refusal *placement.Refusal
}

// CreationCase is a list of topics that reach a broker in one update.
type CreationCase struct {
	Broker             int32
	Topics             []placement.NewTopic
	Leaders, Followers []string
}

// stepKey returns the JSON key of a step's directory, or "" if the directory is the value of the kind itself.
func stepKey(kind string) (own, key string) {
	switch kind {
	case "create", "prefer", "block", "unblock":
		return "partition", "dir"
	case "move":
		return "partition", "to"
	case "delete", "future", "finish_move", "cancel_move", "stray":
		return "partition", ""
	case "fail_dir", "cordon", "uncordon", "add_dir", "remove_dir", "names":
		return "dir", ""
	case "restart", "start":
		return "true", ""
	case "advance_ms":
		return "ms", ""
	}
	return "", ""
}

// MarshalJSON writes the step with its kind first.
func (s Step) MarshalJSON() ([]byte, error) {
	own, key := stepKey(s.Kind)
	var value any
	switch own {
	case "partition":
		value = s.Partition.String()
	case "dir":
		value = s.Dir
	case "ms":
		value = s.Wait
	default:
		value = true
	}
	out := append([]byte{'{'}, quoted(s.Kind)...)
	out = append(append(out, ':'), quoted(value)...)
	field := func(name string, value any) {
		if s.given[name] {
			out = append(append(append(append(out, ','), quoted(name)...), ':'), quoted(value)...)
		}
	}
	if key != "" {
		field(key, s.Dir)
	}
	field("target", s.Target)
	field("is_new", s.IsNew)
	field("at", s.At)
	field("offline", s.Offline)
	field("stray", partitionNames(s.Stray))
	return append(out, '}'), nil
}

func partitionNames(partitions []placement.Partition) []string {
	names := make([]string, len(partitions))
	for i, p := range partitions {
		names[i] = p.String()
	}
	return names
}

// quoted returns the JSON of a value whose encoding cannot fail.
func quoted(value any) []byte {
	text, err := json.Marshal(value)
	if err != nil {
		panic("trace: " + err.Error())
	}
	return text
}

// Extent describes the size of a trace in words.
func (t *Trace) Extent() string {
	n, what := len(t.Rows), "step"
	if t.Replicas != nil || t.Creation != nil {
		n, what = len(t.Replicas)+len(t.Creation), "case"
	}
	if n != 1 {
		what += "s"
	}
	return strconv.Itoa(n) + " " + what
}
