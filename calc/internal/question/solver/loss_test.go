package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc"
)

// The disks allow 11 days, which is more than the default retention.ms. That still deletes records if the topic has older ones.
func TestGuardsTheOldestRecordCountsAsRetained(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=1MB/s partitions=3 replication.factor=3 brokers=3 disk=1.2TB "
	for age, want := range map[string][]calc.Pair{"10d": nil, "30d": {{Key: "topic:retention.ms", Value: "2592000000"}}} {
		r := answerOnly(t, Retention, plan+"oldest.record="+age)
		assert.Equal(t, new(11*calc.Day), r.RetentionMs, age)
		assert.Equal(t, want, r.Shortened, age)
	}
}

// The limit holds 2 days at the off-peak throughput, but the daily peak writes as much again.
func TestALimitThatOnlyThePeakReachesCutsTheRetention(t *testing.T) {
	t.Parallel()
	r := answerOnly(t, SizeLimit, "topic.produce=10MB/s topic.peak=70MB/s topic.peak.hours=4h retention.ms=40h partitions=3 replication.factor=3 brokers=3 disk=2.2TB")
	assert.Contains(t, r.Draft().Brief().Cause, "records stay for 23 hours 45 minutes") // 573 GB at 20 MB/s ÷ 3
}
