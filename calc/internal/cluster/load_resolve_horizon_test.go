package cluster

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

func TestTheLargestPartitionsDecideAsAllDo(t *testing.T) {
	t.Parallel()
	random, outcomes := rand.New(rand.NewPCG(1, 2)), map[bool]int{}
	for range 40 {
		topic := fmt.Sprintf(`{"name":"t","partitions":%d,"produce":"%dMiB/s","skew":"zipf","settings":{"segment.bytes":"%dMiB","produce.growth":"1%%"}}`,
			2+random.IntN(12), 1<<random.IntN(11), 1<<random.IntN(8))
		d, horizon := decode(t, describe(topic, "")), units.Millis(30<<random.IntN(6))*units.Day
		all := d.topicsRunner()
		all.d.Horizon = horizon
		all.prepare()
		all.resolveClasses()
		assert.Equal(t, all.err() == nil, d.canSimulate(horizon), "%s for %v", topic, horizon)
		outcomes[all.err() == nil]++
	}
	assert.Len(t, outcomes, 2)
}
