package shell

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui/export"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestEachWayOutOfAnEditedLogAsksOnce(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		leave   func(b *browserTab)
		arrived func(b *browserTab) bool
	}{
		"another topic":   {func(b *browserTab) { b.enter("topic-menu", "audit") }, func(b *browserTab) bool { return b.Page.Store.Partition.Topic.Name == "audit" }},
		"Running cluster": {func(b *browserTab) { b.Page.Follow(b.Page.Store.Running.Address()) }, func(b *browserTab) bool { return b.Page.Store.ShowsRunning() }},
		"Partition": {func(b *browserTab) { b.Page.Follow(b.Page.Store.Partition.Address()) }, func(b *browserTab) bool {
			return b.Page.Store.Partition.ShowsOneTopic() && b.Page.Store.Partition.Topic == nil
		}},
		"dropped files": {func(b *browserTab) { b.Page.OpenRunningCluster(tieredFiles()) }, func(b *browserTab) bool { return len(b.Page.Store.Running.Files) == 2 }},
	} {
		for choice, want := range map[string]string{"apply": "6h", "discard": ""} {
			b := tabWithPlan(t, "new")
			b.log(0)
			b.Page.Store.Set("segment.ms", "6h")
			c.leave(b)
			b.settle()
			require.Equal(t, "orders", b.Page.Store.Partition.Topic.Name, name)
			b.answer(choice)
			assert.True(t, c.arrived(b) && !b.asks(), "%s, %s", name, choice)
			assert.Equal(t, want, b.Page.Store.Plan.Document.Topics[0].Settings.Get("segment.ms"), "%s, %s", name, choice)
		}
	}
}

// The address of the untouched plan opens a new one.
func TestGuardsEditsOfTheFirstPlanAreNotReplacedByItsLink(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, store.StartOf(link.SizingView))
	b.log(0)
	b.Page.Store.Set("retention.ms", "2d")
	b.toPlan()
	b.answer("apply")
	assert.Equal(t, "2d", b.Page.Store.Plan.Document.Topics[0].Settings.Get("retention.ms"))
}

func TestGuardsApplyLeavesOutInvalidValues(t *testing.T) {
	t.Parallel()
	for _, invalid := range []string{
		"retention.ms=abc", "retention.ms=1h", "topic.produce=&produce=fast", "try:retention.ms=abc", "try:segment.bytes=7", "audit:retention.ms=abc", "storage=much",
	} {
		b := tabWithPlan(t, "new")
		b.log(0)
		b.Page.Store.Set("segment.ms", "6h")
		want := *tabWithPlan(t, "new").Page.Store.Plan.Document
		want.Topics[0].Settings = want.Topics[0].Settings.With("segment.ms", "6h")
		for _, p := range link.Decode(invalid) {
			if key, isTried := strings.CutPrefix(p.Key, store.TryPrefix); isTried {
				b.Page.Store.Partition.SetTry(key, p.Value)
			} else {
				b.Page.Store.Set(p.Key, p.Value)
			}
		}
		b.toPlan()
		assert.Contains(t, b.text("leave-log"), "Invalid values are not applied", invalid)
		b.answer("apply")
		assert.Equal(t, string(view.EncodeDocument(want)), string(view.EncodeDocument(*b.Page.Store.Plan.Document)), invalid)
	}
}

func TestGuardsApplyKeepsWhatThePlanHasGotMeanwhile(t *testing.T) {
	t.Parallel()
	b := tabWithPlan(t, "new")
	b.log(0)
	b.toPlan()
	b.Page.Store.Plan.SetFields("", view.Pair{Key: "brokers", Value: "6"})
	b.travel(-1)
	b.Page.Store.Set("segment.ms", "6h")
	b.travel(-1)
	require.Equal(t, "3", b.Page.Store.Text("brokers"), "the earlier link")
	b.travel(1)
	b.apply()
	assert.Equal(t, "6", b.Page.Store.Text("brokers"))
	assert.Equal(t, "6h", b.Page.Store.Plan.Document.Topics[0].Settings.Get("segment.ms"))
}

func TestGuardsALogShowsThatItsPlanFails(t *testing.T) {
	t.Parallel()
	const orders = "orders topic.produce=4MB/s partitions=6 replication.factor=3 retention.ms=40d remote.storage.enable=true local.retention.ms=3d"
	const audit = "audit topic.produce=1MB/s partitions=6 replication.factor=3 retention.ms=25d remote.storage.enable=true local.retention.ms=2d"
	for cluster, headline := range map[string]string{"disk=900GB": "full after 2 days", "disk=900GB service=aiven": "blocks writes", "disk=x": "invalid value", "disk=4TB": ""} {
		v := planOf(t, "brokers=3 "+cluster, orders, audit).openLog(0)
		assert.Contains(t, v.text("log-scope"), "leaves out the disks", cluster)
		if headline == "" {
			assert.Empty(t, v.text("plan-verdict"))
			continue
		}
		assert.Contains(t, plain(v.text("plan-verdict")), headline, cluster)
		assert.Contains(t, v.markupOf("plan-verdict"), v.Page.Store.Plan.ID, "the way back")
		assert.NotContains(t, v.markupOf("sentence"), `"ok"`, cluster)
		report, _, _ := export.Report(v.Page, &view.Result{})
		assert.Contains(t, plain(report), headline, cluster)
	}
}

// The topic has 100 MiB in two partitions of four segments. At its throughput, it would grow to 157 MiB.
func TestGuardsTheLogOfAMeasuredTopicStartsFromItsScan(t *testing.T) {
	t.Parallel()
	scan, err := os.ReadFile("../../../../calc/internal/load/observe/testdata/collected/first-running.txt")
	require.NoError(t, err)
	v := visit(t, store.StartOf(view.RunningView))
	v.Page.Store.Running.Open([]view.File{{Name: "broker-1.txt", Data: scan}})
	v.Page.Store.Running.SetWhatIfs("", view.Pair{Key: "orders:retention.ms", Value: "1d"})
	plan := v.Page.Store.Use(view.ScanPlanPanel, v.Page.Store.Running.Request()).Data.Document
	assertMeasured := func(from string) {
		assert.Regexp(t, `frees about [56]\d(\.\d)? MiB of today's 100 MiB`, plain(v.text("sentence")), from)
		assert.Contains(t, plain(v.text(view.PartTodayTotal)), "50.0 MiB in 4 segments", from)
		assert.Equal(t, "now", v.text(view.PartClock), from)
	}
	v.goTo(v.Page.Store.Running.ScannedAddress(0))
	assertMeasured("the scan")
	v.Page.Store.Handover.PlanRunning(plan)
	v.render()
	v.openLog(0)
	assertMeasured("its plan")
	assert.NotContains(t, v.text("notices"), "differs")
}
