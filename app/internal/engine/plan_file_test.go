package engine_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// documentOf returns a plan. Each row is a name, a space and its settings as in a link.
func documentOf(question, cluster string, rows ...string) view.Document {
	d := view.Document{Question: question, Cluster: link.Decode(cluster)}
	for _, row := range rows {
		name, settings, _ := strings.Cut(row, " ")
		d.Topics = append(d.Topics, view.Row{Name: name, Settings: link.Decode(settings)})
	}
	return d
}

func panelOf[T any](t *testing.T, panel view.Panel[T], d view.Document) (data T) {
	t.Helper()
	response := (&engine.Engine{ReadAll: readAll}).Handle(view.Request{Panel: panel.Name, Plan: &d, Files: d.Files}, func(int) bool { return true })
	require.Empty(t, response.Error)
	require.NoError(t, view.DecodeData(response.Data, &data))
	return *completed(t, &data, func() *view.PlanAnswer { return new(panelOf(t, view.PlanFixesPanel, d)) })
}

// savedAnswer returns the page's answer, and checks that the saved file has the same one, or none either.
func savedAnswer(t *testing.T, d view.Document) view.PlanAnswer {
	t.Helper()
	shown, file := panelOf(t, view.PlanFixesPanel, d), view.EncodeDocument(d)
	saved := answer.Load(answer.Input{Files: []view.File{{Name: "plan.json", Data: file}}})
	a, err := answer.Ask(t.Context(), saved, saved.Question())
	require.Equal(t, shown.Problems != nil || shown.Incomplete, err != nil, "%v %v", shown.Problems, err)
	if err == nil {
		assert.EqualValues(t, a.Brief().Status, shown.Status)
	}
	if err == nil && (d.Files == nil || d.Cluster.Get("placement") == "") { // otherwise the page compares both placements
		assert.Equal(t, plain(view.Plain(a.Brief().Headline)), plain(shown.Headline))
	}
	return shown
}

func TestSavedPlanHasThePagesAnswer(t *testing.T) {
	t.Parallel()
	services := []string{"", "ibm-event-streams"}
	if testsize.Full() {
		services = []string{"", view.AllServices}
		for _, s := range provider.Services() {
			services = append(services, s.ID)
		}
	}
	for _, service := range services {
		for _, question := range []string{"disk", "brokers", "retention", "retention.bytes", "throughput", view.Fit} {
			d := documentOf(question, "brokers=6&disk=500GB&replication.factor=3", "a topic.produce=1 MB/s&retention.ms=2 days&partitions=6", "b topic.produce=9GB/d")
			d.Cluster = d.Cluster.With(link.Service, service)
			if shown := savedAnswer(t, d); service == "" || question == view.Fit {
				assert.Empty(t, shown.Problems, "%s at %s", question, service)
			}
		}
	}
}

func TestLinkRestoresAPlan(t *testing.T) {
	for _, d := range []view.Document{
		documentOf("disk", "brokers=3", " topic.produce=10MB/s"),
		documentOf("retention", "disk=1.5 TB&log.dirs=3&segment.ms=1 day&produce.growth=5%25", "a retention.ms=7d&segment.ms=1 day", " produce=1MB/s&partitions=x&skew=even"),
		documentOf(view.Fit, "disk=2TB, 4TB&service=amazon-msk&horizon=auto&spread=none", "a partitions=even", "b,c retention.ms=7 days"),
		documentOf(view.Fit, "service=services&storage=2TB", "a topic.produce=1MB/s"),
	} {
		state, problems := link.Parse(view.Fragment(view.LinkOfDocument(d)))
		assert.Empty(t, problems)
		assert.True(t, d.Equal(view.DocumentOfLink(state)), "%v\n%v", d, view.DocumentOfLink(state))
	}
}

func TestSharedLinkHasNoUnknownKey(t *testing.T) {
	d := documentOf("disk", "", "a ssl.key.password=hunter2", "b ssl.key.password=two hunter2")
	d.Baseline = new(documentOf(view.Fit, "sasl.password=hunter2", "a ssl.key.password=hunter2", "b ssl.key.password=two hunter2"))
	require.Contains(t, view.Fragment(view.LinkOfDocument(d)), "hunter2")
	assert.NotContains(t, withPlan(t, d).SharedLink().Fragment, "hunter2")
}

func planFrom(t *testing.T, text string) view.Document {
	files := []view.File{{Name: "cluster.txt", Data: []byte(text)}}
	started := panelOf(t, view.ScanPlanPanel, view.Document{Files: files})
	require.Empty(t, started.Errors)
	started.Document.Files = files
	return started.Document
}

// unevenDirs is the output of kafka-log-dirs.sh for one broker: 2 × 400 GB in /data/a, and 6 × 1 GB in /data/b.
func unevenDirs() string {
	dir := func(path, topic string, count int, size int64) string {
		var replicas []string
		for n := range count {
			replicas = append(replicas, fmt.Sprintf(`{"partition":"%s-%d","size":%d,"offsetLag":0,"isFuture":false}`, topic, n, size))
		}
		return fmt.Sprintf(`{"logDir":%q,"error":null,"partitions":[%s]}`, path, strings.Join(replicas, ","))
	}
	return `{"version":1,"brokers":[{"broker":1,"logDirs":[` + dir("/data/a", "big", 2, 400e9) + "," + dir("/data/b", "small", 6, 1e9) + `]}]}`
}

func cellsOf(table view.Table, column int) string {
	var texts []string
	for _, row := range table.Rows {
		texts = append(texts, row[column].Text)
	}
	return plain(view.Plain(strings.Join(texts, ", ")))
}

func TestRunningReplicasStayWhereTheyAre(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ cluster, big, usage string }{
		{"", "", "94 %, 1 %"},
		{"log.dirs=3", "", "94 %, 1 %, 0 %"},
		{"brokers=2", "", "94 %, 1 %, 0 %, 0 %"},
		{"", "partitions=8", "94 %, 1 %"},
		{"brokers=2", "replication.factor=2", "94 %, 47 %, 47 %, 1 %"},
		{"placement=balanced", "", "48 %, 47 %"},
		{"log.dirs=1", "", "95 %"},
	} {
		d := planFrom(t, unevenDirs())
		d.Cluster, d.Topics[0].Settings = link.Decode("disk=850GB&"+c.cluster), link.Decode(c.big)
		require.Empty(t, savedAnswer(t, d).Problems, c)
		assert.Equal(t, c.usage, cellsOf(panelOf(t, view.PlanDetailPanel, d).Cases["none"].Disks, 5), c)
	}
	d := planFrom(t, unevenDirs())
	d.Topics[0].Settings = link.Decode("partitions=1")
	assert.Equal(t, view.RowField(0, "partitions"), savedAnswer(t, d).Problems[0].Field)
	d.Topics = d.Topics[1:]
	assert.Contains(t, plain(savedAnswer(t, d).Notices[0].Text), "deletes topic big")
}

func TestPlanFromASnapshot(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	snapshot, err := os.ReadFile("../../../docs/examples/snapshot.json")
	require.NoError(t, err)
	d := planFrom(t, string(snapshot))
	assert.Equal(t, link.Decode("brokers=3&log.dirs=2&racks=3&disk=2TiB"), d.Today)
	d.Cluster = link.Decode("log.dirs=3")
	d.Topics[slices.IndexFunc(d.Topics, func(r view.Row) bool { return r.Name == "audit" })].Settings = link.Decode("retention.bytes=200GiB")
	d.Topics = append(d.Topics, view.Row{Name: "returns", Settings: link.Decode("topic.produce=300kB/s&partitions=6&replication.factor=3")})

	shown := savedAnswer(t, d)
	assert.Contains(t, plain(shown.Headline), "96 %")
	assert.Equal(t, 1, strings.Count(text(shown.Brief), "future"), "the scan's finding is stated once")
	assert.Contains(t, plain(shown.Placement), "moves no replica")
	assert.Regexp(t, "^60", shown.Placements[0].Figure)
	assert.Equal(t, "From the scan of kafka-1:9092, 13 Oct 2026", shown.Source)
	assert.Regexp(t, "returns, returns, returns$", cellsOf(panelOf(t, view.PlanDetailPanel, d).Cases["none"].Disks, 1))

	d.Question, d.Cluster = "disk", d.Cluster.With("brokers", "6").With(view.PlacementKey, view.KafkaPlaces)
	assert.Equal(t, "2.41TiB", panelOf(t, view.PlanPanel, d).Solved.Get("disk"), "new brokers do not relieve the fullest disk")
}

// 15 MB/s × 7 d × 3 ÷ 6 is 4.54 TB. At 5 % per 30 d, that passes 6.4 TB after 211 d, and 8 TB after 349 d.
func TestGrowthShowsWhenTheLimitIsReached(t *testing.T) {
	t.Parallel()
	d := documentOf(view.Fit, "brokers=6&disk=8TB&produce.growth=5%25", "orders topic.produce=15MB/s&retention.ms=7d&partitions=36&replication.factor=3")
	shown := panelOf(t, view.PlanPanel, d)
	assert.Contains(t, plain(view.Plain(shown.Cases[0].Chart.Summary)), "Above 80 % after 7 months. Full after 11 months.")
	detail := panelOf(t, view.PlanDetailPanel, d).Cases
	assert.Regexp(t, `^21\d d`, cellsOf(detail["none"].Disks, 6))
	assert.Regexp(t, `^3(49|5\d) d`, cellsOf(detail["none"].Disks, 7))
	assert.Len(t, detail["broker"].Disks.Rows, 5)
}

func TestServicesHaveOneLineEachAndASum(t *testing.T) {
	t.Parallel()
	const topic = "a topic.produce=1MB/s&retention.ms=3d&partitions=6"
	assert.Len(t, panelOf(t, view.PlanPanel, documentOf(view.Fit, "service=services", topic)).Limits.Rows, len(provider.Services()))
	sum := panelOf(t, view.PlanPanel, documentOf(view.Fit, "service=apsaramq&disk=2TB&copies=3", topic)).Breakdown
	assert.InEpsilon(t, 777.6e9, bytesOf(t, sum[0].Figure), 0.01)
	assert.Equal(t, "Storage needed", sum[len(sum)-1].Label)
}

func TestPartitionHasAHeadlineByAge(t *testing.T) {
	t.Parallel()
	assert.Regexp(t, `up to 37 d\w*, not 30 d`, plain(get(open(t, "produce=50MB/d&retention.ms=30d"), view.BriefPanel).Age))
	for _, other := range []string{"disk=1GB", "retention.bytes=100MB", "timestamp.shift=30min&disk=1.9GB"} {
		assert.Empty(t, get(open(t, "produce=50MB/d&retention.ms=30d&"+other), view.BriefPanel).Age, other)
	}
	assert.Contains(t, open(t, "produce=1/s&record.key=16&record.value=200B&cleanup.policy=compact&record.keys=1000").top(), "active segment is not compacted")
}

func TestTimeToPlanInMonthsIsNotTakenForMinutes(t *testing.T) {
	t.Parallel()
	const topic = "a topic.produce=10kB/s"
	for _, service := range []string{"", "&service=amazon-msk"} {
		problems := savedAnswer(t, documentOf(view.Fit, "disk=4TB&horizon=12m"+service, topic)).Problems
		assert.Contains(t, allText(t, problems), "12months or 12min")
	}
	assert.Empty(t, savedAnswer(t, documentOf(view.Fit, "disk=4TB&horizon=12months", topic)).Problems)
	assert.Equal(t, "12min", open(t, "view=sizing&topic.produce=1MB/s&horizon=12m").Text("horizon"), "a stored link keeps its meaning")
}

func TestNewRetentionDoesNotExplainTodaysSize(t *testing.T) {
	t.Parallel()
	d := planFrom(t, unevenDirs())
	d.Cluster, d.Topics[0].Settings = link.Decode("disk=1TB"), link.Decode("retention.ms=14d")
	assert.Equal(t, []string{"today:topics.0.retention.ms"}, savedAnswer(t, d).Needed)

	d.Topics[0].Settings = d.Topics[0].Settings.With(view.MeasuredRetention, "7d")
	shown := savedAnswer(t, d)
	require.Empty(t, shown.Problems)
	assert.Regexp(t, "^16[01]", shown.Cases[0].Figure, "twice the 80 % of today")
}

func TestPeakOfAPlanMayBeAFactor(t *testing.T) {
	t.Parallel()
	plan := func(peak string) view.Document {
		return documentOf("disk", "brokers=3", "a topic.produce=2MB/s&retention.ms=1d&topic.peak.hours=4&topic.peak="+peak)
	}
	assert.Equal(t, savedAnswer(t, plan("6MB/s")).Headline, savedAnswer(t, plan("3x")).Headline)
	shared := view.LinkOfDocument(plan("3x"))
	assert.Equal(t, "6MB/s", shared.Settings.Get("topic.peak"))
	assert.Equal(t, "3x", view.DocumentOfLink(shared).Topics[0].Settings.Get("topic.peak"))
	problems := savedAnswer(t, plan("lots")).Problems
	require.Len(t, problems, 1)
	assert.Equal(t, view.RowField(0, "topic.peak"), problems[0].Field)
}
