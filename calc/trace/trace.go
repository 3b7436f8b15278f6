// Package trace reads, writes, compares and generates the scenarios and traces that validate the model. A trace records
// what Apache Kafka's log layer did to one partition's files.
//
// A scenario (kafka-log-scenario/1) lists settings and steps. A trace (kafka-log-trace/1) repeats them with all
// defaults, and adds the results. The recorder in calc/testdata/recorder turns a scenario into a trace, and its
// FORMAT.md describes both formats. [Decode] reads either, [Replay] simulates one with this module's model, and
// [Compare] finds the differences. [Generate] and [GenerateCompacted] create random scenarios.
//
// The package reads and writes no files.
package trace

import (
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// The formats that [Decode] reads.
const (
	ScenarioFormat = "kafka-log-scenario/1"
	TraceFormat    = "kafka-log-trace/1"
)

// Order is the recorder's description of the order of events within a millisecond.
const Order = "At each millisecond: (1) the scheduled tasks that are due (retention check, removal " +
	"of deleted files, producer id expiry, copy_every), in the order in which they were scheduled, a periodic task being " +
	"scheduled again when its run ends; together they give at most one sample; (2) the periodic sample; (3) the steps in " +
	"list order, an append step with all its calls of this millisecond; tasks that a call or step makes due at once run " +
	"right after it and belong to it."

// Setup holds the settings of one partition's log, and its steps in time order. Times are milliseconds since the
// start.
type Setup struct {
	Name        string // letters, digits, '.', '_' and '-'
	Description string
	Epoch       units.Millis // the wall clock at time 0, since the Unix epoch
	Topic       Settings     // by Kafka's keys, with defaults for those that affect files
	Broker      Settings     // the same for the broker
	Steps       []Step
	Until       units.Millis // the end, inclusive
	SampleEvery units.Millis // period of the periodic samples; 0: only the one at 0

	// StopAfterEvents ends a recording once it has more events than this, before the next step with a later time.
	// RowLimit is the approximate maximum of rows in all samples. A negative number means no limit. A trace has
	// neither, because its Until is the actual end.
	StopAfterEvents, RowLimit int64

	Log    sim.LogConfig    // Topic, parsed for the model
	Server sim.BrokerConfig // Broker, parsed for the model

	Cleaner *sim.CleanerConfig // nil unless Broker sets log.cleaner.enable
}

// Trace is a scenario and the result of replaying it. If [Decode] read only a scenario, it has no events, no samples
// and an empty KafkaVersion.
type Trace struct {
	Setup
	KafkaVersion string // "4.3.1"
	Order        string // [Order], or the text in the file
	Events       []Event
	Samples      []Sample
}

// Step is a step of the model (At, Do), with the additional details that the file has.
type Step struct {
	sim.Step

	// Key and Values are the sizes of a record's key and value in a [sim.Append], or -1 for null. The batches use the
	// values in turn. The model uses only the batch size.
	Key    int64
	Values []int64

	// Keys says which key each record has. Every Tombstones-th record has a null value; 0 for none.
	Keys       KeyPattern
	Tombstones int64

	// Changed holds the settings that a [sim.Configure] changes, in file order. The step's Log is the complete
	// configuration.
	Changed Settings
}

// Event is something that happened to a segment or to the log.
type Event struct {
	T       units.Millis
	Kind    string       // roll, replace, delete, removed, reject, copied, stop, start, delete_topic, clean, uncleanable
	Base    units.Offset // the segment's base offset; FORMAT.md defines it for the other kinds
	HasBase bool         // whether the event has a Base
	Reason  string       // the settings that caused it, or the exception; "" for none

	Cleaning *Cleaning // of clean and uncleanable
}

// Sample describes the files on disk at one time.
type Sample struct {
	T          units.Millis
	Why        string       // periodic, events, step, cleaning, end
	LogStart   units.Offset // the log start offset
	LocalStart units.Offset // the local log start offset; -1 for a log that is not tiered
	LogEnd     units.Offset // the log end offset
	Size       units.Bytes  // Kafka's own size of the log: bytes in the live segments' batches
	Apparent   units.Bytes  // sum of the sizes of all files in the partition's directory
	Allocated  units.Bytes  // sum of their blocks
	Unlinked   units.Bytes  // .log files that are open but have no name; in neither of the two sums

	// HasRows is false when the row limit left the rows out. Rows and files are in ascending order.
	HasRows  bool
	Segments []Row
	Deleted  []Row  // the same for the files with the suffix .deleted
	Other    []File // the other files
}

// Row holds a base offset and the sizes of its .log, .index, .timeindex, .txnindex and .snapshot; -1 for a missing
// file.
type Row [6]int64

// Suffixes names the files of a [Row], starting at its second element.
var Suffixes = [...]string{".log", ".index", ".timeindex", ".txnindex", ".snapshot"}

// File is a file that belongs to no segment.
type File struct {
	Name string
	Size units.Bytes
}

// Setting is a Kafka key and its unparsed value.
type Setting struct{ Key, Text string }

// Settings are settings in the order of their file.
type Settings []Setting

// Get returns the value of a setting.
func (s Settings) Get(key string) (text string, ok bool) {
	for _, setting := range s {
		if setting.Key == key {
			return setting.Text, true
		}
	}
	return "", false
}

// Plan returns the scenario as the input of a [sim.Simulation].
func (t *Trace) Plan() sim.Plan {
	steps := make(sim.StepList, len(t.Steps))
	zipf := zipfSums(t.Steps)
	for i := range t.Steps {
		steps[i] = t.Steps[i].Step
		if a, ok := steps[i].Do.(sim.Append); ok {
			a.Contents = t.Steps[i].contents(zipf)
			steps[i].Do = a
		}
	}
	return sim.Plan{
		Log:     t.Log,
		Broker:  t.Server,
		Version: t.version(),
		Epoch:   t.Epoch,
		Until:   t.Until,
		Steps:   &steps,
		Cleaner: t.Cleaner,
	}
}

// version returns the Kafka release that recorded the trace. For a scenario, it is the release whose defaults are used.
func (t *Trace) version() units.Version {
	v, ok := parseVersion(t.KafkaVersion)
	if !ok {
		return units.V4_3
	}
	return v
}

// parseVersion reads a release such as 4.3.1 or 4.4.0-SNAPSHOT.
func parseVersion(text string) (v units.Version, ok bool) {
	release, _, _ := strings.Cut(text, "-")
	parts := strings.Split(release, ".")
	if len(parts) == 2 {
		parts = append(parts, "0")
	}
	if len(parts) != 3 {
		return 0, false
	}
	for _, part := range parts {
		n, err := strconv.ParseUint(part, 10, 64)
		if err != nil || n > 99 {
			return 0, false
		}
		v = v*100 + units.Version(n)
	}
	return v, true
}
