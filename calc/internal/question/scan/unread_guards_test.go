package scan_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
)

// Each topic keeps a week, and has a consumer group that is 3.5 days behind.
func TestGuardsNoQuestionHidesTheLossOfUnreadRecords(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, TiB)
	for i, name := range []string{"clicks", "orders"} {
		c.add(topic{name: name, rate: 1e4, age: 7 * day, config: "retention.ms=7d", history: true})
		log := c.Topics[i].Partitions[0].Readings[2]
		c.Groups = append(c.Groups, snapshot.Group{Name: name + "-reader", Offsets: map[string][]snapshot.Commit{name: {{Offset: (log.Start + log.End) / 2}}}})
	}
	files := []inventory.Source{c.file()}
	said := func(s *answer.Scenario, q answer.Question) string {
		a, err := answer.Ask(t.Context(), s, q)
		require.NoError(t, err)
		return oneLine(append(a.Brief().Findings, a.Brief().Cause)...)
	}
	ofOrders := func(settings ...core.Pair) *answer.Scenario {
		return answer.Load(answer.Input{Files: files, Topic: "orders", Settings: settings})
	}
	for retention, isUnread := range map[string]bool{"1d": true, "6d": false} {
		plain, named := core.Pair{Key: "retention.ms", Value: retention}, core.Pair{Key: "orders:retention.ms", Value: retention}
		selected, typedToday := ofOrders(plain), ofOrders(core.Pair{Key: "retention.ms", Value: "7d"})
		exported, err := answer.Export(t.Context(), answer.Change{After: selected}, export.KafkaConfigs)
		require.NoError(t, err)
		for name, text := range map[string]string{
			"simulate":                        said(selected, answer.Partition{}),
			"compare":                         said(load(files), answer.Compare{With: load(files).With(nil, named)}),
			"simulate, with the topic's name": said(ofOrders(named), answer.Partition{}),
			"compare, with a typed baseline":  said(typedToday, answer.Compare{With: typedToday.With(nil, plain)}),
			"cluster":                         said(load(files, "orders:retention.ms="+retention), answer.Cluster{AnswerOnly: true}),
			"export":                          oneLine(exported.Warnings...),
		} {
			assert.Equal(t, isUnread, strings.Contains(text, "orders-reader"), "%s with %s: %s", name, retention, text)
			assert.NotContains(t, text, "clicks-reader", name)
		}
		all := said(load(files, "retention.ms="+retention), answer.Cluster{AnswerOnly: true})
		assert.Equal(t, isUnread, strings.Contains(all, "clicks-reader and orders-reader"), all)
	}
}
