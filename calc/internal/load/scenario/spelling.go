package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
)

// This file says how values were typed: with a second meaning, which a question can try, under a misleading name, or twice.

// Ambiguity is a typed value that has been read in one of two ways, or all such values of the tables.
type Ambiguity struct {
	Text  string     // names it
	Doubt string     // a clause with both meanings
	Other conf.Edits // the settings for the meaning that was not used

	read conf.Edit // the setting that a typed value has become
}

// noteAmbiguity records a typed setting if its reading has another meaning.
func (r *reader) noteAmbiguity(typed conf.Edit, reading notation.Reading, doubt string) {
	if other := reading.OtherMeaning(); other.Key != "" {
		r.in.words.ambiguous = append(slices.Clip(r.in.words.ambiguous), Ambiguity{
			Text: textfmt.Shown(typed.Target()) + "=" + textfmt.Shown(typed.Value), Doubt: doubt,
			Other: conf.Edits{{Topic: typed.Topic, Key: other.Key, Value: other.Value}},
			read:  conf.Edit{Topic: typed.Topic, Key: reading.Key, Value: reading.Value},
		})
	}
}

// indexIn returns the index of the setting that a typed value has become, or -1. A selected topic may have given it its name.
func (a Ambiguity) indexIn(settings conf.Edits) int {
	return slices.IndexFunc(settings, func(p conf.Edit) bool {
		return p == a.read || p.For("") == a.read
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
		if n.Kind != kafkaconf.TwoMeanings || s.Input.Settings.Has(key) || s.Input.Settings.Of(n.Subject).Has(key) {
			continue
		}
		cells.Other = append(cells.Other, conf.Edit{Topic: n.Subject, Key: key, Value: value})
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
		return s.supposing(func(side *Scenario) conf.Edits {
			return without(a.Other, func(p conf.Edit) bool {
				return side.Input.Settings.Has(p.Key) || side.Input.Settings.Of(p.Topic).Has(p.Key)
			})
		})
	}
	return s.supposing(func(side *Scenario) conf.Edits {
		i := a.indexIn(side.Input.Settings)
		if i < 0 {
			return nil
		}
		return conf.Edits{a.Other[0].For(side.Input.Settings[i].Topic)}
	})
}

// limitReading returns that clause for a name with the limit that it has set.
func limitReading(p conf.Edit) string {
	return fmt.Sprintf("%s sets the usage limit to %s; today's level is %s", core.Printable(p.Key), core.Printable(p.Value), UsedKey)
}

// LimitReading returns the clause for the name that has set the usage limit, or "" if that name has one meaning.
func (in *Input) LimitReading() string {
	for _, p := range slices.Concat(conf.Edits{in.words.limit}, in.words.statedLimits) {
		if p.Key != "" && p.Value == valueOf(in.Settings, link.MaxUsage) { // otherwise it has been replaced since
			return limitReading(p)
		}
	}
	return ""
}
