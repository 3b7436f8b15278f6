package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestAPlanUsesAndExportsTheLimitAtTodaysTraffic(t *testing.T) {
	t.Parallel()
	p := open(t, "#v=1&view=sizing&for=retention.bytes&topic.produce=2MB/s&partitions=6&replication.factor=3&brokers=3&disk=1TB&more.topics=quiet,48,3,200kB/s")
	assert.Contains(t, p.headline(), "At today's traffic, the disks allow up to retention.bytes=103GB")
	plan := p.plan()
	assert.True(t, plan.HasReading, "the guaranteed limit follows the headline")
	assert.Len(t, plan.Solved, 2)
	for _, solved := range plan.Solved {
		assert.Equal(t, "103GB", solved.Value)
	}
	assert.Equal(t, "80 %", plain(view.Plain(plan.Cases[0].Figure)))
	assert.Contains(t, get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportCommand }).Text, "retention.bytes=103000000000")
}
