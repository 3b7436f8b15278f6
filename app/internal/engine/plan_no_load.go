package engine

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

// askForLoads marks the empty throughputs of the topics that files only declare. If no topic has one, the levels would be those of
// empty disks, so they are left out.
func (j *job) askForLoads(v *view.PlanAnswer) {
	change := view.ChangeOf(j.Plan)
	if j.Plan.Extracts == nil || v.Status == answer.StatusOK || view.HasVolume(j.Plan.Cluster) {
		return
	}
	hasLoad := len(j.Plan.Cluster.Only(view.UsedKey, view.TotalKey)) > 0
	for row := range j.Plan.Topics {
		if view.HasVolume(j.valuesOf(row)) {
			hasLoad = true
		} else if change != nil && change.Completion(row, "topic.produce") != "" {
			v.Needed = append(v.Needed, view.TodayField(view.RowField(row, "topic.produce")))
		}
	}
	if !hasLoad && (v.Needed != nil || change == nil) && v.Status == answer.StatusUnknown {
		v.Cases, v.Course, v.Bars, v.Breakdown, v.Placements, v.UsageToday = nil, nil, nil, nil, nil, ""
	}
}
