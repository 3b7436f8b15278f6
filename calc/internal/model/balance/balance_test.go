package balance

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

func emptyCluster(brokers, racks, disks int) (c Cluster) {
	for b := range brokers {
		c.Brokers = append(c.Brokers, Broker{Rack: b % racks})
		c.Disks = append(c.Disks, slices.Repeat([]Disk{{Broker: b, Weight: 1, Room: math.MaxInt64}}, disks)...)
	}
	return c
}

// addTopic adds a topic on consecutive brokers among the first few, or a new topic if that number is 0.
func (c *Cluster) addTopic(random *rand.Rand, partitions, replicas, brokers int) {
	disks := len(c.Disks) / len(c.Brokers)
	size, start := units.Bytes(1e11/(1+random.IntN(100))), random.IntN(len(c.Brokers))
	topic := make([]Partition, partitions)
	for n := range topic {
		p := Partition{Disks: slices.Repeat([]int32{New}, replicas), Peak: size, Early: size / 2, Rate: units.ByteRate(size / 1e5)}
		for i := 0; i < replicas && brokers > 0; i++ {
			p.Disks[i] = int32((start+n+i)%brokers*disks + random.IntN(disks))
		}
		topic[n] = p
	}
	c.Topics = append(c.Topics, topic)
}

func TestEqualPartitionsGetEqualLeaders(t *testing.T) {
	for brokers := 3; brokers <= 24; brokers += 3 {
		for _, racks := range []int{1, 3} {
			c := emptyCluster(brokers, racks, 1)
			c.addTopic(rand.New(rand.NewPCG(1, 1)), 4*brokers, 3, 0)
			led := make([]int, brokers)
			for _, disks := range Plan(c)[0] {
				led[disks[0]]++
			}
			assert.Equal(t, slices.Repeat([]int{4}, brokers), led)
		}
	}
}

func TestAnAddedBrokerReceivesOnlyItsShare(t *testing.T) {
	c := emptyCluster(4, 1, 1)
	c.addTopic(rand.New(rand.NewPCG(1, 1)), 20, 3, 3)
	held, moved := make([]int, 4), 0
	for n, disks := range Plan(c)[0] {
		for _, d := range disks {
			held[d]++
			moved += oneIf(!slices.Contains(c.Topics[0][n].Disks, d))
		}
	}
	assert.Equal(t, []int{15, 15, 15, 15}, held)
	assert.Equal(t, 15, moved)
}

func TestALargePartitionKeepsItsDiskToItself(t *testing.T) {
	c := emptyCluster(4, 1, 1)
	c.Topics = [][]Partition{{{Disks: []int32{New}, Peak: 4000}}, slices.Repeat([]Partition{{Disks: []int32{New}, Peak: 100}}, 120)}
	planned := Plan(c)
	assert.NotContains(t, planned[1], planned[0][0])
}

func randomCluster(random *rand.Rand) Cluster {
	brokers := 3 + random.IntN(8)
	c := emptyCluster(brokers, 1+random.IntN(3), 1+random.IntN(3))
	c.WithinBrokers = random.IntN(8) == 0
	for i := range c.Disks {
		d := &c.Disks[i]
		d.Weight = 1 + random.Int64N(3)
		d.Closed = random.IntN(10) == 0
		d.Other = units.Bytes(random.Int64N(1e10))
		d.Room = units.Bytes(random.Int64N(3e11))
	}
	for range max(0, random.IntN(6)-3) {
		c.Brokers[random.IntN(brokers)].Down = true
	}
	used := max(3, brokers-random.IntN(3))
	for i := range 1 + random.IntN(12) {
		c.addTopic(random, 1+random.IntN(20), 1+random.IntN(3), used)
		c.Topics[i][0].Stays = random.IntN(3) == 0
	}
	return c
}

func TestNoMoveDoesHarm(t *testing.T) {
	moves := 0
	for seed := range uint64(testsize.Pick(300, 5000)) {
		c := randomCluster(rand.New(rand.NewPCG(seed, 1)))
		isLost := func(d int32) bool { return c.Brokers[c.Disks[d].Broker].Down }
		spread := func(disks []int32) (brokers, racks map[int]bool) {
			brokers, racks = map[int]bool{}, map[int]bool{}
			for _, d := range disks {
				brokers[c.Disks[d].Broker] = true
				if !isLost(d) {
					racks[c.Brokers[c.Disks[d].Broker].Rack] = true
				}
			}
			return brokers, racks
		}
		repairs := slices.ContainsFunc(slices.Concat(c.Topics...), func(p Partition) bool { return slices.ContainsFunc(p.Disks, isLost) })
		gives, receives, early := map[int32]bool{}, map[int32]bool{}, map[int32]units.Bytes{}
		for i, topic := range Plan(c) {
			for n, disks := range topic {
				p := c.Topics[i][n]
				oldBrokers, oldRacks := spread(p.Disks)
				brokers, racks := spread(disks)
				require.Len(t, brokers, len(p.Disks), "seed %d", seed)
				require.GreaterOrEqual(t, len(racks), len(oldRacks), "seed %d", seed)
				if p.Stays || len(oldRacks) == 0 || slices.ContainsFunc(disks, isLost) {
					require.Equal(t, p.Disks, disks, "seed %d", seed)
				}
				if c.WithinBrokers {
					require.Equal(t, oldBrokers, brokers, "seed %d", seed)
				}
				for k, d := range disks {
					early[d] += p.Early
					receives[d] = receives[d] || !slices.Contains(p.Disks, d)
					if old := p.Disks[k]; !slices.Contains(disks, old) {
						require.Equal(t, repairs, isLost(old), "seed %d", seed)
						gives[old] = true
						moves++
					}
				}
			}
		}
		for d, received := range receives {
			harms := gives[d] || c.Disks[d].Closed || isLost(d) || !repairs && early[d] > c.Disks[d].Room
			require.False(t, received && harms, "seed %d, disk %d", seed, d)
		}
	}
	assert.Greater(t, moves, 1000)
}

// The larger cluster has ten times the replicas and five times the brokers, in three racks and with two disks each.
func BenchmarkPlan(b *testing.B) {
	for _, job := range []string{"new", "add-brokers", "add-one-broker", "lose-broker"} {
		for _, size := range []struct{ replicas, brokers int }{{20_000, 24}, {200_000, 120}} {
			c, used := emptyCluster(size.brokers, 3, 2), size.brokers
			switch job {
			case "new":
				used = 0
			case "add-brokers":
				used -= used / 4
			case "add-one-broker":
				c = emptyCluster(size.brokers+1, 3, 2)
			case "lose-broker":
				c.Brokers[0].Down = true
			}
			random := rand.New(rand.NewPCG(1, 1))
			for left := size.replicas / 3; left > 0; left -= len(c.Topics[len(c.Topics)-1]) {
				c.addTopic(random, min(left, 1+random.IntN(48)), 3, used)
			}
			b.Run(fmt.Sprintf("%s/%d", job, size.replicas), func(b *testing.B) {
				for b.Loop() {
					Plan(c)
				}
			})
		}
	}
}
