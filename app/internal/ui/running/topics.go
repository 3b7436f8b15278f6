package running

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// The columns of figures.
const (
	sizeColumn = iota
	expectedColumn
	retentionColumn
	oldestColumn
	throughputColumn
)

var topicColumns = [...]string{"Size", "Expected", "Retention", "Oldest record", "Write throughput"}

// optionalColumns says which columns have content in some row. Those with a field for every topic are always shown.
type optionalColumns struct{ Size, Expected, Oldest, History bool }

func columnsOf(topics []view.RunningTopicRow) (has optionalColumns) {
	for _, t := range topics {
		has.Size = has.Size || t.Size != view.NoFigure
		has.Expected = has.Expected || t.Expected != view.NoFigure || t.NeedsKeys
		has.Oldest = has.Oldest || t.Oldest != view.NoFigure
		has.History = has.History || len(t.History) > 1
	}
	return has
}

// topicRow is a topic with its fields.
type topicRow struct {
	view.RunningTopicRow
	Has                                        optionalColumns
	RetentionField, ThroughputField, KeysField editable
	Log                                        string // the fragment that opens it
}

const topicsID, topicsTitle = "running-topics", "Largest topics"

// topics draws the table of topics. It starts open, because changes are tried there.
func (v *View) topics(s *state) any {
	if s.page.OpenWhen(topicsID, s.AllTopics > 0); s.AllTopics == 0 {
		return nil
	}
	return s.page.Fold(topicsID, topicsTitle, s.Question.String(), func() any { return v.topicTable(s) })
}

func (v *View) topicTable(s *state) []any {
	has := columnsOf(s.Topics)
	head := func(column int) ui.Node { return ui.El("th.n", ui.Attrs{"scope", "col"}, topicColumns[column]) }
	heads := []any{ui.El("th", ui.Attrs{"scope", "col"}, "Topic"), ui.When(has.Size, head(sizeColumn)), ui.When(has.Expected, head(expectedColumn)),
		head(retentionColumn), ui.When(has.Oldest, head(oldestColumn)), head(throughputColumn), ui.When(has.History, ui.El("th", ui.Attrs{"scope", "col"}, "History"))}
	rows := ui.Each(s.Topics, func(t view.RunningTopicRow) ui.Node {
		row := topicRow{RunningTopicRow: t, Has: has, RetentionField: s.editable(t.Retention, fmt.Sprintf("Retention time of %s", t.Name)),
			ThroughputField: s.editable(t.Throughput, fmt.Sprintf("Write throughput of %s", t.Name))}
		row.Log = "#" + s.page.Store.Running.ScannedAddress(t.Rank)
		if t.NeedsKeys {
			row.KeysField = s.editable(view.Editable{Key: t.Name + ":topic.keys", Text: "Distinct keys"}, fmt.Sprintf("Distinct keys of %s", t.Name))
		}
		return ui.Memo(row, drawTopic)
	})
	more := ui.Button(".bare#more-topics", view.Action{Label: view.Count(s.MoreTopics, "%s more topic", "%s more topics"), Act: actMoreTopics})
	return []any{
		ui.El("div.row.heading",
			ui.El("p.cap", "Select a topic to see its log. Edit a retention or a throughput to see its effect.", " ", s.TopicsNote),
			ui.When(s.AllTopics > firstTopics, ui.Input(filterField, filterField, v.filter, "aria-label", "Filter by name", "placeholder", "Filter by name"))),
		ui.El("table.data.topics", ui.Attrs{"aria-label", topicsTitle}, ui.El("thead", ui.El("tr", heads)), ui.El("tbody", rows),
			ui.El("tfoot", ui.When(s.MoreTopics > 0, sumRow(more, s.Rest, has)), sumRow(s.Total.Name, s.Total, has))),
		ui.When(len(s.Topics) == 0, ui.El("p.small", ui.Attrs{"role", "status"}, "No topic has this in its name.")),
	}
}

// figure returns the cell of a column. On a narrow screen, it shows the column's heading.
func figure(column int, content ...any) ui.Node {
	return ui.El("td.n", ui.Attrs{"data-label", topicColumns[column]}, content)
}

func drawTopic(t topicRow) ui.Node {
	return ui.El("tr",
		ui.El("th", ui.Attrs{"scope", "row"}, ui.Swatch(t.Class),
			ui.El("a", ui.Attrs{"href", t.Log, "data-link", t.Log, "data-topic", t.Name}, t.Name), ui.El("span.cap", t.Layout)),
		ui.When(t.Has.Size, figure(sizeColumn, ui.El("span", ui.Attrs{"class", ui.If(t.Excess != "", "alarm")}, t.Size), ui.Text("span.cap", t.Excess))),
		ui.When(t.Has.Expected, figure(expectedColumn, t.Expected, ui.When(t.NeedsKeys, ui.El("span.keys", t.KeysField.draw())))),
		figure(retentionColumn, t.RetentionField.draw()),
		ui.When(t.Has.Oldest, figure(oldestColumn, t.Oldest)),
		figure(throughputColumn, t.ThroughputField.draw(), ui.Text("span.cap", ui.If(t.Throughput.Measured == "", t.Source))),
		ui.When(t.Has.History, ui.El("td", sparkline(t.History, t.HistorySpan)...)))
}

func sumRow(name any, sum view.RunningTopicRow, has optionalColumns) ui.Node {
	return ui.El("tr", ui.El("th", ui.Attrs{"scope", "row"}, name), ui.When(has.Size, figure(sizeColumn, sum.Size)),
		ui.When(has.Expected, ui.El("td")), ui.El("td"), ui.When(has.Oldest, ui.El("td")),
		figure(throughputColumn, sum.Throughput.Text), ui.When(has.History, ui.El("td")))
}

// sparkline draws a throughput from 0 to its highest value.
func sparkline(rates []int64, span view.Millis) []any {
	if len(rates) < 2 {
		return nil
	}
	points, highest := "", float64(max(slices.Max(rates), 1))
	for i, rate := range rates {
		points += ui.Pixels(112*float64(i)/float64(len(rates)-1)) + "," + ui.Pixels(23-20*float64(rate)/highest) + " "
	}
	return []any{
		ui.Shape("svg.spark", ui.Attrs{"aria-hidden", "true"}, ui.Shape("line.grid", ui.Attrs{"x2", "112", "y1", "23.5", "y2", "23.5"}),
			ui.Shape("polyline", ui.Attrs{"points", points})),
		ui.El("span.cap", fmt.Sprintf("last %s", view.Span(span))),
	}
}
