package usage

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// busyAndIdle returns the evaluation of equal topics, of which only the first has data: one byte per replica.
func busyAndIdle(c Cluster, partitions int, names ...string) *Evaluation {
	w := &Workload{Axis: NewAxis(0, 1), Profiles: []Profile{{}, {Peak: 1}}}
	for _, name := range names {
		w.Topics = append(w.Topics, Topic{Name: name, Replication: 3, Profiles: make([]int, partitions)})
	}
	for i := range partitions {
		w.Topics[0].Profiles[i] = 1
	}
	c.Version, c.Internal = units.V4_3, true
	return Evaluate(w, NewPlacement(c, w.Topics))
}

// On Kafka 4.3.1, the busy topic had 3 replicas per log directory if it was created alone, and up to 6 in one request.
func TestTopicsOfOneRequestShareLogDirectoriesUnevenly(t *testing.T) {
	t.Parallel()
	c := Cluster{Seed: 1, Brokers: UniformBrokers(6, 3, placement.DirSpec{Path: "/a"}, placement.DirSpec{Path: "/b"})}
	e := busyAndIdle(c, 12, "events", "events-dlq")
	worst := fullest(t, e, NoFailure)
	assert.EqualValues(t, 6, worst.Peak)
	assert.True(t, e.PlacementsDiffer())
	assert.EqualValues(t, 3, fullest(t, e.Under(true), NoFailure).Peak)

	c.Seed, c.Seeds = worst.Seed, 1
	assert.Equal(t, worst, fullest(t, busyAndIdle(c, 12, "events", "events-dlq"), NoFailure), "the seed repeats the placement")
	for _, c.Seed = range []int64{2, 3, 20, 1234567} {
		assert.EqualValues(t, 3, fullest(t, busyAndIdle(c, 12, "events", "events-dlq"), NoFailure).Peak, "stored seed %d", c.Seed)
	}
}

// With one partition per broker, the three lost replicas can always go to three different brokers.
func TestLostReplicasOfEachTopicAreSpreadEvenly(t *testing.T) {
	t.Parallel()
	for brokers := 4; brokers <= 12; brokers++ {
		c := Cluster{Seed: 1, Brokers: UniformBrokers(brokers, 1, placement.DirSpec{Path: DefaultLogDir})}
		for _, names := range [][]string{{"orders"}, {"orders", "audit", "clicks"}} {
			require.EqualValues(t, 4, fullest(t, busyAndIdle(c, brokers, names...), BrokerLost).Peak, "%d brokers, %v", brokers, names)
		}
	}
}

func TestInternalTopicsDisturbOneTopicOnAReplacedBroker(t *testing.T) {
	t.Parallel()
	e := busyAndIdle(Cluster{Seed: 1, Brokers: UniformBrokers(6, 3, placement.DirSpec{Path: "/a"}, placement.DirSpec{Path: "/b"})}, 12, "events")
	assert.EqualValues(t, 3, fullest(t, e, NoFailure).Peak)
	replaced, err := e.AfterReturn()
	require.NoError(t, err)
	assert.GreaterOrEqual(t, replaced.Peak, units.Bytes(5))
}
