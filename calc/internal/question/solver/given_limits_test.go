package solver

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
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

func TestAFixForSizeLimitsKeepsRemoteRecords(t *testing.T) {
	t.Parallel()
	topics := []string{"a", "b", "c"}
	for choice := range 1 << len(topics) {
		settings, tiered := "partitions=4 replication.factor=3 brokers=3 disk=500GB retention.bytes=100GiB", []string{}
		for i, name := range topics {
			if choice>>i&1 == 1 {
				settings += " " + name + ":remote.storage.enable=true"
				tiered = append(tiered, name)
			}
		}
		req := ask("", settings)
		req.Topics = topics
		in, q := Load(req)
		r, err := SolveScenario(in, q, nil)
		require.NoError(t, err)
		fixes := r.Draft().Brief().Fixes
		lower := fixes[len(fixes)-1]
		fixed, err := in.With(nil, ask("", brief.AsTyped(lower.Settings...)).Settings).Cluster()
		require.NoError(t, err)
		for i := range fixed.Description.Topics {
			log := cluster.LogOf(fixed.Description, &fixed.Description.Topics[i])
			_, local := log.LocalRetention()
			assert.Less(t, local, 100*units.GiB, lower.Settings)
			assert.Equal(t, slices.Contains(tiered, fixed.Description.Topics[i].Name), log.RetentionBytes == 100*units.GiB, lower.Settings)
		}
	}
}
