package plan

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

const printedID = "printed-topics"

// drawPrinted must be a [ui.Memo]. go-app would reuse a plain element for another one, with the table that it does not know of.
func drawPrinted(id string) ui.Node { return ui.El("div#" + id) }

// BeforePrint fills in the table of all topics, which replaces the form's rows on paper. Drawing it in each render would
// delay every key in a large plan.
func (v *View) BeforePrint() {
	if v.page == nil || !v.page.Store.ShowsPlan() {
		return
	}
	v.follow(v.page)
	var table strings.Builder
	line := func(tag string, cells []string) {
		table.WriteString("<tr>")
		for _, text := range cells {
			table.WriteString("<" + tag + ">" + html.EscapeString(view.EscapeBidi(text)) + "</" + tag + ">")
		}
	}
	printed := v.printedTopics
	if v.change != nil {
		printed = v.printedChanges
	}
	head, rows := printed()
	table.WriteString("<table><thead>")
	line("th", append(head, "Details"))
	table.WriteString("<tbody>")
	for _, cells := range rows {
		line("td", cells)
	}
	browser.SetHTML(printedID, table.String()+"</table>")
}

func (v *View) printedTopics() (head []string, rows [][]string) {
	for row := range v.plan.Topics {
		var cells []string
		for _, f := range v.cells(row, v.columnKeys(row)...) {
			cells = append(cells, f.value()+ui.If(f.Code == store.PerPartition, " per partition"))
		}
		rows = append(rows, append(cells, summary(slices.Concat(v.cells(row, messageKeys...), v.details(row)))))
	}
	return headings(v.lastColumn()), rows
}

func (v *View) printedChanges() (head []string, rows [][]string) {
	add := func(name string, rate, retention pair, details ...string) {
		rows = append(rows, []string{name, rate.Today.value(), rate.Try.value(), retention.Today.value(), retention.Try.value(), strings.Join(details, ", ")})
	}
	all := v.allTopicsPairs()
	all[0].Try.Placeholder, all[1].Today.Placeholder = "", ""
	add("All topics", all[0], all[1], changesIn(slices.Concat(v.durationPairs(view.ClusterRow), v.restorePairs(view.ClusterRow), all[2:]))...)
	for row, topic := range view.TopicsOf(v.plan) {
		add(topic.Label(), v.ratePair(row), v.topicPair(row, "retention.ms"), append([]string{v.facts(row)}, changesIn(slices.Concat(v.durationPairs(row), v.restorePairs(row), v.detailPairs(row, false)))...)...)
	}
	for _, was := range v.removedRows() {
		add(v.topicsToday[was].Label(), pair{}, pair{}, isRemoved)
	}
	return []string{labels[view.NameKey], "Throughput today", "Try", "Retention today", "Try"}, rows
}

// printedSettings lists what is set under "All other settings", which is not printed.
func (v *View) printedSettings() any {
	if v.change != nil {
		pairs := v.foldedPairs()
		return ui.El("p", fmt.Sprintf("Other settings: %s", strings.Join(slices.Concat(changesIn(pairs), v.foldedFacts(pairs, v.goalFields())), ", ")))
	}
	printed := v.clusterFields()
	others := slices.DeleteFunc(slices.Clone(v.plan.Cluster), func(p view.Pair) bool { return hasField(printed, p.Key) })
	return ui.When(len(others) > 0, ui.El("p", fmt.Sprintf("Other settings: %s", store.OverridesText(others))))
}
