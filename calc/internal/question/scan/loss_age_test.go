package scan_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestGuardsEachCutTopicHasItsAge(t *testing.T) {
	t.Parallel()
	g := guard(newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day}).add(topic{name: "events", rate: 1e4, age: 7 * day}))
	loss := g.ask(t, 0, "orders:retention.ms=3d", "events:retention.ms=1d").Brief().Tried.Loss
	assert.Regexp(t, "orders that are older than 3.days.*events that are older than 1.day", loss)
}

func TestAnEmptyTopicPromisesNoPeriod(t *testing.T) {
	t.Parallel()
	g := guard(newCluster(1, 1, TiB).add(topic{name: "orders"}))
	g.topic.Config["retention.ms"] = "-1"
	loss := g.lossOf(t, "orders:retention.bytes=1GB")
	assert.Contains(t, loss, "all but the newest")
	assert.NotContains(t, loss, "from the last")
}
