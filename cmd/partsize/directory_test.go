package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory/dirfiles"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

func TestDirectoryFileLimit(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	for i := range dirfiles.MaxFiles {
		require.NoError(t, os.WriteFile(filepath.Join(dir, strconv.Itoa(i)), nil, 0o600))
	}
	_, err := new(directories).open(new(terminal), dir)
	assert.ErrorContains(t, err, "skipped 20,000 files")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "one-more"), nil, 0o600))
	_, err = new(directories).open(new(terminal), dir)
	assert.ErrorContains(t, err, "more than 20,000 files")
}

func TestSkippedFilesAreGapsOnlyIfTheyMayHaveSettings(t *testing.T) {
	t.Parallel()
	const (
		module = "variable \"limit\" { default = 1000000000 }\nvariable \"servers\" {}\n" +
			"resource \"kafka_topic\" \"a\" {\n name = \"a\"\n partitions = 3\n replication_factor = 3\n config = { \"retention.bytes\" = var.limit }\n}\n"
		application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: kafka}\nspec:\n  source:\n"
	)
	for _, c := range []struct {
		name, content string
		isGap         bool
	}{
		{"README.md", "Set retention.ms=1000.", false},
		{"README", "Set retention.ms=1000.", false},
		{"logo.bin", "\x00kafka retention.ms", false},
		{"namespace.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: kafka}\n", false},
		{"user.yaml", "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaUser\nspec: {acls: [{resource: {type: topic, name: a}}]}\n", false},
		{"connect.yaml", "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\nspec: {config: {replication.factor: 3}}\n", false},
		{"provider.tf", "provider \"kafka\" { bootstrap_servers = var.servers }\n", false},
		{"acl.tf", "resource \"kafka_acl\" \"a\" { resource_type = \"Topic\" }\n", false},
		{".terraform.lock.hcl", "provider \"mongey/kafka\" { limit = 1 }\n", false},
		{"servers.auto.tfvars.json", `{"servers": ["kafka:9092"]}`, false},
		{"prometheus.yaml", "retention: 15d\nkafkaExporter: {enabled: true}\n", false},
		{"consumer.properties", "topic=a\nmax.partition.fetch.bytes=1000\ncompression.type=zstd\n", false},
		{"consumer.py", "# retention.ms is 7 d\npartitions = kafka.partitions_for_topic('a')\n", false},
		{"Makefile", "apply:\n\tkubectl -n kafka apply -f topics\n", false},
		{".husky/pre-commit", "terraform fmt\n", false},
		{"application.yaml", application + "    path: kafka\n", false},
		{"application.yaml", application + "    chart: kafka-ui\n    helm: {values: 'replicaCount: 2'}\n", false},

		{"terraform.tfvars.json", `{"limit": 5}`, true},
		{"terragrunt.hcl", "inputs = {\n  limit = 5\n}\n", true},
		{"more.tofu", "resource \"kafka_topic\" \"b\" { name = \"b\" }\n", true},
		{"application.yaml", application + "    chart: kafka\n    helm: {values: 'controller: {persistence: {size: 8Gi}}'}\n", true},
		{"application.yaml", application + "    path: platform\n    helm: {valuesObject: {kafka: {controller: {persistence: {size: 8Gi}}}}}\n", true},
		{"application.yaml", application + "    chart: kafka\n    helm: {parameters: [{name: replicaCount, value: '1'}]}\n" + manifest("b", 1, 1, "retention.ms=1000"), true},
		{"release.tf", "resource \"helm_release\" \"a\" { chart = \"kafka\" }\n", true},
		{"helmfile.yaml", "releases:\n  - {chart: bitnami/kafka, set: [{name: replicaCount, value: 1}]}\n", true},
		{"stack.yaml", "Resources:\n  Main: {Type: 'AWS::MSK::Cluster', Properties: {Storage: {VolumeSize: 100}}}\n", true},
		{"topics.jsonnet", "{ topics: [{ name: 'b', retentionMs: 1000 }] }\n", true},
		{"server.properties.j2", "log.retention.hours={{ hours }}\n", true},
		{"topics.ts", "new kafka.Topic('b', {config: {'retention.ms': '1000'}})\n", true},
		{".nais/topic.yaml", "kind: Topic\n", true},
	} {
		dir := tree(t, "main.tf", module, c.name, c.content)
		_, stdout, stderr := runIn(t, "cluster", dir, "topic.produce=1MB/s", "brokers=3", "disk=200GiB", "--json")
		var document any
		require.NoError(t, json.Unmarshal([]byte(stdout), &document), stderr)
		headline := jsonAt(document, "brief.headline")
		if name, _, _ := strings.Cut(c.name, "/"); c.isGap {
			assert.Equal(t, "unknown", jsonAt(document, "brief.status"), c.content)
			assert.Contains(t, headline, name, c.content)
		} else {
			assert.Equal(t, "ok", jsonAt(document, "brief.status"), "%s\n%s\n%s", c.content, headline, stderr)
		}
	}
}

func TestDiffAppliesANewReplacementOfHelmValues(t *testing.T) {
	t.Parallel()
	values := func(hours string) string {
		return "controller:\n  replicaCount: 3\n  persistence: {size: 200Gi}\nextraConfig: log.retention.hours=" + hours + "\n"
	}
	const prod = "controller: {persistence: {size: 200Gi}}\n"
	files := []string{"a.yaml", manifest("orders", 3, 3), "values.yaml", values("24"), "values-prod.yaml", prod + "«|extraConfig: num.io.threads=16»"}
	r := edited(t, files, "topic.produce=1MB/s")
	assert.Equal(t, exitFinding, r.exit, r.Headline)

	files[3], files[5] = values("«24|48»"), prod+"extraConfig: num.io.threads=16"
	r = edited(t, files, "topic.produce=1MB/s")
	assert.Equal(t, exitBad, r.exit, "other environments get the change: %s", r.Headline)
}
