package usage

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// equalReplicas returns the evaluation of one topic whose replicas have one byte each.
func equalReplicas(brokers, racks, partitions, replication int, dirs ...placement.DirSpec) *Evaluation {
	if dirs == nil {
		dirs = []placement.DirSpec{{Path: DefaultLogDir}}
	}
	w := &Workload{Axis: NewAxis(0, 1), Profiles: []Profile{{Peak: 1}}, Topics: []Topic{{Name: "t", Replication: replication, Profiles: make([]int, partitions)}}}
	return Evaluate(w, NewPlacement(Cluster{Version: units.V4_3, Seed: 1, Internal: true, Brokers: UniformBrokers(brokers, racks, dirs...)}, w.Topics))
}

func fullest(t require.TestingT, e *Evaluation, failure Failure) Fullest {
	f, err := e.Fullest(LogDir, failure)
	require.NoError(t, err)
	return f
}

// The ranges are those of 200 plans of kafka-reassign-partitions.sh --generate in Kafka 4.4.0.
func TestLostBroker(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ brokers, racks, partitions, lostOnly, least, most int }{
		{6, 1, 24, 15, 18, 23}, {6, 3, 24, 24, 24, 24}, {9, 3, 90, 45, 57, 64}, {12, 1, 120, 33, 55, 63},
	} {
		e := equalReplicas(c.brokers, c.racks, c.partitions, 3)
		assert.EqualValues(t, c.lostOnly, fullest(t, e, BrokerLost).Peak, "%+v", c)
		assert.InDelta(t, float64(c.least+c.most)/2, int64(fullest(t, e, GeneratedPlan).Peak), float64(c.most-c.least)/2, "%+v", c)
	}
}

func TestTheSmallestLogDirectoryIsTheFullest(t *testing.T) {
	t.Parallel()
	e := equalReplicas(3, 1, 12, 3, placement.DirSpec{Path: "/a", Size: 100}, placement.DirSpec{Path: "/b", Size: 5})
	f := fullest(t, e, NoFailure)
	assert.Equal(t, []any{"/b", units.Bytes(6), units.Bytes(126)}, []any{f.Path, f.Peak, f.Scaled})
	at, err := e.FullAt()
	require.NoError(t, err)
	assert.Zero(t, at)
	assert.LessOrEqual(t, fullest(t, e.Under(true), NoFailure).Scaled, units.Bytes(21), "a reassignment uses the large directory")
}

func TestBalancedPlacementIsEvenAndRespectsRacks(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		racks := rapid.IntRange(1, 4).Draw(t, "racks")
		brokers := racks * rapid.IntRange(1, 5).Draw(t, "brokers per rack")
		partitions, replication := rapid.IntRange(1, 60).Draw(t, "partitions"), rapid.IntRange(1, min(3, brokers)).Draw(t, "replication")
		e := equalReplicas(brokers, racks, partitions, replication).Under(true)
		assert.EqualValues(t, (partitions*replication+brokers-1)/brokers, fullest(t, e, NoFailure).Peak)
		assignment, _, err := e.BalancedAssignment()
		require.NoError(t, err)
		for _, ids := range assignment {
			assert.Len(t, slices.Compact(slices.Sorted(slices.Values(ids))), replication)
		}
		most, err := e.MostInOneRack()
		require.NoError(t, err)
		assert.Equal(t, (replication+racks-1)/racks, most[0])
	})
}

func TestJoinContinuesASettledProfile(t *testing.T) {
	t.Parallel()
	short := &Workload{Axis: NewAxis(3, 4), Profiles: []Profile{NewProfile([]units.Bytes{1, 9, 4, 3})}, Topics: []Topic{{Replication: 1, Profiles: []int{0}}}}
	long := &Workload{Axis: NewAxis(7, 4), Profiles: []Profile{NewProfile([]units.Bytes{10, 20, 30, 40})}, Topics: []Topic{{Replication: 2, Profiles: []int{0}}}}
	assert.Equal(t, []units.Bytes{29, 44, 64, 84}, Join(short, long).Total())
}

func TestGroupChangesLittle(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.Int64Range(1, 1<<60).Draw(t, "n")
		assert.InEpsilon(t, n, Group(n), 0.004)
	})
}

func TestLostReplicasGoToTheLogDirectoriesThatKafkaChooses(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		dirs := []placement.DirSpec{{Path: "/c"}, {Path: "/a"}, {Path: "/b"}}[:rapid.IntRange(1, 3).Draw(t, "log directories")]
		brokers, racks := rapid.IntRange(3, 7).Draw(t, "brokers"), rapid.IntRange(1, 3).Draw(t, "racks")
		e := equalReplicas(brokers, racks, rapid.IntRange(1, 30).Draw(t, "partitions"), rapid.IntRange(1, 3).Draw(t, "replication"), dirs...)
		lost := rapid.IntRange(0, brokers-1).Draw(t, "lost")

		c, err := placement.NewCluster(e.Placement.Version, placement.FewestLogs, e.Placement.Seed, e.Placement.Brokers)
		require.NoError(t, err)
		for _, i := range e.Placement.topicOrder(e.Placement.Seed) {
			topic := e.Placement.topics[i]
			spec := placement.TopicSpec{Name: topic.Name, Partitions: make([]placement.Load, len(topic.Profiles)), ReplicationFactor: topic.Replication}
			require.NoError(t, c.Apply(placement.CreateTopic{Topic: spec}))
		}
		require.NoError(t, c.Apply(placement.LoseBroker{Broker: e.Placement.Brokers[lost].ID, Move: true}))
		want := make([][]int32, len(e.Placement.Dirs))
		for r := range c.Replicas {
			if r.Copying && r.Partition.Topic == "t" {
				want[r.Dir] = append(want[r.Dir], r.Partition.Number)
			}
		}

		l, err := e.layout(0)
		require.NoError(t, err)
		repair := e.Placement.newRepair(l)
		assert.Equal(t, want, repair.store(repair.replace([]int32{int32(lost)})))
	})
}
