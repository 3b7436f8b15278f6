package balance

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestAnEvenClusterStaysEvenWithAnotherReplica(t *testing.T) {
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 1))
		brokers, rounds := 4+random.Int32N(4), 1+random.Int32N(4)
		c := Cluster{Brokers: make([]Broker, brokers), Topics: make([][]Partition, 1), OnlyMissing: true}
		for b := range c.Brokers {
			c.Disks = append(c.Disks, Disk{Broker: b, Weight: 1, Room: math.MaxInt64})
		}
		for n := range brokers * rounds {
			size := units.Bytes(10_000 + random.IntN(200))
			c.Topics[0] = append(c.Topics[0], Partition{Disks: []int32{n % brokers, (n + 1) % brokers, Copy}, Peak: size, Early: size})
		}
		counts := make([]int32, brokers)
		for n, disks := range Plan(c)[0] {
			require.Equal(t, c.Topics[0][n].Disks[:2], disks[:2], seed)
			require.NotContains(t, disks[:2], disks[2], seed)
			counts[disks[2]]++
		}
		require.Equal(t, rounds, slices.Max(counts), seed)
	}
}
