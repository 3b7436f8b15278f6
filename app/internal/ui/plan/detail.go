package plan

import (
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const detailID = "disk-detail"

func (v *View) detail() any {
	p := v.page
	response := p.Store.Use(view.PlanDetailPanel, p.Store.Plan.Request())
	d := response.Data
	if d == nil {
		return ui.Working()
	}
	question := func(key, label, fallback string) ui.Node {
		return ui.Cell(view.Field{Key: key, Like: ui.If(key != link.WhyTopic, "horizon"), Label: label, Text: p.Store.Text(key), Placeholder: fallback})
	}
	var chart, table, autoscaling any
	if shown, ok := d.Cases[v.selectedCase().ID]; ok {
		if table = ui.Table(&shown.Disks); shown.Chart != nil {
			chart = drawPlot(view.Plot{Title: "The fullest disk over time", Chart: *shown.Chart})
		}
	}
	if d.Autoscaling != nil {
		autoscaling = drawPlot(*d.Autoscaling)
	}
	export := view.Action{Label: view.Count(d.Moves, "Export %s suggested move…", "Export %s suggested moves…"), Act: view.ActExport, Value: view.ExportMoves}
	return ui.El("div.stack", ui.Attrs{"class", ui.If(response.Stale || v.outdated, "outdated-part")},
		ui.When(d.WhyAt != "", ui.El("div#why-expired", ui.El("h3", "Why is an expired message still there?"), ui.El("div.cells",
			question(link.WhyTopic, "Topic", v.plan.Topics[0].Label()), question(link.WhyRecord, "Written at", "0"), question(link.WhyAt, "Looked for at", d.WhyAt)))),
		ui.When(d.Answers != nil, ui.El("ul.finds#answers", ui.Each(d.Answers, ui.Finding))),
		ui.When(d.Load != nil, ui.El("div#disk-load", ui.Each(d.Load, func(w view.Words) ui.Node { return ui.El("p", w) }))),
		chart, table, autoscaling,
		ui.When(d.Moves > 0 && p.Embed == nil, ui.El("p", ui.Button("#export-moves", export))))
}

func drawPlot(plot view.Plot) ui.Node {
	return ui.El("div.sub", ui.El("h2", plot.Title), ui.When(plot.Sentence != nil, ui.El("p", plot.Sentence)),
		ui.El("figure", ui.Chart(plot.Chart)), ui.Legend(plot.Chart.Legend))
}
