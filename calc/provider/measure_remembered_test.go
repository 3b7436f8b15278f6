package provider

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	recent "github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/units"
)

func TestRememberedTrafficEqualsANewSimulation(t *testing.T) {
	measure := func(budget int64, yield func() bool) (all []*Traffic, left int64) {
		r, random := Request{Service: &ibmEventStreams, cache: newCache(budget), Yield: yield}, rand.New(rand.NewPCG(1, 2))
		for i := range 6 {
			topic := Topic{Name: fmt.Sprint("t", i), Partitions: 3}
			require.NoError(t, topic.Config.Set("produce", fmt.Sprintf("%dkB/s", 1+random.IntN(900))))
			require.NoError(t, topic.Config.Set("retention.ms", fmt.Sprintf("%dh", 1+random.IntN(90))))
			r.Topics = append(r.Topics, topic)
		}
		require.NoError(t, r.Measure())
		for _, topic := range r.Topics {
			all = append(all, topic.Traffic)
		}
		return all, r.cache.events.Load()
	}
	recent.ClearAll()
	whole, left := measure(checkEvents, nil)
	half := (checkEvents - left) / 2
	recent.ClearAll()
	short, leftOfHalf := measure(half, nil)
	require.False(t, short[0].Worst)
	require.True(t, short[5].Worst)

	for calls := 1; calls < 100; calls *= 2 { // a canceled simulation is not remembered
		recent.ClearAll()
		remaining := calls
		measure(checkEvents, func() bool { remaining--; return remaining > 0 })
		again, _ := measure(checkEvents, nil)
		assert.Equal(t, whole, again, "canceled at call %d", calls)
	}

	edited, _ := measure(checkEvents, nil)
	edited[0].Course[0].Bytes, edited[0].Peak = units.GiB, 1
	again, leftAgain := measure(checkEvents, nil)
	assert.Equal(t, whole, again)
	assert.Equal(t, left, leftAgain)
	require.NotNil(t, again[0].sizes)
	assert.Same(t, edited[0].sizes, again[0].sizes, "it is not simulated again")

	again, leftAgain = measure(half, nil)
	assert.Equal(t, short, again, "the budget ends at the same topic")
	assert.Equal(t, leftOfHalf, leftAgain)
}
