package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestALimitForATimeHoldsAllWritesOfThatTime(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=1MB/s retention.ms=90d partitions=10 "
	for _, c := range []struct{ service, settings string }{
		{"", plan},
		{"", plan + "horizon=1d"},
		{"ibm-event-streams", plan}, // its default retention.bytes is reached within hours
		{"", "topic.size=7776GB retention.ms=90d partitions=10"},
	} {
		req := ask(SizeLimit, c.settings)
		req.Service = c.service
		assert.InEpsilon(t, 100_000*90*86_400, int64(*solve(t, req).RetentionBytes), 0.02, c)
	}
}

func TestALocalLimitStaysWithinRetentionBytes(t *testing.T) {
	t.Parallel()
	const plan = "partitions=6 replication.factor=3 brokers=3 remote.storage.enable=true retention.bytes=5GB "
	r := answerOnly(t, SizeLimit, plan+"disk=2TB")
	assert.Equal(t, new(units.Bytes(5e9)), r.RetentionBytes)
	assert.Contains(t, r.Headline, "local.retention.bytes=5GB")

	_, err := Solve(ask(SizeLimit, plan+"topic.produce=6MB/s local.retention.ms=1d"), nil)
	require.ErrorContains(t, err, "before its local retention time ends")
}
