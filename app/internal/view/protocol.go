// Package view defines the messages between the page and the engine, and the data that the page draws.
//
// Everything here is plain data that survives encoding/json. A [Request] names a [Panel] and carries
// all of its input. The [Response] carries that panel's data.
package view

import (
	"fmt"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Plain types of the calc packages that the page draws without importing those packages.
type (
	Pair       = core.Pair
	Pairs      = link.Pairs
	Millis     = units.Millis
	Assumption = core.Assumption
	Window     = report.Window
	Words      = report.Words
	Link       = report.Link
	Chart      = chart.Chart
	LegendItem = chart.LegendItem
	File       = inventory.Source
)

// Panel is a part of the page whose data of type T the engine computes in one response.
type Panel[T any] struct {
	Name string
	// Background panels run in a second worker, so that they never delay the result and the chart.
	Background bool
	// Batched panels are drawn together with the next response of the foreground worker, if one is on its way.
	Batched bool
	// Quiet panels do not render the page. Whoever asked for them draws them.
	Quiet bool
}

// Request asks the engine for the data of one panel.
type Request struct {
	Panel      string
	Background bool   `json:"-"`
	Batched    bool   `json:"-"`
	Quiet      bool   `json:"-"`
	Item       string // distinguishes requests for one panel that are shown side by side

	Settings Pairs     // the valid scenario of Partition, or a running cluster's what-ifs as typed
	Options  Pairs     // the link's options that the panel depends on
	Plan     *Document `json:",omitempty"` // the input of the Plan tab's panels, in place of Settings and Options; it may be invalid
	Reopened *Document `json:",omitempty"` // see [LinkCheckPanel]
	Range    TimeRange
	Cursor   Millis // or [AutoCursor]
	Index    int64  // the panel's argument: a segment, an outage, or a number of events
	Stage    Stage
	OfLog    bool // the panel is about the log that the row of segment files shows
	Orphans  *Orphans

	// Files are large, so a worker receives them once per FilesID. See package worker.
	FilesID int
	Files   []File `json:"-"`
}

// Key identifies what a request is for. A newer request with the same key supersedes an older one.
func (r *Request) Key() string { return r.Panel + "/" + r.Item }

// ProgressText returns a label with a percentage. Work whose end is unknown, such as a search, stays at 1 % or less, and gets none.
func ProgressText(label string, percent int) string {
	if percent <= 1 {
		return label
	}
	return fmt.Sprintf("%s %d %%", label, percent)
}

// Response is a progress update or the outcome of a [Request]. Exactly one field after Seq is set.
type Response struct {
	Seq      int
	Progress int    `json:",omitempty"` // 1 to 1000
	Canceled bool   `json:",omitempty"`
	Error    string `json:",omitempty"`
	Data     string `json:"-"` // see [EncodeData]
}

// AutoCursor lets the engine place the cursor, usually at the peak.
const AutoCursor Millis = -1

// TimeRange selects the time range of the detail chart.
type TimeRange struct {
	Preset string
	Window Window // for RangeCustom; for RangeAround, From is the time to include
	Outage int    // for RangeOutage
}

// Presets of a [TimeRange]. The empty preset is the view's default.
const (
	RangePeak   = "peak"
	RangeFirst  = "first"
	RangeAll    = "all"
	RangeOutage = "outage"
	RangeAround = "around"
	RangeCustom = "custom"
)

// ClusterOptions are the options of a link that describe the brokers and the further topics. Every disk figure depends on
// them, so every request has them.
var ClusterOptions = []string{link.Racks, "placement", "log.dirs", "volumes", link.ClusterSource, link.ClusterDirs, link.MoreTopics, MainRow}

// MainRow is the option for the row of a plan that has changed places with the first, to show its log. Topics are still created
// in the order of the plan, which decides their placement.
const MainRow = "main.row"
