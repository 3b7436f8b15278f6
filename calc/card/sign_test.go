package card_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
)

func TestADeletionGetsNoGreenTick(t *testing.T) {
	t.Parallel()
	const today = "brokers=3 disk=2TB throughput=5MB/s partitions=6 replicas=3 retention=2d today=steady-state"
	for change, want := range map[string]chart.Status{"retention=1d": chart.Warning, "retention=3d": chart.OK, "retention=6d": chart.Error} {
		c := card.Command{Input: answer.InputOf(strings.Fields(today)...), Change: new(answer.InputOf(change))}
		c.Ask = func(s, today *answer.Scenario) (*answer.Answer, error) {
			return answer.Ask(t.Context(), today, answer.Compare{With: s})
		}
		f, err := c.Figure()
		require.NoError(t, err)
		assert.Equal(t, want, f.Cards[0].Status, change)

		ofLink, err := card.New(card.Source{State: linkOfCommand(t, "", today+" --with "+change, nil)})
		require.NoError(t, err)
		assert.Equal(t, want, ofLink.Status, "the link of %s", change)
	}
}

func TestAChangeWhoseReservationFitsGetsATick(t *testing.T) {
	t.Parallel()
	for change, want := range map[string]chart.Status{"retention.bytes=250GB": chart.OK, "retention.bytes=400GB": chart.Error} {
		c := card.Command{Input: answer.InputOf("topic.size=300GB", "retention.bytes=200GB", "partitions=12", "storage=4TB"), Change: new(answer.InputOf(change))}
		c.Input.Service = "ibm"
		c.Ask = func(s, today *answer.Scenario) (*answer.Answer, error) {
			return answer.Ask(t.Context(), today, answer.Compare{With: s})
		}
		f, err := c.Figure()
		require.NoError(t, err)
		assert.Equal(t, want, f.Cards[0].Status, change)
	}
}
