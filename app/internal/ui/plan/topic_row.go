package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Settings of a topic's details.
const (
	peak           = store.Peak
	peakHours      = store.PeakHours
	policy         = "cleanup.policy"
	keyCount       = "topic.keys"
	tiering        = "remote.storage.enable"
	localRetention = "local.retention.ms"
)

var labels = map[string]string{
	view.NameKey: "Name", store.PerTopic: "Write throughput", store.PerPartition: "Write throughput per partition",
	"retention.ms": "Retention time", "retention.bytes": "Retention size", "partitions": "Partitions", "replication.factor": "Replication factor",
	store.Messages: "Messages", "record.value": "Message size", "compression.ratio": "Compression",
	peak: "Daily peak", peakHours: "Hours per day", policy: "Cleanup", keyCount: "Keys in the topic", tiering: "Tiered storage", localRetention: "Local retention",
	store.TopicSize: "Measured size", store.PartitionSize: "Measured size", view.MeasuredRetention: "At retention", store.OldestRecord: "Age of the oldest record",
	"brokers": "Brokers", link.Racks: "Racks or zones", view.LogDirs: "Disks per broker", "disk": "Size of each disk",
	view.UsedKey: "Fullest disk usage", view.DiskGrowth: "Disk growth", growthKey: "Growth per month",
	view.PlacementKey: "Placement", view.RemoveBrokerKey: "Brokers to remove", link.Service: "Service",
}

var hints = map[string]string{
	peak: "a rate, or 3x", peakHours: "at that peak", keyCount: "for compaction", localRetention: "for tiered storage",
	store.TopicSize: "with all replicas", store.PartitionSize: "of one replica", view.MeasuredRetention: "when measured", "retention.bytes": "per partition",
}

// shortLabels are above the fields on a phone, which has no room for headings.
var shortLabels = map[string]string{
	store.PerTopic: "Throughput", store.PerPartition: "Per partition", "retention.ms": "Retention", "replication.factor": "Replication", "retention.bytes": "Retention size",
}

const off, on, unknown, fromSeries = "off", "on", "unknown", "series" //text:yes

var (
	policies    = view.Choices("delete", "compact", "compact,delete") //text:no
	switches    = []view.Choice{{Value: "false", Label: off}, {Value: "true", Label: on}}
	messageKeys = []string{store.Messages, "record.value", "compression.ratio"}
)

// lastColumn returns the setting that matters most after the partitions.
func (v *View) lastColumn() string {
	return cmp.Or(ui.If(v.scope() == view.ReservedStorage, "retention.bytes"), "replication.factor")
}

func (v *View) columnKeys(row int) []string {
	return []string{view.NameKey, store.ThroughputKeyOf(v.plan.Topics[row].Settings), "retention.ms", "partitions", v.lastColumn()}
}

// detailKeys are in pairs, of which the first enables the second.
func (v *View) detailKeys(row int) []string {
	return []string{peak, peakHours, policy, keyCount, tiering, localRetention, store.SizeKeyOf(v.plan.Topics[row].Settings), view.MeasuredRetention,
		cmp.Or(ui.If(v.lastColumn() == "retention.bytes", "replication.factor"), "retention.bytes")}
}

// rowKeys returns the settings of a topic that have a field of their own.
func (v *View) rowKeys(row int) []string {
	return slices.Concat(v.columnKeys(row), messageKeys, v.detailKeys(row))
}

// keyWithField returns the setting whose field answers a request for another one.
func (v *View) keyWithField(row int, key string) string {
	switch own := v.plan.Topics[row].Settings; {
	case own.Get(key) != "":
	case key == store.PerTopic || key == store.PerPartition:
		return store.ThroughputKeyOf(own)
	case key == store.TopicSize || key == store.PartitionSize:
		return store.SizeKeyOf(own)
	case key == "record.keys":
		return keyCount
	}
	return key
}

// applied returns the value that a topic has for a setting.
func (v *View) applied(topic view.Row, key string) string {
	return cmp.Or(topic.Settings.Get(key), topic.Today.Get(key), v.defaults(key))
}

// fallback returns what an empty field of a topic stands for.
func (v *View) fallback(key string) string {
	return v.fallbackIn(link.Override(v.partitionsOfFiles, v.plan.Cluster), v.defaults, key)
}

func (v *View) fallbackIn(cluster view.Pairs, defaults func(string) string, key string) string {
	if shared := cluster.Get(key); shared != "" {
		return shared
	}
	switch key {
	case "partitions":
		return cmp.Or(cluster.Get("num.partitions"),
			ui.If(cluster.Get("spread") == "none" || v.scope() != view.BrokerStorage, defaults(key)), automatic)
	case store.Messages:
		return "per second"
	case "compression.ratio":
		return "1:1"
	case peak, store.TopicSize:
		return none
	case "retention.bytes":
		return cmp.Or(ui.If(defaults(key) == "-1", none), defaults(key))
	case "retention.ms", "replication.factor", "record.value", peakHours, policy, tiering:
		return defaults(key)
	}
	return ""
}

// cell returns a field of a topic.
func (v *View) cell(row int, key string) field {
	topic := v.plan.Topics[row]
	f := v.field(row, key, labels[key], v.fallback(key))
	f.Code, f.Hint, f.Spoken = key, hints[key], fmt.Sprintf("%s of %s", f.Label, view.Clip(topic.Label()))
	switch key {
	case view.NameKey:
		f.Placeholder, f.Locked = topic.Label(), f.Locked || topic.Today != nil
	case store.PerTopic:
		f.UnitOf = v.valueAbove(row, key)
		switch rate := v.answer.Topics[topic.Label()].Rate; {
		case f.Look == solving:
		case f.Text == "" && topic.Settings.Get(view.SeriesKey) != "":
			f.Look, f.Placeholder = calculated, fromSeries
		case view.HasCalculatedRate(topic) || f.value() == "" && rate != "":
			f.Look, f.Placeholder = calculated, rate
			f.Problem = ui.If(topic.Settings.Get(key) == "", f.Problem) // otherwise the field for messages has it
		}
	case "retention.ms":
		return f.enabledIf(v.applied(topic, policy) != "compact")
	case policy:
		return f.withChoices(policies)
	case tiering:
		f.Code = ""
		return f.withChoices(switches)
	case peakHours:
		return f.enabledIf(topic.Settings.Get(peak)+v.plan.Cluster.Get(peak) != "")
	case keyCount:
		if topic.Settings.Get("record.keys") == "" {
			f.Problem = cmp.Or(f.Problem, v.problemOf(view.RowField(row, "record.keys")))
		}
		return f.enabledIf(strings.Contains(v.applied(topic, policy), "compact"))
	case localRetention:
		return f.enabledIf(v.applied(topic, tiering) == "true")
	case view.MeasuredRetention:
		return f.enabledIf(view.HasSize(topic.Settings))
	}
	return f
}

func (v *View) cells(row int, keys ...string) (fields []field) {
	for _, key := range keys {
		fields = append(fields, v.cell(row, key))
	}
	return fields
}

func (v *View) details(row int) []field {
	others := v.overrides(row, "Other configs")
	others.Spoken = fmt.Sprintf("%s of %s", others.Label, view.Clip(v.plan.Topics[row].Label()))
	return append(v.cells(row, v.detailKeys(row)...), others)
}

// summary lists the fields that are in use, for a row that does not show them.
func summary(fields []field) string {
	var parts []string
	for _, f := range fields {
		switch _, key := view.ParseField(f.Key); {
		case !f.isUsed():
		case key == "replication.factor" && f.Text == f.Placeholder && f.Note == "": // it is the service's own
			continue
		case key == ui.Overrides:
			parts = append(parts, f.Text)
		case key == store.Messages && store.IsPlainNumber(f.Text):
			parts = append(parts, f.Label+" "+f.Text+"/s") //text:no
		case key == policy && f.value() == "compact":
			parts = append(parts, "Compacted")
		case key == tiering:
			parts = append(parts, f.Label+" "+cmp.Or(ui.If(f.value() == "true", on), off))
		default:
			parts = append(parts, f.Label+" "+f.value()+ui.If(key == "retention.bytes" || key == store.PartitionSize, " "+f.Hint))
		}
		if f.Note != "" && f.Look != solving {
			parts[len(parts)-1] += " (" + f.Note + ")"
		}
	}
	return strings.Join(parts, " · ")
}

// rowFields is what is on screen of a topic.
type rowFields struct {
	Index                      int
	Name, Summary              string
	Result                     view.TopicResult
	Columns, Messages, Details []field // the first column is the name
	Day                        dayNote
	Series                     ui.SeriesLine
	HasLog, CanRemove          bool
}

// row draws a topic. Its details are fields if the user has opened them or one has a problem, and otherwise a summary.
func (v *View) row(row int) ui.Node {
	t, name := &v.table, v.plan.Topics[row].Label()
	d := rowFields{Index: row, Name: name, Result: v.answer.Topics[name],
		Columns: v.cells(row, v.columnKeys(row)...), Day: v.dayNote(row),
		Series: v.seriesLine(view.RowField(row, view.SeriesKey), v.plan.Topics[row].Settings.Get(view.SeriesKey)), HasLog: v.page.Embed == nil}
	if v.hasOnlyColumns(row) {
		return ui.Memo(d, drawRow)
	}
	details, messages := v.details(row), v.cells(row, messageKeys...)
	if v.unfolds(slices.ContainsFunc(details, func(f field) bool { return f.Problem != "" })) {
		t.opened[row] = true
	}
	if t.opened[row] {
		d.Details, d.CanRemove = details, len(v.plan.Topics) > 1
	} else {
		d.Summary = summary(details)
	}
	if slices.ContainsFunc(messages, func(f field) bool { return v.unfolds(f.Problem != "") || f.Text != "" && t.typedLoad == row }) {
		t.inMessages[row] = true
	}
	if t.inMessages[row] || t.opened[row] || len(v.plan.Topics) == 1 && d.Series.Series == nil {
		d.Messages = messages
	} else {
		d.Summary = summary(slices.Concat(messages, details))
	}
	return ui.Memo(d, drawRow)
}

// seriesLine returns the line for the text of a field with a series.
func (v *View) seriesLine(field, text string) ui.SeriesLine {
	return ui.SeriesLine{Series: view.SeriesOf(text), Field: ui.If(!v.page.Store.IsLocked(view.SeriesKey), field),
		IsExempt: text != "" && v.page.Store.Plan.GrowthOf(store.NewRow) != ""}
}

// hasOnlyColumns reports whether none of the other fields of a row can be shown or in use. Most rows of a large plan then
// need not build them.
func (v *View) hasOnlyColumns(row int) bool {
	topic := v.plan.Topics[row]
	if len(v.plan.Topics) == 1 || v.table.opened[row] || v.table.inMessages[row] || v.problems != nil || v.draft.field != "" {
		return false
	}
	if len(topic.Settings.Without(v.columnKeys(row)...)) > 0 || view.HasCalculatedRate(topic) {
		return false
	}
	prefix := view.RowField(row, "")
	return !slices.ContainsFunc(v.page.Store.Plan.Solved, func(p view.Pair) bool { return strings.HasPrefix(p.Key, prefix) })
}

func drawRow(d rowFields) ui.Node {
	name, index := view.Clip(d.Name), ui.Int(d.Index)
	ofPeak := min(len(d.Details), 2) // the note about the peak follows its two fields
	more := view.Action{Label: fmt.Sprintf("More settings of %s", name), Act: actOpenTopic, Value: index}
	return ui.El("div.plan-topic", ui.Attrs{"role", "group", "aria-label", name, "data-topic", d.Name},
		ui.El("div.columns", drawColumns(d),
			ui.El("div.actions", ui.When(d.HasLog, ui.LogLink(d.Index, d.Name)), ui.IconButton("", "⋯", more, "aria-expanded", ui.Bool(d.Details != nil)))),
		d.Series.Draw(), drawMessages(d.Messages), drawProblems(slices.Concat(d.Columns, d.Messages)),
		ui.When(d.Details != nil, drawEntries(d.Details[:ofPeak])), d.Day.draw(), ui.When(d.Details != nil, drawEntries(d.Details[ofPeak:])),
		ui.Text("p.row-note", d.Summary),
		ui.When(d.Result.Rejection != "", ui.El("p.err", ui.Verdict(view.Error, d.Result.Rejection))),
		ui.When(d.CanRemove, ui.El("p", ui.Button(".bare", view.Action{Label: "Remove this topic", Act: actRemoveTopic, Value: index}))))
}

func drawColumns(d rowFields) ui.Node {
	swatch := ui.Swatch(cmp.Or(d.Result.Class, view.OtherTopicsClass))
	return ui.El("div.values", ui.El("div.topic-name", swatch, d.Columns[0].control()),
		ui.Each(d.Columns[1:], func(f field) ui.Node {
			return ui.El("div", ui.Attrs{"data-label", cmp.Or(shortLabels[f.Code], f.Label), "data-column", f.Code}, f.noted())
		}))
}

// drawMessages draws the alternative to the throughput, or nil without fields.
func drawMessages(f []field) any {
	if f == nil {
		return nil
	}
	const size, compression = "× size", "compression"                     //text:yes
	messages := cmp.Or(ui.If(f[0].Text != "", "messages"), "or messages") //text:yes
	part := func(selector, label string, f field) ui.Node {
		return ui.El(selector, ui.Attrs{"data-help", f.Help}, label, f.control())
	}
	return ui.El("div.load", ui.Attrs{"class", ui.If(f[0].Text == "", "unused")},
		part("label", messages, f[0]), part("label", size, f[1]), part("label.short", compression, f[2]))
}
