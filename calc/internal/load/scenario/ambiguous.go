package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file remembers the values that have a second meaning, so that a question can try it.

// Ambiguity is a typed value that has been read in one of two ways, or all such values of the tables.
type Ambiguity struct {
	Text  string      // names it
	Doubt string      // a clause with both meanings
	Other []core.Pair // the settings for the meaning that was not used

	read core.Pair // the setting that a typed value has become
}

// noteAmbiguity records a typed setting if its reading has another meaning. topic is "TOPIC:" or "".
func (r *reader) noteAmbiguity(typed core.Pair, topic string, reading notation.Reading, doubt string) {
	if other := reading.OtherMeaning(); other.Key != "" {
		r.in.words.ambiguous = append(slices.Clip(r.in.words.ambiguous), Ambiguity{
			Text: textfmt.Shown(typed.Key) + "=" + textfmt.Shown(typed.Value), Doubt: doubt,
			Other: []core.Pair{{Key: topic + other.Key, Value: other.Value}}, read: core.Pair{Key: topic + reading.Key, Value: reading.Value},
		})
	}
}

// indexIn returns the index of the setting that a typed value has become, or -1. A selected topic may have given it its name.
func (a Ambiguity) indexIn(settings []core.Pair) int {
	return slices.IndexFunc(settings, func(p core.Pair) bool {
		return p.Value == a.read.Value && (p.Key == a.read.Key || names.WithoutTopic(p.Key) == a.read.Key)
	})
}

// Ambiguities returns those that the scenario or its baseline uses.
func (s *Scenario) Ambiguities() (all []Ambiguity) {
	for _, a := range s.Input.words.ambiguous {
		if a.indexIn(s.Input.Settings) >= 0 || s.base != nil && a.indexIn(s.base.Input.Settings) >= 0 {
			all = append(all, a)
		}
	}
	var cells Ambiguity
	for _, n := range s.Input.Inventory.Warnings {
		key, value, _ := strings.Cut(n.Key, "=")
		if n.Kind != kafkaconf.TwoMeanings || names.HasKey(s.Input.Settings, key, names.WithTopic(n.Subject, key)) {
			continue
		}
		cells.Other = append(cells.Other, core.Pair{Key: names.WithTopic(n.Subject, key), Value: value})
		if cells.Text = textfmt.Count(len(cells.Other), "value in the table", "values in the table"); cells.Doubt == "" {
			cells.Doubt = n.Text
		}
	}
	if cells.Other != nil {
		all = append(all, cells)
	}
	return all
}

// WithOtherMeaning returns the scenario in which a value has its other meaning, on each side of a change that has it.
func (s *Scenario) WithOtherMeaning(a Ambiguity) *Scenario {
	if a.read.Key == "" {
		return s.supposing(func(side *Scenario) []core.Pair {
			return without(a.Other, func(p core.Pair) bool { return names.HasKey(side.Input.Settings, p.Key, names.WithoutTopic(p.Key)) })
		})
	}
	return s.supposing(func(side *Scenario) []core.Pair {
		i := a.indexIn(side.Input.Settings)
		if i < 0 {
			return nil
		}
		return []core.Pair{{Key: names.TopicPrefix(side.Input.Settings[i].Key) + names.WithoutTopic(a.Other[0].Key), Value: a.Other[0].Value}}
	})
}
