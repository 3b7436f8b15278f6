package embed

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file draws the fields that a card's author has chosen, or the default ones of a plan. The scenario stays as it is, and each request carries the reader's edits.

// chosenFields returns the embed's parameter [view.CardFields], or "".
func chosenFields(p *ui.Page) string {
	return link.Decode(p.Embed.Fragment(link.State{})).Get(view.CardFields)
}

// hasDefaultFields reports whether the page is the card of a plan whose author has chosen no fields.
func hasDefaultFields(p *ui.Page) bool {
	return chosenFields(p) == "" && view.IsPlan(p.Store.ViewName()) && !p.Embed.Has(link.PartLog) && !p.Embed.Has(link.PartMetadata)
}

// sameInputs are the keys under which an author can lock one input.
var sameInputs = [][]string{
	{"brokers", link.ClusterBrokers}, {"disk", "storage", link.ClusterSize}, {store.PerTopic, store.PerPartition}, {store.TopicSize, store.PartitionSize},
}

// isDropped reports whether a default field is locked. An author who names a field means it.
func isDropped(p *ui.Page, f view.CardField) bool {
	locksIt := func(keys []string) bool {
		return slices.Contains(keys, f.Key) && slices.ContainsFunc(keys, p.Store.IsLocked)
	}
	return hasDefaultFields(p) && (p.Store.IsLocked(f.Key) || slices.ContainsFunc(sameInputs, locksIt))
}

// PlaysLog reports whether the page is the card of [Card.RenderLog]. With chosen fields, the log is a picture below its headline.
func PlaysLog(p *ui.Page) bool {
	return p.Embed != nil && p.Embed.Has(link.PartCard) && p.Embed.Has(link.PartLog) && chosenFields(p) == ""
}

// Handle takes the edits and the fixes of chosen fields.
func (c *Card) Handle(p *ui.Page, e ui.Event) bool {
	if c.shown == nil || !slices.ContainsFunc(c.shown.Fields, func(f view.CardField) bool { return f.Name == e.Key }) {
		return false
	}
	if e.Act == ui.ActInput || e.Act == view.ActFix {
		c.edits = append(c.edits.Without(e.Key), view.Pair{Key: e.Key, Value: e.Value})
		p.Store.Resume()
	}
	return true
}

// renderChosen draws each field above its fix. isCurrent reports that the picture has the values of the fields.
func (c *Card) renderChosen(p *ui.Page, r view.Request, isCurrent, isInvalid bool) any {
	var fixes []view.Action
	if isCurrent {
		if result := p.Store.Use(view.CardFixesPanel, r); result.Data != nil && !result.Stale {
			fixes = *result.Data
		}
		c.valid = c.edits
	}
	var fields []ui.Node
	for i, f := range slices.DeleteFunc(slices.Clone(c.shown.Fields), func(f view.CardField) bool { return isDropped(p, f) }) {
		id, label, text := "card-field-"+strconv.Itoa(i+1), labelAmong(f, c.shown.Fields), f.Value
		isSuspect := false
		for _, edit := range c.edits.Only(f.Name) {
			text, isSuspect = edit.Value, !slices.Contains(c.valid, edit)
		}
		like := cmp.Or(ui.If(isFactor(f), view.FactorKey), f.Key)
		input := ui.Input(id, f.Name, text, ui.LikeAttribute, like, ui.DiskAttribute, ui.If(f.Key == view.UsedKey, c.diskToday()),
			"aria-invalid", ui.Bool(isInvalid && isSuspect), "title", f.Name)
		fields = append(fields, ui.El("div", ui.Attrs{"data-focus-after", id}, ui.El("label", ui.El("span", label), input), fixButton(f, label, fixes)))
	}
	return ui.El("div.card-fields.chosen-fields", fields, openLink(p, c.shown.Link))
}

// diskToday returns the size that the reader has entered for today's disks, or "".
func (c *Card) diskToday() string {
	for _, f := range c.shown.Fields {
		if f.Key == "disk" && !f.IsChange {
			return c.edits.Get(f.Name)
		}
	}
	return ""
}

// withLabel restates a problem that starts with the setting of a chosen field. Readers see only its label.
func (c *Card) withLabel(problem string) string {
	if c.shown == nil {
		return problem
	}
	name, _, _ := strings.Cut(problem, "=")
	for _, f := range c.shown.Fields {
		if name == f.Name || strings.TrimPrefix(name, TopicOf(f)+":") == f.Key {
			return labelAmong(f, c.shown.Fields) + " " + view.WithoutKey(view.WithoutKey(problem, f.Name), f.Key)
		}
	}
	return problem
}

func isFactor(f view.CardField) bool { return f.Key == store.PerTopic && view.IsFactor(f.Value) }

func fixButton(f view.CardField, label string, fixes []view.Action) any {
	for _, fix := range fixes {
		if fix.Key == f.Name {
			return ui.Button(".card-fix", fix, "aria-label", label+": "+fix.Label)
		}
	}
	return nil
}

// TopicOf returns the topic that a field names, or "".
func TopicOf(f view.CardField) string {
	topic, _, isNamed := strings.Cut(f.Name, ":")
	return ui.If(isNamed && f.Key != view.MetadataRetention, topic)
}

// labelAmong says whether a field is a change. It names its topic, unless several fields are all about that topic.
func labelAmong(f view.CardField, all []view.CardField) string {
	label := Label(f)
	if f.IsChange && f.Key != view.DurationKey && f.Key != view.StartKey && f.Key != view.RestoreKey { // its label says so
		label = fmt.Sprintf("%s after the change", label)
	}
	isOther := func(other view.CardField) bool { return TopicOf(other) != TopicOf(f) }
	if TopicOf(f) == "" || len(all) > 1 && !slices.ContainsFunc(all, isOther) {
		return label
	}
	return fmt.Sprintf("%s (%s)", label, TopicOf(f))
}

// sentEdits returns the edits for the engine. A field shows a large plain number as milliseconds or bytes, which only Kafka's key reads so.
func (c *Card) sentEdits() view.Pairs {
	edits := slices.Clone(c.edits)
	for i, edit := range edits {
		for _, f := range c.shown.Fields {
			if f.Name == edit.Key && store.RawReading(f.Key, edit.Value) != "" {
				edits[i].Key = ui.If(TopicOf(f) != "", TopicOf(f)+":") + f.Key
			}
		}
	}
	return edits
}

var chosenLabels = map[string]string{
	store.PerTopic: "Write throughput", "disk": "Disk size", view.UsedKey: "Fullest disk usage", view.MetadataRetention: "Metadata retention",
	link.MaxUsage: "Usage limit", link.Racks: "Racks", "volumes": "Disks per broker", view.DiskGrowth: "Disk growth",
	view.DurationKey: "Duration of the changed load", view.StartKey: view.StartLabel, view.RestoreKey: view.RestoreLabel,
}

// Label returns the name of a field's setting in words.
func Label(f view.CardField) string {
	if isFactor(f) {
		return "Throughput factor"
	}
	if f.Key == "produce.growth" && strings.ContainsFunc(f.Value, unicode.IsLetter) { // the value names its period
		return "Growth"
	}
	if f.Key == link.BrokerPrice && strings.Contains(f.Value, "/") { // so does a price per hour
		return "Broker price"
	}
	return cmp.Or(chosenLabels[f.Key], shortLabels[f.Key], view.HelpFor(f.Key).Label, f.Key)
}
