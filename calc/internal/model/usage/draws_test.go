package usage

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// unevenPlan returns topics of very different sizes and few partitions.
func unevenPlan(topics int) *Workload {
	w, random := &Workload{Axis: NewAxis(0, 1)}, placement.NewRandom(7)
	for i := range topics {
		w.Profiles = append(w.Profiles, Profile{Peak: units.Bytes(1000+random.Below(1000)) << random.Below(8)})
		partitions := []int{3, 6, 12, 24}[random.Below(4)]
		w.Topics = append(w.Topics, Topic{Name: fmt.Sprintf("topic-%d", i), Replication: 3, Profiles: slices.Repeat([]int{i}, partitions)})
	}
	return w
}

func brokersWith(brokers, dirs int) Cluster {
	specs := []placement.DirSpec{{Path: "/a"}, {Path: "/b"}, {Path: "/c"}, {Path: "/d"}}
	return Cluster{Version: units.V4_3, Internal: true, Seed: 1, Brokers: UniformBrokers(brokers, 1, specs[:dirs]...)}
}

func worstOn(t testing.TB, w *Workload, c Cluster, survive Failure) Case {
	worst, err := Evaluate(w, NewPlacement(c, w.Topics)).Worst(LogDir, survive)
	require.NoError(t, err)
	return worst
}

func TestTheFigureHoldsForPlacementsThatWereNotDrawn(t *testing.T) {
	t.Parallel()
	const fresh = 200
	w := unevenPlan(10)
	for _, c := range []Cluster{brokersWith(8, 1), brokersWith(5, 2)} {
		for _, survive := range []Failure{NoFailure, BrokerLost} {
			planned, all := worstOn(t, w, c, survive), 0
			for _, arrives := range arrivals {
				above, one := 0, c
				one.Seeds = 1
				for i := range int64(fresh) {
					one.Seed = int64(arrives)*seedsPerArrival + MaxSeeds - i
					if worstOn(t, w, one, survive).Peak > planned.Peak {
						above++
					}
				}
				all += above
				assert.LessOrEqual(t, above, fresh*8/100, "5 %% and two standard deviations; %d directories, failure %d", c.DirCount(), survive)
			}
			assert.Positive(t, all, "the rarest placements do not decide")
		}
	}
}

func TestASketchHasThePlacementOfItsLayout(t *testing.T) {
	t.Parallel()
	w := unevenPlan(6)
	w.Topics[2] = Topic{Name: "running", Replication: 2, Profiles: []int{0, 1}, Assignment: [][]int32{{3, 1}, {2}}}
	for racks := 1; racks <= 3; racks++ {
		c := brokersWith(7, 1)
		AssignRacks(c.Brokers, racks)
		slices.Reverse(c.Brokers)
		c.Brokers[1].ID = 100
		c.Brokers[2].Fenced = true
		c.Order = Order{{"running"}, {"topic-5", "topic-0"}}
		e := Evaluate(w, NewPlacement(c, w.Topics))
		for i := range 30 {
			l, err := e.layout(i)
			require.NoError(t, err)
			require.Equal(t, e.Placement.sketchOf(l), e.Placement.newController().sketch(l.seed))
			score, err := e.sketchScorer()(i)
			require.NoError(t, err)
			require.Equal(t, e.score(l, NoFailure, 0), score)
		}
	}
}

func TestGivingUpEarlyChangesNoVerdict(t *testing.T) {
	t.Parallel()
	w, c := unevenPlan(10), brokersWith(7, 2)
	planned := worstOn(t, w, c, BrokerLost)
	for _, limit := range []units.Bytes{planned.Scaled / 2, planned.Scaled - 1, planned.Scaled} {
		e := Evaluate(w, NewPlacement(c, w.Topics))
		e.GiveUpAbove = limit
		worst, err := e.Worst(LogDir, BrokerLost)
		require.NoError(t, err)
		assert.Equal(t, planned.Scaled > limit, worst.Scaled > limit)
		assert.LessOrEqual(t, worst.Scaled, planned.Scaled)
	}
}

func TestAReturningBrokerCountsOnlyIfItMustBeSurvived(t *testing.T) {
	t.Parallel()
	for _, names := range [][]string{{"events"}, {"events", "audit"}} {
		for _, balanced := range []bool{false, true} {
			e := busyAndIdle(brokersWith(3, 4), 12, names...).Under(balanced)
			normal, err := e.Worst(LogDir, NoFailure)
			require.NoError(t, err)
			_, arrives := splitSeed(normal.Seed)
			assert.False(t, normal.Returned() || arrives == onEmptyDisks)

			returned, err := e.AfterReturn()
			require.NoError(t, err)
			assert.Greater(t, returned.Peak, units.Bytes(3), "the average is 3")
			survived, err := e.Worst(LogDir, BrokerLost)
			require.NoError(t, err)
			assert.Equal(t, max(normal.Peak, returned.Peak), survived.Peak, "%v, balanced: %t", names, balanced)
			assert.True(t, slices.ContainsFunc(e.Contents(survived), func(c Contents) bool { return c.Peak == survived.Peak }))
		}
	}
}

func BenchmarkDraws(b *testing.B) {
	w := unevenPlan(50)
	for _, c := range []Cluster{brokersWith(12, 1), brokersWith(60, 1), brokersWith(12, 4)} {
		for _, survive := range []Failure{NoFailure, BrokerLost} {
			b.Run(fmt.Sprintf("%d-brokers-%d-dirs-failure-%d", len(c.Brokers), c.DirCount(), survive), func(b *testing.B) {
				for b.Loop() {
					memo.ClearAll()
					worstOn(b, w, c, survive)
				}
			})
		}
	}
}
