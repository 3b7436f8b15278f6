package core

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file plays the time before a later load as a workload of its own. Its appends then do not depend on the size or the length of the
// load, so the probes of a search can share their simulation. It implements [sim.Forking].

// beforeLoad returns the workload until a later load starts. It is nil without such a load, and if the producers begin with it.
func (w *workload) beforeLoad() *workload {
	if w.load.Num == 0 || w.load.From <= w.backlog.end || w.load.From > w.until {
		return nil
	}
	before := w.withoutLoad()
	before.until, before.runCache = w.load.From-1, nil
	before.setUnit()
	return before
}

// startLoad goes on with the whole workload, once the time before its load has been returned.
func (s *source) startLoad() {
	s.due = uint64(intmath.MulDiv(int64(s.due), int64(s.later.unit), int64(s.w.unit)))
	s.w, s.later, s.next = s.later, nil, ratePart{}
}

// OpeningID implements [sim.Forking]. It has all values of the workload, so a new field needs no change here.
func (s *source) OpeningID() string {
	if s.later == nil || len(s.steps) > 0 {
		return ""
	}
	return fmt.Sprint(*s.w, s.storedAtAppendTime)
}

// Opening implements [sim.Forking].
func (s *source) Opening() (steps sim.StepSource, end units.Millis) {
	opening := *s
	opening.later = nil
	return &opening, s.later.load.From
}

// After implements [sim.Forking].
func (s *source) After(opening sim.StepSource) sim.StepSource {
	rest := *opening.(*source)
	rest.later = s.later
	return &rest
}
