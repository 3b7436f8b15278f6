package view

import (
	"github.com/partsize/partsize/calc/report"
)

// Panels of the Partition view.
var (
	AnswerPanel    = Panel[Answer]{Name: "answer", Batched: true}
	BreakdownPanel = Panel[Breakdown]{Name: "breakdown", Batched: true} // Item names the figure
	ChartPanel     = Panel[Timeline]{Name: "chart"}
	SegmentsPanel  = Panel[Segments]{Name: "segments", Batched: true}
	TablePanel     = Panel[Table]{Name: "table"}
	CursorPanel    = Panel[Cursor]{Name: "cursor", Batched: true}
	EventPanel     = Panel[Millis]{Name: "event"}                     // the time Index events after the cursor
	FilesPanel     = Panel[Moment]{Name: "files", Batched: true}      // Index 1 lists all files
	RecordPanel    = Panel[Record]{Name: "record", Batched: true}     // Index is the segment's base offset, or -1
	FixesPanel     = Panel[[]Notice]{Name: "fixes", Background: true} // the findings with verified fixes
)

// PeakBreakdown is the item of [BreakdownPanel] that is always shown.
const PeakBreakdown = report.OfPeak

// CheckInterval is the key of the interval of retention checks, which a service with its own cleanup ignores.
const CheckInterval = "log.retention.check.interval.ms"

// Answer is the result for one partition.
type Answer struct {
	Result // without the brief

	Before, After Pairs // the settings that differ from the baseline
	Comparison    *Table

	Overruled *Overruled `json:",omitempty"` // if it is set, there are no figures
}

// Overruled stands in for the sizes and ages of a partition on a service that deletes its segments by disk usage.
type Overruled struct {
	Note     string
	Instance Chart // the service's disk
}

// Breakdown shows how a figure adds up.
type Breakdown struct {
	Title, Unit string
	Lines       []BreakdownLine
	Total       BreakdownLine // Note is the exact value
	Notes       []Words
	Sources     []Link
}

// BreakdownLine is a term of a [Breakdown].
type BreakdownLine struct {
	Label, Note, Amount string
	Setting             Pair // the setting that determines the term, if any
}

// Timeline is a chart of the whole simulation and a chart of one time range.
type Timeline struct {
	Overview, Detail Chart
	AxisY            float64 // distance of the time axis from PlotTop, in pixels
	Window           Window
	Until, PeakAt    Millis
	Presets          []Choice
	Preset           string // the one that Window shows
	Marks            []report.EventMark
}

// Segments is the chart of each segment's life in the time range.
type Segments struct {
	Chart   Chart // empty if the range has too many events
	Axis    Chart // for use without the chart above
	Note    string
	Example string // labels the chart if it is used alone and shows the example throughput
}

// Cursor is the disk usage at the cursor.
type Cursor struct {
	At      Millis
	Y       float64 // pixels below PlotTop
	Clock   string
	Readout Words
}

// Event is a line in a list of events.
type Event struct {
	Text    Words
	Key     string // the setting that causes it
	Current bool
}

// Moment is the partition's directory at the cursor.
type Moment struct {
	Clock, Total string
	Files        []DirEntry
	Listing      []string // all files, in chunks of lines, instead of Files
	FileCount    int64
	Tools        Table
}

// DirEntry is a file, or a line that stands for omitted files.
type DirEntry struct {
	Bytes, Zeros, Name, Swatch, Note string
	Omitted, Deleted                 bool
}

// Record explains why a segment or a record is still on disk.
type Record struct {
	Problem  string
	Segments []Choice // empty if there is no segment
	Base     int64
	Selected bool // the user chose the segment or the record
	Answer   Words
	Steps    []Event
}
