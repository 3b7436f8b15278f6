package solver

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// unknown is all that a solution says about one target. Each has its own file.
type unknown interface {
	// figure returns only the solved value, such as "8.14 TB", and answer the same for a sentence: "8.14 TB per broker".
	figure(*search.Attempt) string
	answer(*search.Attempt) string
	// settings returns the solved value as settings that can be entered.
	settings(*search.Attempt) conf.Edits
	// state sets the value of the headline, and adds the conditions under which it holds.
	state(*describer, *Solution, *search.Attempt)
	// addFindings adds the entries of a first screen that only this target has.
	addFindings(*drafter, *brief.Draft)

	// The others are for the closest attempt, if nothing fits.

	// sought names the value in the verdict.
	sought() brief.Sought
	// withdraw removes the figure that has no solution.
	withdraw(*Result)
	// explainMisfit adds the reason as a problem.
	explainMisfit(*Solution, *search.Attempt, shortfall)
	// cures returns the kinds of fixes. Those that remove the cause come first, then hardware, and then a shorter retention.
	cures() []cure
}

// unknown returns that of the problem, which must have a target.
func (w words) unknown() unknown {
	switch p := w.problem; p.Target() {
	case Disk:
		return solvedDisk{p, w}
	case Brokers:
		return solvedBrokers{p, w}
	case Retention:
		return solvedRetention{p, w}
	case SizeLimit:
		return solvedSizeLimit{p, w}
	default:
		return solvedThroughput{p, w}
	}
}
