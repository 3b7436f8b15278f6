// Package overlay decides what the files that a change adds mean for those of its baseline: what they keep, and what they remove.
package overlay

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

const useBefore = `to compare two versions of the files, run "partsize compare NEW --before OLD"`

// Overlay is a scenario that adds files to a baseline.
type Overlay struct {
	Scenario *scenario.Scenario
	// Kept says what the baseline's files have and the added ones lack, if they may be a new version and not a patch.
	Kept    []string
	Removed []string // warnings about the settings that a new declaration removes
}

// Of returns s, which [scenario.Scenario.With] made of a baseline, for a question about a topic of the baseline, which may be
// nil. A format without patches declares a whole topic, so the settings that such an added file lacks are removed.
func Of(s, baseline *scenario.Scenario, topic *inventory.Topic) *Overlay {
	o, inBaseline := &Overlay{Scenario: s}, map[string]bool{}
	for _, f := range baseline.Input.Inventory.Files {
		inBaseline[f.Name] = true
	}
	old := scenario.DeclaredIn(baseline.Input.Inventory.Files)
	added := scenario.DeclaredIn(slices.DeleteFunc(slices.Clone(s.Input.Inventory.Files), func(f inventory.File) bool { return inBaseline[f.Name] }))
	if len(added.Broker) > 0 {
		o.keep("the broker configuration", missingKeys(s.Input.Settings, baseline.Input.Inventory.Broker, added.Broker))
	}
	o.Kept = append(o.Kept, KeptPools(s, baseline)...)
	if topic == nil || len(added.Topics) == 0 || added.Topics[""] != nil || old.Topics[topic.Name] == nil {
		return o
	}
	name, was, now := core.Printable(topic.Name), old.Topics[topic.Name], added.Topics[topic.Name]
	if now == nil {
		o.Kept = append(o.Kept, fmt.Sprintf("the added files lack topic %s, so it stays as in the baseline; %s", name, useBefore))
		return o
	}
	missing := missingKeys(s.Input.Settings, topic.Settings, now.Keys)
	if f := now.File.Format; f != was.File.Format || f != kafkaconf.FormatTerraform && f != kafkaconf.FormatTopics {
		o.keep("topic "+name, missing)
		return o
	}
	o.remove(topic.Name, missing, was.File.Name, now.File.Name)
	return o
}

// KeptPools has a sentence for each node pool that stays beside a new one, although the files that s adds to a baseline lack it.
func KeptPools(s, baseline *scenario.Scenario) (kept []string) {
	if len(s.Input.Inventory.Pools) <= len(baseline.Input.Inventory.Pools) {
		return nil
	}
	for _, p := range baseline.Input.Inventory.Pools {
		if slices.ContainsFunc(s.Input.Inventory.Pools, func(now inventory.Pool) bool { return now.Name == p.Name && now.File == p.File }) {
			kept = append(kept, fmt.Sprintf("the added files lack node pool %s, so its brokers stay; %s", core.Printable(p.Name), useBefore))
		}
	}
	return kept
}

// missingKeys returns the keys of the simulated settings that neither the added files nor the user's settings have.
func missingKeys(typed conf.Edits, settings []inventory.Setting, added map[string]bool) (keys []string) {
	for _, v := range settings {
		row, _, _ := core.SettingOf(v.Key)
		if scenario.AffectsSize(v.Key) && v.Inherited == nil && !added[v.Key] && !typed.Has(v.Key, row.Key) {
			keys = append(keys, v.Key)
		}
	}
	return keys
}

func (o *Overlay) keep(subject string, keys []string) {
	if len(keys) > 0 {
		o.Kept = append(o.Kept, fmt.Sprintf("%s keeps %s of the baseline, which the added files do not set; %s", subject, textfmt.And(keys), useBefore))
	}
}

// remove removes the settings of a topic that have one of the keys and are from the old file. Those from other files stay.
func (o *Overlay) remove(topic string, keys []string, oldFile, newFile string) {
	o.Scenario = editing(o.Scenario)
	inv := o.Scenario.Input.Inventory
	t := &inv.Topics[slices.IndexFunc(inv.Topics, func(t inventory.Topic) bool { return t.Name == topic })]
	var removed []string
	t.Settings = slices.DeleteFunc(slices.Clone(t.Settings), func(v inventory.Setting) bool {
		if v.File == oldFile && slices.Contains(keys, v.Key) {
			removed = append(removed, v.Key)
		}
		return slices.Contains(removed, v.Key)
	})
	inv.Warnings = slices.DeleteFunc(slices.Clone(inv.Warnings), func(n inventory.Notice) bool { // they say that the old value is used
		return n.Kind == kafkaconf.Override && n.Subject == topic && slices.Contains(removed, n.Key)
	})
	if removed != nil {
		o.Removed = append(o.Removed, fmt.Sprintf("%s: topic %s is declared again without %s, so the defaults apply",
			newFile, core.Printable(topic), textfmt.And(removed)))
	}
	o.keep("topic "+core.Printable(topic), slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
		_, stays := t.Setting(key) // a later output of kafka-topics.sh has already replaced the earlier one
		return !stays
	}))
}

// Preface returns the paragraphs that must precede a text about the difference, because it may not be the one that was meant.
func (o *Overlay) Preface() (text []byte) {
	for _, kept := range o.Kept {
		text = append(text, format.Wrap(format.Sentence(kept), "", "")+"\n"...)
	}
	return text
}

// editing returns a copy of the scenario whose inventory, with its list of topics, may be changed.
func editing(s *scenario.Scenario) *scenario.Scenario {
	edited, inv := s.With(nil, nil), *s.Input.Inventory
	inv.Topics, edited.Input.Inventory = slices.Clone(inv.Topics), &inv
	return edited
}
