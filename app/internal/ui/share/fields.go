package share

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/embed"
	"github.com/partsize/partsize/app/internal/view"
)

const (
	fieldChoice = "share-field:" // starts the name of each checkbox
	mostFields  = 3
	// openGroups is the number of groups of fields that are not folded, and mostGroups the number of all.
	openGroups, mostGroups = 3, 50
)

// fieldChoices lets the author tick the inputs of the interactive card, with one row for each topic.
func (d *Dialog) fieldChoices(c *view.Card) any {
	if c == nil || len(c.Offered) == 0 {
		return nil
	}
	var topics []string
	byTopic := map[string][]view.CardField{}
	for _, f := range c.Offered {
		topic := embed.TopicOf(f)
		if byTopic[topic] == nil && len(topics) < mostGroups {
			topics = append(topics, topic)
		}
		byTopic[topic] = append(byTopic[topic], f)
	}
	box := func(f view.CardField) ui.Node { return d.fieldBox(f, choiceLabel(f, c.Offered)) }
	group := func(topic string) ui.Node {
		name := cmp.Or(ui.If(topic != "", fmt.Sprintf("Topic %s", topic)), ui.If(len(topics) > 1, "Cluster"), "Settings")
		return ui.El("fieldset.picks", ui.El("legend", name), ui.Each(byTopic[topic], box))
	}
	open := min(len(topics), openGroups)
	return ui.El("div#share-fields", ui.El("h4", "Fields that readers can change"), ui.Each(topics[:open], group),
		ui.When(len(topics) > open, ui.El("details#share-more-fields", ui.El("summary", "Other topics"), ui.Each(topics[open:], group))),
		ui.El("p.cap", "Select up to three. Everything else is then fixed."))
}

// choiceLabel tells a setting for all topics apart from a topic's own.
func choiceLabel(f view.CardField, all []view.CardField) string {
	label := embed.Label(f)
	overrides := func(other view.CardField) bool { return embed.TopicOf(other) != "" && embed.Label(other) == label }
	if embed.TopicOf(f) == "" && slices.ContainsFunc(all, overrides) {
		return fmt.Sprintf("%s (default)", label)
	}
	return label
}

func (d *Dialog) fieldBox(f view.CardField, label string) ui.Node {
	isTicked := slices.Contains(d.fields, f.Name)
	box := ui.El("input", ui.Attrs{"type", "checkbox", "name", fieldChoice + f.Name, "checked", ui.Bool(isTicked),
		"disabled", ui.If(!isTicked && len(d.fields) == mostFields, "true")})
	return ui.El("label", box, ui.El("span", label))
}

func (d *Dialog) toggleField(name string) {
	if i := slices.Index(d.fields, name); i >= 0 {
		d.fields = slices.Delete(d.fields, i, i+1)
	} else if len(d.fields) < mostFields {
		d.fields = append(d.fields, name)
	}
}
