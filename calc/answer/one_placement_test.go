package answer_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	clusters "github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// idleCluster returns brokers with disks of 1 TB, which are in some racks in turn. Its topics keep their sizes.
func idleCluster(brokers, racks, dirs int) *movingCluster {
	c := newMovingCluster(brokers, 1, dirs, func() units.Bytes { return terabyte })
	for i := range c.Brokers {
		c.Brokers[i].Rack = fmt.Sprint("zone-", i%racks)
	}
	return c
}

func (c *movingCluster) addKept(name string, size units.Bytes, assignment ...[]int32) {
	c.add(name, map[string]string{"retention.ms": "-1"}, size, assignment)
}

func (c *movingCluster) idle() *answer.Scenario {
	settings := "horizon=10d"
	for _, topic := range c.Topics {
		settings += " " + topic.Name + ":topic.produce=0"
	}
	return load(settings, c.file())
}

func rolloutAfter(t *testing.T, s *answer.Scenario, change string) (*answer.Answer, *clusters.Rollout) {
	a, err := answer.CompareClusters(t.Context(), s, s.With(nil, pairs(change)...))
	require.NoError(t, err, change)
	o := clusters.RolloutOf(a.Detail.(*fleet.Result))
	require.NotNil(t, o, change)
	return a, o
}

func drawIdleCluster(random *rand.Rand) *movingCluster {
	brokers, dirs := 5+random.IntN(4), 1+random.IntN(2)
	c := idleCluster(brokers, 1+random.IntN(3), dirs)
	for i := range 4 {
		assignment := make([][]int32, 3+random.IntN(7))
		for n := range assignment {
			for _, b := range random.Perm(brokers)[:1+i%3] {
				assignment[n] = append(assignment[n], int32(firstBrokerID+b))
			}
		}
		c.addKept(fmt.Sprint("topic", i), units.Bytes(5+random.IntN(20))*units.GiB, assignment...)
		for _, p := range c.Topics[i].Partitions {
			for k := range p.Logs {
				p.Logs[k].Dir = int32(random.IntN(dirs))
			}
		}
	}
	return c
}

func TestTheComparedLevelIsThatOfTheMoves(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(12, 120) {
		random := rand.New(rand.NewPCG(uint64(seed), 1))
		c := drawIdleCluster(random)
		brokers, raises, balances := len(c.Brokers)-seed%3, seed%3 == 0 || seed%2 == 0, seed%12 >= 9
		change := fmt.Sprint("brokers=", brokers)
		if raises {
			change += " replication.factor=3"
		}
		if balances {
			change += " placement=balanced"
		}
		a, o := rolloutAfter(t, c.idle(), change)
		require.Equal(t, clusters.Proven, o.Proof, seed)
		require.Empty(t, o.LeftOut, seed)
		assert.Equal(t, raises, o.RaisesFactor, seed)
		assert.Equal(t, brokers < len(c.Brokers), o.Empties(), seed)

		isRemoved := func(id int32) bool { return int(id) >= firstBrokerID+brokers }
		used := map[*snapshot.LogDir]units.Bytes{}
		for _, topic := range c.Topics {
			for _, p := range topic.Partitions {
				m := clusters.Move{Brokers: p.Replicas, Dirs: make([]string, len(p.Replicas))}
				if i := slices.IndexFunc(o.Moves, func(m clusters.Move) bool { return m.Topic == topic.Name && m.Number == p.ID }); i >= 0 {
					m = o.Moves[i]
				}
				require.False(t, slices.ContainsFunc(m.Brokers, isRemoved), seed)
				require.Len(t, m.Brokers, map[bool]int{true: 3, false: len(p.Replicas)}[raises], seed)
				staying := slices.DeleteFunc(slices.Clone(p.Replicas), isRemoved)
				racks := min(c.racksOf(staying)+len(m.Brokers)-len(staying), c.racksOf([]int32{101, 102, 103}))
				require.GreaterOrEqual(t, c.racksOf(m.Brokers), racks, "seed %d: each copy is in a new rack if there is one", seed)
				if !balances {
					require.Subset(t, m.Brokers, staying, seed)
					require.True(t, isRemoved(p.Replicas[0]) || m.Brokers[0] == p.Replicas[0], "seed %d: the preferred leader stays", seed)
				}
				for k, id := range m.Brokers {
					dirs := c.broker(id).LogDirs
					dir := slices.IndexFunc(dirs, func(d snapshot.LogDir) bool { return d.Path == m.Dirs[k] || len(dirs) == 1 })
					if old := slices.Index(p.Replicas, id); old >= 0 && (dir < 0 || !balances) {
						require.Empty(t, m.Dirs[k], seed)
						dir = int(p.Logs[old].Dir)
					}
					used[&dirs[dir]] += p.Logs[0].Bytes
				}
			}
		}
		var fullest float64
		for dir, bytes := range used {
			fullest = max(fullest, float64(bytes)/float64(*dir.Total))
		}
		assert.InEpsilon(t, fullest, float64(a.Fullest.Peak)/float64(a.Fullest.Size), 0.01, seed)
	}
}

func TestCopiesGoToTheEmptiestDisks(t *testing.T) {
	t.Parallel()
	c := idleCluster(4, 1, 1)
	c.addKept("large", terabyte/2, []int32{101})
	c.addKept("single", terabyte/10, slices.Repeat([][]int32{{104}}, 4)...)
	for _, change := range []string{"brokers=3", "single:replication.factor=2"} {
		a, o := rolloutAfter(t, c.idle(), change)
		assert.Equal(t, []int32{102, 103}, o.Receivers, change)
		assert.InEpsilon(t, int64(terabyte/2), int64(a.Fullest.Peak), 0.01, change)
	}
}

func TestWhichBrokersAreRemoved(t *testing.T) {
	t.Parallel()
	c := idleCluster(5, 1, 1)
	c.addKept("orders", terabyte/10, []int32{101, 102}, []int32{103, 104}, []int32{105, 101})
	a, o := rolloutAfter(t, c.idle(), "brokers=3")
	assert.Equal(t, []int32{104, 105}, o.Removed)
	var screen strings.Builder
	require.NoError(t, a.Write(&screen, answer.Text))
	assert.Contains(t, screen.String(), "removes brokers 104 and 105")

	*c.broker(102) = snapshot.Broker{ID: 102, State: snapshot.Stopped}
	p := &c.Topics[0].Partitions[0]
	p.ISR, p.Logs = p.ISR[:1], p.Logs[:1]
	_, o = rolloutAfter(t, c.idle(), "brokers=4")
	assert.Equal(t, []int32{102}, o.Removed)
	assert.True(t, o.Empties())
	assert.Len(t, o.Moves, 1)

	_, o = rolloutAfter(t, c.idle(), "brokers=3")
	assert.Equal(t, []int32{102, 105}, o.Removed)
	assert.True(t, o.DrainsBesideDown)
	assert.False(t, o.Empties())
	assert.Empty(t, o.Moves)
}

func TestGuardsAReplicaThatIsLeftOutKeepsItsBroker(t *testing.T) {
	t.Parallel()
	for want, edit := range map[permit.Obstacle]func(*movingCluster){
		permit.None:        func(*movingCluster) {},
		permit.NoRoom:      func(c *movingCluster) { c.addKept("large", terabyte/10*9, []int32{101}) },
		permit.LosesRack:   func(c *movingCluster) { c.broker(101).Rack = "zone-1" },
		permit.Closed:      func(c *movingCluster) { c.broker(101).LogDirs[0].Cordoned = true },
		permit.Reassigning: func(c *movingCluster) { c.Topics[0].Partitions[0].Adding = []int32{102} },
	} {
		c := idleCluster(4, 3, 1)
		c.addKept("orders", terabyte/5, []int32{104, 103, 102})
		edit(c)
		a, o := rolloutAfter(t, c.idle(), "brokers=3")
		assert.Equal(t, want == permit.None, o.Empties(), want)
		assert.Equal(t, o.Stranded, o.LeftOut[want], want)
		assert.Equal(t, want == permit.NoRoom, a.Fullest.Peak > terabyte, "the comparison places every replica")
	}
}

func TestNewPartitionsAvoidRemovedBrokers(t *testing.T) {
	t.Parallel()
	c := idleCluster(4, 1, 1)
	c.addKept("orders", terabyte/10, []int32{101, 102}, []int32{103, 104})
	const fraud = " fraud:topic.produce=10kB/s fraud:partitions=4 fraud:replication.factor=2"
	_, o := rolloutAfter(t, c.idle(), "brokers=3 orders:partitions=6 orders:replication.factor=3"+fraud)
	require.True(t, o.Empties())
	require.Len(t, o.Created["fraud"], 4)
	require.Len(t, o.Extended["orders"], 6)
	for _, ids := range slices.Concat(o.Created["fraud"], o.Extended["orders"][2:]) {
		assert.Len(t, ids, 2, "Kafka adds partitions with today's replication factor")
		assert.NotContains(t, ids, int32(104))
	}
	assert.Len(t, o.Moves, 6, "the added partitions get their third replica too")

	_, o = rolloutAfter(t, c.idle(), "orders:replication.factor=3"+fraud)
	assert.Empty(t, o.Created, "Kafka may use all brokers")
}

func TestOnlyADeletionMakesRoomForCopies(t *testing.T) {
	t.Parallel()
	c := idleCluster(3, 1, 1)
	c.add("orders", map[string]string{"retention.ms": "604800000"}, terabyte/100*45, [][]int32{{101, 102}, {102, 103}, {103, 101}})
	s := load("topic.produce=2230kB/s", c.file())
	_, o := rolloutAfter(t, s, "brokers=2 orders:retention.ms=2d")
	assert.True(t, o.Empties())
	assert.Positive(t, o.Freed)
	for _, change := range []string{"orders:topic.produce=100kB/s", "disk=4TB"} {
		_, o = rolloutAfter(t, s, "brokers=2 "+change)
		assert.NotEmpty(t, o.LeftOut[permit.NoRoom], change)
		assert.Zero(t, o.Freed, change)
	}
}

func TestABalancedRepairChoosesTheLogDirectories(t *testing.T) {
	t.Parallel()
	diskOf := func(brokers string) int64 {
		const plan = "topic.produce=18MB/s retention.ms=4d replication.factor=3 partitions=24 volumes=3 placement=balanced "
		return int64(*ask(t, load(plan+brokers), answer.Size{}).Detail.(*sizing.Result).DiskBytes)
	}
	assert.InEpsilon(t, diskOf("brokers=3"), diskOf("brokers=4 survive=broker"), 0.01)
}

// Of 150 parts, each broker can hold 75, but only if one has seven of the eight small partitions.
func TestBalancingGathersATopicOnlyAboveTheLimit(t *testing.T) {
	t.Parallel()
	for scale, want := range map[units.Bytes]units.Bytes{100: 75, 200: 80} {
		c := idleCluster(2, 1, 1)
		c.addKept("large", terabyte/scale*70, []int32{101})
		c.addKept("small", terabyte/scale*5, slices.Repeat([][]int32{{101}, {102}}, 4)...)
		c.addKept("medium", terabyte/scale*40, []int32{102})
		a, _ := rolloutAfter(t, c.idle(), "placement=balanced")
		assert.InEpsilon(t, int64(terabyte/scale*want), int64(a.Fullest.Peak), 0.01, scale)
	}
}
