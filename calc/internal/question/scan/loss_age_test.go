package scan_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
)

// triedLoss returns what some settings delete from a cluster.
func triedLoss(t *testing.T, c *cluster, settings ...string) string {
	t.Helper()
	tried, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}, settings...), answer.Scan{})
	require.NoError(t, err)
	return tried.Brief().Tried.Loss
}

func TestGuardsEachCutTopicHasItsAge(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day}).add(topic{name: "events", rate: 1e4, age: 7 * day})
	loss := triedLoss(t, c, "orders:retention.ms=3d", "events:retention.ms=1d")
	assert.Regexp(t, "orders that are older than 3.days.*events that are older than 1.day", loss)
}

func TestAnEmptyTopicPromisesNoPeriod(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day})
	c.add(topic{name: "empty", young: true, config: "retention.ms=-1 retention.bytes=10GB", edit: func(p *snapshot.Partition) { p.Newest, p.Lookups = nil, nil }})
	loss := triedLoss(t, c, "empty:retention.bytes=1GB")
	assert.Contains(t, loss, "all but the newest")
	assert.NotContains(t, loss, "from the last")
}
