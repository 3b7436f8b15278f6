package view

// Panels of the Tiered view. For TieredPanel and OutageDiskPanel, Index is the selected outage.
var (
	TieredPanel      = Panel[Tiered]{Name: "tiered"}
	LanesPanel       = Panel[Lanes]{Name: "lanes"} // Index 1 adds the table
	LanesCursorPanel = Panel[Cursor]{Name: "lanes-cursor"}
	OutageDiskPanel  = Panel[Words]{Name: "outage-disk", Background: true}
	MetadataPanel    = Panel[Metadata]{Name: "metadata", Background: true}
)

// MetadataRetention is the key of the metadata topic's retention time.
const MetadataRetention = "rlmm.config.remote.log.metadata.topic.retention.ms"

// Tiered is the result for a partition with tiered storage.
type Tiered struct {
	Result           // without the brief
	Outage   Words   // what the selected outage does
	Enabled  bool    // remote.storage.enable is true
	Disabled *Notice // why remote storage is not simulated; nil if it is
	HasDisk  bool
}

// Lanes is the chart of local and remote usage.
type Lanes struct {
	Timeline
	Segments Segments
	Table    Table
}

// Metadata is the result of checking the retention of __remote_log_metadata.
type Metadata struct {
	Problems []Problem // if there are any, the rest is empty

	Brief     Brief
	Premise   string // what the check assumes about the topics, if anything
	Shared    string // which of several tiered topics decides; empty for one
	Lifetimes Chart
	Steps     []Event
	Tables    []Table
	Restart   Words
	Curve     Chart // orphaned bytes by the time of the restart
	RestartAt Millis
	Horizon   Millis
	Findings  []Notice
	Orphans   *Orphans
}

// Problem is an error in the input that only the engine can detect.
type Problem struct {
	Field string // name of the field that it belongs to, if any
	Text  string
	// Readings are the meanings of an ambiguous value, if they depend on other fields.
	Readings []string `json:",omitempty"`
}

// Orphans is the input of a metadata check that has found remote segments at risk. A chart that gets it marks those segments.
// They are too many to send with every request.
type Orphans struct{ Settings, Options Pairs }
