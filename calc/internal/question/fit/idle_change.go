package fit

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// AddIdleChange leads a comparison in which only idle settings change, so that equal figures are not taken for their effect.
func AddIdleChange(d *brief.Draft, before, after *scenario.Scenario, idle []string) {
	var changed explain.IdleChange
	var reasons []brief.Part
	for _, p := range after.SettingsSince(before) {
		key := p.Key
		if !slices.Contains(idle, key) {
			return
		}
		setting, _, _ := core.SettingOf(key)
		changed = append(changed, key)
		reasons = append(reasons, brief.Title(setting.Why))
	}
	if changed != nil && len(after.Input.Files) == len(before.Input.Files) {
		e := inPlaceOfAnswer(d, brief.Risk, changed)
		e.Causes = slices.Compact(reasons)
		d.Add(e)
		showOneLevel(d)
	}
}

// showOneLevel gives the first of two bars the level of the second. Both simulate the same logs, but the second continues from today's
// data, and so may meet a retention check at a worse time.
func showOneLevel(d *brief.Draft) {
	if len(d.Bars) == 2 && d.Rows == nil && !d.WasMeasured {
		before := d.Bars[1]
		before.Label, before.Aside = d.Bars[0].Label, d.Bars[0].Aside
		d.Bars = []brief.Bar{before, d.Bars[1]}
	}
}

// AddOverriddenChange withholds the all-clear from a change that sets a broker config which reaches no topic. Its figures are those without
// that config, and would be taken for its effect.
func AddOverriddenChange(d *brief.Draft, changed *scenario.Scenario) {
	overrides, isWhole := changed.OverriddenChanges()
	if overrides == nil {
		return
	}
	w, e := d.Words(), brief.Entry{Rank: brief.Doubt}
	if _, isVerdict := d.Answer().Headline.Verdict.(brief.Fit); isWhole && isVerdict {
		e = inPlaceOfAnswer(d, brief.Doubt, w.Say("no figure changes"))
	}
	for _, o := range overrides {
		e.Alerts = append(e.Alerts, w.Say("the change of %s has no effect, because %s overrides it", o.Changed, o.By))
		e.Covers = append(e.Covers, o.Changed)
		d.Gaps = append(d.Gaps, gap.Gap{
			Missing: fmt.Sprintf("the effect of %s", o.Changed), Next: gap.Do(fmt.Sprintf("remove %s from the change", o.Changed)), Aside: true, HasFix: true,
		})
		if o.Instead.Key == "" {
			continue
		}
		step := brief.Step{Type: o.Instead.String(), For: "make this change with the topic config"}
		if o.Deletes {
			step.For = "make this change with the topic config; deletes records"
		}
		e.Next = append(e.Next, step)
	}
	d.Add(e)
}
