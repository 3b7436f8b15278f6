package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestASolvedRetentionSparesTheStateOfTools(t *testing.T) {
	t.Parallel()
	const plan = "orders:topic.produce=20MB/s _schemas:topic.produce=1kB/s partitions=6 replication.factor=3 brokers=3 disk=1TB "
	req := ask("", plan)
	req.Topics = []string{"orders", "_schemas"}
	r := solve(t, req)
	require.Len(t, r.Topics, 2)
	for _, topic := range r.Topics {
		assert.Equal(t, topic.Name == "orders", topic.Config != nil, topic.Name)
	}

	// The default retention of such a topic is no reason to replace that of another.
	req.Settings = ask("", plan+"orders:retention.ms=1d").Settings
	_, err := Solve(req, nil)
	require.ErrorContains(t, err, "nothing to solve for")
}
