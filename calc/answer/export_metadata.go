package answer

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file exports the settings of __remote_log_metadata. Brokers read their property for its retention only when they
// create it, so the formats that change a topic turn that property into a config of the topic.

// ofMetadata returns the change of the metadata topic, or nil.
func (c Change) ofMetadata(format export.Format) *TopicChange {
	var old, oldSettings conf.Edits
	inv := c.After.Inventory()
	if c.Before != nil {
		old = c.Before.in.Input.MetadataSettings()
		oldSettings = c.Before.in.Input.Settings
		inv = c.Before.Inventory()
	}
	now := c.After.in.Input.MetadataSettings()
	changes := c.added(core.MetadataTopicName, old, now)
	property := c.added("", oldSettings, c.After.in.Input.Settings).Get(effect.MetadataRetention)
	if now.Get("retention.ms") == "" && format != export.Properties && format != export.JSON {
		changes = changes.With("retention.ms", property) // an empty one adds nothing
	}
	if c.Before == nil && c.After.in.Input.SelectsItself && format == export.KafkaConfigs { // the pasted values are no change
		if today := c.After.in.Today().Topic(core.MetadataTopicName); today.Complete {
			changes = slices.DeleteFunc(changes, func(p conf.Edit) bool { return effect.HasValue(today.Overrides, p) })
		}
	}
	if len(changes) == 0 {
		return nil
	}
	t := &TopicChange{Name: core.MetadataTopicName, Typed: changes}
	if i := slices.IndexFunc(inv.Topics, func(read inventory.Topic) bool { return read.Name == t.Name }); i >= 0 {
		t.Read = &inv.Topics[i]
	}
	running := t.Read != nil && t.Read.Live
	var baseline conf.Edits
	if !running {
		baseline = baseline.With("retention.ms", cmp.Or(oldSettings.Get(effect.MetadataRetention), metadataProperty(inv)))
	}
	for i := 0; i < len(changes) && t.Read != nil; i++ {
		if s, _ := t.Read.Setting(changes[i].Key); s.Origin != kafkaconf.OriginInherited {
			baseline = baseline.With(s.Key, s.Value) // a missing setting is empty, and adds nothing
		}
	}
	t.today = c.todayOf(t.Name, old)
	t.today.Complete = false // without its override, the brokers' retention would delete the metadata
	t.Before = core.InputOf(slices.Concat(baseline, old))
	t.After = core.InputOf(slices.Concat(baseline, old, changes))
	for _, p := range changes {
		from, _ := t.Before.KafkaValue(p.Key)
		if to, _ := t.After.KafkaValue(p.Key); from == to && !running { // the running topic may have another value
			t.Before.Reset(p.Key)
		}
	}
	return t
}

// metadataProperty returns the retention that the files give a new metadata topic, or "".
func metadataProperty(inv *inventory.Inventory) string {
	for _, s := range inv.Broker {
		if s.Key == effect.MetadataRetention {
			return s.Value
		}
	}
	return ""
}

// changesMoreThanMetadata reports whether the selected topic may change too. Otherwise none has to be selected.
func (c Change) changesMoreThanMetadata() bool {
	var before scenario.Input
	after := c.After.in.Input
	if c.Before != nil {
		before = c.Before.in.Input
	}
	if c.After.in.Input.SelectsItself || c.Before != nil && len(before.Files) != len(after.Files) {
		return true
	}
	scenario.WithoutMetadataSettings(&after)
	return len(c.added("", before.Settings, after.Settings).Without(effect.MetadataRetention, "topic.name", "horizon")) > 0
}

// added returns the settings that are new, changed or restated. topic is the name that they lack, or "".
func (c Change) added(topic string, before, after conf.Edits) conf.Edits {
	return slices.DeleteFunc(slices.Clone(after), func(p conf.Edit) bool {
		return effect.HasValue(before, p) && !slices.Contains(c.Restated, p.For(cmp.Or(p.Topic, topic)))
	})
}
