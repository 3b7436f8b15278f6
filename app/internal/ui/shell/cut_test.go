package shell

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

func (v *visitor) commands() view.Export {
	r := v.Page.Store.Plan.Request()
	r.Item = view.ExportCommand
	return *v.Page.Store.Use(view.PlanExportPanel, r).Data
}

// report returns the report that is written on some day, in one line.
func (v *visitor) report(day string) string {
	r := v.Page.Store.Plan.Request()
	r.Options = r.Options.With(view.ReportDay, day).With(view.ReportLink, "https://example.com/#"+v.Page.Store.Link())
	return strings.Join(strings.Fields(v.Page.Store.Use(view.ReportPanel, r).Data.Text), " ")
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

func TestTonightsCutComesBeforeTheLargerDisks(t *testing.T) {
	inJanuary2000(t, func(t *testing.T) {
		v := visit(t, store.EmptyChangeLink()).fill("today:brokers=6 today:disk=2 today:disk.used=93 today:retention.ms=7d today:replication.factor=3")
		v.click("Keep all topics for 6 days").fill("retention.restore=2000-01-05")
		assert.Regexp(t, "^93 %", v.usage())
		assert.Regexp(t, `after the restore; 80\s%`, strings.Join(strings.Fields(v.remarks()), " "))

		v.click("Disks of 2.34")
		report, script := v.report("2000-01-02"), v.commands()
		assert.Regexp(t, `\| With the cut \| \| 2000-01-02 \| 80 % at best \| on today's disks.*\| Restore \| after 3 days \| 2000-01-05 \|.*\| No cut: disks of 2.34 TB`, report)
		assert.Regexp(t, `(?s)from 93 % to 80 %.*step_cut.* 604800000 518400000 .*step_restore.*not_before 2000-01-05.*needs_force`, script.Text)
		assert.NotRegexp(t, "disks first|comes late", report+script.Text+strings.Join(script.Warnings, " "))

		assert.Regexp(t, `step_restore\(\) \{\s+no_day`, v.fill("retention.restore=auto").commands().Text)
	})
}

func TestAGrowingDiskHasTheLevelsOfItsStages(t *testing.T) {
	inJanuary2000(t, func(t *testing.T) {
		v := visit(t, store.EmptyChangeLink()).fill("today:brokers=6 today:disk=2 today:disk.used=93 today:retention.ms=7d today:replication.factor=3")
		v.fill("today:disk.growth=60GB/day retention.ms=6d disk=3TB retention.restore=3d")
		assert.Regexp(t, "^70 %", v.usage(), "2.1 TB on the new disks")
		assert.Regexp(t, `In spite of the cut, today's disks reach 89.%`, fmt.Sprint(v.answer().Causes[1:3]), "it is among the two findings in view")
		assert.NotContains(t, v.fill("retention.ms=4d").allText(), "In spite of the cut")
	})
}
