package scenario

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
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
