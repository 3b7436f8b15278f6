package cluster

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// internalConfig is how Kafka creates one of its own topics. It overrides the broker's defaults.
type internalConfig struct {
	policy     string
	segmentKey string // the broker setting for its segment.bytes, whose default is 100 MiB; "" if it has the broker's
}

// Kafka: GroupCoordinatorService.groupMetadataTopicConfigs, TransactionCoordinator.transactionTopicConfigs,
// ShareCoordinatorService.shareGroupStateTopicConfigs, TopicBasedRemoteLogMetadataManager.
var internalConfigs = map[string]internalConfig{
	"__consumer_offsets":   {"compact", "offsets.topic.segment.bytes"},
	"__transaction_state":  {"compact", "transaction.state.log.segment.bytes"},
	"__share_group_state":  {"delete", "share.coordinator.state.topic.segment.bytes"},
	core.MetadataTopicName: {"delete", ""},
}

// addInternalConfigs gives Kafka's own topics the configs that it creates them with, unless a file has their configs.
func (l *loader) addInternalConfigs() {
	for i := range l.Description.Topics {
		t := &l.Description.Topics[i]
		config, internal := internalConfigs[t.Name]
		if !internal || t.declared || t.Place.Path != "" {
			continue
		}
		t.declared, t.Settings = true, append(t.Settings, conf.CleanupPolicy.ToText(config.policy))
		if t.Name == core.MetadataTopicName {
			t.Settings = append(t.Settings, conf.RetentionMs.ToText(cmp.Or(l.brokerSetting("rlmm.config.remote.log.metadata.topic.retention.ms").Value, "-1")))
		} else if config.policy == "delete" {
			t.Settings = append(t.Settings, conf.RetentionMs.To(units.Unlimited))
		}
		if config.segmentKey != "" {
			t.Settings = append(t.Settings, conf.SegmentBytes.ToText(cmp.Or(l.brokerSetting(config.segmentKey).Value, "100MiB")))
			l.Use.BrokerKeys = append(l.Use.BrokerKeys, config.segmentKey)
		}
	}
}

// SharedWith returns those of the settings for all topics that apply to one. Kafka's own topics keep their configs and their
// counts, because brokers and consumers depend on them. Only their names, and broker settings, change those.
func SharedWith(topic string, settings conf.Edits) conf.Edits {
	if !IsCreatedByKafka(topic) {
		return settings
	}
	return slices.DeleteFunc(slices.Clone(settings), AltersTopic)
}

// SharedWithNone returns a warning if a setting for all topics has no effect, because all of them are Kafka's own. Otherwise it returns "".
func SharedWithNone(topics []string, settings conf.Edits) string {
	i := slices.IndexFunc(settings, AltersTopic)
	if i < 0 || len(topics) == 0 || slices.ContainsFunc(topics, func(name string) bool { return !IsCreatedByKafka(name) }) {
		return ""
	}
	return fmt.Sprintf("%s does not apply to Kafka's own topics; use NAME:%[1]s to set it for one", settings[i].Target())
}

// AltersTopic reports whether a setting is a topic config or a count, and not a broker's default or a workload.
func AltersTopic(p conf.Edit) bool {
	row, synonym, known := core.SettingOf(p.Target())
	return p.SetsUnnamed(conf.Partitions, conf.ReplicationFactor) || known && synonym == nil && !row.Own && !row.Broker
}

// brokerSetting returns a key of the broker configuration in the files, or the zero Setting.
func (l *loader) brokerSetting(key string) inventory.Setting {
	if i := slices.IndexFunc(l.Inventory.Broker, func(s inventory.Setting) bool { return s.Key == key }); i >= 0 {
		return l.Inventory.Broker[i]
	}
	return inventory.Setting{}
}
