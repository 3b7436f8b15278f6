package start

import (
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

const runningTitle = "Will my running cluster fill its disks?"

// running draws the question about a running cluster.
func running(p *ui.Page) ui.Node {
	return ui.El("section.card", ui.Attrs{"id", runningID, "aria-labelledby", "h-running"},
		ui.El("div.rows", ui.El("h2.ask#h-running", runningTitle),
			ui.El("p", "See which disk fills up first, why, and how to free space. You do not need to know the throughput.")),
		ui.El("div.rows", ui.El("h3", "1. Save a snapshot"),
			p.Commands("the scan command", ui.ScanCommand),
			ui.El("p.small", "It contains sizes, offsets and configs, but no records."),
			ui.El("p.small.links", ui.Anchor("docs/install.html", "Install the CLI"), " · ",
				ui.Button(".bare#running-tools", view.Action{Label: "Use Kafka's own tools instead", Act: ui.ActOwnCluster}, "data-early", "true"))),
		p.DropZone("2. Drop it here, or paste tool output", true))
}
