package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/internal/testsize"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// keyLayouts are files with a place for one setting. KEY is its key, VAR the key as a variable, snake the key with
// underscores, and VALUE its value. In some of them the tool ignores that place.
var keyLayouts = map[string]string{
	"server.properties":  "num.partitions=1\nKEY=VALUE\n",
	"topics.txt":         "Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: KEY=VALUE\n",
	"configs.txt":        "Dynamic configs for topic a are:\n  KEY=VALUE sensitive=false synonyms={}\n",
	"strimzi-topic.yaml": "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: a}\nspec:\n  config:\n    KEY: VALUE\n",
	"wrong-field.yaml":   "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: a}\nspec:\n  configs:\n    KEY: VALUE\n",
	"strimzi-kafka.yaml": "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nspec:\n  kafka:\n    config:\n      KEY: VALUE\n",
	"confluent.yaml":     "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec:\n  configOverrides:\n    server:\n    - KEY=VALUE\n",
	"wrong-list.yaml":    "apiVersion: platform.confluent.io/v1beta1\nkind: Kafka\nspec:\n  configOverrides:\n    jvm:\n    - KEY=VALUE\n",
	"configmap.yaml":     "apiVersion: v1\nkind: ConfigMap\ndata:\n  server.properties: |\n    num.partitions=1\n    KEY=VALUE\n",
	"pod.yaml":           "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - image: apache/kafka\n    env:\n    - {name: KAFKA_VAR, value: 'VALUE'}\n",
	"values.yaml":        "extraConfig: |\n  num.partitions=1\n  KEY=VALUE\n",
	"other-values.yaml":  "logRetentionHours: 168\nmore:\n  KEY: VALUE\n",
	"topicctl.yaml":      "meta: {name: a}\nspec:\n  partitions: 1\n  settings:\n    KEY: VALUE\n",
	"gitops.yaml":        "topics:\n  a:\n    partitions: 1\n    configs:\n      KEY: VALUE\n",
	"bitnami.yaml":       "services:\n  kafka:\n    image: bitnami/kafka\n    environment:\n    - KAFKA_VAR=VALUE\n",
	"apache.yaml":        "services:\n  kafka:\n    image: apache/kafka\n    environment:\n    - KAFKA_CFG_VAR=VALUE\n",
	"kafka.env":          "KAFKA_NUM_PARTITIONS=1\nKAFKA_VAR=VALUE\n",
	"topic.tf":           "resource \"kafka_topic\" \"a\" {\n  config = { \"KEY\" = \"VALUE\" }\n}\n",
	"aiven.tf":           "resource \"aiven_kafka_topic\" \"a\" {\n  config {\n    snake = \"VALUE\"\n  }\n}\n",
	"msk.tf":             "resource \"aws_msk_configuration\" \"a\" {\n  server_properties = \"KEY=VALUE\"\n}\n",
	"rest.json":          `{"kind": "KafkaTopicConfigList", "data": [{"topic_name": "a", "name": "segment.jitter.ms", "value": "0"}, {"topic_name": "a", "name": "KEY", "value": "VALUE"}]}`,
}

func fillLayout(layout, key, value string) string {
	snake := strings.ReplaceAll(key, ".", "_")
	return strings.NewReplacer("KEY", key, "VAR", strings.ToUpper(snake), "snake", snake, "VALUE", value).Replace(layout)
}

// namesKey reports whether text contains a key in any spelling.
func namesKey(text, key string) bool {
	return strings.Contains(strings.ReplaceAll(strings.ToLower(text), "_", "."), key)
}

var foreignStorageKeys = []string{"confluent.tier.local.hotset.ms", "log.retention.days", "retention.local.target.ms"}

// In every layout, each of Kafka's storage keys is applied or named.
func TestEveryStorageKeyIsAppliedOrNamed(t *testing.T) {
	t.Parallel()
	keys := slices.Clone(foreignStorageKeys)
	for _, row := range core.Settings() {
		if row.Own || row.Group == core.NoEffect || row.Group == core.Records {
			continue
		}
		keys = append(keys, row.Key)
		for _, synonym := range row.Inherits {
			keys = append(keys, synonym.Key)
		}
	}
	require.Greater(t, len(keys), 50)
	for name, layout := range keyLayouts {
		for _, key := range keys {
			value := "2000000"
			if row, _, ok := core.SettingOf(key); ok && row.Kind != core.KindSize && row.Kind != core.KindDuration {
				value = row.Default
			}
			source := inventory.Source{Name: name, Data: []byte(fillLayout(layout, key, value))}
			inv := formats.ReadFiles([]inventory.Source{source}, inventory.Options{})
			topic, _ := inv.Topic("")
			warnings, problems := inv.Review(inventory.Use{Parts: inventory.BrokerSettings | inventory.Topics})
			applied := slices.ContainsFunc(inv.Settings(topic), func(s inventory.Setting) bool {
				return s.Key == key || s.Value == "2000000" // also under an alias
			})
			assert.True(t, applied || namesKey(fmt.Sprint(inv.Err(), warnings, problems), key), "%s in %s", key, name)
		}
	}
}

// Every command gives another answer for another value of a key, or names the key in a warning or an error.
func TestEveryCommandAppliesOrNamesAKey(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	commands := []string{
		"simulate produce=1MB/s horizon=2d --events 0",
		"check --service apache-kafka produce=1MB/s disk=1TB horizon=2d",
		"cluster topic.produce=1MB/s brokers=3 disk=1TB horizon=2d",
		"size topic.produce=1MB/s brokers=3 --for disk --seeds 1 horizon=2d",
		"read",
	}
	keys := append([]string{"retention.ms", "log.retention.ms", "retention.bytes", "log.retention.bytes"}, foreignStorageKeys[0])
	for name, layout := range keyLayouts {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			run := func(command, key, value string) (stdout, stderr string) {
				path := filepath.Join(dir, name)
				require.NoError(t, os.WriteFile(path, []byte(fillLayout(layout, key, value)), 0o644))
				return outputsOf(t, dir, append(strings.Fields(command), path))
			}
			for _, command := range commands {
				for _, key := range keys {
					small, messages := run(command, key, "3600000")
					if namesKey(messages, key) {
						continue
					}
					large, _ := run(command, key, "3600000000")
					if small == large {
						assert.True(t, small != "" && namesKey(warningLines(small), key), "%s in partsize %s\n%s%s", key, command, small, messages)
					}
				}
			}
		})
	}
}

func warningLines(output string) (lines string) {
	for line := range strings.Lines(output) {
		if strings.Contains(line, "warning") {
			lines += line
		}
	}
	return lines
}

// outputsOf runs a command and returns its standard output and standard error.
func outputsOf(t *testing.T, dir string, args []string) (stdout, stderr string) {
	var files [2]*os.File
	for i := range files {
		var err error
		files[i], err = os.Create(filepath.Join(dir, fmt.Sprint("output", i)))
		require.NoError(t, err)
		defer files[i].Close()
	}
	(&terminal{in: strings.NewReader(""), out: files[0], err: files[1]}).run(args)
	var texts [2]string
	for i, f := range files {
		data, err := os.ReadFile(f.Name())
		require.NoError(t, err)
		texts[i] = string(data)
	}
	return texts[0], texts[1]
}
