package formats

import (
	"cmp"
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// document identifies a YAML or JSON document and reads it.
func (f *file) document(root *yaml.Node) {
	has := func(path ...string) bool { return child(root, path...) != nil }
	switch kind := kindOf(root); {
	case isList(root):
		f.documentList(root)
	case strings.HasPrefix(kind, "Kafka") && !has("apiVersion") && (has("data") || has("topic_name") || has("cluster_id")):
		f.restResponse(root)
	case kind != "" && (has("apiVersion") || has("spec") || has("metadata") || has("items")):
		f.manifest(root, nil)
	case kafkaAPI.MatchString(apiGroup(root)) && has("spec") && !isTopicFragment(child(root, "spec")), has("apiVersion") && f.runsBroker(root):
		f.warnOfUnknownKind(root, kind, apiGroup(root))
	case has("terraform_version") || has("format_version") && (has("values") || has("planned_values") || has("resource_changes")),
		has("format_version") && len(root.Content) == 2: // an empty state
		f.terraformJSON(root)
	case has("resource") && f.Format == kafkaconf.FormatJSON:
		f.fail(errors.New("the JSON syntax of Terraform (.tf.json) is not supported; use the output of terraform show -json"))
	case has("meta", "name") && topicctlTopic.describes(child(root, "spec")):
		f.topicctl(root)
	case isCruiseControl(root):
		f.fail(f.loadResponse(root))
	case has("data", "resultType"):
		f.fail(f.metricsResponse(child(root, "data")))
	case has("Config", "Env"): // docker inspect
		f.addContainers([]container{{
			name: text(child(root, "Name")), image: text(child(root, "Config", "Image")), line: root.Line,
			variables: f.variablesOf(child(root, "Config", "Env")), command: []*yaml.Node{child(root, "Config", "Cmd")},
		}})
	case has("ServerProperties"): // aws kafka describe-configuration-revision
		n := *f.use(child(root, "ServerProperties"))
		if decoded, err := base64.StdEncoding.DecodeString(n.Value); err == nil {
			n.Value = string(decoded)
		}
		f.addBroker("ServerProperties", f.properties("", "ServerProperties", &n))
	case has("topic", "topic_name"): // Aiven's API
		f.addTopic(f.topic(child(root, "topic"), nil, aivenTopic), root.Line)
	case hasContainers(child(root, "services")):
		f.compose(child(root, "services"))
	case isMap(child(root, "topics")) && !has("kafka"): // kafka-gitops
		f.topicList(child(root, "topics"), anyTopic, nil, child(root, "settings", "topics", "defaults", "replication"))
		f.helmValues(root)
	case isComposeV1(root):
		f.compose(root)
	case firstChild(root, anyTopic.name...) != nil && anyTopic.describes(root):
		f.addTopic(f.topic(root, nil, anyTopic), root.Line)
	case isTopicFragment(cmp.Or(child(root, "spec"), root)):
		f.addTopic(f.topic(cmp.Or(child(root, "spec"), root), child(root, "metadata", "name"), anyTopic), root.Line)
	case !f.settingsMap(root) && !f.inLongList:
		f.helmValues(root)
	}
}

// isTopicFragment reports whether a node is the spec of a topic that was copied without its kind: it has no other fields.
func isTopicFragment(n *yaml.Node) bool {
	fields := slices.Concat(anyTopic.name, anyTopic.partitions, anyTopic.replication, anyTopic.config)
	for key := range pairs(n) {
		if !slices.Contains(fields, key.Value) {
			return false
		}
	}
	return anyTopic.describes(n) && !isBrokerConfig(firstChild(n, anyTopic.config...), false)
}

// documentList reads a top-level list of settings, of variables, or of documents.
func (f *file) documentList(list *yaml.Node) {
	if c := (container{variables: f.variablesOf(list), line: list.Line}); c.setsStorage() {
		f.addContainers([]container{c})
		return
	}
	if f.inLongList = f.inLongList || len(items(list)) > maxValuesFiles; !f.settingsMap(list) {
		for _, item := range items(list) {
			f.document(item)
		}
	}
}

// settingsMap reads a document that consists of settings: a broker's if any key is a broker's, or else a topic's.
func (f *file) settingsMap(root *yaml.Node) bool {
	var names []string
	for key, value := range pairs(root) {
		if isMap(value) && !isTemplate(value) && f.Format == kafkaconf.FormatYAML && !strings.Contains(key.Value, ".") {
			return false
		}
		names = append(names, key.Value)
	}
	for _, item := range items(root) {
		if child(item, "value") != nil {
			names = append(names, text(child(item, "name")))
		}
	}
	switch {
	case slices.ContainsFunc(names, isBrokerOnly):
		f.addBroker("", f.settings("", "settings", root, kafkaSpelling))
	case slices.ContainsFunc(names, func(key string) bool { return strings.Contains(key, ".") && isTopicSetting(key) }):
		t := f.topic(root, nil, topicLayout{name: anyTopic.name, partitions: anyTopic.partitions, replication: anyTopic.replication})
		for _, s := range f.settings(t.Name, "settings", root, kafkaSpelling) {
			if !slices.Contains(anyTopic.name, s.Key) && !slices.Contains(anyTopic.partitions, s.Key) && !slices.Contains(anyTopic.replication, s.Key) {
				t.Settings = append(t.Settings, s)
			}
		}
		f.addTopic(t, root.Line)
	default:
		return false
	}
	return true
}

// restResponse reads a response of the Kafka REST API v3 (Confluent Cloud and Confluent REST Proxy).
func (f *file) restResponse(root *yaml.Node) {
	if next := child(root, "metadata", "next"); text(next) != "" {
		f.warn(kafkaconf.Incomplete, next.Line, "the response has a next page; add the other pages as files")
	}
	entries := []*yaml.Node{root}
	if data := child(root, "data"); data != nil {
		entries = items(data)
	}
	switch strings.TrimSuffix(kindOf(root), "List") {
	case "KafkaTopic":
		layout := anyTopic
		layout.partitions, layout.config = keys("partitions_count"), nil // "partitions" and "configs" are links
		for _, entry := range entries {
			f.addTopic(f.topic(entry, nil, layout), entry.Line)
		}
	case "KafkaTopicConfig":
		f.restTopicConfigs(entries)
	case "KafkaBrokerConfig", "KafkaClusterConfig":
		var order []string
		brokers := map[string][]kafkaconf.Setting{}
		for _, entry := range entries {
			if s, ok := f.restSetting("", entry); ok {
				name := "broker " + text(child(entry, "broker_id"))
				if brokers[name] == nil {
					order = append(order, name)
				}
				brokers[name] = append(brokers[name], s)
			}
		}
		for _, name := range order {
			f.addServiceBroker(name, brokers[name])
		}
	}
}

func (f *file) restSetting(topic string, entry *yaml.Node) (kafkaconf.Setting, bool) {
	name := child(f.use(entry), "name")
	if name == nil {
		return kafkaconf.Setting{}, false
	}
	f.setLevel(name.Line, inventory.LevelOf(text(child(entry, "source"))))
	return f.setting(topic, name, child(entry, "value"), kafkaSpelling)
}

func (f *file) restTopicConfigs(entries []*yaml.Node) {
	var topics []kafkaconf.TopicSettings
	index := map[string]int{}
	for _, entry := range entries {
		topic := text(child(entry, "topic_name"))
		s, ok := f.restSetting(topic, entry)
		if !ok || strings.HasPrefix(s.Key, "confluent.") && !isStorageKey(s.Key) {
			continue
		}
		i, known := index[topic]
		if !known {
			i, index[topic] = len(topics), len(topics)
			topics = append(topics, kafkaconf.TopicSettings{Name: topic})
		}
		topics[i].Settings = append(topics[i].Settings, s)
		if strings.HasSuffix(text(child(entry, "source")), "BROKER_CONFIG") || text(child(entry, "source")) == "DEFAULT_CONFIG" {
			if f.doc.Inherited == nil {
				f.doc.Inherited = map[string][]string{}
			}
			f.doc.Inherited[topic] = append(f.doc.Inherited[topic], s.Key)
		}
	}
	for _, t := range topics {
		f.addTopic(t, t.Settings[0].Line)
	}
}
