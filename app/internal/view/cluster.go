package view

// ClusterPanel is the Cluster view's only panel.
var ClusterPanel = Panel[Cluster]{Name: "cluster"}

// ActFilesToScenario reads all topics of the Cluster view's files into the scenario that all views share.
const ActFilesToScenario = "files-to-scenario"

// ActClusterSource shows the scenario in the Cluster view if its Value is link.FromScenario, and otherwise the example.
const ActClusterSource = "source"

// Cluster is a cluster, a broker or a log directory at one time.
type Cluster struct {
	Result
	Problems  []Problem
	Simulated bool // false if no cluster has been valid yet

	Path     []Link
	Title    string
	Policies []Choice

	At, Step, Horizon Millis
	Clock, Readout    string

	Skyline       Chart
	SkylinePlaces []string // the log directory of each bar
	Rows          []ClusterRow
	Legend        []LegendItem
	Range         string // which rows are shown, if not all
	Pages         []Link
	Data          Table // the rows as a table

	Replicas *Table // nil unless one log directory is shown
	Tables   []ClusterTable
}

// ClusterTable is a table of details, which is folded.
type ClusterTable struct {
	Table
	Alarming bool // it shows an exceeded limit, so it is unfolded
}

// ClusterRow is a broker or a log directory.
type ClusterRow struct {
	Gauge
	Group, GroupNote string // the heading before the row, if any
	Link             string
}
