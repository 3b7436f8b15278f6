package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
)

const threeReplicas = "partitions=12 replication.factor=3 brokers=3 "

func TestEveryQuestionDoubtsTheSameInput(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, c := range []struct{ settings, status, text string }{
		{"topic.produce=10MB/s partitions=12 replication.factor=1 brokers=3 disk=2TB retention.ms=1d survive=broker", "fails", "only one replica"},
		{"topic.produce=5MB/s partitions=12 brokers=3 disk=2TB retention.ms=7d", "unknown", "fill up with 3 replicas"},
		{"topic.produce=1MB/s partitions=12 brokers=3 disk=2TB retention.ms=7d", "ok", ""},
		{threeReplicas + "topic.produce=1MB/s disk=1TB retention.ms=7d produce.growth=10%", "fails", ""},
		{threeReplicas + "topic.produce=1MB/s disk=1TB retention.ms=7d produce.growth=10% horizon=30d", "ok", ""},
		{threeReplicas + "topic.size=1400GB disk=500GB retention.ms=1d oldest.record=20d", "unknown", "93 %"},
		{threeReplicas + "topic.produce=5MB/s disk=2TB retention.ms=168", "unknown", "did you mean 168h?"},
		{threeReplicas + "topic.produce=5MB/s disk=2TB retention.bytes=500", "ok", "did you mean 500GB?"},
	} {
		briefs := diskQuestions(t, loadAny(c.settings))
		require.Len(t, briefs, 4, c.settings)
		for name, b := range briefs {
			status := c.status
			if name == "compare" && c.text == "93 %" { // it has a verdict, which is above the limit whatever the doubt adds
				status = "tight"
				assert.Contains(t, strings.Join(b.Findings, " "), "older than the settings explain")
			}
			assert.Equal(t, status, b.Status, "%s %s: %s", name, c.settings, b.Headline)
			assert.Contains(t, b.Headline+b.Cause+strings.Join(b.Findings, " "), c.text, "%s %s", name, c.settings)
		}
	}
}

func TestAChangeThatDeletesRecordsSaysSo(t *testing.T) {
	t.Parallel()
	const base = threeReplicas + "topic.produce=1MB/s disk=2TB "
	for _, c := range []struct {
		before, after string
		deletes       bool
	}{
		{"retention.ms=7d", "retention.ms=1d", true},
		{"retention.ms=7d", "retention.bytes=1GB", true},
		{"retention.ms=7d", "retention.ms=14d", false},
		{"cleanup.policy=compact record.keys=1000", "cleanup.policy=delete", true},
		{"record.keys=1000", "cleanup.policy=compact", true},
	} {
		s := loadAny(base + c.before)
		headline := ask(t, s, answer.Compare{With: s.With(nil, pairs(c.after)...)}).Brief().Headline
		assert.Equal(t, c.deletes, strings.HasPrefix(headline, "The change deletes records"), "%+v: %s", c, headline)
	}
	existing := manifest("a", "partitions: 12, replicas: 3, config: {retention.ms: 1209600000}")
	for disk, deletes := range map[string]bool{"1TB": true, "20TB": false} {
		headline := ask(t, loadAny("brokers=3 topic.produce=5MB/s disk="+disk, existing), answer.Size{For: sizing.Retention}).Brief().Headline
		assert.Equal(t, deletes, strings.HasPrefix(headline, "The change deletes records"), headline)
	}
}

func TestMetadataCheckIncludesTheDisks(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const tiered = threeReplicas + "remote.storage.enable=true topic.produce=30MB/s retention.ms=90d local.retention.ms=1d "
	assert.Equal(t, "fails", ask(t, loadAny(tiered+"disk=2TB"), answer.Metadata{}).Brief().Status)
	assert.Equal(t, "ok", ask(t, loadAny(tiered+"disk=4TB"), answer.Metadata{}).Brief().Status)
	both := ask(t, loadAny(tiered+"disk=2TB __remote_log_metadata:retention.ms=7d"), answer.Metadata{}).Brief()
	assert.Len(t, both.Fixes, 1, "the full disk does not hide the fix of the metadata")
}

func TestMissingKeysExcuseOnlyCompactedTopics(t *testing.T) {
	t.Parallel()
	topics := manifest("keys", "partitions: 3, replicas: 3, config: {cleanup.policy: compact}") +
		manifest("events", "partitions: 3, replicas: 3, config: {retention.ms: 604800000}")
	for disk, want := range map[string]string{"500GB": "fails", "1TB": "unknown"} {
		b := ask(t, loadAny("brokers=3 topic.produce=1MB/s disk="+disk, topics), answer.Cluster{}).Brief()
		assert.Equal(t, want, b.Status, b.Headline)
		assert.NotContains(t, b.Headline, "at least", "unique keys are the worst case")
	}
	a := ask(t, loadAny("brokers=3 topic.produce=1MB/s disk=1TB record.keys=1000", topics), answer.Cluster{})
	assert.NotContains(t, strings.Join(a.Warnings, "\n"), "record.keys", "it applies to one of the topics")
}

func TestClusterNamesASizeLimitThatEndsRetentionEarly(t *testing.T) {
	t.Parallel()
	b := ask(t, loadAny(threeReplicas+"topic.produce=10MB/s retention.ms=7d retention.bytes=10GB disk=1TB"), answer.Cluster{}).Brief()
	assert.Contains(t, strings.Join(b.Findings, " "), "keeps only about 3 hours 19 minutes of data, not 7 days")
}

func TestAFixForOneOfSeveralRulesSaysSo(t *testing.T) {
	t.Parallel()
	for settings, enough := range map[string]bool{"retention.ms=1d": true, "retention.ms=-1": false} {
		s := loadAny("topic.produce=20MB/s partitions=24 segment.bytes=10MB " + settings)
		fixes := ask(t, s, answer.Service{ID: "confluent-cloud"}).Brief().Fixes
		require.NotEmpty(t, fixes)
		assert.Equal(t, !enough, strings.Contains(fixes[0].Effect, "not enough by itself"), settings)
	}
}
