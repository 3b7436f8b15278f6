package reassign

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// plainPick compares all brokers that may receive a partition.
func plainPick(racks *Racks, holders []int32, counts, totals []int) (broker int32, ok bool) {
	var candidates []int32
	for b, count := range counts {
		if count != Unavailable && !slices.Contains(holders, int32(b)) {
			candidates = append(candidates, int32(b))
		}
	}
	if candidates == nil {
		return 0, false
	}
	inOtherRacks := slices.DeleteFunc(slices.Clone(candidates), func(b int32) bool { return racks.holds(racks.rackOf[b], holders) })
	if len(inOtherRacks) > 0 {
		candidates = inOtherRacks
	}
	return slices.MinFunc(candidates, func(a, b int32) int {
		return cmp.Or(counts[a]-counts[b], totals[a]-totals[b], int(racks.ids[a]-racks.ids[b]))
	}), true
}

func TestAnOrderedPickEqualsAFullOne(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 200 {
		brokers, rackCount := 3+random.IntN(30), 1+random.IntN(4)
		var racks Racks
		counts, totals := make([]int, brokers), make([]int, brokers)
		for b, id := range random.Perm(brokers) {
			racks.Add(int32(id), strconv.Itoa(random.IntN(rackCount)))
			counts[b], totals[b] = random.IntN(3), random.IntN(5)
		}
		counts[random.IntN(brokers)] = Unavailable
		tally := newTally(&racks, totals)
		for range 20 {
			holders := []int32{random.Int32N(int32(brokers)), random.Int32N(int32(brokers))}
			for _, b := range holders {
				counts[b] = max(counts[b], 1)
			}
			want, wantOK := plainPick(&racks, holders, counts, totals)
			got, ok := tally.pick(holders, counts)
			require.Equal(t, wantOK, ok)
			require.Equal(t, want, got)
			b, added := random.Int32N(int32(brokers)), 2*random.IntN(2)-1
			tally.add(b, added)
			totals[b] += added
		}
	}
}
