package pullrequest

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/inventory"
)

// This file applies the user's settings to the values that the files leave open, such as those known only after apply.

// settingFor returns the key of the setting that supplies exactly one value.
func settingFor(p inventory.Problem) string { return names.WithTopic(p.Topic, p.Key) }

// fillUnresolved narrows each setting that supplies a value which only one side lacks, because on both sides it would hide the
// change. It returns the settings that apply to both sides.
func fillUnresolved(before, after *side) conf.Edits {
	open := slices.Concat(before.ownOpenKeys(after), after.ownOpenKeys(before))
	filling := after.scenario.Input.Settings.Only(open...)
	common := after.scenario.Input.Settings.Without(open...)
	for _, s := range []*side{before, after} {
		s.scenario.Input.Settings = slices.Clone(common)
		for _, p := range s.scenario.Input.Inventory.Problems {
			if value := cmp.Or(filling.Get(settingFor(p)), filling.Get(p.Key)); value != "" && !s.scenario.Input.Settings.HasFor(p.Topic, p.Key) {
				s.scenario.Input.Settings = append(s.scenario.Input.Settings, conf.Edit{Topic: p.Topic, Key: p.Key, Value: value})
			}
		}
	}
	return without(after.scenario.Input.Settings, func(p conf.Edit) bool { return !slices.Contains(before.scenario.Input.Settings, p) })
}

// ownOpenKeys returns the keys of the settings that can supply a value which the other side has resolved.
func (s *side) ownOpenKeys(other *side) (keys []string) {
	shared := map[string]bool{}
	for _, p := range other.scenario.Input.Inventory.Problems {
		shared[settingFor(p)] = true
	}
	for _, p := range s.scenario.Input.Inventory.Problems {
		if !shared[settingFor(p)] && (p.Topic == "" || other.declared.Topics[p.Topic] != nil) {
			keys = append(keys, p.Key, settingFor(p))
		}
	}
	return keys
}
