package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLimitsOfTheTieredModelAreFolded(t *testing.T) {
	t.Parallel()
	v := open(t, "#v=1&view=sizing&topic.produce=1MB/s&partitions=3&brokers=3&remote.storage.enable=true&local.retention.ms=1d").plan()
	assert.Empty(t, v.Notices)
	assert.Contains(t, allText(t, v.Findings), "leader changes")
}
