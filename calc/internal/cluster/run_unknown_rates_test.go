package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestStepLiftsTheSizeLimitOfACreatedTopic(t *testing.T) {
	t.Parallel()
	r := run(t, describe(`{"name":"a","produce":"1kB/s"}`, `,"steps":[
		{"at":"1d","create":{"name":"x","settings":{"retention.bytes":"1GB"}}},
		{"at":"2d","topic":"x","settings":{"retention.bytes":"-1"}}]`))
	assert.Equal(t, []string{"x"}, NamesOf(UnknownRatesIn(r).Open))
}

func TestBurstsAloneAreAThroughput(t *testing.T) {
	t.Parallel()
	d := decode(t, describe(`{"name":"a","settings":{"burst.rate":"5MB/s"}},{"name":"b"}`, ""))
	assert.True(t, UnknownRatesOf(d).Others)
	doubled := WithFactor(d, 2, 1)
	twin := WithFactor(decode(t, describe(`{"name":"a","produce":"0","settings":{"burst.rate":"5MB/s"}}`, "")), 2, 1)
	assert.Equal(t, twin.Topics[0].Settings, doubled.Topics[0].Settings)
	assert.NotEqual(t, d.Topics[0].Settings, doubled.Topics[0].Settings)
}

func TestNoThroughputIsSafeBesideAnUnlimitedTopic(t *testing.T) {
	t.Parallel()
	r := run(t, `{"format":"partsize-cluster/1","brokers":[{"count":3,"log.dirs":"/a","size":"1TB"}],"topics":[
		{"name":"a","settings":{"retention.ms":"-1"}},
		{"name":"b","partitions":3,"replication.factor":3,"settings":{"retention.bytes":"500GB"}}]}`)
	assert.Zero(t, Highest(r))
}
