package usage

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestBlocksRuleOutNoFullestDisk(t *testing.T) {
	t.Parallel()
	for seed := range int64(20) {
		w, c := sawtoothPlan(seed), brokersWith(4+int(seed%5), 1)
		c.Seeds = 8
		e := Evaluate(w, NewPlacement(c, w.Topics))
		layouts, err := e.chosenLayouts()
		require.NoError(t, err)
		require.Len(t, layouts, c.Seeds)
		var want []units.Bytes
		for _, l := range layouts {
			for _, partitions := range l.partitionsOf {
				if sum := e.Sum(nil, partitions); want == nil || slices.Max(sum) > slices.Max(want) {
					want = sum
				}
			}
		}
		require.Equal(t, want, fullest(t, e, NoFailure).Series, "seed %d", seed)
	}
}
