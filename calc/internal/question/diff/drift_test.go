package diff_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	pr "github.com/partsize/partsize/calc/internal/load/pullrequest/changetest"
	"github.com/partsize/partsize/calc/internal/question/diff"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

func TestAChangeStartsFromTheRunningCluster(t *testing.T) {
	t.Parallel()
	const day = "retention.ms: 86400000"
	terraform := func(partitions any, lines ...string) pr.Input {
		return pr.TF(pr.Block("kafka_topic", "a", append(lines, `name = "a"`, fmt.Sprintf("partitions = %v", partitions), "replication_factor = 1")...))
	}
	brokers := func(hours int) string {
		return fmt.Sprintf("All configs for broker 0 are:\n  log.retention.hours=%d sensitive=false synonyms={STATIC_BROKER_CONFIG:log.retention.hours=%[1]d}\n", hours)
	}
	for _, c := range []struct {
		name string
		pr.Input
		changes, difference string
		deletes             bool
	}{
		{"no difference", pr.YAML(pr.Topic("a", 1, 1, longer)).On(listed(hour, "0")), "retention.ms 3600000 7200000", "", false},
		{"a lower value is a raise", pr.YAML(pr.Topic("a", 1, 1, "retention.ms: «86400000|7200000»")).On(listed(hour, "0")),
			"retention.ms 3600000 7200000", "retention.ms of a is 1 hour, not 1 day", true},
		{"an unchanged raise", pr.YAML(pr.Topic("a", 1, 1, day)).On(listed(hour, "0")), "retention.ms 3600000 86400000", "retention.ms of a is 1 hour, not 1 day", false},
		{"an unchanged cut", pr.YAML(pr.Topic("a", 1, 1, hour)).On(listed(day, "0")), "retention.ms 86400000 3600000", "retention.ms of a is 1 day, not 1 hour", true},
		{"a raise that has been applied", pr.YAML(pr.Topic("a", 1, 1, "retention.ms: «3600000|86400000»")).On(listed(day, "0")), "", "retention.ms of a is 1 day, not 1 hour", false},
		{"a missing override", pr.YAML(pr.Kafka("100Gi", ""), pr.Topic("a", 1, 1, day)).On(listed("", "0")),
			"retention.ms 604800000 86400000", "retention.ms of a is 7 days, not 1 day", true},
		{"a missing override of the default", pr.YAML(pr.Kafka("100Gi", ""), pr.Topic("a", 1, 1, "retention.ms: 604800000")).On(listed("", "0")), "", "", false},
		{"a paused topic", pr.YAML(pr.Topic(paused, 1, 1, day)).On(listed(hour, "0")), "", "retention.ms of a is 1 hour, not 1 day", false},
		{"an ignored config", terraform(1, `config = {"retention.ms" = "86400000"}`, "lifecycle { ignore_changes = [config] }").On(listed(hour, "0")),
			"", "retention.ms of a is 1 hour, not 1 day", false},
		{"a typed value", pr.YAML(pr.Topic("a", 1, 1, day)).With("a:retention.ms=2d").On(listed(hour, "0")), "", "", false},
		{"partitions that are not yet added", pr.YAML(pr.Topic("a", 2, 1, "")).On(listed("", "0")), "partitions 1 2", "partitions of a is 1, not 2", false},
		{"Strimzi keeps more partitions", pr.YAML(pr.Topic("a", 1, 1, "")).On(listed("", "0", "0")), "", "partitions of a is 2, not 1", false},
		{"Terraform replaces a topic with more partitions", terraform("«1|2»").On(listed("", "0", "0", "0")), "partitions 3 2", "partitions of a is 3, not 1", true},
		{"the brokers' default", pr.YAML(pr.Kafka("100Gi", "log.retention.hours: «72|48»")).On(brokers(24)),
			"retention.ms 86400000 172800000", "the default retention.ms is 1 day, not 3 days", true},
		{"the same default", pr.YAML(pr.Kafka("100Gi", "log.retention.hours: «24|48»")).On(brokers(24)), "retention.ms 86400000 172800000", "", false},
	} {
		r, b := compare(t, c.Input, nil)
		var out struct {
			Deletes bool `json:"deletes_records"`
			Topics  []struct{ Settings []diff.Setting }
			Cluster []diff.Setting
		}
		data, err := r.JSON("", false)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(data, &out))
		for _, topic := range out.Topics {
			out.Cluster = append(out.Cluster, topic.Settings...)
		}
		assert.Equal(t, c.changes, strings.Trim(fmt.Sprint(out.Cluster), "[{}]"), c.name)
		assert.Equal(t, c.deletes, out.Deletes, c.name)
		_, named, _ := strings.Cut(strings.Join(b.Findings, "\n"), "differs from the old files: ")
		assert.True(t, strings.HasPrefix(named, c.difference) && (named == "") == (c.difference == ""), "%s: %s", c.name, named)
		if c.changes == "" {
			assert.Equal(t, brief.OK, b.Status, c.name)
			assert.Empty(t, r.Departures, c.name)
		}
	}
}
