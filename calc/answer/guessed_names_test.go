package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestGuessedNameLeadsToItsKey(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"used=88%": "did you mean disk.used?", "used=1TB": "did you mean topic.size?", "storage=100Gi": " disk", "pvc=100Gi": "did you mean disk?",
		"oldest.message=3d": "did you mean oldest.record?", "remote.outage=1d": "did you mean remote.outage.tolerated?",
		"duration=3d": "--with throughput=3x for=3d", "for=3d": "--with throughput=3x for=3d", "peak.days=5": "--with throughput=3x for=5d",
		"history:backfill=4TB": "backfill:for=", "zebra=1": "partsize settings",
	} {
		for _, q := range []answer.Question{answer.Size{}, answer.Cluster{}, answer.Partition{}} {
			_, err := answer.Ask(t.Context(), load("throughput=1MB/s "+typed), q)
			var invalid *answer.Invalid
			require.ErrorAs(t, err, &invalid, typed)
			assert.Contains(t, invalid.Problems[0].Text+invalid.Problems[0].Hint, want, "%T with %s", q, typed)
		}
	}
}
