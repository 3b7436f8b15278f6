package view

import (
	_ "embed"
	"slices"

	"github.com/partsize/partsize/calc/inventory"
)

// RunningView is the value of link.View for a running cluster. It shares the Cluster tab with link.ClusterView.
const RunningView = "running"

// The panels of a running cluster. A request has its files, and its Settings are what-ifs as typed.
var (
	// SizesPanel needs no simulation, so it is shown until the forecast is ready.
	SizesPanel = Panel[Running]{Name: "running-sizes"}
	// ForecastPanel has no options, so that browsing the sizes does not restart it. The panels below reuse its result.
	ForecastPanel   = Panel[struct{}]{Name: "running-forecast", Background: true}
	RunningPanel    = Panel[Running]{Name: "running", Background: true}
	FreeSpacePanel  = Panel[FreeSpace]{Name: "running-free", Background: true}
	ScanExportPanel = Panel[ScanExport]{Name: "running-export", Background: true} // Item is ExportJSON or ""
	// PlanPanel asks another view's question about the cluster as it is. Item is the name of that view.
	PlanPanel = Panel[Plan]{Name: "running-plan", Background: true}
	// WhatIfPanel returns the settings of the topic in the option [RunningTopic].
	WhatIfPanel = Panel[WhatIf]{Name: "running-what-if"}
)

// Options of those requests. They are never part of a link.
const (
	RunningDir     = "running.dir"    // the name of the selected log directory; the worst one if empty
	RunningFree    = "running.free"   // the space to free there
	RunningDirs    = "running.dirs"   // the number of log directories to show
	RunningTopics  = "running.topics" // the number of topics to show
	RunningFilter  = "running.filter" // a part of their names
	RunningTopic   = "running.topic"
	RunningNow     = "running.now"     // Unix time in milliseconds
	RunningExample = "running.example" // set if the snapshot is the example
)

// TimeLayout formats the time of a snapshot in UTC.
const TimeLayout = "2 Jan 2006, 15:04 UTC" //text:no

// Actions that move between a running cluster and the other views.
const (
	ActShowRunning       = "show-running"
	ActFilesToRunning    = "files-to-running"    // open the files of the planned cluster as a running one
	ActRunningToScenario = "running-to-scenario" // copy the topics and brokers to the scenario, and show the view Key
)

//go:embed example-snapshot.json
var exampleSnapshot []byte

// ExampleSnapshot returns the snapshot of an invented cluster.
func ExampleSnapshot() File { return File{Name: "example.json", Data: exampleSnapshot} }

// HasSnapshot reports whether one of the files was saved by partsize scan. It looks only at their beginning.
func HasSnapshot(files []File) bool {
	return slices.ContainsFunc(files, func(f File) bool {
		return inventory.Detect(f.Data[:min(len(f.Data), 4096)], f.Name) == "partsize-snapshot/1"
	})
}

// Running is what partsize scan shows.
type Running struct {
	Result
	Problems []Problem // if there are any, the other fields are empty

	HasForecast bool
	TakenAt     Millis // Unix time; 0 if unknown
	Old         bool
	Scope       string // the numbers of brokers and topics
	Horizon     Millis

	NeedsCapacity, NeedsRecordSize bool

	Dirs     []RunningLogDir // the worst ones
	MoreDirs int
	Legend   []LegendItem
	DirTable Table

	Selected   string   // the name of a log directory; "" if none is online
	Selectable []string // all that are online
	Chart      Chart    // of the selected one; empty without a forecast
	ChartTable Table

	Topics      []RunningTopicRow
	MoreTopics  int  // that match the filter and are not shown
	ManyTopics  bool // enough for a filter
	Rest, Total RunningTopicRow
	TopicsNote  string

	WayOut     []RunningStep    // after a failure, in order
	Findings   []RunningFinding // one per cause
	NoFindings string
	NotChecked []string
}

// RunningLogDir is the bar of a log directory.
type RunningLogDir struct {
	Name, Label string
	Used        Words
	When        string
	Alarming    bool
	Offline     bool
	Bar         Chart
}

// RunningTopicRow is a topic with all its replicas.
type RunningTopicRow struct {
	Name, Layout, Class         string
	Size, Excess                string
	Expected, Retention, Oldest string
	Throughput, Source          string
	History                     []int64 // of the throughput
	HistorySpan                 Millis
	NeedsThroughput, NeedsKeys  bool // the user can enter it
}

// RunningFinding is a cause, with the first topic or log directory that it affects.
type RunningFinding struct {
	ID, Title, Cause, Evidence, Others, Next string
	Commands, Undo                           []string
	Minor                                    bool // it cannot affect a disk
}

// RunningStep is a step of the way out of a failure.
type RunningStep struct {
	Title, Text string
	Commands    []string
}

// FreeSpace lists the ways to free space in a log directory, best first.
type FreeSpace struct {
	Amount  string // as it is typed; a suggestion if the request has none
	Problem string
	Options []FreeOption
	Steps   []RunningStep // instead of options, for a log directory that is down
	Notes   []string
}

// FreeOption is one way to free space.
type FreeOption struct {
	Title, Note       string
	Freed, Within     string
	Loss, Unread      string
	Deletes           bool
	UsedAfter, FullIn string
	Commands, Undo    []string
}

// ScanExport is the answer of a scan in the formats that can be sent to others.
type ScanExport struct {
	Text string // Markdown, or JSON
	Card Card
}

// Plan is the answer of the Sizing, Service or Tiered view for a running cluster.
type Plan struct {
	Text  Words
	Table *Table   // may be nil
	Notes []string // problems, or assumptions
}

// WhatIf is a topic of a running cluster as a scenario.
type WhatIf struct {
	Settings  Pairs
	Problem   string
	Estimated string // warns that the throughput is not measured
}
