package ui

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Actions of lists. Key is the list's option, and Value is the row to remove.
const (
	ActAdd     = "add"
	ActRemove  = "remove"
	actUseText = "use-text"
)

var columnLabels = map[string]string{
	link.NameColumn: "Topic", link.OverridesColumn: "Config overrides",
	"partitions": "Partitions", "replication.factor": "Replication factor", "skew": "Skew",
	"produce": "Throughput per partition", "topic.produce": "Write throughput",
	"retention.ms": "Retention time", "retention.bytes": "Retention size",
}

//text:no
var columnExamples = map[string]string{link.OverridesColumn: "key=value …", "skew": "even, zipf 1.2"}

// maxTopicRows is the number of topics that have fields. The others are edited as text.
const maxTopicRows = 20

// ElementID returns the ID of the element for an option or a field name.
func ElementID(name string) string { return strings.ReplaceAll(name, ".", "-") }

// Topics returns the topics of a list.
func (p *Page) Topics(list *link.TopicList) []link.Topic {
	return list.Parse(link.ClusterOption(p.Options, list.Key))
}

// TopicEditor draws a topic list as rows of fields, and as text. problems are the engine's.
func (p *Page) TopicEditor(list *link.TopicList, problems []view.Problem) Node {
	topics, id := p.Topics(list), ElementID(list.Key)
	var rows []Node
	for i, topic := range topics[:min(len(topics), maxTopicRows)] {
		var cells []Node
		for k, column := range list.AllColumns() {
			f := view.Field{Key: link.FieldName(list.Key, i, k), Label: columnLabels[column], Text: topic.Cell(column), Placeholder: columnExamples[column]}
			f.Problem = cmp.Or(store.CheckTopic(list, column, f.Text), ProblemOf(problems, f.Key))
			cells = append(cells, Cell(f))
		}
		rows = append(rows, ListRow(list.Key, i, view.Clip(topic[link.NameColumn]), cells))
	}
	hidden, size := len(topics)-len(rows), len(p.Options.Get(list.Key))
	return El("div.editor", Attrs{"id", id},
		El("div", rows),
		When(hidden > 0, El("p.cap", view.Count(hidden, "%s more topic is in the text below.", "%s more topics are in the text below."))),
		When(size > link.MaxSize/2 && len(p.Link()) > link.MaxSize,
			Notice(view.Noticef(view.Warning, "With these topics, the link is too long to share. The limit is %s bytes.", view.Number(link.MaxSize)))),
		El("p.row", Button("#"+id+"-add", view.Action{Label: "Add a topic", Act: ActAdd, Key: list.Key})),
		p.Disclosure(id+"-text", "Edit as text, or paste topics", func() any {
			return El("div.legend",
				El("p.cap", Attrs{"id", id + "-help"}, view.Sprintf("One topic per line, such as %s. You can also paste the output of %s or a manifest.",
					view.Code("orders 12 retention.ms=3d"), view.Code("kafka-topics.sh --describe"))), //text:no
				// data-draft keeps an edit until the list itself changes.
				El("textarea.text.mono", Attrs{"id", id + "-lines", "data-draft", "[" + list.Lines(topics) + "]", "rows", "6", "spellcheck", "false",
					"autocapitalize", "off", "aria-label", "Topics as text", "aria-describedby", id + "-help"}),
				El("p.row", Button("", view.Action{Label: "Use these topics", Act: actUseText, Key: list.Key})))
		}),
	)
}

// MoreTopics draws the scenario's further topics as a section of a view. It also has the topics that a link
// lists for this view only.
func (p *Page) MoreTopics(intro string, own *link.TopicList) Node {
	return El("section.block#other-topics", El("h2", "More topics"), El("p.cap", intro), p.TopicEditor(link.MoreList, nil),
		When(p.Options.Get(own.Key) != "", El("div.sub", El("h3", "Topics of this view only"), p.TopicEditor(own, nil))))
}

// mainTopicField selects the main topic. Its value is a row of link.MoreList.
const mainTopicField = "main-topic"

// mainTopicChoice returns the choice and the name of the topic that the form describes, or nil if there is only one.
func (p *Page) mainTopicChoice() any {
	const maxChoices = 2000
	topics := p.Topics(link.MoreList)
	if len(topics) == 0 || p.Embed != nil {
		return nil
	}
	choices := []view.Choice{{Label: view.Clip(link.MainTopicName(p.Pairs()))}}
	for i, t := range topics[:min(len(topics), maxChoices)] {
		choices = append(choices, view.Choice{Value: Int(i), Label: view.Clip(t[link.NameColumn])})
	}
	slices.SortStableFunc(choices, func(a, b view.Choice) int { return cmp.Compare(a.Label, b.Label) })
	name := p.Field("topic.name")
	name.Mark, name.Changed = "", false
	return El("fieldset", El("legend", view.Count(len(topics)+1, "%s topic", "%s topics")),
		El("div.cells.single", Cell(view.Field{Key: mainTopicField, Label: "Selected topic", Choices: choices})), Field(name),
		El("p", Button(".bare.cap#remove-topic", view.Action{Label: "Remove this topic", Act: ActRemove, Key: mainTopicField})))
}

// ListRow draws a row of a list: its fields, and a button that removes it.
func ListRow(list string, index int, name string, cells []Node) Node {
	return El("div.cells.list-row", Attrs{"role", "group", "aria-label", name}, cells[0],
		Button(".bare.remove", view.Action{Label: "Remove", Act: ActRemove, Key: list, Value: Int(index)}, "aria-label", fmt.Sprintf("Remove %s", name)),
		cells[1:])
}

// ProblemOf returns the text of the first problem of a field, or "".
func ProblemOf(problems []view.Problem, field string) string {
	if i := slices.IndexFunc(problems, func(p view.Problem) bool { return p.Field == field }); i >= 0 {
		return problems[i].Text
	}
	return ""
}

// ListField is the inverse of [link.FieldName] for one list.
func ListField(list, name string) (row, column int, ok bool) {
	rest, ok := strings.CutPrefix(name, list+".")
	_, err := fmt.Sscanf(rest, "%d.%d", &row, &column)
	return row, column, ok && err == nil
}

func (p *Page) handleTopics(e Event) bool {
	if row, err := strconv.Atoi(e.Value); e.Act == ActInput && e.Key == mainTopicField {
		if err == nil {
			p.Replace(p.WithMainTopic(row))
		}
		return true
	}
	if e.Act == ActRemove && e.Key == mainTopicField {
		p.Replace(p.WithoutMainTopic())
		return true
	}
	list := link.ListOf(e.Key)
	if list == nil {
		return false
	}
	topics, id := p.Topics(list), ElementID(list.Key)
	switch e.Act {
	case ActInput:
		if row, column, ok := ListField(list.Key, e.Key); ok && row < len(topics) {
			topics[row].SetCell(list.AllColumns()[column], e.Value)
			p.Set(list.Key, list.Format(topics))
		}
		return true
	case ActAdd:
		p.Focus(ElementID(link.FieldName(list.Key, len(topics), 0)))
		topics = append(topics, newTopic(list, topics))
		if list == link.MoreList && p.ViewName() == link.TieredView {
			list.Set(topics[len(topics)-1], "remote.storage.enable", "true")
		}
	case ActRemove:
		if row, _ := strconv.Atoi(e.Value); row < len(topics) {
			topics = slices.Delete(topics, row, row+1)
		}
		p.Focus(id + "-add")
	case view.ActShareTopics:
		state := p.ShareTopics(list)
		if own, _ := link.SplitSettings(p.Pairs()); len(own) == 0 { // the user entered no main topic
			state = state.WithoutMainTopic()
		}
		p.Replace(state)
		return true
	case actUseText:
		text := browser.Value(id + "-lines")
		var ok bool
		if topics, ok = list.ParseLines(text); !ok {
			p.Paste([]view.File{{Data: []byte(text)}}, list)
			return true
		}
	default:
		return false
	}
	p.Apply(view.Pair{Key: list.Key, Value: list.Format(topics)})
	return true
}

// newTopic returns a topic with an unused name.
func newTopic(list *link.TopicList, topics []link.Topic) link.Topic {
	topic := link.Topic{}
	if list == link.MoreList || list == link.ClusterList { // their topics inherit none of these
		topic = link.Topic{"partitions": "6", "replication.factor": "3", "topic.produce": "1MiB/s"}
	}
	for n := len(topics) + 2; ; n++ {
		topic[link.NameColumn] = "topic-" + Int(n)
		if !slices.ContainsFunc(topics, func(t link.Topic) bool { return t[link.NameColumn] == topic[link.NameColumn] }) {
			return topic
		}
	}
}
