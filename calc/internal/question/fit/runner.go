package fit

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// runWhile returns a runner that is canceled once alive returns false.
func runWhile(alive func() bool) outcome.Runner {
	return func(s core.Scenario) (core.Answer, bool) {
		return core.RunWith(s, func(units.Millis) bool { return alive() }), alive()
	}
}

// forFindings is [runWhile] for what an answer reports, and alive may be nil. A program may end its context before it asks for
// the brief. It then gets no fixes, but no finding may be missing.
func forFindings(alive func() bool) outcome.Runner {
	if alive == nil || !alive() {
		return outcome.RunToEnd
	}
	return runWhile(alive)
}
