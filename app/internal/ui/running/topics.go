package running

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// topicColumns are the headings after that of the name.
var topicColumns = []string{"Size", "Expected", "Retention", "Oldest record", "Write throughput"}

// topicRow is a topic with its fields.
type topicRow struct {
	view.RunningTopicRow
	RetentionField, ThroughputField, KeysField editable
	Log                                        string // the fragment that opens it
}

const topicsID, topicsTitle = "running-topics", "Largest topics"

// topics draws the table of topics, unless it is folded.
func (v *View) topics(s *state) any {
	if s.AllTopics == 0 || v.foldsTopics {
		return nil
	}
	return ui.El("section.block#"+topicsID, ui.Attrs{"aria-label", topicsTitle}, v.topicTable(s))
}

func (v *View) foldedTopics(s *state) any {
	if s.AllTopics == 0 || !v.foldsTopics {
		return nil
	}
	hint := fmt.Sprintf("%s with %s", view.Count(s.AllTopics, "%s topic", "%s topics"), s.Total.Size)
	return s.page.Fold(topicsID, topicsTitle, hint, func() any { return v.topicTable(s) })
}

func (v *View) topicTable(s *state) []any {
	heads := []any{ui.El("th", ui.Attrs{"scope", "col"}, "Topic")}
	for _, label := range topicColumns {
		heads = append(heads, ui.El("th.n", ui.Attrs{"scope", "col"}, label))
	}
	heads = append(heads, ui.El("th", ui.Attrs{"scope", "col"}, "History"))
	rows := ui.Each(s.Topics, func(t view.RunningTopicRow) ui.Node {
		row := topicRow{RunningTopicRow: t, RetentionField: s.editable(t.Retention, fmt.Sprintf("Retention time of %s", t.Name)),
			ThroughputField: s.editable(t.Throughput, fmt.Sprintf("Write throughput of %s", t.Name))}
		row.Log = "#" + s.page.ScannedAddress(t.Rank)
		if t.NeedsKeys {
			row.KeysField = s.editable(view.Editable{Key: t.Name + ":topic.keys", Text: "Distinct keys"}, fmt.Sprintf("Distinct keys of %s", t.Name))
		}
		return ui.Memo(row, drawTopic)
	})
	more := ui.Button(".bare#more-topics", view.Action{Label: view.Count(s.MoreTopics, "%s more topic", "%s more topics"), Act: actMoreTopics})
	return []any{
		ui.El("div.row.heading", ui.When(!v.foldsTopics, ui.El("h2", topicsTitle)),
			ui.El("p.cap", "Select a topic to see its log. Type over a retention or a throughput to see its effect.", " ", s.TopicsNote),
			ui.When(s.AllTopics > firstTopics, ui.Input(filterField, filterField, v.filter, "aria-label", "Filter by name", "placeholder", "Filter by name"))),
		ui.El("table.data.topics", ui.Attrs{"aria-label", topicsTitle}, ui.El("thead", ui.El("tr", heads)), ui.El("tbody", rows),
			ui.El("tfoot", ui.When(s.MoreTopics > 0, sumRow(more, s.Rest)), sumRow(s.Total.Name, s.Total))),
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
		figure(0, ui.El("span", ui.Attrs{"class", ui.If(t.Excess != "", "alarm")}, t.Size), ui.Text("span.cap", t.Excess)),
		figure(1, t.Expected, ui.When(t.NeedsKeys, ui.El("span.keys", t.KeysField.draw()))), figure(2, t.RetentionField.draw()), figure(3, t.Oldest),
		figure(4, t.ThroughputField.draw(), ui.Text("span.cap", ui.If(t.Throughput.Measured == "", t.Source))),
		ui.El("td", sparkline(t.History, t.HistorySpan)...))
}

func sumRow(name any, sum view.RunningTopicRow) ui.Node {
	return ui.El("tr", ui.El("th", ui.Attrs{"scope", "row"}, name), figure(0, sum.Size), ui.El("td", ui.Attrs{"colspan", "3"}),
		figure(4, sum.Throughput.Text), ui.El("td"))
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
