package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

func TestVerdictOnALostBrokerMentionsTheRackThatWasAskedAbout(t *testing.T) {
	t.Parallel()
	findings := func(settings string) string {
		s := load("throughput=25MB/s retention=4d replicas=3 brokers=9 racks=3 partitions=54 " + settings)
		return strings.Join(ask(t, s, answer.Cluster{SameBrokers: true}).Brief().Findings, " ")
	}
	assert.Contains(t, findings("survive=rack disk=4TB"), "lost rack")
	assert.Contains(t, findings("survive=rack disk=5.45TB"), "lost rack")
	assert.NotContains(t, findings("survive=broker disk=4TB"), "lost rack")
}

func TestHeadlineJudgesAMeasuredSizeBesideAThroughput(t *testing.T) {
	t.Parallel()
	headline := func(rate string) string {
		return ask(t, load("retention=1h segment.bytes=1GiB partition.size=60GB throughput="+rate), answer.Partition{}).Brief().Headline
	}
	assert.Contains(t, headline("14.3MB/s"), "the measured size is slightly higher, but normal")
	assert.Contains(t, headline("15.5MB/s"), "the measured size is normal")
	assert.NotContains(t, headline("5MB/s"), "normal")
	assert.NotContains(t, headline("30MB/s"), "normal")
}

func TestExportOfAPlacementIsAStepOnlyWithRealBrokers(t *testing.T) {
	t.Parallel()
	const topic = "throughput=5MB/s partitions=4 replicas=1 retention=2d racks=1 placement=balanced "
	const brokers = `{"format": "partsize-cluster/1", "brokers": [{"id": 1, "log.dirs": "/a,/b"}], "topics": [{"name": "big"}]}`
	for q, disk := range map[answer.Question]string{answer.Cluster{}: "disk=2x800GB", answer.Size{}: ""} {
		assert.NotContains(t, textOf(t, load(topic+"brokers=1 log.dirs=/a,/b "+disk), q), "--format kafka-topics")
		assert.Contains(t, textOf(t, load(topic+disk, brokers), q), "--format kafka-topics")
	}
}
