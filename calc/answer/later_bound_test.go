package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Topics that keep one day double with the load. That is 72 % today, and 94 % after a year of growth.
func TestGuardsALoadWithoutADayNeedsItsBoundAfterTheGrowth(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=2TB replicas=3 retention=7d disk.growth=0.6GB/day disk.used="
	open := changed(t, today+"36%", "throughput=2x for=1d")
	assert.Equal(t, "unknown", open.Status)
	assert.Contains(t, oneLine(open.Headline), "After the growth, it is below 80 % if today's throughput is at most")
	assert.Equal(t, "unknown", changed(t, today+"36% partitions=48", "throughput=2x for=1d").Status)
	assert.Equal(t, "ok", changed(t, today+"36%", "throughput=2x for=1d in=0").Status)
	assert.Equal(t, "ok", changed(t, today+"25%", "throughput=2x for=1d").Status)
}
