package running

import (
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

//text:no
var firstCommands = []string{
	"df -h", "kafka-log-dirs.sh --describe --bootstrap-server localhost:9092", "kafka-topics.sh --describe --bootstrap-server localhost:9092",
}

// empty draws what stands beside the empty field.
func empty(p *ui.Page) []any {
	notices := p.Notices()
	if p.Running.Forgotten {
		notices = append(notices, view.Noticef(view.Info, "Paste your output again. It is never stored, so it is gone after a reload."))
	}
	const example = "#" + store.ExampleCluster
	return []any{
		ui.El("div.headline#sentence", ui.El("p.title", "What is filling my Kafka disks?"),
			ui.El("p.summary", "Run these read-only commands on a broker, and paste the output.", ui.El("b", view.Sprintf("%s is enough to start.", view.Code(firstCommands[0]))))),
		ui.El("div.notices#notices", ui.Each(notices, ui.Notice)),
		p.Commands("the commands", firstCommands...),
		ui.El("p.also.small", ui.El("a#running-example", ui.Attrs{"href", example, "data-link", example}, "Show an example"),
			ui.Anchor("docs/scan.html", "TLS, SASL and the CLI")),
	}
}
