package pullrequest

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// This file applies the user's settings to the values that the files leave open, such as those known only after apply.

// settingFor returns the key of the setting that supplies exactly one value.
func settingFor(p inventory.Problem) string { return names.WithTopic(p.Topic, p.Key) }

// fillUnresolved narrows each setting that supplies a value which only one side lacks, because on both sides it would hide the
// change. It returns the settings that apply to both sides.
func fillUnresolved(before, after *side) []core.Pair {
	open := slices.Concat(before.ownOpenKeys(after), after.ownOpenKeys(before))
	filling := without(after.scenario.Input.Settings, func(p core.Pair) bool { return !slices.Contains(open, p.Key) })
	common := without(after.scenario.Input.Settings, func(p core.Pair) bool { return slices.Contains(open, p.Key) })
	for _, s := range []*side{before, after} {
		s.scenario.Input.Settings = slices.Clone(common)
		for _, p := range s.scenario.Input.Inventory.Problems {
			if value := cmp.Or(link.Pairs(filling).Get(settingFor(p)), link.Pairs(filling).Get(p.Key)); value != "" && !names.HasKey(s.scenario.Input.Settings, settingFor(p)) {
				s.scenario.Input.Settings = append(s.scenario.Input.Settings, core.Pair{Key: settingFor(p), Value: value})
			}
		}
	}
	return without(after.scenario.Input.Settings, func(p core.Pair) bool { return !slices.Contains(before.scenario.Input.Settings, p) })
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
