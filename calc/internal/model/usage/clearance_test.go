package usage

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

// randomPlan returns a few topics whose sizes are so small that ties are common, on brokers with unequal log directories.
func randomPlan(random *rand.Rand) (*Workload, Cluster) {
	w := &Workload{Horizon: 29, Span: 10}
	for i := range 2 + random.IntN(4) {
		series, shift := make([]units.Bytes, w.Len()), random.IntN(5)
		for k := range series {
			series[k] = units.Bytes(2+random.IntN(2)) << shift
		}
		w.Profiles = append(w.Profiles, NewProfile(series))
		profiles := slices.Repeat([]int{i}, 1+random.IntN(6))
		w.Topics = append(w.Topics, Topic{Name: fmt.Sprintf("topic-%d", i), Replication: 2 + random.IntN(2), Profiles: profiles})
	}
	c := brokersWith(4+random.IntN(9), 1+random.IntN(3))
	c.Internal, c.Balanced, c.Other = random.IntN(4) == 0, random.IntN(2) == 0, OtherData{}
	AssignRacks(c.Brokers, 1+random.IntN(3))
	size := units.Bytes(100 * random.IntN(3)) // 0 is unknown
	for _, b := range c.Brokers {
		for i := range b.Dirs {
			b.Dirs[i].Size = size * units.Bytes(3+random.IntN(2))
			c.Other[DirID{b.ID, b.Dirs[i].Path}] = units.Bytes(random.IntN(4))
		}
	}
	return w, c
}

// reassignAll calculates every failure of one kind in every placement, so that none is ruled out later. It returns how many were unknown.
func reassignAll(t *testing.T, e *Evaluation, scope Scope, failure Failure) (unknown int) {
	for i := range e.drawsFor(failure) {
		l, err := e.draw(failure, i)
		require.NoError(t, err)
		repair, none := e.Placement.newRepair(l), e.newClearance(scope, l, nil)
		for k, lost := range e.Placement.lostTogether(failure) {
			id := reassignment{failure, k, lost[0]}
			l.deliveries(id, scope, func(*reassigned) { unknown++ })
			require.NotNil(t, repair.deliveries(id, lost, none))
		}
	}
	return unknown
}

func TestRulingOutFailuresChangesNoResult(t *testing.T) {
	t.Parallel()
	random, ruledOut := rand.New(rand.NewPCG(1, 1)), map[bool]int{}
	for draw := range 40 {
		w, c := randomPlan(random)
		scope, failure := Scope(random.IntN(2)), BrokerLost+Failure(random.IntN(4)/3)
		limit, added := []units.Bytes{math.MaxInt64, units.Bytes(50 + random.IntN(200))}[random.IntN(2)], units.Bytes(40*random.IntN(2))
		// results has the fullest unit, and that after a growth, whose evaluation shares the placements.
		results := func(e *Evaluation) (all []Fullest) {
			e.GiveUpAbove = limit
			grown := e.Under(e.Placement.Balanced)
			grown.Placement.Dirs = slices.Clone(e.Placement.Dirs)
			grown.Placement.Dirs[0].Other += added
			for _, e := range []*Evaluation{e, grown} {
				f, err := e.Fullest(scope, failure)
				require.NoError(t, err)
				all = append(all, f)
			}
			return all
		}
		p := NewPlacement(c, w.Topics)
		quick, plain := Evaluate(w, p), Evaluate(w, p)
		got := results(quick)
		if unknown := reassignAll(t, quick, scope, failure); limit == math.MaxInt64 {
			ruledOut[c.Balanced] += unknown
		}
		reassignAll(t, plain, scope, failure)
		require.Equal(t, results(plain), got, "draw %d", draw)
		require.Equal(t, plain.rankings[failure].chosen, quick.rankings[failure].chosen, "draw %d", draw)
		require.Len(t, quick.rankings[failure].scores, len(plain.rankings[failure].scores), "draw %d", draw)
	}
	assert.Positive(t, ruledOut[false], "in Kafka's placements")
	assert.Positive(t, ruledOut[true], "in balanced placements")
}

func TestAFailureThatExceedsTheLevelIsNeverRuledOut(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(2, 2))
	for draw := range 400 {
		w, c := randomPlan(random)
		e := Evaluate(w, NewPlacement(c, w.Topics))
		l, err := e.layout(0)
		require.NoError(t, err)
		if e = e.Under(e.Placement.Balanced); random.IntN(2) == 0 { // the disks have grown since they were balanced
			e.Placement.Dirs = slices.Clone(e.Placement.Dirs)
			for i := range e.Placement.Dirs {
				e.Placement.Dirs[i].Other += units.Bytes(random.IntN(100))
			}
		}
		scope, failure := Scope(random.IntN(2)), BrokerLost+Failure(random.IntN(4)/3)
		contest, repair := e.newContest(scope, l, nil, nil), e.Placement.newRepair(l)
		clearance := e.newClearance(scope, l, contest.bounds)
		for k, lost := range e.Placement.lostTogether(failure) {
			moves := repair.replace(lost)
			want := repair.delivered(scope, moves, repair.storeReplaced(moves))
			clearance.level = -1
			for _, d := range want {
				clearance.level = max(clearance.level, contest.scaled(d.unit, contest.bounds[d.unit]+e.bound(d.partitions))-1)
			}
			require.Equal(t, want, repair.deliveries(reassignment{failure, k, lost[0]}, lost, clearance), "draw %d", draw)
		}
	}
}

func TestARankingLeavesOutTheWorstScoresOfEachOrder(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 1))
	for range 100 {
		var r ranking
		orders, outliers := 1+random.IntN(2), random.IntN(6)
		byOrder := make([][]units.Bytes, orders)
		for i := range 40 {
			score := units.Bytes(random.IntN(30))
			r.add(score, orders, outliers)
			byOrder[i%orders] = append(byOrder[i%orders], score)
			var want units.Bytes
			for _, scores := range byOrder {
				if slices.Sort(scores); len(scores) > outliers {
					want = max(want, scores[len(scores)-1-outliers])
				}
			}
			require.Equal(t, want, r.highest)
		}
	}
}
