package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/wording/brief"
)

func TestSizeLimitsBesideATopicOfUnknownGrowthAreNoAllClear(t *testing.T) {
	t.Parallel()
	for other, want := range map[string]string{"b:cleanup.policy=compact b:topic.size=5TB": brief.Unknown, "b:retention.bytes=10GB": brief.OK} {
		req := ask("", "a:retention.bytes=10GB partitions=12 replication.factor=3 brokers=3 disk=3TB "+other)
		req.Topics = []string{"a", "b"}
		in, q := Load(req)
		q.AnswerOnly = true
		r, err := SolveScenario(in, q, nil)
		require.NoError(t, err)
		assert.Equal(t, want, r.Draft().Brief().Status, other)
	}
}
