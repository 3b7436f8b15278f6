package export

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// This file exports the settings of __remote_log_metadata. Brokers read their properties for it only to create it, so on a
// running cluster a change must be made on the topic.
//
// Kafka: TopicBasedRemoteLogMetadataManager.newRemoteLogMetadataTopic.

const creationWarning = "Brokers read %s only when they create %s. If that topic exists, the value changes nothing."

func onlyAtCreation(key string) bool { return effect.ScopeOf(key) == effect.TopicCreation }

// splitMetadata returns the change without the metadata retention, and that retention as a change of the metadata topic.
// metadata is nil if the retention stays.
func (c *Change) splitMetadata() (rest, metadata *Change) {
	i := slices.IndexFunc(c.Settings, func(s Setting) bool { return s.Key == effect.MetadataRetention })
	if i < 0 {
		return c, nil
	}
	rest = new(*c)
	rest.Settings = slices.Delete(slices.Clone(c.Settings), i, i+1)
	s := c.Settings[i]
	s.Key, s.Scope = "retention.ms", TopicScope
	metadata = &Change{Topic: core.MetadataTopicName, Settings: []Setting{s}}
	if c.before.IsSetByName(effect.MetadataRetention) && s.Before != "" {
		_ = metadata.before.Set(s.Key, s.Before) // it was valid as the property
	}
	return rest, metadata
}

// refuseResource returns the command for the metadata topic as a warning. A new resource for it would remove the overrides with
// which Kafka has created it.
func (c *Change) refuseResource() Output {
	o := c.write(KafkaConfigs)
	if o.Text == "" {
		return o
	}
	refusal := Output{}
	refusal.fail("The change of %s is not included, because Kafka manages that topic. Run: %s", core.MetadataTopicName, oneLine(o.Text))
	refusal.Warnings = append(refusal.Warnings, o.Warnings...)
	return refusal
}

// propertyOf is [brokerKey] for the topic of the change. A broker default would change all topics but the metadata topic.
func (c *Change) propertyOf(key string) string {
	row, _, _ := core.SettingOf(key)
	switch {
	case c.Topic != core.MetadataTopicName || row.Broker:
		return brokerKey(key)
	case key == "retention.ms":
		return effect.MetadataRetention
	}
	return ""
}

// reviewCreation names the changed properties that do nothing on a running cluster.
func (c *Change) reviewCreation(o *Output) {
	keys := slices.DeleteFunc(keysOf(c.Settings), func(key string) bool { return !onlyAtCreation(key) })
	if len(keys) > 0 {
		o.warn(creationWarning, textfmt.And(keys), core.MetadataTopicName)
	}
}

// oneLine joins the lines of a command.
func oneLine(command string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(command, "\\\n", "")), " ")
}
