package card_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/link"
)

func TestTheFieldOfAFactorAcceptsARate(t *testing.T) {
	t.Parallel()
	today := answer.Input{Settings: link.WordPairs("brokers=6 disk=4TB replicas=3 disk.used=45% retention=7d today=steady-state")}
	compare := func(changed, today *answer.Scenario) (*answer.Answer, error) {
		return answer.CompareClusters(t.Context(), today, changed)
	}
	fragment, err := card.Command{Input: today, Change: &answer.Input{Settings: link.WordPairs("throughput=3x")}, Ask: compare}.Link()
	require.NoError(t, err)
	state, _ := link.Parse(fragment)
	for _, value := range []string{"30MB/s", "2x"} {
		typed := core.Pair{Key: "throughput", Value: value}
		want, err := compare(answer.Load(today).With(nil, typed), answer.Load(today))
		require.NoError(t, err)
		edited, err := card.New(card.Source{State: state.With(fields.Option, "throughput"), Changes: link.Pairs{typed}})
		require.NoError(t, err, value)
		assert.True(t, edited.AgreesWith(want), "%s: %s, not %s", value, edited.Headline, want.Brief().Headline)
	}
}
