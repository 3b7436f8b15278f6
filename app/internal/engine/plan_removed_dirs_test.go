package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestReplicasCannotStayOnARemovedDisk(t *testing.T) {
	t.Parallel()
	topics := "Topic: orders\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: retention.ms=259200000\n"
	var dirs []string
	for n, size := range []int64{500e9, 500e9, 2000e9} {
		topics += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: 1\tReplicas: 1\tIsr: 1\n", n)
		dirs = append(dirs, fmt.Sprintf(`{"logDir":"/%c","totalBytes":%d,"usableBytes":%d,"partitions":[{"partition":"orders-%d","size":300000000000}]}`,
			'a'+n, size, size-300e9, n))
	}
	sizes := `{"version":1,"brokers":[{"broker":1,"logDirs":[` + strings.Join(dirs, ",") + "]}]}"
	for value, removed := range map[string]string{"2": "/c", "/b,/c": "/a", "/a,/c,/new": "/b", "/a,/b,/c,/new": ""} {
		p := openFiles(t, []view.File{{Name: "topics", Data: []byte(topics)}, {Name: "sizes", Data: []byte(sizes)}})
		p.planRunning()
		p.Plan.Enter("log.dirs", value)
		plan := p.plan()
		assert.Equal(t, removed == "", len(plan.Placements) > 0, "%s offers today's placement", value)
		assert.Equal(t, removed != "", strings.Contains(fmt.Sprint(plan.Causes), "removes "+removed), "%s: %v", value, plan.Causes)
		assert.Equal(t, removed != "", strings.Contains(fmt.Sprint(plan.Placement), "no racks"), value)
		moves := get(p, view.BalancingPanel)
		assert.Equal(t, removed == "", moves.NeedsScan, "%s: %v", value, moves.Missing)
		assert.Empty(t, moves.Steps, value)
	}
}
