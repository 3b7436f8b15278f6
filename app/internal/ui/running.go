package ui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/view"
)

// ActOwnCluster closes the running cluster, and shows the ways to collect the data of one.
const ActOwnCluster = "own-cluster"

// ActSetBroker says that the file in its Key is from the broker in its Value.
const ActSetBroker = "set-broker"

// WantsCluster counts as open while a dialog takes the files of the open plan's cluster.
const WantsCluster = "wants-cluster"

// ScanCommand saves the snapshot of a running cluster.
const ScanCommand = "partsize scan --bootstrap-server HOST:9092 --command-config client.properties --save cluster.json" //text:no

// ShowRunningCluster switches to the view of the running cluster.
func (p *Page) ShowRunningCluster() {
	if p.AtStart || !p.ShowsRunning() {
		p.Navigate(p.RunningAddress())
	}
}

// OpenRunningCluster shows files as a running cluster. In that view, they are added to the earlier ones.
func (p *Page) OpenRunningCluster(files []view.File) {
	if p.ShowsRunning() && !p.AtStart {
		p.AddToRunning(files)
		return
	}
	p.ShowRunningCluster()
	p.OpenRunning(files, false)
}

func (p *Page) handleRunning(e Event) bool {
	switch {
	case e.Act == actOpenLog:
		row, _ := strconv.Atoi(e.Value)
		p.openLog(row)
	case e.Act == ActInput && e.Key == topicMenu && p.Topic != nil:
		p.openLog(slices.Index(p.Topic.Names, e.Value))
	case e.Act == ActInput && e.Key == exampleMenu:
		p.Navigate(cmp.Or(e.Value, p.Address()))
	case e.Act == ActSetBroker:
		id, _ := strconv.ParseInt(e.Value, 10, 32)
		p.SetBroker(e.Key, int32(id))
	case e.Act == actShowZone:
		p.showZone()
	case e.Key == zoneID:
		p.emptyZone = false
	case e.Act == actExample:
		p.ShowRunningCluster()
		p.OpenRunning([]view.File{view.ExampleSnapshot()}, true)
	case e.Act == ActOwnCluster:
		p.ShowRunningCluster()
		p.OpenRunning(nil, false)
	default:
		return false
	}
	return true
}

const (
	zoneID     = "running-text"
	zoneFileID = "running-file"

	actShowZone = "show-zone"
	actExample  = "example-snapshot"
)

// DropZone draws the field and the buttons that take the files of a running cluster. The paste dialog loads them, and
// passes them to [Page.OpenRunningCluster].
func (p *Page) DropZone(title string, withExample bool) []any {
	example := Button(".bare#running-example", view.Action{Label: "Open an example snapshot", Act: actExample}, "data-early", "true")
	return p.zone(title, "Show the cluster", When(withExample, example))
}

// ClusterZone is [Page.DropZone] for a dialog that has set [WantsCluster].
func (p *Page) ClusterZone(title string) []any { return p.zone(title, "Use this text", nil) }

func (p *Page) zone(title, submit string, other any) []any {
	return []any{
		El("div.rows.grow", El("h3", El("label", Attrs{"for", zoneID}, title)),
			El("textarea.text.zone", Attrs{
				"id", zoneID, "name", zoneID, "spellcheck", "false", "autocapitalize", "off", "aria-describedby", zoneID + "-note",
				"placeholder", "cluster.json, or the output of kafka-log-dirs.sh, kafka-topics.sh, df, du or ls -l",
			}).On("paste", p.OnPaste)),
		El("div.rows",
			El("div.row", Button("#running-show", view.Action{Label: submit, Act: actShowZone}, "data-early", "true"),
				El("input.vh", Attrs{"type", "file", "id", zoneFileID, "name", FileField, "multiple", "true"}),
				El("label.file", Attrs{"for", zoneFileID}, "Choose files"), other),
			El("div", Attrs{"id", zoneID + "-note"},
				When(p.emptyZone, El("p.err", Attrs{"role", "alert"}, "Paste some text first, or choose a file.")),
				El("p.cap", "Nothing leaves this browser tab."))),
	}
}

func (p *Page) showZone() {
	text := browser.Value(zoneID)
	if p.emptyZone = strings.TrimSpace(text) == ""; p.emptyZone {
		p.Focus(zoneID)
		return
	}
	browser.SetValue(zoneID, "") // the next paste adds to the files
	p.Paste([]view.File{{Data: []byte(text)}})
}
