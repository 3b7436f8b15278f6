package overlay

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario/scenariotest"
)

func TestOnlyAPatchKeepsTheSettingsThatItLacks(t *testing.T) {
	const listed = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: "
	const table = "name,retention.ms,retention.bytes\norders,3600000,1000000000\n"
	for _, c := range []struct {
		today, added, limit string
		kept                int
	}{
		{listed + "retention.ms=3600000,retention.bytes=1000000000\n", listed + "retention.ms=7200000\n", "", 0},
		{table, "name,retention.ms\norders,7200000\n", "1000000000", 1},
		{table, "name,retention.ms,retention.bytes\norders,7200000,2000000000\n", "2000000000", 0},
		{table, "name,retention.ms\nclicks,7200000\n", "1000000000", 1},
	} {
		today := scenariotest.Load("", c.today)
		o := Of(today.With([]cluster.File{{Name: "added", Data: []byte(c.added)}}, nil), today, &today.Input.Inventory.Topics[0])
		d := o.Scenario.Description()
		limit, _ := d.TopicInput(cluster.TopicsByName(d)["orders"]).Given("retention.bytes")
		assert.Equal(t, c.limit, limit, c.added)
		assert.Len(t, o.Kept, c.kept, c.added)
	}
}
