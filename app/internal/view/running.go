package view

import (
	_ "embed"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// RunningView is the value of link.View for a running cluster.
const RunningView = "running"

// The panels of a running cluster. A request has its files, and its Settings are what-ifs as typed.
var (
	// SizesPanel needs no simulation, so it is shown until the forecast is ready.
	SizesPanel = Panel[Running]{Name: "running-sizes"}
	// ScannedTopicPanel is the topic whose rank by size is Index.
	ScannedTopicPanel = Panel[ScannedTopic]{Name: "running-topic"}
	// ForecastPanel has none of the options for browsing, so that they do not restart it. The panels below reuse its result.
	ForecastPanel   = Panel[struct{}]{Name: "running-forecast", Background: true}
	RunningPanel    = Panel[Running]{Name: "running", Background: true}
	FreeSpacePanel  = Panel[FreeSpace]{Name: "running-free", Background: true}
	ScanExportPanel = Panel[ScanExport]{Name: "running-export", Background: true} // Item is ExportJSON or ""
	// RemedyPanel can take as long as the forecast, so the picture does not include it.
	RemedyPanel   = Panel[Remedy]{Name: "running-remedy", Background: true}
	ServicesPanel = Panel[ServiceCheck]{Name: "running-services", Background: true}
)

// Options of those requests. They are never part of a link.
const (
	RunningDir     = "running.dir"     // the name of the selected log directory; the worst one if empty
	RunningFree    = "running.free"    // the space to free there
	RunningDirs    = "running.dirs"    // the number of log directories to show
	RunningTopics  = "running.topics"  // the number of topics to show
	RunningFilter  = "running.filter"  // a part of their names
	RunningTopic   = "running.topic"   // the topic whose log is shown
	RunningBrokers = "running.brokers" // the brokers that the user has chosen, by [Output.Key], encoded as a link
	RunningNow     = "running.now"     // Unix time in milliseconds; absent for the example, which is never old
)

// DiskGrowth is the key of the observed growth of each disk.
const DiskGrowth = "disk.growth"

//go:embed example-snapshot.json
var exampleSnapshot []byte

// ExampleSnapshot returns the snapshot of an invented cluster.
func ExampleSnapshot() File { return File{Name: "example.json", Data: exampleSnapshot} }

// SnapshotFormat is the format of a file that partsize scan has saved.
const SnapshotFormat = "partsize-snapshot/1"

// HasSnapshot reports whether one of the files was saved by partsize scan. It looks only at their beginning.
func HasSnapshot(files []File) bool {
	return slices.ContainsFunc(files, func(f File) bool {
		return inventory.Detect(f.Data[:min(len(f.Data), 4096)], f.Name) == SnapshotFormat
	})
}

// ListsSegments reports whether all files are listings of segment files.
func ListsSegments(files []File) bool {
	return !slices.ContainsFunc(files, func(f File) bool { return inventory.Detect(f.Data, f.Name) != kafkaconf.FormatListing })
}

// ScannedTopic is a topic of a running cluster as a scenario of its own.
type ScannedTopic struct {
	Name              string
	Names             []string // of all topics, by size
	Settings, Origins Pairs
	Size              string // the value of partition.size, if the files show one. A request with the name in Item gets only this.
}

// Running is what partsize scan shows.
type Running struct {
	Result
	Outputs  []Output  // of the files, in their order
	Problems []Problem // if there are any, the fields below are empty

	Summary     Words   // the line below the headline
	LargeCauses []Words // one line each, below it

	OnePartition bool // the files only list the segments of one partition
	OnlyVolumes  bool // they show how full the disks are, but not with what
	HasForecast  bool
	Old          bool
	Horizon      Millis

	Today Pairs `json:",omitempty"` // with OnlyVolumes, the values that a typed change starts from

	NeedsCapacity, NeedsRecordSize, NeedsThroughput bool

	Request *answer.Request `json:",omitempty"` // the input to ask for
	Caveats []Notice        `json:",omitempty"` // what the files leave open

	Tried  *RunningTrial `json:",omitempty"` // nil without what-ifs
	Inputs Pairs         // the settings that complete the files, and so are no what-ifs

	Dirs     []RunningLogDir // the worst ones as measured, by broker
	MoreDirs int
	Frees    bool // the bars show the disks after a deletion
	Legend   []LegendItem
	// Leftovers names the files in the selected one that hold no records. It continues the legend.
	Leftovers string
	// AssumedDisk is the size that a disk is drawn with if the files do not show its own. Nothing is calculated from it.
	AssumedDisk string

	Selected   string   // the name of a log directory; "" if none is online
	Selectable []Choice // all that are online
	HasRoom    bool     // the selected one is within the usage limit, and does not fill up
	Chart      Chart    // of the selected one; empty without a forecast
	ChartTable Table

	Topics      []RunningTopicRow
	MoreTopics  int // that match the filter and are not shown
	AllTopics   int
	Rest, Total RunningTopicRow
	TopicsNote  string

	WayOut     []RunningStep    // after a failure, in order
	Findings   []RunningFinding // one per cause
	Remarks    []Words          // what else the brief has found
	HasCause   bool             // a finding is neither minor nor about the placement
	NoFindings string
	NotChecked []string
}

// Output is the output of one command in a file, or a whole file.
type Output struct {
	File                string
	FirstLine, LastLine int // from 1; both are 0 for a whole file
	Kind, Detail        string
	Why                 string // it was skipped, is incomplete, or is to be removed
	State               OutputState
	Remove              bool // it withholds an all-clear until it is removed
	Incomplete          bool // it was read, but is cut off or reports a failure

	Key        string  // of its host
	Broker     string  // "" if it is unknown
	Guessed    bool    // the user has yet to confirm Broker
	Candidates []int32 // for Broker; nil if there is nothing to choose
}

// OutputState says how an output was used.
type OutputState string

// The states of an output.
const (
	OutputRead     OutputState = "read"
	OutputUnused   OutputState = "unused"
	OutputReplaced OutputState = "replaced"
	OutputSkipped  OutputState = "skipped"
)

// IsUndecided reports whether the output's broker is asked for.
func (o *Output) IsUndecided() bool { return o.Broker == "" && o.Candidates != nil }

// Remedy is the first thing to do about the disks. A healthy cluster has no Text.
type Remedy struct {
	Text, Loss Words
	Notes      []Words
	Command    string // whose output the user is to paste
	Check      string // a command that only reads, and whose output Partsize cannot read
	Balances   bool   // it is a balanced placement
	InFree     bool   // its command is in [FreeSpace]
	FreeIn     string // the log directory that it is about, or ""
}

// RunningTrial is the result of the what-ifs. Their commands are in [FreeSpace].
type RunningTrial struct {
	Effect      Words // beside the measured state
	Loss        Words // nil if no record is deleted
	Notes       []Words
	HasCommands bool
	Check       string // lists the configs that a command needs; may be ""
	NeedsToday  bool   // the effect depends on today's retention, which a plan asks for
}

// RunningChange is what-ifs with the command that carries them out.
type RunningChange struct {
	Settings       []Pair
	Note, Loss     string
	Commands, Undo []string
	Check          string      // see [RunningTrial]
	Move           RunningMove // instead of Commands and Undo
}

// HasCommands reports whether the change can be carried out.
func (c RunningChange) HasCommands() bool { return len(c.Commands)+len(c.Move.Steps) > 0 }

// RunningMove is the numbered steps of a reassignment, and those of its way back.
type RunningMove struct{ Steps, Back []BalancingStep }

// PlanLink names the link from a running cluster to the Plan tab, which is the one place for a change.
const PlanLink = "Plan a change to this cluster"

// Editable is a measured value that a what-if can replace.
type Editable struct {
	Key      string // of the what-if; "" if there is none
	Text     string // with all what-ifs
	Measured string // "" unless it differs
	IsValue  bool   // the what-if accepts Text, unlike "unknown"
	Note     string // what else applies, such as a size limit beside a retention time
}

// RunningLogDir is the bar of a log directory.
type RunningLogDir struct {
	Name, Label string
	Used        Words
	Capacity    Editable
	When        Editable
	Level       Level
	NextBroker  bool // it follows the several log directories of another broker
	Offline     bool
	Bar         Chart
}

// NoFigure stands for an unknown figure.
const NoFigure = "–"

// RunningTopicRow is a topic with all its replicas.
type RunningTopicRow struct {
	Rank                  int // by size
	Name, Layout, Class   string
	Size, Excess          string
	Expected, Oldest      string
	Retention, Throughput Editable
	Source                string
	History               []int64 // of the throughput
	HistorySpan           Millis
	NeedsKeys             bool // the user can enter their number
}

// RunningFinding is a cause, with the first topic or log directory that it affects.
type RunningFinding struct {
	ID, Title, Cause, Evidence, Others, Next string
	Commands, Undo                           []string
	Balances                                 bool // a balanced placement resolves it
}

// RunningStep is a recovery step, or one of its actions.
type RunningStep struct {
	Title, Text    string
	Loss           string // "" if no record is deleted
	Commands, Undo []string
	Move           RunningMove   // instead of Commands and Undo
	Then           []RunningStep // further actions, in order
	Others         []RunningStep // other ways to make room
}

// FreeSpace lists the ways to free space in a log directory as it was measured, best first.
type FreeSpace struct {
	Lasting string // names the first option after which the disk fits, unless that leads
	Amount  string // as it is typed; a suggestion if the request has none
	Problem string
	Dir     string          // the name of the log directory
	Offline []Choice        // further log directories, in which space can be freed although they have no forecast
	First   []RunningStep   // what to do before any option
	Changes []RunningChange // the what-ifs that have commands
	Options []FreeOption
	Steps   []RunningStep // instead of options, for a log directory that is down
	Notes   []string
}

// FreeOption is one way to free space.
type FreeOption struct {
	RunningChange
	Title             string
	Freed, Within     string
	Unread            string
	Deletes           bool
	UsedAfter, FullIn string
}

// ScanExport is the answer of a scan in the formats that can be sent to others.
type ScanExport struct {
	Text string // Markdown, or JSON
	Card Card
}

// ServiceCheck is a running cluster at every managed service.
type ServiceCheck struct {
	Brief Brief
	Table Table
}
