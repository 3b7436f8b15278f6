package running

import (
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// connection is the part of a command that reaches the brokers.
const connection = " --bootstrap-server HOST:9092 --command-config client.properties" //text:no

// tools are the commands whose output replaces a snapshot, the most useful first.
var tools = []struct{ name, adds, command string }{
	{"Replica sizes", "Adds the usage of each log directory.", "kafka-log-dirs.sh --describe" + connection},
	{"Topics", "Adds partitions and replicas.", "kafka-topics.sh --describe" + connection},
	{"Topic configs", "Adds retention and segment sizes.", "kafka-configs.sh --describe --all --entity-type topics" + connection},
	{"Disk usage", "Run it on a broker. Adds how full its disk is, and with what.", "df -B1 LOG_DIR; du -sk LOG_DIR/*"},
	{"File listing and volume size", "Run it on each broker. Adds the throughput, the capacity and stray files.", listing},
}

const listing = "ls -lR --full-time LOG_DIR; df -B1 LOG_DIR" //text:no

// empty draws the view without files.
func empty(p *ui.Page) []any {
	return []any{
		ui.El("div.headline#sentence", ui.El("p.title", view.Sprintf("%s", view.Strong("Will my running cluster fill its disks?"))),
			ui.El("p.summary", "Collect the data in one of two ways. All commands are read-only.")),
		sources(p, true),
	}
}

// sources draws the commands that collect the data, and the field that takes their output.
func sources(p *ui.Page, withExample bool) ui.Node {
	var commands []ui.Node
	for _, tool := range tools {
		commands = append(commands, ui.El("li", ui.El("p.small", tool.name, ui.El("span.cap", tool.adds)), p.Commands(tool.name, tool.command)))
	}
	return ui.El("div.cols.sources",
		ui.El("div.stack",
			ui.El("section.block", ui.El("div.row.split", ui.El("h2", "With the Partsize CLI"), ui.El("p.small.links", ui.Anchor("docs/install.html", "Install the CLI"))),
				p.Commands("the scan command", ui.ScanCommand),
				ui.El("p.small", view.Sprintf("Use the %s that works with %s. The scan needs the Describe and DescribeConfigs permissions. "+
					"The snapshot contains no records and no credentials.", view.Code("client.properties"), view.Code("kafka-topics.sh")))),
			ui.El("section.block", ui.El("h2", "Without installing anything"), ui.El("ul.collect", commands),
				ui.El("p.small", view.Sprintf("Any of these works alone. Replace the words in capitals. Without TLS or SASL, omit %s and its file.", view.Code("--command-config"))))),
		ui.El("div.card#running", p.DropZone("Drop files here, or paste output", withExample)))
}
