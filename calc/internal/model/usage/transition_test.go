package usage

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestJudgedIsTheEvaluationOfTheTransition(t *testing.T) {
	t.Parallel()
	for seed := range int64(4) {
		w, c := sawtoothPlan(seed), brokersWith(5, 1)
		c.Seeds = 3
		for i := range w.Profiles {
			w.Profiles[i].Settled = &Profile{Peak: w.Profiles[i].Peak / 3}
		}
		goals := Goals{Survive: []Failure{NoFailure, BrokerLost}[seed%2]}
		peak := worstOn(t, w, c, goals.Survive).Peak
		for _, today := range []Start{
			{Used: peak / 2}, {Used: peak - peak/99}, {Used: peak - peak/200}, {Used: peak}, {Used: 2 * peak}, {Used: 2 * peak, LoadEnds: units.Hour},
		} {
			slow, _, err := Evaluate(w, NewPlacement(c, w.Topics)).Transition(today, goals)
			require.NoError(t, err)
			fast, err := Evaluate(w, NewPlacement(c, w.Topics)).Judged(today, goals)
			require.NoError(t, err)
			figures := func(e *Evaluation, survive Failure) []any {
				worst, err := e.Worst(LogDir, survive)
				require.NoError(t, err)
				return []any{worst.Series, worst.Seed, worst.Broker, worst.Failure, worst.IsSettled}
			}
			for _, survive := range []Failure{NoFailure, BrokerLost} {
				require.Equal(t, figures(slow, survive), figures(fast, survive), "seed %d, %+v", seed, today)
				require.Equal(t, figures(slow.Under(true), survive), figures(fast.Under(true), survive), "seed %d, %+v", seed, today)
			}
		}
	}
}
