package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

func TestGuardsARunningDrainComesBeforeAnyDeletion(t *testing.T) {
	t.Parallel()
	c := idleCluster(4, 1, 1)
	c.addKept("orders", terabyte/10, []int32{101, 102}, []int32{102, 103})
	for i := range c.Topics[0].Partitions {
		startMove(&c.Topics[0].Partitions[i], 102, 104)
	}
	for on, isDrained := range map[string]bool{"102": true, "101": false} {
		first := ask(t, c.idle(), answer.Scan{Free: 50 * units.GiB, On: on}).Detail.(*answer.ScanResult).Target.First
		assert.Equal(t, isDrained, len(first) > 0 && strings.Contains(first[0].Text, "move frees 186 GiB"), first)
	}
	for change, isDrained := range map[string]bool{"remove_broker=102": true, "remove_broker=101": false} {
		a, err := compareWith(t, c.idle(), change)
		require.NoError(t, err)
		m, _, said := movesFor(t, c.idle(), change)
		assert.True(t, m.Incomplete)
		assert.NotEqual(t, "ok", a.Brief().Status)
		assert.Contains(t, a.Brief().Cause, "Do not remove")
		for _, text := range []string{a.Brief().Headline, said} {
			assert.Equal(t, isDrained, strings.Contains(text, "is being emptied"), text)
		}
	}
}

func TestARefusedRemovalLeadsWithItsRemedyOnce(t *testing.T) {
	t.Parallel()
	c := ringCluster(4, 3)
	many := make([][]int32, 30)
	for i := range many {
		many[i] = []int32{101, 102, 103}
	}
	c.addKept("logs", terabyte/1000, many...)
	const settings = "disk=1TB horizon=10d orders:throughput=0 logs:throughput=0"
	today := load(settings, c.file())
	a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("remove_broker=102")...))
	require.NoError(t, err)
	assert.Contains(t, a.Brief().Headline, fmt.Sprintf("rack %s would lose its last broker", c.broker(102).Rack))
	assert.Regexp(t, `^First add a broker in that rack.* 30 partitions of logs and \d of orders`, a.Brief().Cause)

	for _, change := range []string{"remove_broker=102,103", "brokers=3 remove_broker=102"} {
		_, err = answer.CompareClusters(t.Context(), today, today.With(nil, pairs(change)...))
		require.ErrorContains(t, err, "brokers")
		assert.NotContains(t, err.Error(), "\n", "one error")
	}
}

func TestARemovalWithUnknownRacksHasItsLevelAndItsCondition(t *testing.T) {
	t.Parallel()
	for change, status := range map[string]string{"brokers=3": "ok", "remove_broker=104": "unknown"} {
		for racks, condition := range map[string]string{"": "if the brokers have no racks", "racks=2": "if the racks alternate by broker ID", "racks=1": ""} {
			a, err := compareWith(t, load(racks+" disk=1TB horizon=10d throughput=0", ringCluster(4, 1).listings()...), change)
			require.NoError(t, err)
			b := a.Brief()
			assert.Contains(t, b.Headline, "20 %")
			if condition == "" {
				assert.NotContains(t, b.Headline, "racks")
				continue
			}
			assert.Contains(t, b.Headline, condition)
			assert.Equal(t, status, b.Status, b.Headline)
		}
	}
}

func TestGuardsARemovalLeavesOnlyTheCanaryTopicsOfAmazonMSK(t *testing.T) {
	t.Parallel()
	for topic, stays := range map[string]bool{"__amazon_msk_canary": true, "__amazon_msk_canary_state": true, "__amazon_msk_connect_status": false} {
		c := ringCluster(4, 1)
		c.addKept(topic, units.MiB, []int32{102, 103})
		m, rows, said := movesFor(t, load("disk=1TB horizon=10d orders:throughput=0 "+topic+":throughput=0", c.file()), "remove_broker=102")
		require.False(t, m.Incomplete, said)
		assert.Contains(t, fmt.Sprint(rows), "orders")
		assert.Equal(t, stays, !strings.Contains(fmt.Sprint(rows), topic), rows)
		assert.Equal(t, stays, strings.Contains(m.Steps[len(m.Steps)-1].Text, "canary"))
	}
}
