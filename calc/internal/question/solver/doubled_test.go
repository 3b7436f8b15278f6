package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/testsize"
)

func TestTwiceTheThroughputHasNoPeakAboveASharedQuota(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	// Each broker leads 1 MB/s.
	const plan = "topic.produce=3MB/s partitions=12 replication.factor=3 brokers=3 remote.storage.enable=true local.retention.ms=1h retention.ms=6h " +
		"segment.bytes=10MB remote.log.manager.copy.max.bytes.per.second="
	for quota, keepsUp := range map[string]bool{"1500kB": false, "3MB": true} {
		doubled := solve(t, ask(Disk, plan+quota)).Failures[2]
		assert.Equal(t, keepsUp, doubled.Bytes != nil, quota)
	}
}
