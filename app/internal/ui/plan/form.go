package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func (v *View) form() ui.Node {
	p := v.page
	reset := view.Action{Label: "Reset to this page's values", Act: ui.ActResetAll}
	var first, second, others ui.Node
	if v.change != nil {
		first, second, others = v.changeCluster(), v.changeTopics(), v.changeSettings()
	} else {
		first, second, others = v.topics(), ui.El("section#cluster", ui.El("h2", "Cluster"), drawEntries(v.clusterFields())), v.otherSettings()
	}
	var steps any // the answer is about them, so they come first
	if v.hasSteps() {
		steps = v.steps()
	}
	var embedded any // an embed may show only the form
	if p.Embed != nil {
		embedded = []any{v.questions(), ui.El("p.origins", ui.Button(".bare.cap", reset))}
	}
	// The form is never submitted. This action keeps Chromium's slow autofill from scanning it.
	return ui.El("form.plan-inputs#settings", ui.Attrs{"action", "search"}, v.dimmed("Topics and cluster"),
		v.documentBar(), v.kindSwitch("kind"), steps, first, second, embedded, others)
}

// option returns a field of the cluster.
func (v *View) option(key, label, fallback string) field {
	if key == "brokers" || key == view.BrokerSize {
		fallback = cmp.Or(v.answer.Assumed(key), fallback)
	}
	f := v.field(view.ClusterRow, key, label, fallback)
	f.Code = key
	return f
}

// scope returns the kind of storage that the plan sizes.
func (v *View) scope() view.StorageScope {
	if v.plan.View() == link.ClusterView {
		return view.BrokerStorage
	}
	return v.service.Scope
}

func (v *View) clusterFields() []field {
	services := append(view.ServiceChoices(v.page.Store.Text(link.Service), nil), view.Choice{Value: view.AllServices, Label: "Compare all services"})
	fields := v.serviceFields(services)
	if v.autoscales() {
		maximum := v.option(view.MaxDiskKey, view.MaxDiskLabel, notSet)
		maximum.Hint, maximum.Wide = "if autoscaling is on", true
		fields = slices.Insert(fields, 1, maximum)
	}
	for _, o := range v.service.Options {
		if o.Key == view.BrokerSize {
			f := v.option(o.Key, o.Label, "") // the assumed size depends on the load, so every size can be chosen
			f.Placeholder = cmp.Or(ui.If(f.Placeholder == "", "Not set"), view.AssumedLabel(f.Placeholder))
			f.Wide = true
			fields = append(fields, f.withChoices(brokerSizes))
		}
	}
	fields = append(fields, v.storageFields()...)
	for i := range fields {
		fields[i].Code = ""
	}
	return append(fields, v.growthField())
}

func (v *View) serviceFields(services []view.Choice) []field {
	if v.answer.IsOfStrimzi { // the choice Strimzi adds its rules
		services[0].Label = "Strimzi (limits ignored)"
	}
	fields := []field{v.option(link.Service, "Runs on", "").withChoices(services)}
	if len(v.service.Plans) > 1 {
		fields = append(fields, v.option(link.Plan, "Service plan", v.service.Plan).withChoices(v.service.Plans))
	}
	for i := range fields {
		fields[i].Wide = true
	}
	return fields
}

var placements = []view.Choice{{Value: view.KafkaPlaces, Label: "By Kafka"}, {Value: view.Balanced, Label: "Balanced"}}

var brokerSizes = []view.Choice{
	{Value: "small", Label: "t3.small"}, {Value: "large", Label: "large or xlarge"}, {Value: "2xlarge", Label: "2xlarge"}, {Value: "4xlarge", Label: "4xlarge or larger"},
}

// storageFields returns the fields for what a customer of the service chooses, and any other that has a value.
func (v *View) storageFields() (fields []field) {
	scope := v.scope()
	if scope == view.ReservedStorage || v.page.Store.Text(link.Service) == view.AllServices {
		fields = append(fields, v.option("storage", "Instance storage", notSet))
	}
	disk := v.option("disk", cmp.Or(ui.If(scope == view.InstanceStorage, view.InstanceDiskLabel), labels["disk"]), notSet)
	disk.Help = ui.If(scope == view.BrokerStorage, "For unequal brokers, list their disk sizes, such as 2TB, 2TB, 4TB.")
	if total := view.ScaledSize(disk.value(), v.plan.DisksPerBroker(), 1); total != disk.value() {
		disk.Hint = fmt.Sprintf("%s per broker", view.Clip(total))
	}
	racks := cmp.Or(ui.If(v.answer.Racks > 1, ui.Int(v.answer.Racks)), ui.If(v.service.Zoned, automatic), none)
	for _, f := range []field{
		v.option("brokers", labels["brokers"], notSet), v.option(link.Racks, labels[link.Racks], racks),
		v.option(view.LogDirs, labels[view.LogDirs], "1"), disk,
		v.survive(), v.maxUsage(),
	} {
		if f.Text != "" || scope == view.BrokerStorage || scope == view.InstanceStorage && f.Key == "disk" {
			fields = append(fields, f)
		}
	}
	return fields
}

func (v *View) survive() field {
	const nothing = "nothing" //text:yes
	losses := []view.Choice{{Value: "none", Label: nothing}, {Value: "broker", Label: "a broker"}, {Value: "rack", Label: "a rack"}}
	if v.page.Store.Plan.HasOneBroker() && v.page.Store.Text(link.Survive) == "" {
		losses = losses[:1]
	}
	return v.option(link.Survive, "Survive losing", "none").withChoices(losses)
}

func (v *View) horizon() field {
	return v.option("horizon", "Forecast for", cmp.Or(ui.If(v.grows, "1y"), "auto"))
}

// prices returns the fields for the monthly prices of the disks and of a broker.
func (v *View) prices() []field {
	disk, broker := v.option(link.DiskPrice, "Price per GiB-month", none), v.option(link.BrokerPrice, "Broker price", none)
	disk.Hint, broker.Hint = "such as 0.08 USD", "per month, without its disks"
	if v.scope() != view.BrokerStorage && broker.Text == "" {
		return []field{disk}
	}
	return []field{disk, broker}
}

// maxUsage returns the field for the usage limit. It names a service's threshold that overrides the default.
func (v *View) maxUsage() field {
	const usual = 80
	f := v.option(link.MaxUsage, "Maximum usage", fmt.Sprintf("%d%%", usual))
	if threshold := v.service.Threshold; 0 < threshold && threshold < usual && v.plan.Question != view.Fit {
		f.Placeholder, f.Hint = fmt.Sprintf("%d%%", threshold), fmt.Sprintf("at most %d%% on this service", threshold)
	}
	return f
}

// optionDefault returns what the empty field of a service's option stands for. The answer may assume another value than the default.
func (v *View) optionDefault(o view.Field) string {
	if assumed := v.answer.Assumed(o.Key); assumed != "" {
		return view.AssumedLabel(assumed)
	}
	return o.Placeholder
}

// otherFields returns the fields of the fold "All other settings".
func (v *View) otherFields() (fields []field) {
	for _, o := range v.service.Options {
		if slices.Contains([]string{"volumes", "storage", "brokers", "disk", link.Plan, view.BrokerSize, view.MaxDiskKey}, o.Key) {
			continue
		}
		f := v.option(o.Key, o.Label, v.optionDefault(o))
		if len(o.Choices) > 0 {
			f = f.withChoices(o.Choices)
		}
		fields = append(fields, f)
	}
	setting := func(key, label string) field { return v.option(key, label, v.defaults(key)) }
	fields = slices.Concat(fields, []field{v.horizon()}, v.prices(), []field{
		setting("remote.price", "Remote price"),
		setting("segment.bytes", "Segment size"), setting("segment.ms", "Segment roll time"), setting("skew", "Partition skew"),
	})
	if v.scope() == view.BrokerStorage {
		fields = append(fields, v.option("placement", "Placement", cmp.Or(ui.If(v.plan.Question == view.Fit, view.KafkaPlaces), automatic)).withChoices(placements))
	}
	return append(fields, setting("kafka.version", "Kafka version"))
}

// withSpacedCurrency returns a text such as 0.08EUR as 0.08 EUR.
func withSpacedCurrency(text string) string {
	const codeLength = 3
	amount := strings.TrimRightFunc(text, unicode.IsUpper)
	if _, err := strconv.ParseFloat(amount, 64); err != nil || len(text)-len(amount) != codeLength {
		return text
	}
	return amount + " " + text[len(amount):]
}

// otherSettings draws the fold with everything that has no field above it. Closed, it lists what is entered.
func (v *View) otherSettings() ui.Node {
	p := v.page
	fields, overrides := v.otherFields(), v.overrides(view.ClusterRow, "Overrides")
	opens := false
	var entered []string
	for _, f := range append(slices.Clip(fields), overrides) {
		if opens = opens || f.Problem != ""; f.Text != "" {
			entered = append(entered, f.Label+": "+withSpacedCurrency(f.Text))
		}
	}
	v.unfoldOthers(opens)
	hint := cmp.Or(ui.If(p.IsOpen(ui.OtherSettingsID), "For the cluster, and for all topics"), strings.Join(entered, ", "), "Forecast period, price, segments")
	return p.Fold(ui.OtherSettingsID, "All other settings", hint, func() any {
		return []any{drawEntries(fields), ui.When(v.scope() == view.BrokerStorage && !v.hasSteps(), v.steps()), drawEntries([]field{overrides}),
			ui.El("p.cap", "A topic's own value takes precedence.", " ", ui.AllKeysLink())}
	})
}
