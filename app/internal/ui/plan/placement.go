package plan

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file has the choice of where the replicas are, and the ways to even disks.

// actPicture draws the solved brokers under the placement in Value, and changes no input.
const actPicture = "picture-placement"

// drawn returns the disks and the sum on screen.
func (v *View) drawn() *view.Drawn {
	if v.showsUnbalanced {
		return v.answer.Unbalanced
	}
	return &view.Drawn{Cases: v.answer.Cases, Placement: v.answer.Placement, Breakdown: v.answer.Breakdown}
}

// selectsBalanced reports which side of the switch is pressed.
func (v *View) selectsBalanced() bool {
	if v.answer.Unbalanced != nil {
		return !v.showsUnbalanced
	}
	chosen := v.page.Store.Text(view.PlacementKey)
	return chosen == view.Balanced || chosen == "" && v.answer.LeadsBalanced
}

// keptPlacement returns the field that keeps the switch as it is for another question. Without it, each leads with its own placement.
func (v *View) keptPlacement(question string) view.Pairs {
	// The replicas of a running cluster are somewhere, even while no switch compares that with another placement.
	isPlacedToday := v.change != nil && v.plan.Question == view.Fit && (!v.change.IsTyped() || v.answer.Missing != nil)
	switch chosen := v.page.Store.Text(view.PlacementKey); {
	case question == v.plan.Question:
		return nil
	case question == view.Fit && v.change != nil && v.change.Entry(view.ClusterRow, view.PlacementKey) == view.Entry{Try: view.KafkaPlaces}:
		return view.Pairs{{Key: view.PlacementKey}} // it would be listed as a change
	case chosen != "" || v.placements == nil && !isPlacedToday:
		return nil
	case v.selectsBalanced():
		return view.Pairs{{Key: view.PlacementKey, Value: view.Balanced}}
	case question == view.Fit: // it never balances by itself
		return nil
	}
	return view.Pairs{{Key: view.PlacementKey, Value: view.KafkaPlaces}}
}

// placementSwitch draws the answer for each placement. It stays while the plan waits for them, so that it keeps the focus.
func (v *View) placementSwitch() any {
	isPending := v.answer.LacksFixes && v.answer.Placements == nil
	if !isPending {
		v.placements = v.answer.Placements
	}
	if v.placements == nil {
		return nil
	}
	isBalanced := v.selectsBalanced()
	act, kafka := view.ActSet, ui.If(v.plan.Question != view.Fit, view.KafkaPlaces) // only a solution can lead with another placement
	if v.answer.Unbalanced != nil {
		act = actPicture
	}
	button := func(p view.Placement) ui.Node {
		return ui.El("button", ui.Attrs{"type", "button", "aria-pressed", ui.Bool(p.Balanced == isBalanced)},
			ui.Attrs{"data-act", act, "data-key", view.PlacementKey, "data-value", cmp.Or(ui.If(p.Balanced, view.Balanced), kafka)},
			p.Label, " ", ui.El("b", ui.Icon(p.Level), cmp.Or(ui.If(isPending, "…"), p.Figure)))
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
