package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

func TestARetentionBelowTheMeasuredOneDeletesRecords(t *testing.T) {
	t.Parallel()
	const topic = "topic.size=2TB measured.retention.ms=7d partitions=32 replication.factor=3 brokers=9 "
	b := ask(t, load(topic+"retention.ms=2d"), answer.Size{}).Brief()
	assert.Regexp(t, `^The change deletes records\. Each broker needs \d+ GB`, b.Headline)
	assert.Regexp(t, `Today's 2\.00 TB \(22\d GB per broker\) does not fit`, b.Cause)
	for name, b := range diskQuestions(t, load(topic+"retention.ms=2d disk=300GB")) {
		if name != "compare" { // it names the loss by its own change
			assert.Contains(t, b.Headline, "The change deletes records", name)
		}
	}
	for _, keeps := range []string{"retention.ms=7d", "retention.ms=30d remote.storage.enable=true local.retention.ms=1d"} {
		assert.NotContains(t, ask(t, load(topic+keeps), answer.Size{}).Brief().Headline, "deletes", keeps)
	}
}

func TestAHeadlineSaysWhatItsFigureIncludes(t *testing.T) {
	t.Parallel()
	const brokers = "partitions=32 replication.factor=3 brokers=9 racks=3 survive=broker retention.ms=3d "
	headline := func(settings string, q answer.Question) string {
		return ask(t, load(brokers+settings), q).Brief().Headline
	}
	assert.Regexp(t, `blocks writes: after a lost broker`, headline("topic.produce=50MB/s disk=6TB", answer.Service{ID: "amazon-msk"}))
	assert.Contains(t, headline("topic.produce=1MB/s disk.price=0.08", answer.Size{}), "per month in total")
	assert.Regexp(t, `with room for a lost broker.*has stopped growing`, headline("topic.size=2TB", answer.Size{}))
}

func TestASettingThatAnotherEnablesIsUsed(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{
		"role=follower fetch.batches=10",
		"produce=1kB/s backlog=1GB backlog.rate=5MB/s backlog.age=1h",
		"produce=1kB/s burst.rate=2MB/s burst.for=1h burst.every=1d",
	} {
		assert.Empty(t, ask(t, load("horizon=15d retention.ms=1d "+settings), answer.Partition{}).Brief().Unused, settings)
	}
}
