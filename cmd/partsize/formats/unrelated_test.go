package formats

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/inventory/kafkafile"
)

// Each file is in a directory that says what must happen to it.
func TestFilesOfADirectory(t *testing.T) {
	t.Parallel()
	const topic = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: a\nspec:\n  partitions: 3\n"
	const resource = "resource \"kafka_topic\" \"a\" {\n  name = \"a\"\n"
	files := map[string]string{
		"read/topic.yaml":        topic,
		"read/topic.tf":          resource + "}\n",
		"read/server.properties": "log.retention.hours=5\n",
		"read/create.sh":         "kafka-topics.sh --create --topic b --partitions 2\n",

		"skipped/README.md":          "Example:\n\n```\nkafka-topics.sh --create --topic example\n```\n",
		"skipped/Main.java":          "// retention.ms=5\n",
		"skipped/empty.yaml":         "# nothing yet\n",
		"skipped/log4j.properties":   "log4j.rootLogger=INFO\n",
		"skipped/client.properties":  "bootstrap.servers=a:9092\ncompression.type=gzip\n",
		"skipped/package.json":       `{"name": "shop", "version": "1.0.0"}`,
		"skipped/tsconfig.json":      "{\n  // a comment\n  \"strict\": true,\n}\n",
		"skipped/kustomization.yaml": "resources:\n  - topic.yaml\npatches:\n  - path: label.yaml\n    target:\n      kind: KafkaTopic\n",
		"skipped/user.yaml":          "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaUser\nspec:\n  authorization: {type: simple}\n",
		"skipped/connector.yaml":     "kind: KafkaConnector\nspec:\n  config:\n    topic.creation.default.retention.ms: 5\n",
		"skipped/prometheus.yaml":    "kind: Prometheus\nspec:\n  retention: 15d\n",
		"skipped/values.yaml":        "replicaCount: 2\nkafka:\n  bootstrapServers: a:9092\n",
		"skipped/template.yaml":      "{{- if .Values.enabled }}\nkind: Deployment\n{{- end }}\n",
		"skipped/invalid.yaml":       "a: [\n",
		"skipped/database.tf":        "resource \"aws_db_instance\" \"a\" { backup_retention_period = 7 }\n",
		"skipped/invalid.tf":         "resource \"aws_vpc\" \"a\" {\n",

		"broken/topic.yaml":          topic + "  config: [\n",
		"broken/template.yaml":       "{{- range .Values.topics }}\nkind: KafkaTopic\n{{- end }}\n",
		"broken/misspelled.yaml":     "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopics\nspec: {}\n",
		"skipped/own-format.yaml":    "creation:\n  options:\n    retention.ms: 5\n",
		"broken/topic.json":          `{"kind": "KafkaTopic", "spec": {`,
		"broken/kustomization.yaml":  "patches:\n  - target: {kind: KafkaTopic}\n    patch: '[{op: add, path: /spec/partitions, value: 9}]'\n",
		"broken/topic.tf":            resource,
		"broken/module/variables.tf": "variable \"hours\" {\n",
		"broken/module/x/a.tfvars":   "retention = [\n",
	}
	want := func(name string) string { return strings.Split(name, "/")[0] }
	sources := []inventory.Source{{Name: "broken/module/main.tf", Data: []byte(resource + "}\n")}}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if s := (inventory.Source{Name: name, Data: []byte(files[name])}); kafkafile.Candidate(s) {
			sources = append(sources, s)
		} else {
			assert.Equal(t, want(name), "skipped", name)
		}
	}
	for _, f := range ReadFiles(sources, inventory.Options{}).Files[1:] {
		got := "read"
		if kafkafile.Unrelated(f) {
			got = "skipped"
		} else if f.Error != "" {
			got = "broken"
		}
		assert.Equal(t, want(f.Name), got, "%s: %s", f.Name, f.Error)
	}
}

// BenchmarkReadDirectory reads 2,000 topics in 500 files.
func BenchmarkReadDirectory(b *testing.B) {
	for extension, topic := range map[string]string{
		"yaml": "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata:\n  name: t%d\n" +
			"  labels:\n    strimzi.io/cluster: main\nspec:\n  partitions: 3\n  replicas: 3\n  config:\n    retention.ms: 1000\n",
		"tf": "resource \"kafka_topic\" \"t%d\" {\n  name = \"t%[1]d\"\n  partitions = 3\n  replication_factor = 3\n" +
			"  config = {\n    \"retention.ms\" = 1000\n    \"cleanup.policy\" = \"delete\"\n  }\n}\n",
	} {
		sources := make([]inventory.Source, 500)
		for i := range 2000 {
			s := &sources[i/4]
			s.Name, s.Data = fmt.Sprintf("team%d/topics%d.%s", i/40, i/4, extension), fmt.Appendf(s.Data, topic, i)
		}
		b.Run(extension, func(b *testing.B) {
			for b.Loop() {
				require.Len(b, ReadFiles(sources, inventory.Options{}).Topics, 2000)
			}
		})
	}
}
