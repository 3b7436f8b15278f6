package tiered

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// outageEditor edits the outages of remote storage, with fields and with handles on the chart.
type outageEditor struct {
	page *ui.Page
	drag *outageDrag
}

type outageDrag struct {
	part   string // "from", "to" or "move"
	x      float64
	outage store.Outage // when the drag started
}

// Element IDs, which are also the names of the fields and actions.
const (
	outageFrom   = "outage-from"
	outageTo     = "outage-to"
	outageWhich  = "outage-which"
	outageAdd    = "outage-add"
	outageRemove = "outage-remove"
)

func (o *outageEditor) fields(p *ui.Page) ui.Node {
	all, selected := p.Store.Partition.Outages()
	add := view.Action{Label: "Add an outage", Act: outageAdd}
	if len(all) == 0 {
		return ui.El("div.outage-box", ui.El("div.row.outage-row", ui.Button("#"+outageAdd, add)))
	}
	var choices []view.Choice
	for i, outage := range all {
		choices = append(choices, view.Choice{Value: ui.Int(i), Label: fmt.Sprintf("Outage %d, from %s", i+1, view.Span(outage.From))})
	}
	from, to, problem := p.Store.Partition.OutageTexts(all[selected])
	input := func(id, label, text string) []any {
		return []any{ui.El("label", ui.Attrs{"for", id}, label),
			ui.Input(id, id, text, "size", "8", ui.LikeAttribute, "horizon", "aria-invalid", ui.Bool(problem != ""), "aria-describedby", ui.If(problem != "", "outage-err"))}
	}
	return ui.El("div.outage-box",
		ui.El("div.row.outage-row",
			ui.When(len(all) > 1, ui.Select(outageWhich, outageWhich, choices, ui.Int(selected), "aria-label", "Outage")),
			input(outageFrom, "Outage starts at", from), input(outageTo, "Outage ends at", to),
			ui.Button(".bare#"+outageRemove, view.Action{Label: "Remove the outage", Act: outageRemove}), ui.Button(".bare#"+outageAdd, add)),
		ui.Text("p.notice.bad#outage-err", problem))
}

func (o *outageEditor) handle(p *ui.Page, e ui.Event) bool {
	all, selected := p.Store.Partition.Outages()
	switch {
	case e.Act == outageAdd:
		p.Store.EndGesture()
		p.Store.Partition.AddOutage()
		p.Focus(outageFrom)
	case len(all) == 0:
		return false
	case e.Act == outageRemove:
		p.Store.EndGesture()
		p.Store.Partition.SetOutage(store.Outage{From: all[selected].From, To: all[selected].From})
		p.Focus(outageAdd)
	case e.Act == ui.ActInput && e.Key == outageWhich:
		i, _ := strconv.Atoi(e.Value)
		p.Store.Partition.SelectOutage(i)
	case e.Key != outageFrom && e.Key != outageTo:
		return false
	case e.Act == ui.ActInput:
		from, to, _ := p.Store.Partition.OutageTexts(all[selected])
		if e.Key == outageFrom {
			p.Store.Partition.TypeOutage(e.Value, to)
		} else {
			p.Store.Partition.TypeOutage(from, e.Value)
		}
	default:
		if share := map[string]float64{"ArrowUp": 0.01, "ArrowDown": -0.01}[e.DOM.Get("key").String()]; share != 0 {
			e.DOM.PreventDefault()
			p.Store.Partition.SetOutage(p.Store.Partition.Shifted(all[selected], strings.TrimPrefix(e.Key, "outage-"), share))
		}
	}
	return true
}

// handles draws a grip for each outage, and the two edges of the selected one.
func (o *outageEditor) handles(p *ui.Page, lanes *view.Lanes) ui.Node {
	o.page = p
	all, selected := p.Store.Partition.Outages()
	w := lanes.Window
	var shapes []ui.Node
	for i, outage := range all {
		if outage.From > w.To || outage.To < w.From {
			continue
		}
		from, to := w.X(outage.From), w.X(outage.To)
		grip := ui.Attrs{"x", ui.Percent(from), "width", ui.Percent(max(to-from, 0.3)), "y", "2", "height", "16"}
		shapes = append(shapes, ui.Shape("rect.grip", grip, ui.Attrs{"class", ui.If(i == selected, "chosen")}),
			ui.Shape("rect.grip-hit", grip, ui.Attrs{"data-i", ui.Int(i), "data-part", "move"}))
		for k, part := range []string{"from", "to"} {
			if x := ui.Percent([]float64{from, to}[k]); i == selected {
				edge := ui.Attrs{"x1", x, "x2", x, "y1", "20", "y2", ui.Pixels(lanes.Detail.Height - 8)}
				shapes = append(shapes, ui.Shape("line.edge", edge), ui.Shape("line.edge-hit", edge, ui.Attrs{"data-i", ui.Int(i), "data-part", part}))
			}
		}
	}
	return ui.El("div.bands", ui.Shape("svg", ui.Attrs{"height", ui.Pixels(lanes.Detail.Height + lanes.Segments.Chart.Height), "aria-hidden", "true"}, shapes)).
		On("pointerdown", o.onDown).On("pointermove", o.onMove).On("pointerup", o.onUp).On("pointercancel", o.onUp)
}

func (o *outageEditor) onDown(ctx app.Context, e app.Event) {
	all, _ := o.page.Store.Partition.Outages()
	i, err := strconv.Atoi(browser.Attribute(e.Get("target"), "data-i"))
	if err != nil || i >= len(all) {
		return
	}
	e.PreventDefault()
	browser.CapturePointer(ctx.JSSrc(), e)
	o.page.Store.Partition.SelectOutage(i)
	o.page.Store.EndGesture()
	o.drag = &outageDrag{browser.Attribute(e.Get("target"), "data-part"), browser.PointIn(ctx.JSSrc(), e).X, all[i]}
}

func (o *outageEditor) onMove(ctx app.Context, e app.Event) {
	if o.drag == nil || !browser.Pressed(e) {
		ctx.PreventUpdate()
		return
	}
	o.page.Store.Partition.SetOutage(o.page.Store.Partition.Shifted(o.drag.outage, o.drag.part, browser.PointIn(ctx.JSSrc(), e).X-o.drag.x))
}

func (o *outageEditor) onUp(app.Context, app.Event) { o.drag = nil }
