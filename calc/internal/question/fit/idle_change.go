package fit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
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
	overrides, isWhole := overriddenChanges(changed)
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

// override is a broker config of a change that reaches no topic, because a key of higher precedence is set.
type override struct {
	Changed string // the broker config
	By      string // the key that wins
	// Instead is the topic config with the value of the change. It is empty unless the user has typed By, because a file shows an
	// override that somebody has chosen.
	Instead conf.Edit
	Deletes bool // Instead deletes records
}

// overriddenChanges returns those of a change. isWhole reports that it changes nothing else.
func overriddenChanges(s *scenario.Scenario) (all []override, isWhole bool) {
	today := s.BeforeChange()
	if today == nil {
		return nil, false
	}
	changes := s.SettingsSince(today)
	for _, p := range changes {
		if _, synonym, _ := core.SettingOf(p.Key); synonym == nil {
			continue
		}
		o, isOverridden := overrideOf(s, p)
		if isOverridden && !changes.Has(o.By) && !changes.Of(p.Topic).Has(o.By) { // otherwise that key makes the change
			all = append(all, o)
		}
	}
	return all, len(all) == len(changes) && s.Input.Factors() == nil && len(s.Input.Files) == len(today.Input.Files)
}

// overrideOf reports whether another key overrides a broker config for every topic that it is set for.
func overrideOf(s *scenario.Scenario, p conf.Edit) (o override, isOverridden bool) {
	topic, key := p.Topic, p.Key
	row, _, _ := core.SettingOf(key)
	changed := core.InputOf(conf.Edits{p.For("")})
	value, isValid := changed.KafkaValue(row.Key)
	if time, isTime := conf.IDOf(row.Key).(conf.Key[units.Millis]); isTime && isValid && changed.Value(time) >= 0 {
		value = changed.Value(time).Text()
	}
	instead := conf.Edit{Topic: topic, Key: row.Key, Value: value}
	d, only := s.Described(scenario.Plan{}), cmp.Or(topic, s.Input.Selected)
	for _, t := range cluster.WithCreated(d) {
		if !cluster.IsUserTopic(&t) || only != "" && t.Name != only {
			continue
		}
		in := cluster.InputOf(d, &t)
		by, shadowed := effect.ShadowOf(in, key)
		if !shadowed {
			return override{}, false
		}
		o.Changed, o.By = p.Target(), cmp.Or(o.By, by.Key)
		o.Deletes = o.Deletes || effect.OfSettings(in, instead).Deletes()
	}
	if s.Given(o.By) != nil {
		o.Instead = instead
	}
	return o, o.By != ""
}
