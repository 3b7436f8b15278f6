package fit

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/outcome"
)

// runWhile returns a runner that is canceled once alive returns false.
func runWhile(alive func() bool) outcome.Runner {
	return func(s calc.Scenario) (calc.Answer, bool) {
		return calc.RunWith(s, func(calc.Millis) bool { return alive() }), alive()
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
