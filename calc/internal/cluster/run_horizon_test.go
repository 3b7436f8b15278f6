package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestSlowUploadsAreFollowedUntilTheDiskIsFull(t *testing.T) {
	t.Parallel()
	r, _ := load(t, "brokers=1 disk=100GB topic.produce=100kB/s retention.ms=-1 remote.storage.enable=true local.retention.ms=1h remote.upload.rate=90kB/s")
	assert.True(t, r.Full())
	assert.Greater(t, r.Horizon, 115*units.Day, "100 GB at 10 kB/s")
}
