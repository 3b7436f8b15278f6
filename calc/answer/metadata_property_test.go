package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

// Brokers read the property only when they create the topic, so it may have been raised too late.
func TestGuardsABrokersPropertyDoesNotMakeRemoteDataSafe(t *testing.T) {
	t.Parallel()
	const (
		key    = "rlmm.config.remote.log.metadata.topic.retention.ms="
		broker = "remote.log.storage.system.enable=true\n" + key
		orders = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: remote.storage.enable=true,retention.ms=2592000000\n"
		topic  = "Topic: __remote_log_metadata\tPartitionCount: 50\tReplicationFactor: 3\tConfigs: cleanup.policy=delete,retention.ms="
	)
	for name, c := range map[string]struct {
		settings string
		files    []string
		status   string
	}{
		"a long one":             {"", []string{broker + "34560000000"}, "unknown"},
		"an unlimited one":       {"", []string{broker + "-1"}, "unknown"},
		"a short one":            {"", []string{broker + "604800000"}, "fails"},
		"the topic's is typed":   {"__remote_log_metadata:retention.ms=400d", []string{broker + "34560000000"}, "ok"},
		"the topic's is read":    {"", []string{broker + "34560000000", topic + "34560000000\n"}, "ok"},
		"the topic's is shorter": {"", []string{broker + "34560000000", topic + "604800000\n"}, "fails"},
		"the key is typed":       {key + "400d", []string{broker + "34560000000"}, "ok"},
	} {
		var check struct {
			Verdict, Sentence string
			Brief             answer.Brief
		}
		jsonOf(t, ask(t, loadAny(c.settings, append(c.files, orders)...), answer.Metadata{}), &check)
		assert.Equal(t, c.status, check.Brief.Status, name)
		assert.Equal(t, c.status == "unknown", check.Verdict == "unknown", name)
		if c.status == "unknown" {
			assert.Contains(t, check.Brief.Headline, "safe only if __remote_log_metadata has", name)
			assert.Contains(t, check.Sentence, "safe only if", name)
			assert.Contains(t, check.Brief.Gaps[0].Next, "--describe --topic __remote_log_metadata", name)
		}
	}
}
