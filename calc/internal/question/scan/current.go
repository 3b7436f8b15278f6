package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file decides whether a config is today's. Only such a config permits a deletion: a topic can have changed since a
// broker logged its creation, and it can differ from its manifest and from the brokers' defaults.

// configSource is a file that has configs of a topic.
type configSource struct {
	*kafkaconf.Topic
	format kafkaconf.Format
}

// configSources returns the files that have configs of each topic, by the topic's name.
func configSources(inv *inventory.Inventory) map[string][]configSource {
	all := map[string][]configSource{}
	for _, f := range inv.Files {
		if f.Document == nil || f.Document.Config == nil {
			continue
		}
		topics := f.Document.Config.Read.Topics
		for i := range topics {
			all[topics[i].Name] = append(all[topics[i].Name], configSource{&topics[i], f.Format})
		}
	}
	return all
}

// described returns the value that Kafka's tools have printed for a topic config, or "" for Kafka's default. ok is false if
// they have not shown it.
func (s configSource) described(key string) (value string, ok bool) {
	// Only the output of kafka-topics.sh and kafka-configs.sh is from a running broker. A manifest or a broker's log is not.
	if s.format != kafkaconf.FormatTopics && s.format != kafkaconf.FormatDescribe {
		return "", false
	}
	if shown, has := s.Config[key]; has {
		return shown.String(), true
	}
	for _, u := range s.Unknown() {
		if u.Key == key {
			return "", false
		}
	}
	return "", true
}

// hasToday reports whether a topic is known to have a value today, which must be Kafka's default. Kafka's tools need a
// running broker, so the user can state a config that they have not shown.
func (m *model) hasToday(t *snapshot.Topic, key, value string) bool {
	var shown []string
	for _, source := range m.configSources[t.Name] {
		if source.format == snapshot.Format && t.KnowsConfig(key) {
			shown = append(shown, m.TopicConfig(t)[key])
		} else if described, ok := source.described(key); ok {
			shown = append(shown, described)
		}
	}
	if shown == nil { // m.own has the user's settings, such as orders:cleanup.policy=delete
		return slices.Contains(m.own[t.Name], conf.Edit{Key: key, Value: value})
	}
	// All sources must agree. "" is Kafka's default, and so equals value.
	return !slices.ContainsFunc(shown, func(other string) bool { return other != "" && other != value })
}

// disputedDefault returns the config that decides a topic's deletions and whose default differs between the brokers of a snapshot, or "".
// A snapshot has what one of them has answered for the topic, so a record that seems expired may not be on another.
func (m *model) disputedDefault(t *topic) string {
	if !m.isSnapshot() { // of files, the value that keeps the most counts
		return ""
	}
	for _, key := range keyset.PolicyAndRetention {
		if _, isOwn := t.Config[key]; isOwn {
			continue
		}
		var values []string
		for i := range m.Brokers {
			if config := m.BrokerConfig(&m.Brokers[i]); config != nil {
				value, _, _ := effect.Inherited(key, func(key string) (string, bool) { value, ok := config[key]; return value, ok })
				values = append(values, value)
			}
		}
		if slices.ContainsFunc(values, func(value string) bool { return effect.CompareKept(key, value, values[0]) != 0 }) {
			return key
		}
	}
	return ""
}

// policyObstacle returns a reason unless a topic is known not to be compacted, and its outputs are beyond doubt.
func (m *model) policyObstacle(t *topic) string {
	for _, p := range t.Partitions {
		if slices.ContainsFunc(p.Logs, func(log snapshot.Log) bool { return log.CleanerBytes != nil }) {
			return "files of the log cleaner, which show compaction"
		}
	}
	if !m.hasToday(t.Topic, "cleanup.policy", "delete") {
		return "an unknown cleanup policy (if a topic is not compacted, add TOPIC:cleanup.policy=delete)"
	}
	return m.readingObstacle(t)
}
