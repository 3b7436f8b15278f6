package cluster

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

func TestALoadThatEndsNeedsNoEmptyLog(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range 12 {
		topic := fmt.Sprintf(`{"name":"t","produce":"%dkB/s","settings":{"retention.ms":"%dd","produce.stop":"%dd"}}`,
			1+random.IntN(900), 1+random.IntN(4), 1+random.IntN(5))
		stored := usage.Stored{Bytes: calc.Bytes(1+random.IntN(90)) * calc.GiB, Age: calc.Day, Segment: calc.GiB}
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
