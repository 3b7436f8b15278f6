package card_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// linkOfCommand returns the link that a command's figure publishes. The line has its settings, and may have --with.
func linkOfCommand(t *testing.T, service, line string, q answer.Question) link.State {
	today, change, compares := strings.Cut(line, "--with")
	c := card.Command{Input: answer.InputOf(strings.Fields(today)...)}
	c.Input.Service = service
	if compares {
		c.Change = new(answer.InputOf(strings.Fields(change)...))
	}
	c.Ask = func(s, today *answer.Scenario) (*answer.Answer, error) {
		if compares {
			return answer.CompareClusters(context.Background(), today, s)
		}
		return answer.Ask(context.Background(), s, q)
	}
	f, err := c.Figure()
	require.NoError(t, err, line)
	require.True(t, f.Cards[0].Linked, "%s: %s", line, f.Cards[0].Warnings)
	state, _ := link.Parse(f.Cards[0].Fragment)
	return state
}

// fieldsOf lists the fields of a card, with a plus before each change.
func fieldsOf(t *testing.T, state link.State) string {
	c, err := card.New(card.Source{State: state})
	require.NoError(t, err)
	assert.NotContains(t, c.Fragment, "fields")
	var names []string
	chosen, _ := c.Fields()
	for _, f := range chosen {
		names = append(names, map[bool]string{true: "+"}[f.IsChange]+f.Name)
	}
	return strings.Join(names, " ")
}

func TestTheDefaultFieldsAreTheAuthorsInputs(t *testing.T) {
	t.Parallel()
	const running = "brokers=6 disk=4TB disk.used=65% replicas=3 "
	for line, want := range map[string]string{
		"brokers=12 disk=2TB disk.used=72% disk.growth=9GB/day":                       "disk.used disk.growth",
		"topic.size=900GB retention=3d partitions=12 replicas=3 brokers=3 disk=500GB": "topic.size +retention disk",
		"throughput=5MB/s partitions=12 brokers=3 disk=5TB":                           "throughput disk brokers",
		"a:throughput=5MB/s b:throughput=1MB/s retention=1d brokers=3 disk=5TB":       "retention disk brokers",
		running + "--with new:throughput=3MB/s new:retention=7d":                      "+new:throughput +new:retention disk.used",
		running + "--with throughput=2x":                                              "+throughput disk.used +replicas",
		running + "disk.growth=9GB/day --with disk=6TB":                               "+disk disk.growth +replicas",
	} {
		state := linkOfCommand(t, "", line, answer.Cluster{})
		assert.Equal(t, want, fieldsOf(t, state.With(fields.DefaultOption, "true")), line)
		assert.Empty(t, fieldsOf(t, state), "only the live card chooses them")
	}
}

func TestAServiceIsNoChange(t *testing.T) {
	t.Parallel()
	for _, service := range provider.Services() {
		const dashboard = "brokers=3 disk=1TB disk.used=60% disk.growth=5GB/day"
		if answer.Load(answer.InputOf()).Instance(service).Request.Limits().Scope != provider.BrokerStorage || service.AlwaysTiered {
			continue
		}
		state := linkOfCommand(t, service.ID, dashboard, answer.Cluster{}).With(fields.Option, "disk,disk.used,disk.growth")
		assert.Equal(t, "disk disk.used disk.growth", fieldsOf(t, state), service.ID)

		// 600 GB are free.
		edited, err := card.New(card.Source{State: state, Changes: link.Decode("v=1&disk=4TB&disk.used=85%25&disk.growth=3GB/day")})
		require.NoError(t, err, service.ID)
		assert.NotRegexp(t, "change|fits", edited.Headline.String(), service.ID)
	}
}

func TestAChangeOfAnInstanceKeepsItsThroughput(t *testing.T) {
	t.Parallel()
	const measured = "topic.size=1.5TB retention=3d today=steady-state "
	for _, c := range []struct {
		line  string
		q     answer.Question
		wants map[string]string // by retention
	}{
		{measured + "disk=3TB", answer.Service{ID: "apsaramq"}, map[string]string{"7d": "deletes records early.*5 days 22 hours", "80h": `grows by 143.GB`}},
		{measured, answer.Size{}, map[string]string{"7d": `4\.91.TB`}},
	} {
		state := linkOfCommand(t, "apsaramq", c.line, c.q).With(fields.Option, "retention")
		for retention, want := range c.wants {
			edited, err := card.New(card.Source{State: state, Changes: link.Pairs{{Key: "retention", Value: retention}}})
			require.NoError(t, err)
			assert.Regexp(t, want, edited.Headline.String())

			opened, _ := link.Parse(edited.Fragment)
			s := answer.LoadDocument(answer.DocumentOfLink(opened), answer.Input{})
			a, err := answer.Ask(t.Context(), s, s.Question())
			require.NoError(t, err)
			assert.Regexp(t, want, a.Brief().Headline, "the page that the card links to")
		}
	}
}

func TestAChangeThatNoComparisonAcceptsIsRefused(t *testing.T) {
	t.Parallel()
	state := linkOfCommand(t, "apsaramq", "disk=3TB topic.size=1.5TB retention=3d brokers=3 replicas=2", answer.Service{ID: "apsaramq"}).With(fields.Option, "replicas")
	_, err := card.New(card.Source{State: state, Changes: link.Pairs{{Key: "replicas", Value: "9"}}})
	assert.ErrorContains(t, err, "brokers")
	_, err = card.New(card.Source{State: state, Changes: link.Pairs{{Key: "replicas", Value: "3"}}})
	assert.NoError(t, err)
}

func TestAServiceDoesNotObjectToDataThatTheChangeDeletes(t *testing.T) {
	t.Parallel()
	const nearlyFull = "topic.size=3TB retention=3d partitions=12 replicas=3 brokers=3 disk=1000GiB today=steady-state"
	state := linkOfCommand(t, "aiven", nearlyFull, answer.Service{ID: "aiven"}).With(fields.Option, "retention")
	for retention, want := range map[string]string{"1d": `deletes records.*fits at 32`, "4d": "blocks writes"} {
		edited, err := card.New(card.Source{State: state, Changes: link.Pairs{{Key: "retention", Value: retention}}})
		require.NoError(t, err)
		assert.Regexp(t, want, edited.Headline.String())
	}
}
