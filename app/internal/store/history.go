package store

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
)

// input is all that the user has entered, valid or not.
type input struct {
	tab       tab
	plan      planInput
	running   runningInput
	partition partitionInput
	listing   listing
}

func (s *Store) snapshot() input {
	return input{s.tab, s.Plan.planInput, s.Running.runningInput, s.Partition.partitionInput, s.Handover.listing}
}

// history holds the inputs that undo and redo return to.
type history struct {
	past, future []input
	gesture      string // of the last change, such as the field that is typed into; further changes with it are the same step
}

const maxUndo = 200

// ForgetHistory makes the current input the first one.
func (s *Store) ForgetHistory() { s.history = history{} }

// CanUndo and CanRedo report whether there is a step to take.
func (s *Store) CanUndo() bool { return len(s.history.past) > 0 }
func (s *Store) CanRedo() bool { return len(s.history.future) > 0 }

// Undo and Redo move through the history.
func (s *Store) Undo() { s.travel(&s.history.past, &s.history.future) }
func (s *Store) Redo() { s.travel(&s.history.future, &s.history.past) }

// StepRunning is [Store.Undo] or [Store.Redo], unless that would leave the view of the running cluster.
func (s *Store) StepRunning(back bool) {
	from, to := &s.history.future, &s.history.past
	if back {
		from, to = to, from
	}
	if n := len(*from); n > 0 && (*from)[n-1].tab == runningTab {
		s.travel(from, to)
	}
}

func (s *Store) travel(from, to *[]input) {
	if n := len(*from); n > 0 {
		s.Keep()
		then := (*from)[n-1]
		*from, *to = (*from)[:n-1], append(*to, s.snapshot())
		s.EndGesture()
		s.Plan.restore(then.plan)
		s.Partition.restore(then.partition)
		s.tab, s.Running.runningInput, s.Handover.listing, s.Edited = then.tab, then.running, then.listing, true
	}
}

// continues reports whether a change belongs to the undo step of the last one.
func (h *history) continues(gesture string) bool { return gesture != "" && gesture == h.gesture }

// planBeforeGesture returns the plan that undo would return to.
func (h *history) planBeforeGesture() *view.Document { return h.past[len(h.past)-1].plan.Document }

// lastWithPlan returns the latest version of an earlier plan.
func (h *history) lastWithPlan(id string) (_ planInput, found bool) {
	for _, then := range slices.Backward(h.past) {
		if then.plan.ID == id {
			return then.plan, true
		}
	}
	return planInput{}, false
}

// changePlanID gives all versions of a plan another ID.
func (h *history) changePlanID(from, to string) {
	for _, steps := range [][]input{h.past, h.future} {
		for i := range steps {
			if steps[i].plan.ID == from {
				steps[i].plan.ID = to
			}
		}
	}
}
