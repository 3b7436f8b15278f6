package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

const tieredTopic = "partitions=1 brokers=1 remote.storage.enable=true retention.ms=3d remote.upload.latency=0 remote.upload.rate=10MB/s "

func TestDoubledThroughputOutrunsTheUploads(t *testing.T) {
	t.Parallel()
	r := solve(t, ask(Disk, tieredTopic+"topic.produce=6MB/s local.retention.ms=6h max.disk.usage=10%"))
	doubled := r.Failures[2]
	assert.True(t, doubled.Full)
	require.NotNil(t, doubled.FullAfter)
	// The part that is not uploaded grows by 2 MB/s.
	assert.InEpsilon(t, int64(*r.DiskBytes)/2e6*int64(units.Second), int64(*doubled.FullAfter), 0.05)

	r = solve(t, ask(Disk, tieredTopic+"topic.produce=4MB/s local.retention.ms=6h max.disk.usage=10%"))
	assert.False(t, r.Failures[2].Full)
}

// The backlog stays within the local retention for longer than the simulation runs.
func TestSlowlyGrowingUploadBacklogIsRefused(t *testing.T) {
	t.Parallel()
	r, err := Solve(ask(Disk, tieredTopic+"topic.produce=10.1MB/s local.retention.ms=2d"), nil)
	require.Error(t, err)
	assert.Equal(t, "remote.upload.rate", r.Problems[0].Key)
}
