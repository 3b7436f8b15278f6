package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

// reportOf returns the report of a link. lead is as in [view.ReportLead].
func reportOf(t *testing.T, fragment string, leader view.Leader, lead ...string) string {
	p := open(t, fragment)
	return get(p, view.ReportPanel, func(r *view.Request) {
		if p.ShowsPlan() {
			*r = p.Plan.Request()
		}
		r.Options = r.Options.With(view.ReportLead, strings.Join(lead, "\n")).With(view.ReportLeader, string(leader))
	}).Text
}

func TestGuardsThePagesReportNamesEachLoss(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=50MB/s&retention.ms=3d&partitions=24&replication.factor=3&brokers=6&disk=4TB"
	assert.Regexp(t, `Keep the records for .*\*\*deletes records\*\*`, reportOf(t, "view=cluster&c-source=scenario&"+topic, ""))
	assert.Regexp(t, `(?s)The change deletes records.*--add-config retention.ms=86400000`, reportOf(t, topic+"&try=v%3D1%26retention.ms%3D1d", view.TopicLeads))

	solved := func(disk string) string {
		p := open(t, "view=sizing&for=retention&topic.name=a&more.topics=b,24,3,5MB/s,,retention.ms%3D3d&"+topic)
		p.Plan.SetFields("", view.Pair{Key: view.RowField(0, "retention.ms"), Value: "3d"}, view.Pair{Key: "disk", Value: disk})
		return get(p, view.ReportPanel, func(r *view.Request) { *r = p.Plan.Request() }).Text
	}
	assert.Contains(t, solved("4TB"), "shortens the retention of a (now 3d)")
	assert.NotContains(t, solved("40TB"), "shortens the retention")
}

func TestThePagesReportLeadsWithTheHeadlineOfTheTab(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=5MB/s&retention.ms=3d"
	own := get(open(t, topic), view.BriefPanel).Headline.String()
	assert.Equal(t, reportOf(t, topic, ""), reportOf(t, topic, view.TopicLeads, own, "A cause."))
	assert.Contains(t, reportOf(t, topic, "", "A future timestamp blocks retention", "A cause."), "\n\n**A future timestamp blocks retention.** A cause.\n\n**")
}

func TestGuardsTheReportOfAWhatIfHasItsCommandAndItsUndo(t *testing.T) {
	t.Parallel()
	p := openRunning(t, "../../../docs/examples/snapshot.json")
	assert.NotContains(t, scanned(p, view.ScanExportPanel).Text, "## Commands")
	p.whatIf("orders:retention.ms", "3d")
	const want = `(?s)scanned on 2026-10-13.*## Commands.*Permanently lost.*--add-config retention\.ms=259200000.*This undoes.*--delete-config retention\.ms`
	assert.Regexp(t, want, scanned(p, view.ScanExportPanel).Text)
}

func TestGuardsTheReportOfADashboardHasItsCommandAndTheTimeOfItsUndo(t *testing.T) {
	t.Parallel()
	const sale = "view=cluster&today.state=steady-state&c-source=scenario&all.topics=v%3D1%26replication.factor%3D3%26retention.ms%3D4d&typed=v%3D1%26:disk.used:%3D45%2525&spread=auto&throughput.factor=3x&throughput.for=4d&" +
		"baseline.plan=v%3D1%26view%3Dcluster%26today.state%3Dsteady-state%26c-source%3Dscenario%26spread%3Dauto%26all.topics%3Dv%253D1%2526retention.ms%253D7d%2526replication.factor%253D3%26replication.factor%3D3%26brokers%3D6%26disk%3D4TB%26disk.used%3D45%2525%26retention.ms%3D7d&replication.factor=3&brokers=6&disk=4TB&retention.ms=4d"
	const want = `(?s)TOPIC.{1,2}NAME \| retention\.ms \| 7 days \| 4 days .*no earlier than 2 days after the load has ended \(6 days.*--add-config retention\.ms=604800000`
	assert.Regexp(t, want, reportOf(t, sale, ""))
}

func TestAReportNamesNoTopicForTheUsedSpace(t *testing.T) {
	t.Parallel()
	const sale = "v=1&view=cluster&throughput.factor=3x&throughput.for=4d&c-source=scenario&spread=auto&all.topics=v%3D1%26retention.ms%3D7d&" +
		"typed=v%3D1%26:disk.used:%3D45%2525&brokers=6&disk=6.5TB&retention.ms=7d&baseline.plan=v%3D1%26view%3Dcluster%26c-source%3Dscenario%26spread%3Dauto%26" +
		"all.topics%3Dv%253D1%2526retention.ms%253D7d%26brokers%3D6%26disk%3D4TB%26retention.ms%3D7d%26disk.used%3D45%2525"
	p := newBrowserTab(t, newStorage(), sale).page
	report := get(p, view.ReportPanel, func(r *view.Request) { *r = p.Plan.Request() }).Text
	assert.Contains(t, report, "Keep the records for")
	assert.NotContains(t, report, "Keep topic")
}
