package scenario

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// rejectLateSteps refuses a step among some new settings that is further away than a load can be, because the simulation would run until
// then. A horizon confirms that. Stored input keeps its answer.
func (r *reader) rejectLateSteps(settings []core.Pair) {
	if r.in.isStored() || names.HasKey(slices.Concat(r.in.Settings, settings), "horizon") {
		return
	}
	for _, p := range settings {
		var topic core.Input
		if names.WithoutTopic(p.Key) != "steps" || topic.Set("steps", p.Value) != nil { // the question reports an invalid one
			continue
		}
		if steps := topic.ScheduledChanges(); len(steps) > 0 && steps[len(steps)-1].At > usage.LongestFill {
			problem := fmt.Sprintf("has a step at %s, above the maximum of 10 years", steps[len(steps)-1].At.Text())
			r.in.reject(invalid(p, problem, "use an earlier time, or set horizon to simulate that far"))
		}
	}
}
