package metadatarisk

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/load/scenario/scenariotest"
	"github.com/partsize/partsize/calc/units"
)

func TestCreatedTopicCanOutliveItsMetadata(t *testing.T) {
	const file = `{"format": "partsize-cluster/1", "brokers": [{"count": 3, "log.dirs": ["/a"], "size": "2TB"}],
		"topics": [{"name": "a", "produce": "1MB/s", "partitions": 3, "replication.factor": 3}],
		"steps": [{"at": "1d", "create": {"name": "b", "produce": "1kB/s", "settings": {"remote.storage.enable": "true", "retention.ms": "90d"}}}]}`
	risk := Of(scenariotest.Load("__remote_log_metadata:retention.ms=10d", file), nil)
	require.NotNil(t, risk)
	assert.True(t, risk.Orphans)
	assert.Equal(t, []string{"b"}, risk.Topics)
	assert.Equal(t, [2]units.Millis{90 * units.Day, 10 * units.Day}, [2]units.Millis{risk.Kept, risk.Retention})
}

func TestOnlyLimitedMetadataOfATieredTopicHasARisk(t *testing.T) {
	const tiered = "throughput=1MB/s retention=90d remote.storage.enable=true"
	assert.Nil(t, Of(scenariotest.Load("throughput=1MB/s retention=90d remote.log.metadata.topic.retention.ms=10d"), nil))
	assert.Nil(t, Of(scenariotest.Load(tiered), nil))
	for retention, orphans := range map[string]bool{"10d": true, "400d": false} {
		risk := Of(scenariotest.Load(tiered+" remote.log.metadata.topic.retention.ms="+retention), nil)
		require.NotNil(t, risk, retention)
		assert.Equal(t, orphans, risk.TooShort(), retention)
	}
}
