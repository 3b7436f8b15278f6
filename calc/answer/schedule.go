package answer

import (
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addSchedule adds the scheduled changes of the side that is judged, with the records that they lose.
func (a *Answer) addSchedule(d *brief.Draft, in *scenario.Scenario) {
	if all, isCluster := a.result.(*clusterResult); isCluster {
		fit.AddSchedule(d, all.disks.Description(), all.disks.Result())
	} else if topic, isTopic := a.topic(); isTopic {
		fit.AddSchedule(d, topic.judged.Disks.Scenario.Described(scenario.Plan{OneTopic: true}), nil)
	} else {
		fit.AddSchedule(d, in.Described(scenario.Plan{}), nil)
	}
}
