package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

// The hottest partition has 1.6 times the average of 2 MB/s, for 7 days.
func TestSkewAppliesToASeriesWithEitherSeparator(t *testing.T) {
	t.Parallel()
	for _, series := range []string{"0:1MB/s,1h:2MB/s", "0:1MB/s;1h:2MB/s"} {
		s := scenarioOf("partitions=2 replication.factor=1 brokers=2 skew=zipf:2 disk=9TB horizon=9d produce.series=" + series)
		assert.InEpsilon(t, 1.6*2e6*7*86400, float64(ask(t, s, answer.Cluster{}).Fullest.Peak), 0.01, series)
	}
}
