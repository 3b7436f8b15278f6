// Package fields names the inputs of a card that its readers can change, and enters their values. A field has the name and the meaning of
// a command's argument. [IsChange] says whether that stands after --with.
package fields

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

//text:no
const (
	// Option lists the names of a card's fields, separated by commas. It is never part of a link.
	Option = "fields"
	// MetadataRetention is the key under which a link has the retention time of the metadata topic.
	MetadataRetention = "rlmm.config.remote.log.metadata.topic.retention.ms"

	throughput = "topic.produce"
	growth     = "produce.growth"
	most       = 3 // that fit on a phone
)

// Field is one input.
type Field struct {
	Name       string // KEY or TOPIC:KEY, as the author has written it
	Topic, Key string
	Value      string
	IsChange   bool // see [IsChange]
}

// Split separates TOPIC:KEY. The topic may be "".
func Split(name string) (topic, key string) {
	if name == core.MetadataTopicName+":retention.ms" || name == core.MetadataTopicName+":retention" {
		return "", MetadataRetention
	}
	topic, key, _ = names.CutTopic(name)
	return topic, key
}

// Named returns the field of a name, without a value.
func Named(name string) Field {
	topic, key := Split(name)
	switch key {
	case cluster.ForKey:
		key = planfile.DurationKey
	case cluster.InKey:
		key = planfile.StartKey
	case cluster.RestoreKey:
		key = planfile.RestoreKey
	}
	meanings := notation.FieldsOf(key)
	i := slices.IndexFunc(meanings, func(f notation.Field) bool { return f.Use >= names.IfReadable })
	if i >= 0 && (key == names.Throughput || !scenario.IsStorageKey(key) && !isTime(key)) {
		key = meanings[i].Key
	}
	return Field{Name: name, Topic: topic, Key: key}
}

// isTime reports whether a key of a plan says when a part of a change starts or ends.
func isTime(key string) bool {
	return key == planfile.DurationKey || key == planfile.StartKey || key == planfile.RestoreKey
}

// Form is the inputs of a card.
type Form struct {
	Plan    planfile.Document // its disk is that of a whole broker
	Assumed link.Pairs        // by the answer or its service
	Unused  []string          // keys that the answer ignores or solves for
}

// Choose returns the fields of a value of [Option]. The error lists the valid names.
func (form Form) Choose(list string) (chosen []Field, err error) {
	var errs []error
	for name := range strings.SplitSeq(list, ",") {
		f := Named(strings.TrimSpace(name))
		f.Value = form.valueOf(f)
		isSame := func(other Field) bool { return other.Key == f.Key && rowFor(form.Plan, other) == rowFor(form.Plan, f) }
		switch {
		case f.Value == "":
			errs = append(errs, fmt.Errorf("fields: %.60q is not an input of this figure; use %s", f.Name, form.validNames(f)))
		case slices.ContainsFunc(chosen, isSame):
			errs = append(errs, fmt.Errorf("fields: %s is listed twice; remove one", f.Name))
		}
		chosen = append(chosen, f)
	}
	if len(chosen) > most {
		return nil, fmt.Errorf("fields: a card has up to %d fields, and %d are listed; remove some", most, len(chosen))
	}
	return chosen, errors.Join(errs...)
}

// validNames lists the inputs, starting with those of the topic that a wrong field names.
func (form Form) validNames(wrong Field) string {
	const longest = 20
	var first, rest []string
	for _, f := range form.Offered() {
		if f.Topic == wrong.Topic && f.Topic != "" {
			first = append(first, f.Name)
		} else {
			rest = append(rest, f.Name)
		}
	}
	all := append(first, rest...)
	if len(all) > longest {
		all = append(all[:longest], "those of another topic")
	}
	if wrong.Topic == "" && link.IsTopicSetting(wrong.Key) && !slices.Contains(form.Unused, wrong.Key) {
		return fmt.Sprintf("%s, or add %s=VALUE for all topics", textfmt.Or(all), wrong.Name)
	}
	return textfmt.Or(all)
}

//text:no
var usualNames = map[string]string{
	throughput: names.Throughput, "retention.ms": "retention", "replication.factor": "replicas", MetadataRetention: core.MetadataTopicName + ":retention",
	planfile.DurationKey: cluster.ForKey, planfile.StartKey: cluster.InKey, planfile.RestoreKey: cluster.RestoreKey,
}

// Offered returns the inputs that have been entered: those of new topics, of the cluster, and of the other topics.
func (form Form) Offered() (all []Field) {
	d := form.Plan
	add := func(topic string, settings link.Pairs) {
		keys := []string{throughput, "retention.ms"}
		for _, p := range settings.Without(keys...) {
			keys = append(keys, p.Key)
		}
		for _, key := range keys {
			f := Field{Name: names.WithTopic(topic, cmp.Or(usualNames[key], key)), Topic: topic, Key: key}
			f.Value = form.valueOf(f)
			if f.Value != "" {
				all = append(all, f)
			}
		}
	}
	if len(d.Topics) == 1 && len(addedTopics(d)) == 0 && !hasRemainder(d) {
		add("", link.Override(d.Topics[0].Settings, d.Cluster))
		return all
	}
	added := addedTopics(d)
	for _, name := range added {
		add(name, d.Topics[RowOf(d, name)].Settings)
	}
	add("", d.Cluster)
	for _, row := range d.Topics {
		if len(row.Settings) > 0 && !slices.Contains(added, row.Label()) {
			add(row.Label(), row.Settings)
		}
	}
	return all
}

// valueOf returns the value of a field, or "" if it is no input.
func (form Form) valueOf(f Field) string {
	d, row := form.Plan, rowFor(form.Plan, f)
	if f.Key == planfile.DurationKey && row >= 0 { // a row never inherits it
		return d.Topics[row].Settings.Get(f.Key)
	} else if isTime(f.Key) && f.Topic == "" {
		return d.Cluster.Get(f.Key)
	}
	isInput := scenario.IsStorageKey(f.Key) && f.Key != scenario.TodayKey && f.Key != "topic.name" && !slices.Contains(form.Unused, f.Key)
	if !isInput || f.Topic != "" && (row < 0 || !link.IsTopicSetting(f.Key)) {
		return ""
	}
	settings := d.Cluster
	if row >= 0 {
		settings = link.Override(settings, d.Topics[row].Settings)
	}
	if f.Key == throughput && d.Baseline != nil && followsFactor(d, row) && (settings.Get(f.Key) == "" || d.Cluster.Get(planfile.FactorKey) != "") {
		return cmp.Or(d.Cluster.Get(planfile.FactorKey), "1x")
	}
	hasOwn := func(r planfile.Row) bool { return r.Settings.Get(f.Key) != "" }
	lacksOwn := func(r planfile.Row) bool { return !hasOwn(r) }
	switch value := settings.Get(f.Key); {
	case row < 0 && !slices.ContainsFunc(d.Topics, lacksOwn) && !hasRemainder(d), row < 0 && value == "" && slices.ContainsFunc(d.Topics, hasOwn):
		return "" // a value for all topics would not reach them
	case value != "":
		return Readable(f.Key, value)
	case f.Key == "disk" && len(scenario.TotalStorage(settings)) > 0:
		if shared := scenario.Load(scenario.Request{Plan: &d}).Input.SharedDisk(); shared != "" {
			return shared
		}
	}
	return Readable(f.Key, cmp.Or(form.Assumed.Get(f.Key), defaultOf(f.Key, settings)))
}

// defaultOf returns the value that a topic config inherits. Partsize's own settings have only examples.
func defaultOf(key string, settings link.Pairs) string {
	if row, synonym, known := core.SettingOf(key); !known || row.Own || synonym != nil {
		return ""
	}
	return link.Input(settings).Get(key)
}

// Readable gives a unit to the milliseconds or bytes that a file has.
func Readable(key, value string) string {
	n, err := strconv.ParseInt(value, 10, 64)
	row, synonym, _ := core.SettingOf(key)
	switch {
	case err != nil || n <= 0 || synonym != nil:
	case row.Kind == core.KindDuration:
		return units.Millis(n).Text()
	case row.Kind == core.KindSize:
		return units.Bytes(n).ShortText()
	}
	return value
}
