package usage

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// sawtoothPlan returns topics whose logs peak at different times. Some settle early, and some are constant.
func sawtoothPlan(seed int64) *Workload { return sawtoothPlanOf(30, seed) }

func sawtoothPlanOf(topics int, seed int64) *Workload {
	w, random := unevenPlan(topics), placement.NewRandom(seed)
	w.Axis = NewAxis(units.Day, 100+int(random.Below(100)))
	for i, p := range w.Profiles[3:] {
		high, period := make(Series, min(w.Len(), 1+int(random.Below(400)))), 2+int(random.Below(300))
		for k := range high {
			high[k] = p.Peak + p.Peak*units.Bytes((k+7*i)%period)/units.Bytes(period)
		}
		w.Profiles[3+i] = NewProfile(high)
	}
	return w
}

func TestSumsInTurnEqualSeparateSums(t *testing.T) {
	t.Parallel()
	for seed := range int64(12) {
		w := sawtoothPlan(seed)
		e := Evaluate(w, NewPlacement(brokersWith(3+int(seed), 1+int(seed%2)), w.Topics))
		sumOf := e.sumsInTurn()
		for i := range 3 {
			l, err := e.layout(i)
			require.NoError(t, err)
			for _, partitions := range l.partitionsOf {
				require.Equal(t, e.Sum(nil, partitions), sumOf(partitions), "seed %d", seed)
			}
			require.Equal(t, e.Sum(nil, nil), sumOf(nil))
		}
	}
}
