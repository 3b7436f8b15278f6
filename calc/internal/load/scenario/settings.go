package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file tells what kind of setting an edit is, and finds one in a list.

// target is what an edit sets.
type target struct{ topic, key string }

func targetOf(p conf.Edit) target { return target{p.Topic, p.Key} }

// withKafkaKey returns a setting under its [KafkaKey].
func withKafkaKey(p conf.Edit) conf.Edit {
	p.Key = KafkaKey(p.Key)
	return p
}

func isGoal(p conf.Edit) bool { return p.Topic == "" && IsGoal(p.Key) }

// isOfBrokers reports whether a setting defines the brokers, as brokers, racks and disk do.
func isOfBrokers(p conf.Edit) bool { return p.Topic == "" && cluster.IsBrokerKey(p.Key) }

// isForAllTopics reports whether a setting is one that each topic has, and names none.
func isForAllTopics(p conf.Edit) bool { return p.Topic == "" && link.IsTopicSetting(p.Key) }

// isAnyOption reports whether a setting is the option of some service. Some of those, such as disk, define the brokers too.
func isAnyOption(p conf.Edit) bool {
	_, known := provider.OptionOf(p.Key)
	return p.Topic == "" && known
}

// isServiceOption reports whether a setting is an option of a service, and not one of the brokers.
func isServiceOption(p conf.Edit) bool { return isAnyOption(p) && !isOfBrokers(p) }

// isEarlier reports whether a setting is the state before a change, as was:retention.ms and was:orders:retention.ms are.
func isEarlier(p conf.Edit) bool {
	return p.Topic == earlier || strings.HasPrefix(p.Topic, earlier+":")
}

// earlier stands in the place of a topic in such a setting.
const earlier = "was" //text:no

// resizesDir reports whether a setting is BROKER:PATH:disk, the size of one log directory.
func resizesDir(p conf.Edit) bool { return p.Sets(conf.Disk) && strings.Contains(p.Topic, "/") }

// unnamedRow is [core.SettingOf] for a setting without a topic. One with a topic is not known.
func unnamedRow(p conf.Edit) (row core.Setting, synonym *core.Synonym, known bool) {
	if p.Topic != "" {
		return row, nil, false
	}
	return core.SettingOf(p.Key)
}

// valueOf returns the last value of a key without a topic, or "".
func valueOf(settings conf.Edits, key string) string { return valueFor(settings, "", key) }

// valueFor returns the last value of a key for a topic, or "".
func valueFor(settings conf.Edits, topic, key string) (value string) {
	for _, p := range settings {
		if p.Topic == topic && p.Key == key {
			value = p.Value
		}
	}
	return value
}

// IsDirSize reports whether a key, as users write it, is BROKER:PATH:disk.
func IsDirSize(key string) bool { return resizesDir(conf.ReadEdit(key, "")) }

// KafkaKey translates a service's name for a setting to Kafka's key, also in "topic:key". It adds the prefix with which brokers
// pass a key to the manager of the remote log metadata.
func KafkaKey(key string) string {
	prefix, setting := names.TopicPrefix(key), names.WithoutTopic(key)
	if strings.HasPrefix(setting, "remote.log.metadata.topic.") {
		return prefix + "rlmm.config." + setting
	}
	if name := provider.KafkasName(setting); name != setting {
		return prefix + name
	}
	return key
}

// IsStorageKey reports whether a key, with or without a topic, is one of Partsize's. Other values may be secrets.
func IsStorageKey(key string) bool {
	key = names.WithoutTopic(key)
	_, _, setting := core.SettingOf(key)
	_, option := provider.OptionOf(key)
	return setting || option || IsGoal(key) || cluster.IsBrokerKey(key) || key == cluster.AddDirKey || key == UsedKey
}

// withoutGoals returns the settings that describe topics, brokers and the service.
func withoutGoals(settings conf.Edits) conf.Edits {
	return without(settings, isGoal)
}

// without returns a copy of a list without some of its items.
func without[T any](items []T, remove func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), remove)
}
