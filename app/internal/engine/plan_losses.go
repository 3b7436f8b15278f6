package engine

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// addLosses takes the ticks from the cases of an answer that deletes records of running topics, and offers to keep them. today has their
// settings as they are. It also warns of entered retentions that the answer would lower.
func (j *job) addLosses(v *view.PlanAnswer, today view.Pairs) {
	j.warnOfShortened(v)
	if len(today) == 0 {
		return
	}
	for i := range v.Cases {
		if v.Cases[i].Level == view.OK {
			v.Cases[i].Level = ""
		}
	}
	var restored view.Pairs
	keep := view.Action{Label: "Keep today's retention", Act: view.ActApply}
	change := view.ChangeOf(j.Plan)
	for _, field := range j.fieldsOf(today) {
		row, key := view.ParseField(field.Key)
		setting, _, _ := core.SettingOf(key[strings.LastIndexByte(key, ':')+1:])
		for _, inherited := range setting.Inherits { // an empty field would still inherit the brokers' new value
			if j.Plan.Cluster.Get(inherited.Key) != "" {
				restored = append(restored.Without(inherited.Key), view.Pair{Key: inherited.Key})
			}
		}
		if row == view.ClusterRow && !j.hasUsage() || v.Solved.Get(field.Key) != "" {
			continue
		}
		if time, err := units.ParseMillis(field.Value); err == nil && time > 0 && strings.HasSuffix(key, ".ms") {
			field.Value = time.Text()
			if len(today) == 1 {
				keep.Label = fmt.Sprintf("Keep %s", spelledOut(time))
			}
		}
		if change != nil && !change.IsTyped() && change.Today(row).Get(key) != "" { // the files show it
			field.Value = ""
		}
		restored = append(restored, field)
	}
	if restored != nil {
		keep.Value = link.Encode(restored)
		v.Actions = append(v.Actions, keep)
	}
}

func spelledOut(time units.Millis) string {
	if time%units.Day == 0 {
		return view.Count(time/units.Day, "%s day", "%s days")
	}
	return view.Span(time)
}
