package engine

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// addLosses takes the ticks from an answer that deletes records of running topics, and offers to keep them. today has their
// settings as they are.
func (j *job) addLosses(v *view.Plan, today view.Pairs) {
	if len(today) == 0 {
		return
	}
	if v.Level != view.Error {
		v.Level = view.Warning
	}
	for i := range v.Cases {
		if v.Cases[i].Level == view.OK {
			v.Cases[i].Level = ""
		}
	}
	var entered view.Pairs
	for _, field := range j.fieldsOf(today) {
		if row, _ := view.ParseField(field.Key); row != view.ClusterRow && v.Solved.Get(field.Key) == "" {
			entered = append(entered, field)
		}
	}
	if entered == nil {
		return
	}
	keep := view.Action{Label: "Keep today's retention", Act: view.ActApply, Value: link.Encode(entered)}
	if len(entered) == 1 && entered[0].Value != "-1" {
		keep.Label = fmt.Sprintf("Keep %s", entered[0].Value)
	}
	v.Actions = append(v.Actions, keep)
}
