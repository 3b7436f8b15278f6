package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

func TestLoadsPerTopicEqualThosePerPartition(t *testing.T) {
	const compacted = "cleanup.policy=compact topic.produce=1MB/s record.key=16 "
	for _, c := range []struct{ shared, perTopic, perPartition string }{
		{compacted, "topic.keys=6000000", "record.keys=1000000"},
		{compacted + "skew=zipf", "topic.keys=6000000", "record.keys=1000000"},
		{"topic.produce=6MB/s", "topic.peak=18MB/s topic.peak.hours=4", "produce.daily=300,100,100,100,100,100"},
		{"topic.produce=6MB/s skew=zipf", "topic.peak=18MB/s topic.peak.hours=6h", "produce.daily=300,100,100,100"},
		{"topic.produce=6000/s produce.growth=20% horizon=40d", "topic.peak=12000/s topic.peak.hours=12", "produce.daily=200,100"},
		{"topic.produce=6MB/s retention.ms=1h", "topic.peak=18MB/s topic.peak.hours=1.5", "burst.rate=2MB/s burst.for=90min"},
		{"topic.produce=6MB/s record.value=1MB", "topic.peak=18/s", "burst.rate=2MB/s"},
		{"topic.produce=0", "topic.peak=12MB/s", "burst.rate=2MB/s"},
		{"topic.produce=6MB/s", "topic.peak=1MB/s", ""},
	} {
		t.Run(c.shared+" "+c.perTopic, func(t *testing.T) {
			shared := c.shared + " partitions=6 replication.factor=2 brokers=3 disk=100TB "
			for _, q := range []answer.Question{answer.Cluster{}, answer.Partition{}} {
				want := ask(t, load(shared+c.perPartition), q).Fullest.Peak
				assert.InEpsilon(t, int64(want), int64(ask(t, load(shared+c.perTopic), q).Fullest.Peak), 0.005, "%T", q)
			}
		})
	}
}

func TestMoreBrokersShareTheKeysOfATopic(t *testing.T) {
	const topic = "cleanup.policy=compact topic.produce=38000000/d record.key=16 record.value=300 topic.keys=38000000 replication.factor=3 "
	three, six := ask(t, load(topic+"brokers=3"), answer.Size{}), ask(t, load(topic+"brokers=6"), answer.Size{})
	assert.Less(t, six.Fullest.Size, three.Fullest.Size)
}

func TestASolvedThroughputHasItsPeak(t *testing.T) {
	s := load("topic.produce=5MB/s topic.peak=20MB/s topic.peak.hours=3 partitions=6 replication.factor=3 brokers=3 disk=9TB")
	solved := ask(t, s, answer.Size{For: "throughput"})
	checked := ask(t, s.With(nil, link.PairsOf(solved.Plan().Solved)...), answer.Cluster{})
	assert.InEpsilon(t, int64(solved.Fullest.Peak), int64(checked.Fullest.Peak), 0.005)
}

func TestAPeakBelowTheThroughputIsNamedAsTyped(t *testing.T) {
	a := ask(t, load("topic.produce=5MB/s topic.peak=2MB/s brokers=3 partitions=3 skew=zipf"), answer.Size{})
	assert.Contains(t, a.Warnings[0], "topic.peak=2MB/s")
}
