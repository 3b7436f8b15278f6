package kafkaconf_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/kafkaconf"
)

func TestASavedListingKeepsItsRunningMove(t *testing.T) {
	read, err := kafkaconf.Parse([]byte("Topic: orders\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: \n"+
		"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 4,1,2\tIsr: 1,2\tAdding Replicas: 4\tRemoving Replicas: 2\n"+
		"\tTopic: orders\tPartition: 1\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tAdding Replicas: \tRemoving Replicas: \n"), kafkaconf.Options{})
	require.NoError(t, err)
	saved, err := kafkaconf.DecodeResult(read.Encode())
	require.NoError(t, err)
	for _, r := range []*kafkaconf.Result{read, saved} {
		assert.Equal(t, map[int32][]int32{0: {4}}, r.Read.Topics[0].Adding)
		assert.Equal(t, map[int32][]int32{0: {2}}, r.Read.Topics[0].Removing)
	}
}
