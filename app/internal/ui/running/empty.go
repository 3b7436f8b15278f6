package running

import (
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// empty draws what stands beside the empty field.
func empty(p *ui.Page) []any {
	notices := p.Store.Notices()
	if p.Store.Running.Forgotten {
		notices = append(notices, view.Noticef(view.Info, "Add your output again. It is never stored, so it is gone after a reload."))
	}
	const example = "#" + store.ExampleCluster
	return []any{
		ui.El("div.headline#sentence", ui.El("p.title", "What is filling my Kafka disks?"),
			ui.El("p.summary", "Run one read-only script on each broker, and drop its output on this page.", " ",
				ui.El("b", "The fullest broker is enough to start."))),
		ui.El("div.notices#notices", ui.Each(notices, ui.Notice)),
		p.Script(),
		ui.El("p.summary.estimate", "Without a script,", " ", ui.Anchor("#"+store.GrowthExample.Link(), "estimate when your disks are full"), " ", //text:yes
			"from brokers, disk size, usage and growth."),
		ui.El("p.also.small", ui.El("a#running-example", ui.Attrs{"href", example, "data-link", example}, "Show an example")),
	}
}
