package store

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
)

// history holds the inputs that undo and redo return to.
type history struct {
	past, future []input
	key          string // the key of the last change, while further changes merge with it
}

const maxUndo = 200

// remember starts an undo step, unless the last change was to the same key.
func (s *Store) remember(key string) {
	h := &s.history
	if key == "" || key != h.key {
		h.past = append(h.past[max(0, len(h.past)-maxUndo+1):], s.input)
	}
	h.key, h.future = key, nil
}

// ForgetHistory makes the current input the first one.
func (s *Store) ForgetHistory() { s.history = history{} }

// CanUndo and CanRedo report whether there is a step to take.
func (s *Store) CanUndo() bool { return len(s.history.past) > 0 }
func (s *Store) CanRedo() bool { return len(s.history.future) > 0 }

// Undo and Redo move through the history.
func (s *Store) Undo() { s.travel(&s.history.past, &s.history.future) }
func (s *Store) Redo() { s.travel(&s.history.future, &s.history.past) }

func (s *Store) travel(from, to *[]input) {
	if n := len(*from); n > 0 {
		s.Keep()
		then := (*from)[n-1]
		*from, *to = (*from)[:n-1], append(*to, s.input)
		s.history.key, s.Edited = "", true
		if then.Plan != s.Plan {
			s.unkept = true
			s.Solved, s.Counts = nil, nil
		}
		if then.PlanID != s.PlanID && !s.follows(then.PlanID, then.Plan) {
			delete(s.known, then.PlanID) // its entry has another version, which must stay
		}
		if then.PlanID != s.PlanID || len(then.Plan.Topics) != len(s.Plan.Topics) || view.IsChange(then.Plan) != view.IsChange(s.Plan) {
			s.renumberRows()
		}
		s.replace(then.State)
		s.input = then
	}
}

// lastWithPlan returns the input with the latest version of an earlier plan.
func (h *history) lastWithPlan(id string) (_ input, found bool) {
	for _, then := range slices.Backward(h.past) {
		if then.PlanID == id {
			return then, true
		}
	}
	return input{}, false
}

// renamePlan gives the plan and its versions in the history another ID.
func (s *Store) renamePlan(id string) {
	for _, steps := range [][]input{s.history.past, s.history.future} {
		for i := range steps {
			if steps[i].PlanID == s.PlanID {
				steps[i].PlanID = id
			}
		}
	}
	address := s.Address()
	s.PlanID = id
	s.Edited = s.Edited || s.tooLong || s.Address() != address // the earlier ID may now be that of another tab's plan
}
