package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func (v *visitor) commands() view.Export {
	r := v.Page.Store.PlanRequest()
	r.Item = view.ExportCommand
	return *v.Page.Store.Use(view.PlanExportPanel, r).Data
}

func TestGuardsANewTopicKeepsTheCutAndNeverGetsItsRetention(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=55 today:retention.ms=7d throughput.factor=3 throughput.for=4 throughput.in=300d retention.ms=2d retention.restore=auto")
	v.click("Add a topic").fill("topics.0.topic.produce=1MB/s topics.0.partitions=6")
	assert.Regexp(t, `(?s)step_now.*create .*--config retention.ms=604800000\n.*step_cut.* 604800000 172800000 .*step_restore.* 172800000 604800000 `, v.commands().Text)
	assert.Equal(t, "7d", v.field("topics.0.retention.ms").attribute("placeholder"))

	v.fill("retention.restore=never")
	assert.Regexp(t, `(?s)retention.ms 604800000 172800000 .*create .*--config retention.ms=172800000`, v.commands().Text, "a cut that stays is the new default")
	assert.Equal(t, "2d", v.field("topics.0.retention.ms").attribute("placeholder"))
}

func TestGuardsACutForAllTopicsRaisesNone(t *testing.T) {
	t.Parallel()
	v := withOrders(t).click("Add a topic").fill("topics.1.topic.name=logs today:topics.1.topic.produce=1 today:topics.1.retention.ms=1d today:topics.1.partitions=6")
	v.fill("retention.ms=2d retention.restore=4d")
	assert.Contains(t, v.commands().Text, "change orders retention.ms 259200000 172800000")
	assert.NotContains(t, v.commands().Text, "logs")
	assert.Equal(t, "1d", v.field("topics.1.retention.ms").attribute("placeholder"))
	assert.Contains(t, v.fill("retention.restore=never").commands().Text, "logs")
}
