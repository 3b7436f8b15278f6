package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

var labels = map[string]string{
	view.NameKey: "Name", store.PerTopic: "Write throughput", store.PerPartition: "Write throughput per partition",
	"retention.ms": "Retention time", "retention.bytes": "Retention size", "partitions": "Partitions", "replication.factor": "Replication factor",
	store.Messages: "Messages/s", "record.value": "Message size", "compression.ratio": "Compression",
	store.TopicSize: "Measured size with all replicas", store.PartitionSize: "Measured size of one replica", view.MeasuredRetention: "Measured at retention",
	"segment.ms": "Segment roll time", "segment.bytes": "Segment size", store.Policy: "Cleanup or tiering", "skew": "Partition skew",
	store.OldestRecord: "Age of oldest record", "record.keys": "Keys per partition", "local.retention.ms": "Local retention", store.Overrides: "Config overrides",
}

// shortLabels are above the fields on a phone, which has no room for headings.
var shortLabels = map[string]string{
	store.PerTopic: "Throughput", store.PerPartition: "Per partition", "retention.ms": "Retention", "replication.factor": "Replication", "retention.bytes": "Size limit",
}

var policies = view.Choices("delete", "compact", "compact,delete", store.Tiered) //text:no

// fieldOf returns the name of the field that holds a key of a topic.
func (v *View) fieldOf(r store.TopicRow, key string) string {
	switch {
	case key == store.PerTopic || key == store.PerPartition:
		key = r.ThroughputKey()
	case !slices.Contains(r.Keys(), key) && (r.Index > 0 || link.IsTopicSetting(key)):
		key = store.Overrides
	}
	return view.TopicField(r.Index, key)
}

// cell returns a field of a topic.
func (v *View) cell(r store.TopicRow, key string) field {
	name, text, fallback := view.TopicField(r.Index, key), r.Text(key), ""
	switch key {
	case "retention.ms", "retention.bytes", "partitions", "replication.factor", "record.value", "compression.ratio", "segment.ms", "segment.bytes", "skew":
		fallback = r.Default(key)
	case store.Overrides:
		if fallback = "key=value"; v.table.draft.Key == name { //text:no
			text = v.table.draft.Value
		}
	}
	f := v.field(name, labels[key], text, fallback)
	f.Spoken = fmt.Sprintf("%s of %s", f.Label, view.Clip(r.Name))
	f.Problem = cmp.Or(store.TopicProblem(key, text), f.Problem)
	switch {
	case key == view.NameKey:
		f.Origin, f.Text = "", text
	case key == "compression.ratio" && f.Placeholder == "1":
		f.Placeholder = "1:1"
	case key == store.Policy:
		f.Text, f.Choices, f.Code = text, policies, ""
	case key == store.Overrides:
		f.Wide, f.Code = true, ""
		for _, p := range r.Settings.Without(r.Keys()...) {
			f.Problem = cmp.Or(f.Problem, v.problemOf(view.TopicField(r.Index, p.Key)))
		}
	case key == store.PerTopic && text == "" && f.Origin == "" && view.HasVolume(r.Settings):
		f.Origin, f.Placeholder = calculated, v.answer.Topics[r.Name].Rate
	case key == "retention.ms" && text == "" && r.Text(store.Policy) == "compact":
		f.Placeholder = "Unused"
	}
	if r.Has(key) || text != "" && key != store.Policy || f.Problem != "" || f.Origin == calculated {
		v.table.shown[name] = true
	}
	return f
}

// rowFields are the fields of a topic that are on screen.
type rowFields struct {
	Result                             view.TopicResult
	Columns, Messages, Measured, Extra []field // the first column is the name
}

// row draws a topic. Beyond the columns, it has the fields that are in use, or all if the user has opened it.
func (v *View) row(r store.TopicRow, lastColumn string) ui.Node {
	opened := v.table.opened[r.Index]
	cells := func(keys ...string) (fields []field) {
		for _, key := range keys {
			fields = append(fields, v.cell(r, key))
		}
		return fields
	}
	isShown := func(f field) bool { return opened || v.table.shown[f.Key] }
	d := rowFields{Result: v.answer.Topics[r.Name], Columns: cells(view.NameKey, r.ThroughputKey(), "retention.ms", "partitions", lastColumn)}
	if fields := cells(r.SizeKey(), view.MeasuredRetention); slices.ContainsFunc(fields, isShown) {
		d.Measured = fields
	}
	if fields := cells(store.Messages, "record.value", "compression.ratio"); slices.ContainsFunc(fields, isShown) || len(v.rows) == 1 && d.Measured == nil {
		d.Messages = fields
	}
	policy := append([]string{store.Policy}, r.PolicyKeys()...)
	for _, key := range slices.Concat(policy, []string{"retention.bytes", "replication.factor", "segment.ms", "segment.bytes", "skew", store.OldestRecord, store.Overrides}) {
		isNeeded := len(policy) > 1 && slices.Contains(policy, key)
		if f := v.cell(r, key); key != lastColumn && (isShown(f) || isNeeded) {
			d.Extra = append(d.Extra, f)
		}
	}

	name, index := cmp.Or(view.Clip(r.Name), "Topic without a name"), ui.Int(r.Index)
	var log any
	if v.page.Embed == nil {
		log = v.page.LogLink(r.Name)
	}
	more := view.Action{Label: fmt.Sprintf("More settings of %s", name), Act: actOpenTopic, Value: index}
	return ui.El("div.plan-topic", ui.Attrs{"role", "group", "aria-label", name, "data-topic", r.Name},
		ui.El("div.columns", ui.Memo(d, drawColumns), ui.El("div.actions", log, ui.IconButton("", "⋯", more, "aria-expanded", ui.Bool(opened)))),
		ui.Memo(d, drawLines),
		ui.When(opened && len(v.rows) > 1, ui.El("p", ui.Button(".bare", view.Action{Label: "Remove this topic", Act: actRemoveTopic, Value: index}))))
}

func drawColumns(d rowFields) ui.Node {
	return ui.El("div.values", ui.El("div.topic-name", ui.Swatch(cmp.Or(d.Result.Class, "t5")), d.Columns[0].control()),
		ui.Each(d.Columns[1:], func(f field) ui.Node {
			return ui.El("div", ui.Attrs{"data-label", cmp.Or(shortLabels[f.Code], f.Label), "data-column", f.Code}, f.control())
		}))
}

// drawLines draws what is below the columns of a topic.
func drawLines(d rowFields) ui.Node {
	var messages, measured, extra any
	if f := d.Messages; f != nil {
		const unit, compression = "messages/s", "compression" //text:yes
		messages = loadLine(f[0], unit, ui.El("label", "×", f[1].control()), ui.El("label.short", compression, f[2].control()))
	}
	if f := d.Measured; f != nil {
		scope := cmp.Or(ui.If(f[0].Code == store.PartitionSize, "stored per replica,"), "stored with all replicas,")
		measured = loadLine(f[0], scope, ui.El("label.short", "at retention", f[1].control()))
	}
	if d.Extra != nil {
		extra = drawEntries(d.Extra)
	}
	return ui.El("div", messages, measured, drawProblems(slices.Concat(d.Columns, d.Messages, d.Measured)), extra,
		ui.When(d.Result.Rejection != "", ui.El("p.err", ui.Verdict(view.Error, d.Result.Rejection))))
}

// loadLine draws an alternative to the throughput.
func loadLine(amount field, unit string, rest ...ui.Node) ui.Node {
	used := amount.Text+amount.Placeholder != ""
	word := cmp.Or(ui.If(used, "from"), "or") //text:yes
	return ui.El("div.load", ui.Attrs{"class", ui.If(!used, "unused")}, ui.El("label", word, amount.control(), unit), rest)
}
