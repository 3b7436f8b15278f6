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
func (s *Store) writtenPlan() view.WrittenPlan {
	if plan := s.Plan; s.writtenOf != plan {
		s.writtenOf, s.written = plan, view.WritePlan(*plan)
	}
	return s.written
}

// WhenWritten calls then once [Store.Keep] and [Store.Address] are quick. A worker writes a large plan, which would delay the
// next key. If the plan changes meanwhile, it writes that one.
func (s *Store) WhenWritten(then func()) {
	const manyTopics = 30
	switch plan := s.Plan; {
	case s.IsAsking(view.WrittenPlanPanel):
	case len(plan.Topics) < manyTopics || !view.IsKeepable(plan) || s.writtenOf == plan || s.askedOf == plan || s.stopped: // the worker may have failed
		then()
	default:
		s.askedOf = plan
		s.Ask(view.WrittenPlanPanel, view.Request{Plan: plan}, func(written *view.WrittenPlan) {
			s.writtenOf, s.written = plan, *written
			s.WhenWritten(then)
		})
	}
}

// Keeping is what [Store.Keep] and [Store.RecordAddress] can change on screen, apart from the list of kept plans.
type Keeping struct {
	planID, newestID string
	tooLong, notKept bool
}

// Keeping returns the current state.
func (s *Store) Keeping() Keeping {
	k := Keeping{planID: s.PlanID, tooLong: s.tooLong, notKept: s.notKept}
	if len(s.Kept) > 0 {
		k.newestID = s.Kept[0].ID
	}
	return k
}
