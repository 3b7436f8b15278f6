package usage

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// withEditedTopics returns a copy of a workload in which some topics, or their last partitions, have other sizes.
func withEditedTopics(w *Workload, edits int, seed int64) *Workload {
	edited, random := &Workload{w.Axis, slices.Clone(w.Topics), slices.Clone(w.Profiles)}, placement.NewRandom(seed)
	for range edits {
		t := &edited.Topics[random.Below(int32(len(w.Topics)))]
		high := edited.Profiles[t.Profiles[0]].series().Expanded(1 + int(random.Below(int32(w.Len()+20))))
		high[random.Below(int32(len(high)))] = units.Bytes(random.Below(1 << 20))
		t.Profiles = slices.Clone(t.Profiles)
		for n := int(random.Below(3)); n < len(t.Profiles); n++ {
			t.Profiles[n] = len(edited.Profiles)
		}
		edited.Profiles = append(edited.Profiles, NewProfile(high))
	}
	return edited
}

func TestSumsFromASimilarWorkloadAreExact(t *testing.T) {
	t.Parallel()
	for seed := range int64(4) {
		w := sawtoothPlanOf(manyProfiles+20, seed)
		p := NewPlacement(brokersWith(3+int(seed), 1+int(seed%2)), w.Topics)
		for round, edits := range []int{5, 0, 1, 2, 150, 10, 20, 1, 0} {
			e := Evaluate(withEditedTopics(w, edits, 100*seed+int64(round)), p)
			sumOf := e.sumsInTurn()
			for i := range 2 {
				l, err := e.layout(i)
				require.NoError(t, err)
				for _, partitions := range append(e.Placement.byUnit(Broker, l.partitionsOf), nil) {
					sum := sumOf(partitions)
					require.Equal(t, e.Sum(nil, partitions), sum, "seed %d, round %d", seed, round)
					clear(sum) // a caller may change it
				}
			}
		}
	}
}

func TestOnlyAWorkloadWithManyDifferencesIsAddedUpAnew(t *testing.T) {
	memo.ClearAll()
	w := sawtoothPlanOf(manyProfiles+20, 1)
	p := NewPlacement(brokersWith(6, 1), w.Topics)
	newReferences := func(w *Workload) int64 {
		before := lastReferenceID.Load()
		Evaluate(w, p).sumsInTurn()
		return lastReferenceID.Load() - before
	}
	assert.EqualValues(t, 1, newReferences(w))
	assert.Zero(t, newReferences(withEditedTopics(w, 5, 1)))
	assert.EqualValues(t, 1, newReferences(withEditedTopics(w, 100, 1)))
	assert.Zero(t, newReferences(sawtoothPlanOf(manyProfiles+20, 1)), "equal sizes need not be the same series")
	assert.EqualValues(t, 1, newReferences(&Workload{NewAxis(units.Day, 50), w.Topics, w.Profiles}))
}
