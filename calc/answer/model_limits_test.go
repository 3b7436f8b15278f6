package answer_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestATieredTopicHasOneLimitOfTheModel(t *testing.T) {
	topic := []string{"throughput=1MB/s", "partitions=3", "replicas=3", "retention=2d", "brokers=3"}
	for tiering, want := range map[string]int{"true": 1, "TRUE": 1, "false": 0} {
		for disk, q := range map[string]answer.Question{"max.disk.usage=80%": answer.Size{}, "disk=1TB": answer.Cluster{}} {
			in := answer.InputOf(append(slices.Clip(topic), disk, "remote.storage.enable="+tiering)...)
			a, err := answer.Ask(t.Context(), answer.Load(in), q)
			require.NoError(t, err)
			assert.Len(t, a.ModelLimits, want, "%s, %T", tiering, q)
			assert.Subset(t, a.Warnings, a.ModelLimits)
		}
	}
}
