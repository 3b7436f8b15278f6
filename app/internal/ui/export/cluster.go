package export

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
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
	asksRacks := out.NeedsRacks || isListed(p.Store.Plan.Document) && p.Store.Plan.Document.Today.Get(link.Racks) == ""
	collect := scan("Scan the cluster.")
	if !view.HasToday(p.Store.Plan.Document) {
		collect = scan("Scan the new, empty cluster.")
	} else if isListed(p.Store.Plan.Document) && !out.NeedsRacks && (!asksRacks || p.Store.Text(link.Racks) == ui.NoRacks) {
		collect = []any{ui.El("b", "List the replicas."), " ", "Replace HOST, and run this. It changes nothing.",
			p.Commands("the commands that list the replicas", replicaCommands...)}
	}
	return []any{
		ui.When(addsBrokers(p.Store.Plan.Document), ui.El("li#start-brokers", ui.El("b", "Start the new brokers."), " ", "The commands need their real IDs and log directories.")),
		ui.When(asksRacks, racksStep(p, out)),
		ui.El("li#export-collect", collect),
		ui.El("li", p.ClusterZone("Add all of the output here."), ui.El("p", ui.Anchor("docs/balance.html#what-the-export-needs", "Other files that work"))),
	}
}

// isListed reports whether a plan is about the output of Kafka's tools, and not a scan.
func isListed(plan *view.Document) bool {
	return view.HasToday(plan) && len(plan.Files) > 0 && !view.HasSnapshot(plan.Files)
}

// racksStep asks what decides whether Kafka's tools are enough.
func racksStep(p *ui.Page, out *view.Balancing) ui.Node {
	racks := p.Store.Text(link.Racks)
	assumesNone := out.Figures != nil && racks == ""
	return ui.El("li", ui.Attrs{"data-focus-after", dialogID}, p.AskRacks("has-racks"),
		ui.When(racks != ui.NoRacks, ui.El("p.cap", "A scan reads them.", " ", ui.If(assumesNone, "The figures above assume no racks, and may change."))))
}

// increase returns by how much a change raises a count. It is 0 unless both sides have a number.
func increase(e view.Entry) int {
	today, _ := strconv.Atoi(strings.TrimSpace(e.Today))
	tried, _ := strconv.Atoi(strings.TrimSpace(cmp.Or(e.Try, e.Follows)))
	if today == 0 || tried == 0 {
		return 0
	}
	return tried - today
}

// addsBrokers reports whether a change has more brokers than run today.
func addsBrokers(plan *view.Document) bool {
	change := view.ChangeOf(plan)
	return change != nil && increase(change.Entry(view.ClusterRow, "brokers")) > 0
}

// awaitsNewBrokers reports whether [collectSteps] says all that the moves lack: brokers that have yet to start, and new output.
// A change that may also remove a log directory or a replica needs the export's own warnings.
func awaitsNewBrokers(plan *view.Document, out *view.Balancing) bool {
	if !out.NeedsScan || out.Figures == nil || out.Steps != nil || len(plan.Files) == 0 || !addsBrokers(plan) {
		return false
	}
	change := view.ChangeOf(plan)
	for row := range view.TopicsOf(plan) {
		if increase(change.Entry(row, "replication.factor")) < 0 {
			return false
		}
	}
	return len(plan.Cluster.Only("log.dirs", "volumes")) == 0
}

// clusterSummary names the files that show the real brokers, or returns nil.
func clusterSummary(p *ui.Page, out *view.Balancing) any {
	var names []string
	for _, f := range p.Store.Handover.ClusterFiles() {
		names = append(names, view.FileName(f))
	}
	source := fmt.Sprintf("This is for the cluster of %s. If it has changed, drop newer output here.", strings.Join(slices.Compact(names), ", "))
	return ui.When(names != nil && !awaitsNewBrokers(p.Store.Plan.Document, out), ui.El("p.small#export-cluster", out.Brokers, " ", source))
}
