package plan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const actPin = "pin-answer"

func (v *View) canPin() bool { return !v.outdated && !v.answer.Incomplete }

func (v *View) togglePin() {
	if v.page.Pin != nil {
		v.page.Unpin()
	} else if v.canPin() {
		v.page.PinAnswer(v.answer)
	}
	v.page.Focus(actPin)
}

func (v *View) pinButton() any {
	return ui.When(v.page.Pin == nil && v.page.Embed == nil && !v.answer.Incomplete,
		ui.Button(".bare#"+actPin, view.Action{Label: "Pin to compare", Act: actPin}, "aria-disabled", ui.If(!v.canPin(), "true")))
}

// pinned draws the pinned headline, and how its plan differs from the current one.
func (v *View) pinned() any {
	if v.page.Pin == nil {
		return nil
	}
	if v.page.Pin.Plan == v.plan && !v.outdated && v.inPin != v.answer { // its slower cases may have arrived since
		v.inPin = v.answer
		v.page.PinAnswer(v.answer)
	}
	return ui.El("div.pinned-answer#pinned-answer", ui.El("b", "Pinned"),
		ui.El("div", ui.El("p", v.page.Pin.Headline), ui.El("p", comparison(v.page.Pin.Plan, v.plan))),
		ui.Button(".bare#"+actPin, view.Action{Label: "Unpin", Act: actPin}))
}

// pinnedCase draws the pinned figure of a case, or nil.
func (v *View) pinnedCase(id string) any {
	if pin := v.page.Pin; pin != nil && pin.Figures[id] != "" {
		return ui.El("small.pinned-case", fmt.Sprintf("Pinned: %s", pin.Figures[id]))
	}
	return nil
}

// comparison names the first values in which two plans differ.
func comparison(pinned, current *view.Document) (words view.Words) {
	const most = 3
	count := 0
	add := func(label, before, after string) {
		if before == after {
			return
		}
		if count++; count <= most {
			words = append(words, view.Sprintf("%s changed from %s to %s. ", label, view.Strong(view.Clip(cmp.Or(before, notSet))), view.Strong(view.Clip(cmp.Or(after, notSet))))...)
		}
	}
	compare := func(suffix string, before, after view.Pairs) {
		for _, p := range slices.Concat(after, slices.DeleteFunc(slices.Clone(before), func(p view.Pair) bool { return after.Get(p.Key) != "" })) {
			add(cmp.Or(labels[p.Key], p.Key)+suffix, before.Get(p.Key), after.Get(p.Key))
		}
	}
	cluster := func(d *view.Document) view.Pairs { return link.Override(d.Today, d.Cluster).Without(d.Question) }
	compare("", cluster(pinned), cluster(current))
	add("Topics", view.Number(len(pinned.Topics)), view.Number(len(current.Topics)))
	for i, row := range current.Topics[:min(len(pinned.Topics), len(current.Topics))] {
		if old := pinned.Topics[i]; old.Name != row.Name && len(pinned.Topics) != len(current.Topics) || count > most {
			break // the later rows have moved, or there is no room for them
		} else if !slices.Equal(old.Settings, row.Settings) {
			compare(ui.If(len(current.Topics) > 1, " ("+view.Clip(row.Label())+")"), store.ValuesOf(old), store.ValuesOf(row))
		}
	}
	add("Question", questionLabels[pinned.Question], questionLabels[current.Question])
	switch {
	case count == 0:
		return view.Plain("Change a value, or open another plan, to compare the answers.")
	case count > most:
		return append(words, view.Plain("More values differ.")...)
	}
	return words
}
