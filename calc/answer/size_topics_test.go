package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

func TestASizeLimitNamesTheTopicsThatLoseRecords(t *testing.T) {
	t.Parallel()
	briefOn := func(disk string) answer.Brief {
		settings := pairs("brokers=1 partitions=2 replication.factor=1 topic.produce=200kB/s orders:retention.ms=1d audit:retention.ms=10d disk=" + disk)
		return ask(t, answer.Load(answer.Input{Topics: []string{"orders", "audit"}, Settings: settings}), answer.Size{For: "retention.bytes"}).Brief()
	}
	large, small := briefOn("200GB"), briefOn("30GB")
	assert.Regexp(t, `topic audit: records stay for 7 d.*, not 10 d`, large.Cause)
	assert.NotContains(t, large.Cause, "orders")
	assert.Regexp(t, `audit: .*not 10 d.*orders: .*not 1 d`, small.Cause)
}

func TestTheBreakdownOfACompactedTopicStartsFromItsKeys(t *testing.T) {
	t.Parallel()
	a := ask(t, load("cleanup.policy=compact record.keys=2000000 record.value=1kB topic.produce=200kB/s partitions=2 replication.factor=3 brokers=3"), answer.Size{})
	assert.Regexp(t, `^4 million keys × 1 kB × 3 replicas$`, a.Plan().Breakdown[0].Note)
	assert.Contains(t, strings.Join(a.Brief().Findings, " "), "record.keys is per partition")
}
