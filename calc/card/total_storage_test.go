package card_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// sharedStorage stores 310 GB on each broker.
const sharedStorage = "storage=600GB brokers=3 throughput=500KB/s retention=7d partitions=6 replicas=3"

// withField returns the value of a card's only field, and the headline after a reader has entered another.
func withField(t *testing.T, state link.State, key, entered string) (value, headline string) {
	source := card.Source{State: state.With("fields", key)}
	c, err := card.New(source)
	require.NoError(t, err)
	chosen, _ := c.Fields()
	require.Len(t, chosen, 1)
	source.Changes = []core.Pair{{Key: key, Value: entered}}
	c, err = card.New(source)
	require.NoError(t, err)
	return chosen[0].Value, spaced(c.Headline.String())
}

func TestTheFieldStorageIsTheTotalOfTheInstance(t *testing.T) {
	t.Parallel()
	for _, service := range []string{"aiven", "tencent-ckafka"} {
		for _, c := range []struct {
			q      answer.Question
			change string
		}{
			{answer.Service{ID: service}, ""}, {answer.Size{}, ""}, {answer.Cluster{}, ""}, {answer.Partition{}, ""},
			{nil, " --with retention=168h"}, {nil, " --with disk=500GB"},
		} {
			state := linkOfCommand(t, service, sharedStorage+c.change, c.q)
			value, headline := withField(t, state, "storage", "3TB")
			assert.Equal(t, "600GB", value, "%T%s on %s", c.q, c.change, service)
			assert.Contains(t, headline, "31 %", "%T%s on %s", c.q, c.change, service)
		}

		value, headline := withField(t, linkOfCommand(t, service, sharedStorage, answer.Service{ID: service}), "disk", "1TB")
		assert.Equal(t, "200GB", value, service)
		assert.Contains(t, headline, "31 %", service)
	}
}

func TestTotalStorageKeepsItsLink(t *testing.T) {
	t.Parallel()
	for _, change := range []string{"brokers=6", "storage=1500GB brokers=6", "storage=600GB brokers=6"} {
		linkOfCommand(t, "aiven", sharedStorage+" --with "+change, nil)
	}
	linkOfCommand(t, "aiven", "storage=600GB throughput=500KB/s retention=7d", answer.Partition{})

	c := card.Command{Input: answer.InputOf(strings.Fields(sharedStorage)...), Vary: []core.Pair{{Key: "storage", Value: "600GB"}, {Key: "storage", Value: "3TB"}}}
	c.Input.Service = "aiven"
	c.Ask = func(s, _ *answer.Scenario) (*answer.Answer, error) { return answer.Ask(t.Context(), s, answer.Size{}) }
	f, err := c.Figure()
	require.NoError(t, err)
	for i, want := range []string{"blocks writes after 4 days 8 hours", "needs 1.17 TB of storage"} {
		assert.Contains(t, spaced(f.Cards[i].Headline.String()), want)
		assert.Contains(t, f.Cards[i].Fragment, "storage="+c.Vary[i].Value, f.Cards[i].Warnings)
	}
}
