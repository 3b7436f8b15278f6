package answer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/units"
)

// After a repair, all partitions are in two racks. The third has a broker again, with a disk of some size.
func TestGuardsBalancingRestoresTheRacksAndCountsTheRest(t *testing.T) {
	t.Parallel()
	for size, remaining := range map[units.Bytes]int{2 * terabyte: 0, terabyte: 4} {
		c := newMovingCluster(4, 1, 1, func() units.Bytes { return 2 * terabyte })
		for i, rack := range []string{"a", "b", "b", "c"} {
			c.Brokers[i].Rack = rack
		}
		c.Brokers[3].LogDirs[0].Total = new(size + units.GiB)
		c.add("orders", map[string]string{"retention.ms": "-1"}, terabyte/10, slices.Repeat([][]int32{{101, 102, 103}}, 12))
		moves, err := answer.ExportMoves(t.Context(), load("placement=balanced", c.file()), nil)
		require.NoError(t, err)
		rows, warnings := movesIn(t, moves.Text), strings.Join(moves.Warnings, " ")
		assert.Len(t, rows, 12-remaining)
		for _, row := range rows {
			assert.Equal(t, 3, c.racksOf(row.Replicas))
		}
		assert.Equal(t, remaining > 0, strings.Contains(warnings, "4 partitions keep several replicas in one rack"), warnings)
		assert.Equal(t, remaining > 0, strings.Contains(warnings, "rack"), warnings)
	}
}

func TestGuardsAPlanDoesNotCountOnACordonedBroker(t *testing.T) {
	t.Parallel()
	const table = "name,partitions,replication.factor,topic.produce,retention.ms\nplanned,12,2,1MB/s,1d\n"
	c := newMovingCluster(4, 1, 1, func() units.Bytes { return terabyte })
	c.add("orders", map[string]string{"retention.ms": "-1"}, units.GiB, [][]int32{{101, 102}})
	c.Brokers[3].LogDirs[0].Cordoned = true
	for _, settings := range []string{"placement=kafka", "placement=balanced"} {
		dirs := ask(t, load(settings, c.file(), table), answer.Cluster{AnswerOnly: true}).Detail.(*fleet.Result).Dirs
		assert.Positive(t, slices.Max(dirs[2].High), settings)
		assert.Zero(t, slices.Max(dirs[3].High), settings)
	}
}

func TestGuardsABrokerConfigCordonsOnlyTheBrokerThatItNames(t *testing.T) {
	t.Parallel()
	listings := twoListings("1,2,3,4", slices.Repeat([]string{"1,2 1,2"}, 8)...)
	export := func(config string) answer.Moves {
		moves, err := answer.ExportMoves(t.Context(), load("placement=balanced racks=1 disk=2TB", append(listings, config)...), nil)
		require.NoError(t, err)
		return moves
	}
	named := export("node.id=4\nlog.dirs=/a,/b\ncordoned.log.dirs=*\n")
	assert.Regexp(t, `"replicas":\[[\d,]*3`, named.Text)
	assert.NotRegexp(t, `"replicas":\[[\d,]*4`, named.Text)

	unnamed := export("log.dirs=/a,/b\ncordoned.log.dirs=/a,/b\n")
	assert.True(t, unnamed.Incomplete)
	assert.Empty(t, unnamed.Text)
}
