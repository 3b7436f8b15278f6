package reassign

import (
	"math/rand/v2"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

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
			want, wantOK := racks.Pick(holders, counts, tally.counts)
			got, ok := racks.pickAmong(tally.byRack, true, holders, counts, tally.counts)
			require.Equal(t, wantOK, ok)
			require.Equal(t, want, got)
			tally.add(random.Int32N(int32(brokers)), 2*random.IntN(2)-1)
		}
	}
}
