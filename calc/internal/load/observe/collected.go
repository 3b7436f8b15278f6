package observe

import "github.com/partsize/partsize/calc/units"

// Collected is what one output of collect.sh says about its broker, beyond what the snapshot stores.
type Collected struct {
	Broker  int32        // its ID in the snapshot; negative if the file does not show it
	Host    string       // may be ""
	Output  int          // its first row in [Reading.Outputs]
	TakenAt units.Millis // 0 if the file has no date
	Cluster string       // the cluster.id of its log directories; "" unless they show exactly one

	// HasEnd reports that the file has the script's last line, so it was not cut off.
	HasEnd bool
	// IsComplete reports that the file has its end, and the volume and the listing of every log directory. Kafka's tools may have failed.
	IsComplete bool
	// IsOutdated reports that another output contradicts the file, and is not known to be older.
	IsOutdated bool

	// NoProcess reports that the script found no Kafka process for the broker, and that no output of the same age shows it running.
	NoProcess bool
	// UnusedFile is the properties file that the script has read, if it found neither a process nor a replica with it. Otherwise it is "".
	UnusedFile string
	Mounts     []string // of the rows of df

	// Settings are those of the properties file, or nil. A snapshot's configs replace them, but the broker's next start applies them.
	Settings map[string]string

	Failures []Failure
	Open     []OpenFile // each once
}

// Failure is a line "# failed: WHAT: REASON" of collect.sh.
type Failure struct {
	Step    Step
	Subject string // the directory or the tool; may be ""
	Reason  Reason
	Detail  string // the reason as the script printed it, such as "TimeoutException"
}

// Step is a part of collect.sh that can fail.
type Step uint8

// The steps.
const (
	OtherStep Step = iota // one that this release does not know, so anything may be missing
	PropertiesStep
	OtherProcessStep // the host has a second Kafka process, which was not collected
	DfStep
	DuStep // its sizes are lower bounds
	ListingStep
	OpenFilesStep
	ToolsStep         // one or more of Kafka's tools
	BrokerConfigsStep // only the racks and the cordons are missing
)

// Reason is why a step of collect.sh has failed.
type Reason uint8

// The reasons.
const (
	OtherReason Reason = iota // such as an exception of Kafka's tools, or an I/O error
	PermissionDenied
	BrokerNotRunning
	ToolNotFound
	SkippedAfterFailure // an earlier tool has failed
)

// OpenFile is a deleted file that a process still has open, so it still uses space.
type OpenFile struct {
	Path    string // without " (deleted)"
	Mount   string // of its volume; "" if df shows none for it
	Bytes   units.Bytes
	PID     int
	Process string // its name; may be ""
}
