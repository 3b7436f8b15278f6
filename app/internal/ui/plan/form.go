package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func (v *View) form() ui.Node {
	p := v.page
	service := view.ServiceOf(p.Options)
	scope := service.Scope
	if p.ViewName() == link.ClusterView {
		scope = view.BrokerStorage
	}
	var inputs []any
	var cluster []field
	if p.ShowsFiles() {
		inputs = v.files()
	} else {
		cluster = slices.Concat(v.serviceFields(service), v.storageFields(scope))
		inputs = []any{
			v.topics(cmp.Or(ui.If(scope == view.ReservedStorage, "retention.bytes"), "replication.factor")),
			ui.El("section#cluster", ui.El("h2", "Cluster"), ui.Memo(cluster, drawEntries),
				ui.When(p.ViewName() == link.ClusterView, ui.El("p.cap", "For unequal brokers, list their disk sizes, such as 2TB, 2TB, 4TB. Further brokers repeat the list."))),
			v.questions(scope),
		}
	}
	reset := view.Action{Label: cmp.Or(ui.If(p.Embed != nil, "Reset to this page's values"), "Reset all"), Act: ui.ActResetAll}
	hasExample := p.CurrentExample() != nil || p.Text(link.Example) != ""
	// The form is never submitted. This action keeps Chromium's slow autofill from scanning it.
	return ui.El("form.plan-inputs#settings", ui.Attrs{"action", "search", "aria-label", "Topics and cluster"}, inputs,
		ui.El("p.cap.origins", cmp.Or(ui.If(hasExample, "Italic values are from the example. Type yours over them."), "Grey values are defaults."), " ", ui.Button(".bare.cap", reset)),
		v.otherSettings(service, scope, cluster))
}

func (v *View) option(key, label, fallback string) field {
	return v.field(key, label, v.page.Text(key), fallback)
}

func (v *View) serviceFields(service view.Service) []field {
	p := v.page
	services := append(view.ServiceChoices(), view.Choice{Value: view.AllServices, Label: "Compare all services"})
	fields := []field{v.choice(link.Service, "Runs on", cmp.Or(ui.If(view.ComparesServices(p.Options), view.AllServices), p.Text(link.Service)), services)}
	if len(service.Plans) > 1 {
		fields = append(fields, v.choice(link.Plan, "Service plan", cmp.Or(p.Text(link.Plan), service.Plan), service.Plans))
	}
	for i := range fields {
		fields[i].Wide, fields[i].Code = true, ""
	}
	return fields
}

// fitsNarrowField is the most characters that a field of half a line shows.
const fitsNarrowField = 9

// storageFields returns the fields for what a customer of the service chooses, and any other that has a value.
func (v *View) storageFields(scope view.StorageScope) (fields []field) {
	p := v.page
	disk := v.field("disk", cmp.Or(ui.If(scope == view.InstanceStorage, "Instance disk"), "Size of each disk"), p.EachDisk(), "")
	if disk.Wide = len(disk.Text) > fitsNarrowField; !disk.Wide && p.EachDisk() != p.Text("disk") && disk.Origin != calculated {
		disk.Code = fmt.Sprintf("%s per broker", view.Clip(p.Text("disk")))
	}
	storage := v.option("storage", "Instance storage", "")
	for _, f := range slices.Concat([]field{
		v.option("brokers", "Brokers", "Not set"), v.option(link.Racks, "Racks or zones", "1"), v.field(view.LogDirs, "Disks per broker", p.DisksPerBroker(), "1"), disk,
	}, v.goalFields()) {
		if p.Text(f.Key) != "" || scope == view.BrokerStorage || scope == view.InstanceStorage && f.Key == "disk" {
			fields = append(fields, f)
		}
	}
	if scope == view.ReservedStorage || view.ComparesServices(p.Options) {
		fields = append([]field{storage}, fields...)
	}
	return fields
}

func (v *View) goalFields() []field {
	const nothing = "nothing" //text:yes
	losses := []view.Choice{{Value: "none", Label: nothing}, {Value: "broker", Label: "a broker"}, {Value: "rack", Label: "a rack"}}
	return []field{v.choice(link.Survive, "Survive losing", cmp.Or(v.page.Text(link.Survive), "none"), losses), v.option(link.MaxUsage, "Maximum usage", "80%")}
}

// questions draws the choice of what to solve for.
func (v *View) questions(scope view.StorageScope) any {
	current := v.page.Question()
	if view.ComparesServices(v.page.Options) || scope == view.NoStorage && current == store.Fit {
		return nil
	}
	choices := []view.Choice{{Value: "disk", Label: "Disk size"}, {Value: "brokers", Label: "Brokers"}, {Value: "retention", Label: "Retention"},
		{Value: "throughput", Label: "Throughput"}, {Value: store.Fit, Label: "Does it fit?"}}
	if scope == view.ReservedStorage || current == "retention.bytes" { // a reservation does not depend on the time
		choices[2] = view.Choice{Value: "retention.bytes", Label: "Retention size"}
	}
	if scope != view.BrokerStorage {
		choices[0].Label = "Storage"
		choices = slices.DeleteFunc(choices, func(c view.Choice) bool {
			return c.Value != current && (c.Value == "brokers" || c.Value == "throughput" && scope != view.InstanceStorage)
		})
	}
	const title = "Solve for"
	return ui.El("section#solve", ui.El("h2", title), ui.Switch(".fill", title, actQuestion, "", choices, current))
}

var (
	placements = []view.Choice{{Value: "kafka", Label: "As Kafka"}, {Value: "balanced", Label: "Balanced by a reassignment"}}
	strategies = []view.Choice{
		{Label: "Fewest replicas, as Kafka"}, {Value: "least-bytes", Label: "Least data"}, {Value: "least-load", Label: "Least throughput"},
	}
)

// otherSettings draws the fold with everything that has no field above it.
func (v *View) otherSettings(service view.Service, scope view.StorageScope, above []field) ui.Node {
	p := v.page
	var fields []field
	for _, o := range service.Options {
		if o.Key == "volumes" || p.ShowsFiles() || slices.ContainsFunc(above, func(f field) bool { return f.Key == o.Key }) {
			continue
		}
		f := v.option(o.Key, o.Label, o.Placeholder)
		if len(o.Choices) > 0 {
			f.Text, f.Choices = cmp.Or(f.Text, f.Placeholder), o.Choices
		}
		fields = append(fields, f)
	}
	fields = append(fields, v.option("produce.growth", "Growth per 30 d", "0%"), v.option("horizon", "Time to plan", ""), v.option(link.DiskPrice, "Price per GiB-month", ""))
	if scope == view.BrokerStorage {
		fields = append(fields, v.placementFields()...)
	}
	shown, opens := []string{"brokers", "disk"}, p.Text(link.ClusterSteps) != ""
	var entered []string
	for _, f := range fields {
		if p.Text(f.Key) != "" {
			entered = append(entered, f.Label+": "+view.Clip(p.Text(f.Key)))
		}
		shown, opens = append(shown, f.Key), opens || f.Problem != "" || v.table.shown[f.Key]
	}
	if len(v.rows) > 1 { // the fold then has only what applies to all topics
		shown = append(shown, view.TopicSettings()...)
	} else if !p.ShowsFiles() {
		shown = append(shown, v.rows[0].Keys()...)
	}
	p.OpenWhen(ui.OtherSettingsID, opens)
	return p.OtherSettings(shown, cmp.Or(strings.Join(entered, ", "), "Growth, price, placement, scheduled changes"), func() any {
		return []any{ui.Memo(fields, drawEntries), ui.When(scope == view.BrokerStorage, v.steps())}
	})
}

func (v *View) placementFields() []field {
	p := v.page
	fields := []field{
		v.choice("placement", "Replica placement", cmp.Or(p.Text("placement"), "kafka"), placements),
		v.choice(link.ClusterPolicy, "Log directory strategy", p.Text(link.ClusterPolicy), strategies),
	}
	if p.ViewName() == link.ClusterView {
		fields = append(fields, v.option(link.ClusterFiles, "Open file limit", link.ClusterOption(nil, link.ClusterFiles)),
			v.option(link.ClusterMaps, "Memory map limit", link.ClusterOption(nil, link.ClusterMaps)), v.option(link.ClusterSeed, "Placement seed", ""))
	}
	for i := range fields {
		fields[i].Wide, fields[i].Code = fields[i].Choices != nil, ""
	}
	return fields
}

const actRemoveFile = "remove-file"

// files draws the files that stand in place of the table, because it cannot hold their brokers or their placement.
func (v *View) files() []any {
	var items []ui.Node
	for i, f := range v.page.Files {
		remove := view.Action{Label: "Remove", Act: actRemoveFile, Value: ui.Int(i)}
		items = append(items, ui.El("li", view.Clip(f.Name), " ", ui.Button(".bare", remove, "aria-label", fmt.Sprintf("Remove %s", view.Clip(f.Name)))))
	}
	fields := []field{v.option(link.ClusterSize, "Size of each disk", "From the files"), v.option(link.ClusterFeed, "Total throughput", "From the files")}
	fields[0].Code, fields[1].Code = "", ""
	return []any{
		ui.El("section#topics", ui.El("h2", "Files"), ui.El("ul.lines#cluster-files", items),
			ui.El("p.cap", "The files define the topics and brokers, and are not part of the link. A table has equal brokers, and places the replicas anew."),
			ui.El("p.adders", ui.Button("#files-to-table", view.Action{Label: "Edit as a table", Act: view.ActFilesToScenario}), pasteButton())),
		ui.El("section#cluster", ui.El("h2", "Cluster"), ui.Memo(append(fields, v.goalFields()...), drawEntries)), nil,
	}
}

func (v *View) handleCluster(e ui.Event) bool {
	p := v.page
	switch index, _ := strconv.Atoi(e.Value); {
	case e.Act == actRemoveFile && index < len(p.Files):
		p.SetFiles(p.State, slices.Delete(slices.Clone(p.Files), index, index+1))
	case e.Act == view.ActRunOn:
		p.RunOn(e.Key, e.Value)
	case e.Act != ui.ActInput:
		return false
	case e.Key == link.Service:
		p.RunOn(e.Value, "")
	case e.Key == link.Plan:
		p.RunOn(p.Text(link.Service), e.Value)
	case e.Key == link.ClusterPolicy:
		v.setOnCluster("", e.Key, e.Value)
	default:
		return false
	}
	return true
}

// setOnCluster sets an option that only the simulation of given disks follows, and selects that question.
func (v *View) setOnCluster(gesture, key, value string) {
	v.shownCase = ""
	v.page.SetFields(gesture, slices.Concat(v.solution(), v.page.AskingCluster(), view.Pairs{{Key: key, Value: value}})...)
}
