package fit

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// AddIdleChange leads a comparison in which only idle settings change, so that equal figures are not taken for their effect.
func AddIdleChange(d *brief.Draft, before, after *scenario.Scenario, idle []string) {
	var changed explain.IdleChange
	var reasons []brief.Part
	for _, p := range after.SettingsSince(before) {
		key := names.WithoutTopic(p.Key)
		if !slices.Contains(idle, key) {
			return
		}
		setting, _, _ := calc.SettingOf(key)
		changed = append(changed, key)
		reasons = append(reasons, brief.Title(setting.Why))
	}
	if changed != nil && len(after.Files) == len(before.Files) {
		e := inPlaceOfAnswer(d, brief.Risk, changed)
		e.Causes = slices.Compact(reasons)
		d.Add(e)
	}
}
