package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// This file reads vary=segment.ms:7d,1d,6h for render and docs.

const (
	varyKey     = "vary"
	varyExample = "write it as vary=segment.ms:7d,1d,6h"
	mostValues  = 5 // whose buttons fit on a phone
)

// variation is a setting, and the values for which a figure has a card.
type variation struct {
	topic  string // "TOPIC:", or "" for all topics
	name   string // as written
	values []string
}

func isSettingKey(key string) bool {
	_, _, ok := core.SettingOf(key)
	return ok
}

// describesToday reports whether a key is an observation of the disks, which is no change to try.
func describesToday(key string) bool { return key == "disk.used" || key == "disk.growth" }

// setVary reads the value of vary. An error about its key does not repeat the values, which may be secrets.
func (in *cardInput) setVary(text string) error {
	if in.vary != nil {
		return bad("remove one, because a figure varies one setting", "vary is set twice")
	}
	key, list, found := strings.Cut(text, ":")
	if !found || key == "" || strings.Contains(key, "=") {
		return bad(varyExample, "vary needs a setting, a colon and its values")
	}
	topic, name := "", key
	if second, rest, scoped := strings.Cut(list, ":"); scoped && !isSettingKey(key) && !link.IsOption(key) || scoped && isSettingKey(second) {
		topic, name = key+":", second
		key = topic + name
		list = rest
	}
	values := strings.Split(list, ",")
	for i := range values {
		values[i] = strings.TrimSpace(values[i])
	}
	vary := &variation{topic, name, values}
	first := realSetting(core.Pair{Key: name, Value: values[0]})
	if err := checkNotation(first); err != nil {
		return fmt.Errorf("vary: %w", err)
	}
	name = first.Key
	switch {
	case name == link.View || !isSettingKey(name) && !link.IsOption(name) && name != "cluster.produce" && !describesToday(name):
		hint := `use at, or a key that "partsize settings" lists`
		if near := answer.NearestName(name); near != "" {
			hint = fmt.Sprintf("did you mean %s?", near)
		}
		return bad(hint, "vary: %.60q is not a setting", name)
	case slices.Contains(values, ""):
		return bad(varyExample+", without spaces", "vary: a value of %s is empty", key)
	case len(values) < 2 || len(values) > mostValues:
		return bad(varyExample, "vary needs 2 to %d values, and %s has %d", mostValues, key, len(values))
	case len(slices.Compact(slices.Sorted(slices.Values(values)))) < len(values):
		return bad("remove one", "vary lists a value of %s twice", key)
	}
	in.vary = vary
	return nil
}

// variant returns the input for one value of vary, and the change to try on it. An option, such as the moment to draw, and
// the metadata topic describe no measured log, so they are part of the input.
func (in cardInput) variant(value string) (_ cardInput, err error) {
	p := core.Pair{Key: in.vary.name, Value: value}
	if err := checkNotation(realSetting(p)); err != nil {
		return in, err
	}
	p = link.WithKeys(append(link.Pairs{realSetting(p)}, in.pairs.Only(link.Service)...))[0]
	p.Key = in.vary.topic + p.Key
	if link.IsOption(p.Key) || in.vary.topic == core.MetadataTopicName+":" {
		in.typed, in.given = slices.Clone(in.typed), slices.Clone(in.given)
		err = in.set(p)
	} else {
		in.changes = link.Pairs{p}
	}
	return in, err
}

// variants returns the scenario for each value of vary, or the only one. addFiles may be nil.
func (in *cardInput) variants(addFiles func(source *card.Source, settings []core.Pair) error) (all []card.Variant, err error) {
	values := []string{""}
	if in.vary != nil {
		values = in.vary.values
	}
	for _, value := range values {
		own := *in
		if in.vary != nil {
			if own, err = in.variant(value); err != nil {
				return nil, err
			}
		}
		variant := card.Variant{Value: value, Source: own.source()}
		if addFiles != nil {
			if err := addFiles(&variant.Source, own.given); err != nil {
				return nil, err
			}
		}
		all = append(all, variant)
	}
	return all, nil
}

// figure draws the variants.
func (in *cardInput) figure(variants []card.Variant) (f *card.Figure, warnings []string, err error) {
	key := ""
	if in.vary != nil {
		key = in.vary.topic + in.vary.name
	}
	if f, err = card.NewFigure(key, variants); err != nil {
		return nil, nil, err
	}
	view := f.Cards[0].View
	if variants[0].Source.State.Options.Get(key) != "" && !slices.Contains(card.OptionsOf(view), key) {
		return nil, nil, fmt.Errorf("vary: the %s view ignores %s; vary another setting, or select another view", view, key)
	}
	return f, append(in.unused(view), warningsOf(f)...), nil
}
