package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

func TestOnlyALimitThatIsNeverReachedHasAThreshold(t *testing.T) {
	for _, c := range []struct {
		baseline, change string
		deletes          bool
	}{
		{"throughput=1kB/s", "retention.bytes=50GB", false},
		{"throughput=1MB/s retention=7d", "retention.bytes=620GB", false},
		{"throughput=1MB/s retention=7d", "retention.bytes=590GB", true},
		{"throughput=1MB/s retention=7d horizon=1h", "retention.bytes=620GB", false},
		{"throughput=1MB/s retention=365d horizon=30d", "retention.bytes=5TB", true},
		{"throughput=1MB/s retention=7d brokers=6 partitions=6", "retention.bytes=200GB", false},
		{"throughput=1MB/s retention=7d brokers=6", "retention.bytes=200GB", true},
		{"throughput=1MB/s retention=7d brokers=6", "retention.bytes=700GB", false},
		{"throughput=1MB/s retention=7d partitions=6 skew=zipf", "retention.bytes=200GB", true},
		{"throughput=1MB/s retention=7d", "partitions=6 retention.bytes=200GB", true},
		{"throughput=1MB/s retention=7d", "throughput=1kB/s retention.bytes=200GB", true},
		{"throughput=1MB/s retention=7d", "retention=30d retention.bytes=700GB", false},
		{"throughput=1MB/s retention=7d", "retention=30d retention.bytes=590GB", true},
		{"throughput=1kB/s", "retention=1d retention.bytes=50GB", true},
		{"throughput=1kB/s retention=-1", "retention.bytes=50GB", true},
		{"throughput=1kB/s produce.growth=20%", "retention.bytes=50GB", true},
		{"throughput=1kB/s topic.size=100GB", "retention.bytes=50GB", true},
		{"throughput=1MB/s retention=30d local.retention.ms=1h remote.storage.enable=true", "retention.bytes=700GB", true},
		{"topic.size=1GB", "retention.bytes=50GB", false},
		{"retention=7d", "retention.bytes=50GB", true},
	} {
		a := comparedWith(t, answer.Input{Settings: pairs(c.baseline)}, c.change)
		headline := a.Brief().Headline
		assert.Equal(t, c.deletes, strings.Contains(headline, "change deletes records"), "%v: %s", c, headline)
		assert.Equal(t, !c.deletes, hasThreshold.MatchString(headline), "%v: %s", c, headline)
		assert.Equal(t, c.deletes, a.Effect().LosesData, c)
		assert.NotEmpty(t, a.Effect().Caution, c)
	}
}

func TestOnlyASafeMetadataRetentionKeepsTheRemoteData(t *testing.T) {
	const tiered, key = "produce=10kB/s retention.ms=30d local.retention.ms=1d remote.storage.enable=true", "rlmm.config.remote.log.metadata.topic.retention.ms"
	for _, c := range []struct {
		baseline, change string
		isSafe           bool
	}{
		{tiered, key + "=60d", true},
		{tiered, "__remote_log_metadata:retention.ms=60d", true},
		{tiered, key + "=30d", false},
		{tiered, key + "=60d retention.ms=7d", false},
		{tiered + " log.retention.bytes=1TB", key + "=60d", false},
		{"produce=10kB/s retention.ms=30d", key + "=60d", false},
	} {
		headline := comparedWith(t, answer.Input{Settings: pairs(c.baseline)}, c.change).Brief().Headline
		assert.Equal(t, c.isSafe, strings.HasPrefix(headline, "The remote data stays safe"), "%v: %s", c, headline)
		assert.Equal(t, !c.isSafe, strings.Contains(headline, "deletes records"), "%v: %s", c, headline)
	}
}
