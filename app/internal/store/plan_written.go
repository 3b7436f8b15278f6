package store

import (
	"github.com/partsize/partsize/app/internal/view"
)

// writer holds the file and the link of a plan.
type writer struct {
	written            view.WrittenPlan
	writtenOf, askedOf *view.Document
}

// writtenPlan returns the file and the link of the open plan.
func (t *PlanTab) writtenPlan() view.WrittenPlan {
	if plan := t.Document; t.writtenOf != plan {
		t.writtenOf, t.written = plan, view.WritePlan(*plan)
	}
	return t.written
}

// WhenWritten calls then once [Store.Keep] and [Store.Address] are quick. A worker writes a large plan, which would delay the
// next key. If the plan changes meanwhile, it writes that one.
func (t *PlanTab) WhenWritten(then func()) {
	const manyTopics = 30
	switch plan := t.Document; {
	case t.store.IsAsking(view.WrittenPlanPanel):
	case len(plan.Topics) < manyTopics || !view.IsKeepable(plan) || t.writtenOf == plan || t.askedOf == plan || t.store.stopped: // the worker may have failed
		then()
	default:
		t.askedOf = plan
		t.store.Ask(view.WrittenPlanPanel, view.Request{Plan: plan}, func(written *view.WrittenPlan) {
			t.writtenOf, t.written = plan, *written
			t.WhenWritten(then)
		})
	}
}

// Keeping is what [Store.Keep] and [Store.RecordAddress] can change on screen, apart from the list of kept plans.
type Keeping struct {
	planID, newestID string
	tooLong, notKept bool
}

// Keeping returns the current state.
func (t *PlanTab) Keeping() Keeping {
	k := Keeping{planID: t.ID, tooLong: t.tooLong, notKept: t.notKept}
	if len(t.Kept) > 0 {
		k.newestID = t.Kept[0].ID
	}
	return k
}
