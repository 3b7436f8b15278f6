package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
)

var kafkasOwn = map[string]string{
	"__consumer_offsets": `"cleanup.policy":"compact"`, "__transaction_state": `"cleanup.policy":"compact"`,
	"__share_group_state": `"retention.ms":"-1"`, "__remote_log_metadata": `"retention.ms":"-1"`,
}

// snapshotOf returns a broker with some topics of one partition, each with 1 GB that it has received over ten days.
func snapshotOf(names ...string) inventory.Source {
	const now, start = 1_791_900_600_000, 1_791_900_600_000 - 10*86_400_000
	var topics []string
	for _, name := range names {
		config, internal := kafkasOwn[name]
		if !internal {
			config = `"retention.ms":"2592000000"`
		}
		topics = append(topics, fmt.Sprintf(`{"name":%q,"partition_count":1,"config":{%s},"partitions":[{"id":0,"leader":1,"replicas":[1],"isr":[1],
			"readings":[[%d,0,999990,999990,999990000],[%d,0,1000000,1000000,1000000000]],"max_timestamp":[999999,%[4]d],
			"lookups":[[0,0,%d]],"logs":[{"broker":1,"bytes":1000000000}]}]}`, name, config, now-10_000, now, start))
	}
	return inventory.Source{Name: "snapshot.json", Data: fmt.Appendf(nil, `{"format":"partsize-snapshot/1","taken_at_ms":%d,"bootstrap_server":"kafka:9092",
		"brokers":[{"id":1,"state":"running","config":{"log.retention.hours":"168"},
		"log_dirs":[{"path":"/a","total_bytes":1000000000000,"usable_bytes":990000000000}]}],"topics":[%s]}`, now, strings.Join(topics, ","))}
}

func TestGuardsASettingForAllTopicsSparesKafkasOwn(t *testing.T) {
	t.Parallel()
	running := snapshotOf("__consumer_offsets", "__remote_log_metadata", "__share_group_state", "__transaction_state", "orders")
	started, err := scenarioOf("", running).NewDocument()
	require.NoError(t, err)
	// A plan's own setting for all topics yields to their overrides.
	plan := started
	plan.Cluster = pairs("cleanup.policy=compact,delete retention.bytes=100MB segment.ms=1h")
	const all = "cleanup.policy=compact,delete retention.ms=1d retention.bytes=100MB segment.ms=1h partitions=2"
	for _, c := range []struct {
		origin string
		*answer.Scenario
		format export.Format
	}{
		{"typed", scenarioOf(all, running), answer.KafkaTopics},
		{"typed", scenarioOf(all, running), export.Strimzi},
		{"in a plan", answer.LoadDocument(plan, answer.Input{}), answer.KafkaTopics},
		{"beside a plan", answer.LoadDocument(started, answer.Input{Settings: pairs(all)}), export.Terraform},
	} {
		e, err := answer.ExportTopics(t.Context(), c.Scenario, nil, c.format)
		require.NoError(t, err)
		assert.Regexp(t, `\A# .* alters existing topics: orders\.\n# (This export can delete records of topic orders|Permanently lost)`, e.Text, "%s, %s", c.origin, c.format)
		for name := range kafkasOwn {
			assert.NotContains(t, e.Text, strings.TrimLeft(name, "_"), "%s, %s", c.origin, c.format)
		}
	}
}

func TestNoAnswerCountsOnAlteringKafkasOwnTopics(t *testing.T) {
	t.Parallel()
	running := snapshotOf("__share_group_state", "orders")
	for _, q := range []answer.Question{answer.Scan{}, answer.Cluster{}} {
		bars := func(settings string) any { return ask(t, scenarioOf(settings, running), q).Fullest }
		assert.Equal(t, bars("orders:retention.ms=1d"), bars("retention.ms=1d"), "%T", q)
		assert.NotEqual(t, bars("orders:retention.ms=1d __share_group_state:retention.ms=1d"), bars("retention.ms=1d"), "%T", q)
	}
	for _, target := range []answer.Size{{For: "retention"}, {For: "retention.bytes"}} {
		s := scenarioOf("", running)
		e, err := answer.ExportTopics(t.Context(), s, ask(t, s, target), answer.KafkaTopics)
		require.NoError(t, err)
		assert.Contains(t, e.Text, "orders")
		assert.NotContains(t, e.Text, "__share_group_state")
	}
}

func TestGuardsItsNameAltersOneOfKafkasOwnTopics(t *testing.T) {
	t.Parallel()
	const altered = `--entity-name __consumer_offsets \\\n  --add-config segment.ms=3600000`
	load := func(selected, settings string) *answer.Scenario {
		return answer.Load(answer.Input{Files: []inventory.Source{snapshotOf("__consumer_offsets")}, Settings: pairs(settings), Topic: selected})
	}
	for _, s := range []*answer.Scenario{load("__consumer_offsets", "segment.ms=1h"), load("", "__consumer_offsets:segment.ms=1h")} {
		all, err := answer.ExportTopics(t.Context(), s, nil, answer.KafkaTopics)
		require.NoError(t, err)
		assert.Regexp(t, altered, all.Text)
		one, err := answer.Export(t.Context(), answer.Change{After: s}, export.KafkaConfigs)
		require.NoError(t, err)
		assert.Regexp(t, altered, one.Text)
	}

	unnamed := load("", "segment.ms=1h")
	all, err := answer.ExportTopics(t.Context(), unnamed, nil, answer.KafkaTopics)
	require.NoError(t, err)
	assert.Empty(t, all.Text)
	assert.Contains(t, strings.Join(all.Warnings, " "), "NAME:segment.ms")
	_, err = answer.Export(t.Context(), answer.Change{After: unnamed}, export.KafkaConfigs)
	assert.ErrorContains(t, err, "one of Kafka's own")
}
