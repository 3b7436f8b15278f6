package engine

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
)

func init() { handle(view.LinkCheckPanel, (*job).checkLink) }

func (j *job) checkLink() bool {
	shown := j.answerOf(j.Plan)
	if shown == nil { // a link may also pass on a plan that is incomplete
		return true
	}
	j.Files = nil // a link has none
	opened := j.answerOf(j.Reopened)
	return opened != nil && card.Agree(shown, opened)
}

// answerOf returns the answer of the Plan tab for a plan, or nil if there is none. plan may be nil.
func (j *job) answerOf(plan *view.Document) *answer.Answer {
	defer func(own *view.Document) { j.Plan = own }(j.Plan)
	if j.Plan = plan; plan == nil || j.lacksLoad() {
		return nil
	}
	if p, _ := j.askPlan(); p != nil {
		return p.answer
	}
	return nil
}
