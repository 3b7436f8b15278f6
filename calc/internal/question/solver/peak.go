package solver

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// Peak returns only the peak of the fullest log directory in the solution, and whether that solution fits. It saves the
// simulations of the other cases.
func Peak(in *scenario.Scenario, q Question, onProgress func(percent int) bool) (peak calc.Bytes, fits bool, err error) {
	s, err := newSolver(in, q, &progress{report: onProgress})
	if err != nil {
		return 0, false, err
	}
	a, err := s.search()
	if err != nil {
		return 0, false, err
	}
	normal, err := worst(s.evaluate(a), Normal)
	return normal.Peak, a.fits, err
}
