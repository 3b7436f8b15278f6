package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

// A log that retains whole cycles of its traffic deletes as much as it receives, so it stays at its measured size.
func TestMeasuredDataExpiresInThePatternOfItsTraffic(t *testing.T) {
	t.Parallel()
	const topic = "brokers=1 partitions=1 replication.factor=1 disk=1TB segment.bytes=100MB log.retention.check.interval.ms=1min produce=1MB/s "
	for traffic, peak := range map[string]float64{
		"retention.ms=1d partition.size=86.4GB":                                                              86.4e9,
		"retention.ms=1d partition.size=86.4GB produce.daily=200,0,100":                                      86.4e9,
		"retention.ms=1d partition.size=86.4GB topic.peak=4MB/s topic.peak.hours=4 topic.peak.included=true": 86.4e9,
		"retention.ms=7d partition.size=604.8GB produce.weekly=140,140,140,140,140,0,0":                      604.8e9,
		"retention.ms=1d partition.size=129.6GB burst.rate=12MB/s":                                           129.6e9,
		"retention.ms=1d partition.size=129.6GB burst.rate=12MB/s burst.start=5h":                            129.6e9,
		"retention.ms=10h partition.size=122.4GB burst.rate=12MB/s burst.every=5h":                           122.4e9,
		// A young log grows to the same size, although its age is no whole number of cycles.
		"retention.ms=3d partition.size=190GB burst.rate=12MB/s":                388.8e9,
		"retention.ms=3d partition.size=250GB burst.rate=12MB/s burst.start=9h": 388.8e9,
		// These bursts come on top, because nothing of their size expires.
		"retention.ms=1d partition.size=86.4GB burst.rate=12MB/s burst.every=never":         129.6e9,
		"retention.ms=1d partition.size=86.4GB burst.rate=12MB/s burst.start=2d horizon=4d": 129.6e9,
		"retention.ms=2d partition.size=216GB burst.rate=12MB/s horizon=2h":                 266.4e9,
	} {
		for _, q := range []answer.Question{answer.Cluster{}, answer.Partition{}} {
			assert.InEpsilon(t, peak, int64(ask(t, load(topic+traffic), q).Fullest.Peak), 0.02, "%T %s", q, traffic)
		}
	}
}
