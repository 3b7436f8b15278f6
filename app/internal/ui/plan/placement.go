package plan

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file has the choice of where the replicas are, and the ways to even disks.

// placementSwitch draws the answer for each placement. It stays while a large plan waits for them, so that it keeps the focus.
func (v *View) placementSwitch() any {
	isPending := v.answer.LacksFixes && v.answer.Placements == nil
	if !isPending {
		v.placements = v.answer.Placements
	}
	if v.placements == nil {
		return nil
	}
	isBalanced := v.page.Text(view.PlacementKey) == view.Balanced
	button := func(p view.Placement) ui.Node {
		return ui.El("button", ui.Attrs{"type", "button", "aria-pressed", ui.Bool(p.Balanced == isBalanced)},
			ui.Attrs{"data-act", view.ActSet, "data-key", view.PlacementKey, "data-value", ui.If(p.Balanced, view.Balanced)},
			p.Label, " ", ui.El("b", cmp.Or(ui.If(isPending, "…"), p.Figure)))
	}
	return ui.El("div.seg-ctl#placement", ui.Attrs{"role", "group", "aria-label", "Replica placement"}, ui.Each(v.placements, button))
}

// ways draws the two ways to even disks for new topics: assigned replicas, and more partitions.
func (v *View) ways() any {
	a, more := v.answer, v.answer.MorePartitions
	isTried := v.isTrying() && v.tried.way != nil
	if isTried {
		more = &view.Way{Action: v.tried.way.Action, Outcome: view.Plain("Select it again to restore your partition counts.")}
	}
	var assign, add any
	if a.Assignment != nil && v.page.Embed == nil && (a.Uneven || more != nil) {
		assign = drawWay("#export-balanced", a.Assignment, "aria-haspopup", "dialog")
	}
	if more != nil {
		add = drawWay("#more-partitions", more, "aria-pressed", ui.Bool(isTried), "aria-disabled", ui.If(!v.canFix(), "true"))
	}
	return ui.When(assign != nil || add != nil, ui.El("div", ui.El("ul.two-ways", assign, add)))
}

func drawWay(selector string, w *view.Way, attributes ...string) ui.Node {
	return ui.El("li.fix", ui.Button(selector, w.Action, attributes...), ui.El("span", w.Outcome))
}
