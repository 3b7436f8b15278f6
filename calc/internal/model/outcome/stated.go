package outcome

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
)

// StatedAssumptions returns the [Assumptions] that a text names. It describes no example throughput, so those that only the
// example needs are left out.
func StatedAssumptions(a *core.Answer) []core.Assumption {
	return slices.DeleteFunc(Assumptions(a), func(one core.Assumption) bool {
		return IsExample(a) && slices.Contains([]string{"produce", "horizon", "record.value"}, one.Key)
	})
}
