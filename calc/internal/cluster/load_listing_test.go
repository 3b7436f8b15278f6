package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestShortenedListingKeepsAllPartitions(t *testing.T) {
	const listing = "Topic: orders\tPartitionCount: 60\tReplicationFactor: 3\tConfigs: retention.ms=86400000\n" +
		"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n" +
		"\tTopic: orders\tPartition: 1\tLeader: 2\tReplicas: 2,3,7\tIsr: 2,3,7\n"
	for settings, brokers := range map[string]int{"": 3, "brokers=12": 12} {
		r, warnings := load(t, "topic.produce=10MB/s "+settings, listing)
		assert.InDelta(t, 2.72e12, peak(r), 0.13e12) // a day at 10 MB/s three times, and up to a segment per replica
		assert.Contains(t, warnings, "not with their real placement")
		assert.Len(t, r.Dirs, brokers)
		for dir := range r.Dirs {
			assert.NotEmpty(t, r.Held(dir, 0))
		}
	}
}

func TestAssignmentAgreesWithTheListedReplicationFactor(t *testing.T) {
	_, warnings := load(t, "", `{"format":"partsize-cluster/1","topics":[{"name":"orders","produce":"1MB/s","assignment":[[1,2,3]]}]}`,
		"Topic: orders\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: retention.ms=1000\n")
	assert.NotContains(t, warnings, "overrides")
}

func TestStrayDirectoryKeepsItsSize(t *testing.T) {
	r, _ := load(t, "topic.produce=1MB/s retention.ms=1d", `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a","partitions":[`+
		`{"partition":"orders-0","size":5},{"partition":"audit-2.5cebde55914b4159b07c5b7986930f76-stray-0","size":700000000000}]}]}]}`)
	assert.InDelta(t, 700e9+87e9, peak(r), 2e9)
}
