package export

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file asks for the files that show the real brokers. They join the plan's cluster.

// replicaCommands show the size and the brokers of each replica at the same time.
//
//text:no
var replicaCommands = []string{
	"kafka-log-dirs.sh --describe --bootstrap-server HOST:9092", "kafka-topics.sh --describe --bootstrap-server HOST:9092",
}

// collectSteps draws how to collect the files, and the field that takes them.
func collectSteps(p *ui.Page, out *view.Balancing) []any {
	scan := func(title string) []any {
		return []any{ui.El("b", title), " ", "This takes about ten seconds, and changes nothing.", " ",
			ui.Anchor("docs/install.html", "Install the CLI"), p.Commands("the scan command", ui.ScanCommand)}
	}
	collect := scan("Scan the cluster.")
	if !view.HasToday(p.Plan) {
		collect = scan("Scan the new, empty cluster.")
	} else if len(p.Plan.Files) > 0 && !view.HasSnapshot(p.Plan.Files) && !out.NeedsRacks {
		collect = []any{ui.El("b", "List the replicas."), " ", "Replace HOST, and run this. It changes nothing.",
			p.Commands("the commands that list the replicas", replicaCommands...)}
	}
	return []any{
		ui.When(addsBrokers(p.Plan), ui.El("li#start-brokers", ui.El("b", "Start the new brokers."), " ", "The commands need their real IDs and log directories.")),
		ui.El("li#export-collect", collect),
		ui.El("li", p.ClusterZone("Add all of the output here."), ui.El("p", ui.Anchor("docs/balance.html#what-the-export-needs", "Other files that work"))),
	}
}

// addsBrokers reports whether a change has more brokers than run today.
func addsBrokers(plan *view.Document) bool {
	change := view.ChangeOf(plan)
	if change == nil {
		return false
	}
	brokers := change.Entry(view.ClusterRow, "brokers")
	today, _ := strconv.Atoi(strings.TrimSpace(brokers.Today))
	tried, _ := strconv.Atoi(strings.TrimSpace(brokers.Try))
	return today > 0 && tried > today
}

// clusterSummary names the files that show the real brokers, or returns nil.
func clusterSummary(p *ui.Page, out *view.Balancing) any {
	var names []string
	for _, f := range p.ClusterFiles() {
		names = append(names, view.FileName(f))
	}
	source := fmt.Sprintf("This is for the cluster of %s. If it has changed, drop newer output here.", strings.Join(names, ", "))
	return ui.When(names != nil, ui.El("p.small#export-cluster", out.Brokers, " ", source))
}
