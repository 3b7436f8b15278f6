package rollout

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// Both brokers have all replicas in /a. The replica lists are not in the order of the broker IDs.
func TestMovesBetweenLogDirectoriesKeepThePreferredLeader(t *testing.T) {
	t.Parallel()
	topics := "Topic: orders\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: retention.ms=-1\n" +
		"\tTopic: orders\tPartition: 0\tLeader: 2\tReplicas: 2,1\tIsr: 2,1\n\tTopic: orders\tPartition: 1\tLeader: 2\tReplicas: 2,1\tIsr: 2,1\n"
	const dirs = `"logDirs":[{"logDir":"/a","error":null,"partitions":[{"partition":"orders-0","size":5000000000,"offsetLag":0,"isFuture":false},` +
		`{"partition":"orders-1","size":5000000000,"offsetLag":0,"isFuture":false}]},{"logDir":"/b","error":null,"partitions":[]}]`
	sizes := `{"version":1,"brokers":[{"broker":1,` + dirs + `},{"broker":2,` + dirs + `}]}`
	reassign := func(texts ...string) Reassignment {
		var in cluster.Input
		for i, text := range texts {
			in.Files = append(in.Files, cluster.File{Name: fmt.Sprint(i), Data: []byte(text)})
		}
		in.Inventory = inventory.Read(cluster.Sources(in.Files), inventory.Options{})
		m := cluster.Merge(in, cluster.Options{})
		_, err := m.Review()
		require.NoError(t, err)
		r, err := cluster.RunWorst(m.Description, -1, nil)
		require.NoError(t, err)
		return Suggested(r, in.Inventory, units.Never)
	}
	o := reassign(topics, sizes)
	assert.False(t, o.Incomplete, o.Warnings)
	assert.JSONEq(t, `{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,1],"log_dirs":["/b","/b"]}]}`, o.File)

	o = reassign(sizes)
	assert.True(t, json.Valid([]byte(o.File)))
	assert.True(t, o.Incomplete, "kafka-log-dirs.sh does not show the preferred leader")
}
