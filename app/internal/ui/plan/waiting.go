package plan

import (
	"slices"
	"time"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// An answer arrives in two responses: the verdict with its picture, and then the whole answer. This file decides what is on screen meanwhile.

// The verdict waits up to fixesDelay for the whole answer. The fixes of a fast plan would otherwise vanish and return at every key.
const (
	fixesDelay = 150 * time.Millisecond
	fixesTimer = "fixes"
)

type waiting struct {
	verdict      *view.PlanAnswer // the last one that has started fixesTimer
	hasSlowFixes bool             // the last ones took longer than fixesDelay, so the next verdict does not wait
	isOverdue    bool             // a key has had no answer for so long that the old one fades at once
}

// requestAnswer requests both parts of the answer, and returns the one to draw.
func (v *View) requestAnswer() store.Result[view.PlanAnswer] {
	p, w := v.page, &v.wait
	request := p.Store.Plan.Request()
	response := p.Store.Use(view.PlanPanel, request)
	if response.Stale {
		return response
	}
	if response.Data.LacksFixes {
		if whole := p.Store.Use(view.PlanFixesPanel, request); whole.Stale {
			response.Stale = v.waitsForFixes(response.Data)
		} else {
			response = whole
		}
	}
	w.isOverdue = w.isOverdue && response.Stale
	return response
}

// waitsForFixes reports whether a verdict is still held back.
func (v *View) waitsForFixes(verdict *view.PlanAnswer) bool {
	p, w := v.page, &v.wait
	if w.verdict != verdict {
		w.verdict = verdict
		p.After(fixesTimer, fixesDelay, func() {
			isHeld := !w.hasSlowFixes
			if w.hasSlowFixes = p.Store.IsAsking(view.PlanFixesPanel); isHeld && v.outdated {
				p.Dispatch(func() {})
			}
		})
	}
	return p.Waiting(fixesTimer) && !w.hasSlowFixes
}

// awaitAnswer follows a key whose answer is on its way. Only an error does not wait for that answer before it is removed.
func (v *View) awaitAnswer() {
	v.outdated = true
	v.page.Store.Cancel(view.PlanFixesPanel) // the worker would finish the fixes for the last key first
	if v.problems == nil {
		v.page.RenderWithAnswer(func() { v.wait.isOverdue = true })
	}
}

// answerNotices returns the notices of the answer. Those of an outdated one have no colour.
func (v *View) answerNotices() []view.Notice {
	notices := slices.Clone(v.answer.Notices)
	for i := 0; i < len(notices) && v.outdated; i++ {
		notices[i].Level = view.Info
	}
	return notices
}

// printedCaveat marks an answer that the browser prints before it is whole.
func (v *View) printedCaveat() any {
	var text string
	switch {
	case v.outdated && v.problems == nil && v.answer.Headline != nil:
		text = "This answer is for earlier input. The simulation had not finished."
	case v.answer.LacksFixes:
		text = "This answer is unfinished. Its fixes and some findings had not been calculated yet."
	}
	return ui.When(text != "", ui.El("p.printed.notice#unfinished", text))
}
