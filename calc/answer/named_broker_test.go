package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/units"
)

// movesFor returns the moves of a change, and all that their export says on one line.
func movesFor(t *testing.T, today *answer.Scenario, change string) (m answer.Moves, rows []advice.Assignment, said string) {
	m, err := changeTo(today, change).Moves(t.Context())
	require.NoError(t, err, change)
	var file struct{ Partitions []advice.Assignment }
	if m.Text != "" {
		require.NoError(t, json.Unmarshal([]byte(m.Text), &file))
	}
	return m, file.Partitions, strings.Join(strings.Fields(strings.Join(m.Warnings, " ")+" "+m.Instructions()), " ")
}

func TestGuardsOnlyTheNamedBrokerIsEmptied(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(9, 60) {
		random := rand.New(rand.NewPCG(uint64(seed), 2))
		c := idleCluster(6, 1+seed%3, 1) // each rack keeps a broker
		for i := range 3 {
			assignment := make([][]int32, 6+random.IntN(6))
			for n := range assignment {
				for k := range 2 + i%2 {
					assignment[n] = append(assignment[n], int32(firstBrokerID+(n+k)%6))
				}
			}
			c.addKept(fmt.Sprint("topic", i), terabyte/1000*(5+units.Bytes(random.IntN(20))), assignment...)
		}
		named := int32(firstBrokerID + random.IntN(5))
		if seed/3%3 == 2 {
			c.stop(named)
		}
		change := fmt.Sprint("remove_broker=", named)
		m, rows, said := movesFor(t, c.idle(), change)
		require.False(t, m.Incomplete, "seed %d: %s", seed, said)
		assert.Contains(t, m.Steps[0].Note, "balance.html#remove-a-broker")
		assert.Regexp(t, fmt.Sprintf("no replica is left on broker %d.*export again", named), m.Steps[len(m.Steps)-1])
		assert.NotRegexp(t, "cordoned.log.dirs|unregister|server-stop", said)

		used := map[int32]float64{}
		for _, topic := range c.Topics {
			for _, p := range topic.Partitions {
				after := p.Replicas
				if i := slices.IndexFunc(rows, func(r advice.Assignment) bool { return r.Topic == topic.Name && r.Partition == p.ID }); i >= 0 {
					after = rows[i].Replicas
				}
				require.NotContains(t, after, named, seed)
				require.Len(t, slices.Compact(slices.Sorted(slices.Values(after))), len(p.Replicas), seed)
				require.Subset(t, append(slices.Clone(after), named), p.Replicas, "seed %d: no other replica moves", seed)
				require.GreaterOrEqual(t, c.racksOf(after), c.racksOf(p.Replicas), seed)
				for _, id := range after {
					used[id] += float64(p.Logs[0].Bytes) / float64(*c.broker(id).LogDirs[0].Total)
				}
			}
		}
		fullest := 0.0
		for _, share := range used {
			fullest = max(fullest, share)
		}
		a, _ := rolloutAfter(t, c.idle(), change)
		assert.InEpsilon(t, fullest, float64(a.Fullest.Peak)/float64(a.Fullest.Size), 0.01, seed)
		assert.Contains(t, fmt.Sprint(a.Brief().Findings), fmt.Sprintf("removes broker %d,", named), seed)
	}
}

func TestGuardsAWrongRemovalExportsNoMove(t *testing.T) {
	t.Parallel()
	c := idleCluster(4, 1, 1)
	c.addKept("orders", terabyte/10, []int32{101, 102}, []int32{102, 103}, []int32{103, 104})
	for change, reason := range map[string]string{
		"remove_broker=7":               "no broker 7.*101, 102, 103 and 104",
		"remove_broker=102,7":           "no broker 7",
		"remove_broker=two":             "not a list",
		"remove_broker=102 brokers=3":   "conflicts",
		"remove_broker=102 brokers=4":   "conflicts",
		"remove_broker=101,102,103":     "replica",
		"remove_broker=101,102,103,104": "leaves no broker",
	} {
		_, err := changeTo(c.idle(), change).Moves(t.Context())
		assert.Regexp(t, reason, err, change)
	}
	_, err := changeTo(load("brokers=3", c.file()), "remove_broker=102").Moves(t.Context())
	assert.ErrorContains(t, err, "conflicts")
	_, err = changeTo(load("brokers=5 disk=2TB disk.used=50% replicas=3"), "remove_broker=2").Moves(t.Context())
	assert.Regexp(t, "brokers=4.*scan", err)

	_, rows, _ := movesFor(t, c.idle(), "remove_broker=102,104,102")
	assert.Len(t, rows, 3)
	c.stop(104)
	m, rows, said := movesFor(t, c.idle(), "remove_broker=102")
	assert.Empty(t, rows)
	assert.True(t, m.Incomplete)
	assert.Regexp(t, "Restart broker 104.*remove_broker=104.*Do not remove broker 102", said)
}

func TestARemovalKeepsTheTypedRacksOfTheOtherBrokers(t *testing.T) {
	t.Parallel()
	c := idleCluster(6, 1, 1)
	c.addKept("orders", terabyte/10, []int32{101, 102, 103}, []int32{104, 105, 106})
	a, _ := rolloutAfter(t, load("racks=3 disk=1TB orders:throughput=0", c.listings()...), "remove_broker=102")
	racks := map[int32]string{}
	for _, disk := range a.Plan().Cases[0].Disks {
		racks[disk.Broker] = disk.Rack
	}
	assert.Equal(t, map[int32]string{101: "rack-1", 103: "rack-3", 104: "rack-1", 105: "rack-2", 106: "rack-3"}, racks)
}
