package balance

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

func (c *Cluster) racksOf(disks []int32) int {
	racks := map[int]bool{}
	for _, d := range disks {
		racks[c.Brokers[c.Disks[d].Broker].Rack] = true
	}
	return len(racks)
}

// The replicas were placed without regard to the racks, so a disk may have to both give and receive.
func TestBalancingRestoresTheRacksWithinTheLimits(t *testing.T) {
	restored, remaining := 0, 0
	for seed := range uint64(testsize.Pick(100, 2000)) {
		random := rand.New(rand.NewPCG(seed, 2))
		c := emptyCluster(4+random.IntN(6), 1, 1+random.IntN(2))
		for i := range c.Brokers {
			c.Brokers[i].Rack = i * 3 / len(c.Brokers)
		}
		for range 1 + random.IntN(5) {
			c.addTopic(random, 1+random.IntN(12), 2+random.IntN(2), len(c.Brokers)-random.IntN(2))
		}
		before := make([]units.Bytes, len(c.Disks))
		for _, p := range slices.Concat(c.Topics...) {
			for _, d := range p.Disks {
				before[d] += p.Peak
			}
		}
		isRoomy, limit := seed%2 == 0, slices.Max(before)
		if isRoomy {
			limit *= 100
		}
		for i := range c.Disks {
			c.Disks[i].Limit = limit
		}
		during := slices.Clone(before)
		for i, topic := range Plan(c) {
			for n, disks := range topic {
				p := c.Topics[i][n]
				require.GreaterOrEqual(t, c.racksOf(disks), c.racksOf(p.Disks), "seed %d", seed)
				require.True(t, !isRoomy || c.racksOf(disks) == len(disks), "seed %d", seed)
				restored += oneIf(c.racksOf(disks) > c.racksOf(p.Disks))
				remaining += oneIf(c.racksOf(disks) < len(disks))
				for _, d := range disks {
					during[d] += p.Peak * units.Bytes(oneIf(!slices.Contains(p.Disks, d)))
				}
			}
		}
		require.LessOrEqual(t, slices.Max(during), limit, "seed %d", seed)
	}
	assert.Greater(t, restored, 300)
	assert.Positive(t, remaining)
}
