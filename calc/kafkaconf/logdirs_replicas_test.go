package kafkaconf

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLargestReplicaCountsWithoutBrokers(t *testing.T) {
	t.Parallel()
	const large, small = `{"partition":"orders-0","size":9000}` + "\n", `{"partition":"orders-0","size":10}` + "\n"
	for _, text := range []string{large + small, small + large} {
		sizes := parseText(t, text).Read.Sizes
		require.Len(t, sizes, 1)
		assert.EqualValues(t, 9000, sizes[0].Size)
	}
}
