package cluster

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

func TestALoadThatEndsNeedsNoEmptyLog(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range 12 {
		topic := fmt.Sprintf(`{"name":"t","produce":"%dkB/s","settings":{"retention.ms":"%dd","produce.stop":"%dd"}}`,
			1+random.IntN(900), 1+random.IntN(4), 1+random.IntN(5))
		stored := usage.Stored{Bytes: units.Bytes(1+random.IntN(90)) * units.GiB, Age: units.Day, Segment: units.GiB}
		prepared := func() (*runner, *class) {
			r := newRunner(decode(t, describe(topic, "")), nil)
			require.NoError(t, r.check())
			c := &r.classes[0]
			c.stored = stored
			require.True(t, r.needsNoEmptyLog(c), topic)
			return r, c
		}
		slow, want := prepared()
		logs := &surveyor{alive: func() bool { return true }}
		slow.simulate(0, logs)
		slow.startFromStored(want, logs)
		fast, got := prepared()
		fast.simulateAll()
		assert.Equal(t, want.simulated, got.simulated, topic)
		assert.Equal(t, want.settled, got.settled, topic)
	}
}

func TestTheCurveOfATransitionNeedsNoFurtherPlacements(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range 4 {
		var topics []string
		for i := range 5 {
			topics = append(topics, fmt.Sprintf(`{"name":"t%d","partitions":%d,"produce":"%dkB/s","settings":{"retention.ms":"%dd"}}`,
				i, 1+random.IntN(7), 1+random.IntN(300), 1+random.IntN(3)))
		}
		text := describe(strings.Join(topics, ","), "")
		baseline, err := NewBaseline(decode(t, text), usage.Goals{}, usage.Goals{}, nil)
		require.NoError(t, err)
		curve := func(seeds int) []units.Bytes {
			d := decode(t, text)
			baseline.HandOver(d)
			r, err := RunWorst(d, seeds, nil)
			require.NoError(t, err)
			return TransitionOf(r).Fullest(0)
		}
		first := curve(-1)
		assert.Equal(t, curve(0), first, text)
		assert.Equal(t, curve(3), first, text)
	}
}
