// Package partition is the Partition view: the disk usage of one partition over time.
package partition

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/tiered"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the Partition view.
type View struct {
	segment  *int64 // the segment that the user selected; nil until one is asked about
	allFiles bool
	player   player
	tiered   tiered.View
}

const actAllFiles = "list"

// embedded draws the view as the parts summary, inputs and details of an embedded page.
func (v *View) embedded(p *ui.Page) ui.Layout {
	answer := p.Store.Use(view.AnswerPanel, p.Store.Partition.Request(link.Baseline))
	a := answer.Data
	timeline := overruled(a)
	if timeline == nil {
		timeline = v.timeline(p, chartTitle(a), true)
	}
	if a == nil {
		return ui.Layout{Top: []any{p.Result(nil, true), timeline}, Form: p.TrialForm()}
	}
	var tried any
	if p.Store.Partition.ValidTry() != "" {
		tried = v.figure(p, v.player.use(p), offers(p, nil, false))
	}
	top, drawn := result(p, answer, a.Figures)
	return ui.Layout{
		Result: top, Form: p.TrialForm(), Top: []any{drawn},
		Rest: []any{
			timeline, tried,
			ui.When(a.Comparison != nil, ui.El("section.block#comparison", ui.El("h2", ui.ExampleTitle("Comparison with the baseline", a.Example)), ui.Table(a.Comparison))),
			v.folds(p, a, nil, nil),
			popovers(p, a.Figures),
		},
	}
}

// overruled draws the disk of a service in place of the partition's chart, if that service deletes by disk usage. Otherwise it returns nil.
func overruled(a *view.Answer) any {
	if a == nil || a.Overruled == nil {
		return nil
	}
	return ui.El("figure#overruled", ui.El("p.cap", "Disk usage of the instance"), ui.Chart(a.Overruled.Instance), ui.El("p.cap", a.Overruled.Note))
}

// simulatedPart draws a part that shows the partition's own simulation. On a service that overrules it, the first such part says so.
func (v *View) simulatedPart(p *ui.Page, name string) any {
	a := p.Store.Use(view.AnswerPanel, p.Store.Partition.Request(link.Baseline)).Data
	switch hasChart := p.Embed.Has(link.PartChart); {
	case a != nil && a.Overruled != nil && name == link.PartChart:
		return overruled(a)
	case a != nil && a.Overruled != nil:
		return ui.When(!hasChart, ui.El("p.cap", a.Overruled.Note))
	case name == link.PartChart:
		return v.timeline(p, "", p.Embed.Has(link.PartSegments))
	case name == link.PartTable:
		return ui.Table(p.Store.Use(view.TablePanel, p.Store.Partition.RangeRequest()).Data)
	case hasChart: // it includes the segments
		return nil
	}
	s := p.Store.Use(view.SegmentsPanel, chartRequest(p)).Data
	if s == nil {
		return ui.Working()
	}
	return []any{ui.El("figure", ui.Chart(s.Chart), ui.Chart(s.Axis)), ui.Legend(s.Chart.Legend), ui.Text("p.cap", s.Note), ui.Text("p.cap", s.Example)}
}

func chartTitle(a *view.Answer) string {
	const title = "Disk usage per partition"
	if a == nil {
		return title
	}
	return ui.ExampleTitle(title, a.Example)
}

// Part draws one part of the view for an embedded page. It returns nil for a part that another one includes.
func (v *View) Part(p *ui.Page, name string) any {
	switch name {
	case link.PartLanes, link.PartMetadata:
		return v.tiered.Part(p, name)
	case link.PartLog:
		const inFrame, inCard = 152, 204 // the heights of the row that fill 320 and 420 pixels
		if p.Embed.Has(link.PartCard) {
			return v.logPart(p, inCard)
		}
		return v.logPart(p, inFrame)
	case link.PartAnswer:
		answer := p.Store.Use(view.AnswerPanel, p.Store.Partition.Request(link.Baseline))
		if answer.Data == nil {
			return p.Result(nil, true)
		}
		figures := answer.Data.Figures[:min(len(answer.Data.Figures), 3)]
		_, drawn := result(p, answer, figures)
		return []any{drawn, popovers(p, figures)}
	case link.PartChart, link.PartSegments, link.PartTable:
		return v.simulatedPart(p, name)
	}
	p.Store.Use(view.AnswerPanel, p.Store.Partition.Request(link.Baseline))                    // it marks the assumed values
	if log := p.Store.Shown(view.LogPanel); log.Data != nil && !p.Embed.Has(link.PartAnswer) { // which has the figures too
		return []any{p.TrialForm(results(p, log)), popovers(p, log.Data.Today)}
	}
	return []any{p.TrialForm(nil), nil}
}

// chartOptions are the options that change the chart.
var chartOptions = append([]string{link.Baseline}, link.ServiceKeys...)

func chartRequest(p *ui.Page) view.Request { return p.Store.Partition.RangeRequest(chartOptions...) }

func (v *View) timeline(p *ui.Page, title string, withSegments bool) ui.Node {
	chart := p.Store.Use(view.ChartPanel, chartRequest(p))
	data := ui.TimelineData{Title: title, Timeline: chart.Data, Stale: chart.Stale}
	data.Cursor = p.Store.Use(view.CursorPanel, p.Store.Partition.CursorRequest(chartOptions...)).Data
	if withSegments {
		data.Segments = p.Store.Use(view.SegmentsPanel, chartRequest(p)).Data
	}
	return p.Timeline.Render(data)
}

func result(p *ui.Page, answer store.Result[view.Answer], figures []view.Figure) (*view.Result, ui.Node) {
	r, stale := p.TopicBrief(answer.Data.Result, link.Baseline)
	r.Figures = figures
	return r, p.Result(r, answer.Stale || stale, comparison(p, answer.Data))
}

func breakdown(p *ui.Page, item string) ui.Node {
	r := p.Store.Partition.Request()
	r.Item = item
	b := p.Store.Use(view.BreakdownPanel, r)
	if b.Data == nil {
		return ui.Working()
	}
	return ui.El("div", ui.Attrs{"class", ui.If(b.Stale, "old")}, ui.When(item != view.PeakBreakdown, ui.El("h2", b.Data.Title)), p.Breakdown(b.Data))
}

// popovers draws the breakdowns that the figures open. The browser opens them, so they work without the program.
func popovers(p *ui.Page, figures []view.Figure) ui.Node {
	var items []string
	for _, f := range figures {
		for _, part := range slices.Concat(f.Value, f.Caption) {
			if part.Breakdown != "" {
				items = append(items, part.Breakdown)
			}
		}
	}
	slices.Sort(items)
	return ui.El("div.popovers", ui.Each(items, func(item string) ui.Node {
		var content any
		if p.Shows(ui.BreakdownID(item)) {
			content = breakdown(p, item)
		}
		return ui.El("div.why", ui.Attrs{"id", ui.BreakdownID(item), "popover", "auto", "role", "dialog", "aria-label", "Breakdown"}, content)
	}))
}

// Handle implements [ui.View].
func (v *View) Handle(p *ui.Page, e ui.Event) bool {
	switch {
	case e.Act == actAllFiles:
		v.allFiles = !v.allFiles
	case e.Act == actAskRecord:
		v.explain(p, oldestSegment)
		p.Focus(link.Record)
	case e.Act == ui.ActInput && e.Key == segmentSelect:
		base, _ := strconv.ParseInt(e.Value, 10, 64)
		v.explain(p, base)
	default:
		return v.handleLog(p, e) || handleSwap(p, e) || v.tiered.Handle(p, e)
	}
	return true
}
