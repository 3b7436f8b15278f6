package pullrequest

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/inventory"
)

// This file applies the user's settings to the values that the files leave open, such as those known only after apply.

// settingFor returns the setting that supplies exactly one value, without that value.
func settingFor(p inventory.Problem) conf.Edit { return conf.Edit{Topic: p.Topic, Key: p.Key} }

// fillUnresolved narrows each setting that supplies a value which only one side lacks, because on both sides it would hide the
// change. It returns the settings that apply to both sides.
func fillUnresolved(before, after *side) conf.Edits {
	open := slices.Concat(before.ownOpenKeys(after), after.ownOpenKeys(before))
	common := after.scenario.Input.Settings.Except(open)
	filling := after.scenario.Input.Settings.Except(common)
	for _, s := range []*side{before, after} {
		s.scenario.Input.Settings = slices.Clone(common)
		for _, p := range s.scenario.Input.Inventory.Problems {
			if value := cmp.Or(filling.Of(p.Topic).Get(p.Key), filling.Get(p.Key)); value != "" && !s.scenario.Input.Settings.Of(p.Topic).Has(p.Key) {
				s.scenario.Input.Settings = append(s.scenario.Input.Settings, conf.Edit{Topic: p.Topic, Key: p.Key, Value: value})
			}
		}
	}
	return without(after.scenario.Input.Settings, func(p conf.Edit) bool { return !slices.Contains(before.scenario.Input.Settings, p) })
}

// ownOpenKeys returns the keys of the settings that can supply a value which the other side has resolved.
func (s *side) ownOpenKeys(other *side) (keys conf.Edits) {
	shared := map[conf.Edit]bool{}
	for _, p := range other.scenario.Input.Inventory.Problems {
		shared[settingFor(p)] = true
	}
	for _, p := range s.scenario.Input.Inventory.Problems {
		if !shared[settingFor(p)] && (p.Topic == "" || other.declared.Topics[p.Topic] != nil) {
			keys = append(keys, settingFor(p).For(""), settingFor(p))
		}
	}
	return keys
}
