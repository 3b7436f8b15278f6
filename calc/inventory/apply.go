package inventory

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// Topic returns the topic with the given name, or the only topic if name is empty. It returns nil and no error if name is
// empty and the files contain no topic. A single topic without a name matches every name.
func (inv *Inventory) Topic(name string) (*Topic, error) {
	topics := inv.Topics
	switch {
	case len(topics) == 1 && (name == "" || topics[0].Name == ""):
		return &topics[0], nil
	case len(topics) == 0 && name == "":
		return nil, nil
	case len(topics) == 0:
		return nil, errors.New("the files contain no topics")
	case name == "":
		return nil, fmt.Errorf("the files contain %s topics: %s", textfmt.Number(len(topics)), topicNames(topics))
	}
	if i := slices.IndexFunc(topics, func(t Topic) bool { return t.Name == name }); i >= 0 {
		return &topics[i], nil
	}
	return nil, fmt.Errorf("topic %q was not found; the files contain: %s", textfmt.Clip(name, 80), topicNames(topics))
}

func topicNames(topics []Topic) string {
	var names []string
	for _, t := range topics[:min(len(topics), maxListed+1)] {
		names = append(names, textfmt.Clip(t.Name, 60))
	}
	return shortList(names)
}

// maxListed is the maximum number of topic names in a message.
const maxListed = 10

func shortList(names []string) string {
	if len(names) > maxListed {
		return strings.Join(names[:maxListed], ", ") + ", …"
	}
	return strings.Join(names, ", ")
}

// Setting returns one of the topic's own settings.
func (t *Topic) Setting(key string) (Setting, bool) {
	if i, found := slices.BinarySearchFunc(t.Settings, key, compareKey); found {
		return t.Settings[i], true
	}
	return Setting{}, false
}

func (c *Count) setting(key string) Setting {
	return Setting{Key: key, Value: strconv.FormatInt(c.N, 10), Place: c.Place}
}

// Settings returns what [Inventory.Apply] sets, in order: kafka.version, what the topic inherits (by broker key), the broker
// settings that [core.Input] accepts, and the topic's overrides, partitions and replication.factor. The topic may be nil.
func (inv *Inventory) Settings(t *Topic) []Setting {
	var all []Setting
	if inv.Version != nil {
		all = append(all, *inv.Version)
	}
	if t == nil {
		return appendApplicable(all, inv.Broker)
	}
	var broker []Setting
	for _, s := range t.Settings {
		if s.Inherited != nil && applicable(s.Inherited.Key) {
			broker = append(broker, Setting{Key: s.Inherited.Key, Value: s.Inherited.Value, Origin: s.Origin, Level: s.Level, Place: s.Place})
		}
	}
	inherited := len(broker)
	if broker = appendApplicable(broker, inv.Broker); inherited > 0 {
		stable.Sort(broker, func(a, b Setting) int { return int(a.Level - b.Level) })
	}
	all = append(all, broker...)
	all = appendApplicable(all, t.Settings)
	if t.Partitions != nil {
		all = append(all, t.Partitions.setting("partitions"))
	}
	if t.Replication != nil {
		all = append(all, t.Replication.setting("replication.factor"))
	}
	return all
}

func appendApplicable(all, settings []Setting) []Setting {
	for _, s := range settings {
		if applicable(s.Key) && s.Origin != kafkaconf.OriginInherited && !isOverriddenZero(s, settings) {
			all = append(all, s)
		}
	}
	return all
}

// isOverriddenZero reports whether s is a retention of 0 that a setting in a finer unit overrides. Kafka validates only the
// retention that applies.
func isOverriddenZero(s Setting, broker []Setting) bool {
	row, synonym, _ := core.SettingOf(s.Key)
	if s.Value != "0" || synonym == nil || !synonym.Retention {
		return false
	}
	for _, finer := range row.Inherits {
		if finer.Key == s.Key {
			break
		}
		if _, found := slices.BinarySearchFunc(broker, finer.Key, compareKey); found {
			return true
		}
	}
	return false
}

// applicable reports whether a key of a file is one that [core.Input] accepts.
func applicable(key string) bool {
	row, _, ok := core.SettingOf(key)
	return ok && (!row.Own || row.Inherits != nil || sheet.IsWorkload(key))
}

// Apply sets [Inventory.Settings] on in, and marks the topic's unknown settings so that the answer lists them as assumed.
// The topic may be nil. Values that are out of bounds are kept; [core.NewScenario] reports them.
func (inv *Inventory) Apply(in *core.Input, t *Topic) {
	for _, s := range inv.Settings(t) {
		_ = in.Set(s.Key, s.Value)
	}
	for _, u := range inv.Unknown {
		if u.Key != "disk" { // that of the brokers, which a pool has
			in.MarkUnknown(u.Key, u.Why)
		}
	}
	if t != nil {
		for _, u := range t.Unknown {
			in.MarkUnknown(u.Key, u.Why)
		}
	}
}
