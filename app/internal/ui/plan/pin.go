package plan

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

const actPin = "pin-answer"

func (v *View) canPin() bool { return !v.outdated && !v.answer.Incomplete }

func (v *View) togglePin() {
	if v.page.Store.Plan.Pin != nil {
		v.page.Store.Plan.Unpin()
	} else if v.canPin() {
		v.page.Store.Plan.PinAnswer(v.answer)
	}
	v.page.Focus(actPin)
}

func (v *View) pinButton() any {
	return ui.When(v.page.Store.Plan.Pin == nil && v.page.Embed == nil && !v.answer.Incomplete && v.change == nil,
		ui.Button(".bare#"+actPin, view.Action{Label: "Pin to compare", Act: actPin}, "aria-disabled", ui.If(!v.canPin(), "true")))
}

// pinned draws the pinned headline, and how its plan differs from the current one.
func (v *View) pinned() any {
	if v.page.Store.Plan.Pin == nil || v.change != nil {
		return nil
	}
	if v.page.Store.Plan.Pin.Plan == v.plan && !v.outdated && v.inPin != v.answer { // its slower cases may have arrived since
		v.inPin = v.answer
		v.page.Store.Plan.PinAnswer(v.answer)
	}
	return ui.El("div.pinned-answer#pinned-answer", ui.El("b", "Pinned"),
		ui.El("div", ui.El("p", v.page.Store.Plan.Pin.Headline), ui.El("p", v.comparison(v.page.Store.Plan.Pin.Plan))),
		ui.Button(".bare#"+actPin, view.Action{Label: "Unpin", Act: actPin}))
}

// pinnedCase draws the pinned figure of a case, or nil.
func (v *View) pinnedCase(id string) any {
	if pin := v.page.Store.Plan.Pin; pin != nil && v.change == nil && pin.Figures[id] != "" {
		return ui.El("small.pinned-case", fmt.Sprintf("Pinned: %s", pin.Figures[id]))
	}
	return nil
}

// comparison names the first values in which the plan differs from the pinned one.
func (v *View) comparison(pinned *view.Document) view.Words {
	rows := view.MatchRows(pinned.Topics, v.plan.Topics)
	for i := 0; i < len(rows) && len(rows) == len(pinned.Topics); i++ { // a topic may have been renamed
		rows[i] = i
	}
	d := v.differencesOf(pinned, v.plan, rows)
	d.addValue("Question", questionLabels[pinned.Question], questionLabels[v.plan.Question])
	if pinned.Baseline != nil {
		d.add("The pinned plan changes a running cluster.")
	}
	if d.count == 0 {
		return view.Plain("Change a value, or open another plan, to compare the answers.")
	}
	return d.words()
}
