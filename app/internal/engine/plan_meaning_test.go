package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// These tests follow a value from one form of the input to another: from a paste or a link to a plan, and from there to a link or a log.

func withPlan(t *testing.T, d view.Document) *page {
	p := open(t, "")
	p.Plan.Open(d)
	return p
}

// runningA is a plan whose files show that topic a has 1.15 MB/s, and a retention of 3 days.
func runningA(t *testing.T) view.Document {
	return planFrom(t, string(listedDirs("", "a-0 a-1", "a-2")[0].Data)+describedA)
}

func (p *page) setInFirstRow(settings string) {
	for _, s := range link.Decode(settings) {
		p.Plan.Enter(view.RowField(0, s.Key), s.Value)
	}
}

func TestAPastedSizeWasMeasuredWithTheRetentionOfItsTopic(t *testing.T) {
	t.Parallel()
	const sizes, withRetention = "Topic,Size\na,900GB\n", "Topic,Size,Retention\na,900GB,2d\n"
	planned := func(settings string) view.Document { return documentOf("disk", "brokers=3", "a "+settings) }
	shortened := runningA(t)
	shortened.Topics[0].Settings = link.Decode("retention.ms=1d")
	for _, test := range []struct {
		plan              view.Document
		table             string
		measured, planned string
	}{
		{planned("topic.produce=1MB/s&retention.ms=1d"), sizes, "1d", "1d"},
		{planned("topic.produce=1MB/s"), sizes, "7d", ""},
		{planned("topic.size=1TB&measured.retention.ms=3d&retention.ms=6d"), sizes, "3d", "6d"},
		{planned("topic.size=1TB&measured.retention.ms=3d&retention.ms=6d"), withRetention, "2d", "2d"},
		{planned("topic.produce=1MB/s&remote.storage.enable=true&local.retention.ms=5h"), withRetention, "5h", "2d"},
		{planned("topic.size=1TB&measured.retention.ms=3d&retention.ms=6d"), "Topic,Retention\na,2d\n", "3d", "2d"},
		{planned("topic.size=1TB&measured.retention.ms=3d&retention.ms=6d"), "Topic,MB/s\na,2\n", "", "6d"},
		{runningA(t), sizes, "3d", ""},
		{shortened, sizes, "3d", "1d"},
	} {
		p := withPlan(t, test.plan)
		p.Plan.AddTopics(p.Plan.PastedTopics(p.readForPlan(test.table), nil), nil)
		row := p.Plan.Document.Topics[0]
		assert.Equal(t, []string{test.measured, test.planned}, []string{row.Settings.Get(view.MeasuredRetention), row.Settings.Get("retention.ms")}, test)
		assert.Empty(t, store.MissingRetention(row, store.TopicDefaults(p.Plan.Document)), test)
	}
}

func TestAnExampleGivesNoValuesToPastedTopics(t *testing.T) {
	t.Parallel()
	p := open(t, store.StartOf(link.ClusterView))
	p.Plan.ReplaceTopics(p.Plan.PastedTopics(p.readForPlan("Topic,MB/s\nclicks,5\n"), link.Decode("retention.ms=30d")), nil)
	assert.Equal(t, "30d", p.Plan.Document.Topics[0].Settings.Get("retention.ms"))
}

func TestALinksSizeWasMeasuredWithItsRetentionInAnySpelling(t *testing.T) {
	t.Parallel()
	const row = "view=sizing&brokers=3&topic.produce=1MB/s&more.topics=b,6,3,,,topic.size=1TB "
	for _, settings := range []string{"retention.ms=1d", "retention=1d", "log.retention.hours=24", "remote.storage.enable=True local.retention.ms=1d retention.ms=30d"} {
		assert.Contains(t, open(t, row+settings).headline(), "677 GB", settings)
	}
}

func TestTheLogOfARunningTopicHasItsEnteredMeasurements(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		plan                  view.Document
		entered, today, tried string
	}{
		{planFrom(t, unevenDirs()), "measured.retention.ms=1d&retention.ms=3d", "topic.size=800GB&retention.ms=1d", "retention.ms=3d"},
		{planFrom(t, unevenDirs()), "measured.retention.ms=30d", "topic.size=800GB&retention.ms=30d", ""},
		{runningA(t), "topic.size=600GB&measured.retention.ms=1d", "topic.size=600GB&retention.ms=1d", "retention.ms=3d"},
		{runningA(t), "retention.ms=1d", "topic.produce=1.15MB/s&retention.ms=3d", "retention.ms=1d"},
	} {
		p := withPlan(t, test.plan)
		p.setInFirstRow(test.entered)
		p.Handover.OpenLog(0)
		assert.ElementsMatch(t, link.Decode(test.today), p.Partition.Valid.Only(store.PerTopic, store.TopicSize, "retention.ms", view.MeasuredRetention), test.entered)
		assert.ElementsMatch(t, link.Decode(test.tried), p.Partition.Tried(), test.entered)
	}
}

func TestTheLogHasACountThatWasTypedAfterTheLastAnswer(t *testing.T) {
	t.Parallel()
	p := open(t, "view=sizing")
	p.Plan.Enter("brokers", "6")
	p.Plan.Enter(view.RowField(0, "partitions"), "")
	p.Plan.Counts = p.plan().Counts
	assert.NotEmpty(t, p.Plan.Counts)
	p.setInFirstRow("partitions=48")
	p.Handover.OpenLog(0)
	assert.Equal(t, "48", p.Text("partitions"))
}

func TestAPeakIsAMultipleOfTodaysThroughput(t *testing.T) {
	t.Parallel()
	factor, rate := withPlan(t, runningA(t)), withPlan(t, runningA(t))
	factor.setInFirstRow("topic.peak=3x")
	rate.setInFirstRow("topic.peak=3.45MB/s")
	assert.Equal(t, rate.headline(), factor.headline())
}

func TestAnEmbeddedPlanKeepsValuesThatEqualKafkasDefault(t *testing.T) {
	t.Parallel()
	const a, b = "a topic.produce=10MB/s&partitions=6&replication.factor=3&", "b topic.produce=1MB/s&partitions=6&replication.factor=3&"
	for want, d := range map[string]view.Document{
		"7.7 TB":      documentOf("disk", "brokers=3&retention.ms=1d", a+"retention.ms=7d", b),
		"7.6":         documentOf("disk", "brokers=3&retention.bytes=5GB", a+"retention.bytes=-1", b),
		"every topic": documentOf("retention", "brokers=3&disk=4TB", a+"retention.ms=7d", b+"retention.ms=30d"),
	} {
		p := withPlan(t, d)
		embed, _ := link.ParseEmbed("view=summary")
		_, fragment := link.ParseEmbed(embed.Fragment(p.Scenario()))
		assert.Contains(t, p.headline(), want)
		assert.Equal(t, p.headline(), open(t, fragment).headline())
		card, _ := cardOf(t, p.Link())
		assert.Contains(t, card, want)
	}
}

func TestALinkKeepsAWordForThePartitionCount(t *testing.T) {
	t.Parallel()
	for _, spread := range []string{"", "none", "brokers", "listed"} {
		for _, count := range []string{"", "auto", "even", "6"} {
			d := documentOf("disk", "brokers=3", "a topic.produce=1MB/s", "b topic.produce=1MB/s")
			d.Cluster, d.Topics[1].Settings = d.Cluster.With("spread", spread), d.Topics[1].Settings.With("partitions", count)
			assert.True(t, d.Equal(*open(t, view.WritePlan(d).Link).Plan.Document), "spread=%s partitions=%s", spread, count)
		}
	}
}

func TestAListingKeepsTheServiceAndOutlastsMoreFiles(t *testing.T) {
	t.Parallel()
	p := open(t, "service=msk&retention.ms=4d&produce=1kB/s")
	p.Handover.OpenListing([]view.File{{Data: []byte(oneListing)}})
	for _, step := range []struct{ paste, retention string }{
		{"", "4d"},
		{dfOf("$", 93), "4d"},
		{"Topic: TOPIC\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=172800000\n", "2d"},
	} {
		if p.Open(p.Running.Address()); step.paste != "" {
			p.pasteText(step.paste)
		}
		p.Open(p.Running.ScannedAddress(0))
		p.Handover.LoadScannedTopic()
		assert.Equal(t, []string{"msk", step.retention}, []string{p.Text(link.Service), p.Text("retention.ms")}, p.Link())
	}
}

func TestReplacingTheTextKeepsWhatItDoesNotReplace(t *testing.T) {
	t.Parallel()
	p := openFiles(t, append(listedDirs("sizes", "a-0", "a-1"), textFile("df.txt", dfOf("$", 93))...))
	p.Running.SetBroker(outputOf(t, scanned(p, view.RunningPanel), "df").Key, "2")
	p.pasteText(describedA)
	assert.Equal(t, "931 GiB", capacities(scanned(p, view.RunningPanel))["/d1 on broker 2"])
	p.Running.ReplaceText(strings.Replace(describedA, "2592", "1728", 1))
	assert.Equal(t, "931 GiB", capacities(scanned(p, view.RunningPanel))["/d1 on broker 2"])

	p = openFiles(t, textFile("", describedA))
	p.whatIf("disk", "2TB")
	p.Running.ReplaceText(describedA + dfOf("$", 93))
	assert.Equal(t, "2TB", p.Running.Settings.Get("disk"))
	assert.Equal(t, describedA+dfOf("$", 93), string(p.Running.Text()))
}
