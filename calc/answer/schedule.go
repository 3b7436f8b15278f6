package answer

import (
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addSchedule adds the scheduled changes of the side that is judged, with the records that they lose.
func (a *Answer) addSchedule(d *brief.Draft, in *scenario.Scenario) {
	switch {
	case a.disks != nil:
		fit.AddSchedule(d, a.disks.Description(), a.disks.Result())
	case a.judged != nil:
		fit.AddSchedule(d, a.judged.Disks.Scenario.Described(scenario.Plan{OneTopic: true}), nil)
	default:
		fit.AddSchedule(d, in.Described(scenario.Plan{}), nil)
	}
}
