package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/advice"
)

// This file writes the lines to change in a topic's own resource. No tool accepts them as a resource, so they cannot replace one.

// ConfigStyle is how a type of Terraform resource holds config overrides.
type ConfigStyle int

// The styles.
const (
	InMap        ConfigStyle = iota // config = { "retention.ms" = "1" }
	InJSON                          // configs = jsonencode({ "retention.ms" = "1" })
	InBlock                         // config { retention_ms = "1" }
	InTypedBlock                    // a block with plain numbers, and the provider's own words in place of Kafka's
)

// Layout names the arguments of a type of Terraform resource that is one topic.
type Layout struct {
	Partitions, Config string
	Style              ConfigStyle
	keys               string // the topic configs that a block has arguments for; "" for a map, which takes all
}

// The topic configs of each provider's block.
//
// Sources: the providers' docs/resources: kafka_topic.md, database_kafka_topic.md and mdb_kafka_topic.md.
//
//text:no
const (
	yandexKeys = "cleanup.policy compression.type delete.retention.ms file.delete.delay.ms flush.messages flush.ms max.message.bytes " +
		"message.timestamp.type min.compaction.lag.ms min.insync.replicas preallocate retention.bytes retention.ms segment.bytes"
	digitalOceanKeys = yandexKeys + " index.interval.bytes max.compaction.lag.ms message.format.version message.timestamp.difference.max.ms " +
		"min.cleanable.dirty.ratio segment.index.bytes segment.jitter.ms segment.ms message.downconversion.enable"
	aivenKeys = digitalOceanKeys + " local.retention.bytes local.retention.ms message.timestamp.after.max.ms message.timestamp.before.max.ms " +
		"remote.storage.enable unclean.leader.election.enable"
)

//text:no
var layouts = map[string]Layout{
	"kafka_topic":                       {"partitions", "config", InMap, ""},
	"confluent_kafka_topic":             {"partitions_count", "config", InMap, ""},
	"google_managed_kafka_topic":        {"partition_count", "configs", InMap, ""},
	"ibm_event_streams_topic":           {"partitions", "config", InMap, ""},
	"redpanda_topic":                    {"partition_count", "configuration", InMap, ""},
	"aws_msk_topic":                     {"partition_count", "configs", InJSON, ""},
	"aiven_kafka_topic":                 {"partitions", "config", InBlock, aivenKeys},
	"digitalocean_database_kafka_topic": {"partition_count", "config", InTypedBlock, digitalOceanKeys},
	"yandex_mdb_kafka_topic":            {"partitions", "topic_config", InTypedBlock, yandexKeys},
}

// LayoutOf returns the layout of a resource type, such as aiven_kafka_topic.
func LayoutOf(resourceType string) (l Layout, known bool) {
	l, known = layouts[resourceType]
	return l, known
}

// Has reports whether the resource has a place for a topic config.
func (l Layout) Has(key string) bool {
	return l.keys == "" || slices.Contains(strings.Fields(l.keys), key)
}

// Notation returns the name and the value of a topic config as the resource writes them. ok is false if the provider has its own
// words for the value.
func (l Layout) Notation(key, value string) (name, text string, ok bool) {
	underscores := strings.ReplaceAll(key, ".", "_")
	switch l.Style {
	case InTypedBlock:
		return strings.Replace(underscores, "downconversion", "down_conversion", 1), value, isPlain(value) // as DigitalOcean spells it
	case InBlock:
		return underscores, hclString(value), true
	}
	return hclString(key), hclString(value), true
}

// isPlain reports whether a value is a whole number, a fraction or a flag, which all tools spell alike.
func isPlain(value string) bool {
	return value == "true" || value == "false" || value != "" && strings.Trim(value, "-.0123456789") == ""
}

//text:no
func (c *Change) writeLines(o *Output, format Format) {
	var partitions int64
	if p := c.count(partitionsKey); p.changed() && p.after > p.before {
		partitions = p.after
		o.warn("%s", advice.MorePartitions)
	}
	settings := c.in(TopicScope)
	if partitions == 0 && len(settings) == 0 {
		return
	}
	if obstacle := c.obstacle(format); obstacle != "" {
		c.refuseLines(o, obstacle, partitions)
		return
	}
	resource := "the resource"
	if name := c.Resource.name(); name != "" {
		resource = name + ", the resource"
	}
	o.Text = fmt.Sprintf("# Set these lines in %s of topic %s, and keep all others.\n", resource, yamlString(c.topicName()))
	if format == Strimzi {
		o.Text += strimziLines(partitions, settings)
	} else {
		c.addTerraformLines(o, partitions, settings)
	}
}

// strimziLines returns a part of a KafkaTopic. partitions is 0 if the count stays.
//
//text:no
func strimziLines(partitions int64, settings []Setting) string {
	text := "spec:\n"
	if partitions > 0 {
		text += fmt.Sprintf("  partitions: %d\n", partitions)
	}
	return text + strimziConfig(settings)
}

//text:no
func strimziConfig(settings []Setting) string {
	if len(settings) == 0 {
		return ""
	}
	text := "  config:\n"
	for _, s := range settings {
		if s.Remove {
			text += fmt.Sprintf("    # remove %s\n", s.Key)
		} else { // a string, because YAML tools round numbers above 2^53 or give them an exponent
			text += fmt.Sprintf("    %s: %s\n", s.Key, yamlString(s.After))
		}
	}
	return text
}

func (c *Change) addTerraformLines(o *Output, partitions int64, settings []Setting) {
	layout, known := LayoutOf(c.Resource.Type)
	if !known {
		layout = layouts["kafka_topic"]
		o.warn("The lines are for the resource type kafka_topic. Other types may spell them differently, such as retention_ms.")
	}
	if partitions > 0 {
		o.Text += fmt.Sprintf("  %s = %d\n", layout.Partitions, partitions)
	}
	if len(settings) > 0 {
		o.Text += fmt.Sprintf("  # in %s:\n", layout.Config) //text:no
	}
	for _, s := range settings {
		switch name, value, ok := layout.Notation(s.Key, s.After); {
		case s.Remove:
			o.Text += fmt.Sprintf("    # remove %s\n", name) //text:no
		case !ok:
			o.Text += fmt.Sprintf("    # %s: %s\n", name, s.After)
			o.fail("Set %s yourself. %s has its own words for Kafka's value %s.", name, c.Resource.Type, s.After)
		default:
			o.Text += fmt.Sprintf("    %s = %s\n", name, value)
		}
	}
}
