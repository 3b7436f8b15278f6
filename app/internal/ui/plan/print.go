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

// BeforePrint fills in the table of all topics, which replaces the form's rows on paper. Drawing it in each render would
// delay every key in a large plan.
func (v *View) BeforePrint() {
	if v.page == nil || !v.page.ShowsPlan() {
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
	table.WriteString("<table><thead>")
	line("th", append(headings(v.lastColumn()), "Details"))
	table.WriteString("<tbody>")
	for row := range v.plan.Topics {
		var cells []string
		for _, f := range v.cells(row, v.columnKeys(row)...) {
			cells = append(cells, f.value()+ui.If(f.Code == store.PerPartition, " per partition"))
		}
		line("td", append(cells, summary(slices.Concat(v.cells(row, messageKeys...), v.details(row)))))
	}
	browser.SetHTML(printedID, table.String()+"</table>")
}

// printedSettings lists what is set under "All other settings", which is not printed.
func (v *View) printedSettings() any {
	printed := slices.Concat(v.clusterFields(), v.todayFields())
	others := slices.DeleteFunc(slices.Clone(v.plan.Cluster), func(p view.Pair) bool { return hasField(printed, p.Key) })
	return ui.When(len(others) > 0, ui.El("p", fmt.Sprintf("Other settings: %s", store.OverridesText(others))))
}
