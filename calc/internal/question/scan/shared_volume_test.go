package scan_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/units"
)

func TestTheLogDirsOfAVolumeShareItsRoomForCopies(t *testing.T) {
	t.Parallel()
	for capacity, hasCommand := range map[units.Bytes]bool{100e9: false, 200e9: true} { // each replica has 60 GB
		c := newCluster(2, 2, 0).add(topic{name: "orders", partitions: 2, rate: 1e5, age: 7 * day, edit: func(p *snapshot.Partition) {
			p.Replicas[0], p.Logs[0].Broker, p.Logs[0].Dir = 1, 1, 0
		}}).add(topic{name: "events", rate: 1e4, age: 7 * day, edit: func(p *snapshot.Partition) {
			p.Replicas[0], p.Logs[0].Broker, p.Logs[0].Dir = 2, 2, 0
		}})
		for i := range c.Brokers[1].LogDirs {
			d := &c.Brokers[1].LogDirs[i]
			d.Total, d.Usable = &capacity, new(capacity-7e9)
		}
		r := c.scan(t, "orders-0@1:move=2:/data/a", "orders-1@1:move=2:/data/b")
		assert.Equal(t, hasCommand, scan.Changes(r, false)[0].Commands != nil, capacity)
	}
}

func TestACopyNeedsRoomBesideAReplicaThatCatchesUp(t *testing.T) {
	t.Parallel()
	for capacity, hasCommand := range map[units.Bytes]bool{100e9: false, 200e9: true} { // each replica has 60 GB
		c := newCluster(2, 1, 0).add(topic{name: "orders", rate: 1e5, age: 7 * day})
		c.add(topic{name: "events", rate: 1e5, age: 7 * day, edit: func(p *snapshot.Partition) {
			p.Replicas, p.Leader, p.ISR = []int32{1, 2}, new(int32(1)), []int32{1}
			p.Logs = []snapshot.Log{{Broker: 1, Bytes: p.Logs[0].Bytes}, {Broker: 2, Bytes: 1e9}}
		}})
		d := &c.Brokers[1].LogDirs[0]
		d.Total, d.Usable = &capacity, new(capacity-1e9)
		assert.Equal(t, hasCommand, scan.Changes(c.scan(t, "orders-0@1:move=2:/data/a"), false)[0].Commands != nil, capacity)
	}
}

// orders cannot move, because both brokers have it.
func TestAnotherLogDirOfTheVolumeMakesRoomWithoutALoss(t *testing.T) {
	t.Parallel()
	c := newCluster(2, 2, 0).add(topic{name: "orders", replicas: 2, rate: 1e5, age: 7 * day, history: true, edit: func(p *snapshot.Partition) {
		p.Logs[0].Dir, p.Logs[1].Dir = 0, 0
	}}).add(topic{name: "events", rate: 1e5, age: 7 * day, edit: func(p *snapshot.Partition) {
		p.Replicas[0], p.Logs[0].Broker, p.Logs[0].Dir = 1, 1, 1
	}})
	for i, capacity := range []units.Bytes{130e9, 1000e9} {
		for k := range c.Brokers[i].LogDirs {
			d := &c.Brokers[i].LogDirs[k]
			d.Total, d.Usable = &capacity, new(capacity-121e9)
		}
	}
	r := c.free(t, 30e9, "1:/data/a")
	require.NotEmpty(t, r.Free)
	assert.Equal(t, scan.KindMove, r.Free[0].Kind)
	assert.True(t, strings.HasPrefix(r.Free[0].Title, "Move replica events-0 "), r.Free[0].Title)
}
