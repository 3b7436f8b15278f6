package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

func (p *page) show(name string) { p.Open(view.Fragment(p.Scenario().WithView(name))) }

// in returns the plan for one of its questions.
func (p *page) in(name string) *view.PlanAnswer {
	p.show(name)
	return p.plan()
}

func TestEveryViewHasTheFurtherTopics(t *testing.T) {
	t.Parallel()
	p := open(t, "topic.produce=1MB/s&partitions=3&replication.factor=3&brokers=3&retention.ms=1h&topic.name=main")
	p.Set(link.MoreTopics, "clicks,6,3,2MB/s,,remote.storage.enable=true retention.ms=30d local.retention.ms=1h")
	p.Set(view.MetadataRetention, "7d")

	assert.Len(t, get(p, view.PlanPanel).Topics, 2)
	m := get(p, view.MetadataPanel)
	assert.Equal(t, view.Error, m.Brief.Level)
	assert.Contains(t, allText(t, m.Tables), `"clicks"`)
	assert.NotContains(t, allText(t, m.Tables), `"main"`, "the main topic is not tiered")

}

func TestClusterAndSizingApplyTheServiceDefaults(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=1MB/s&partitions=6&brokers=3&disk=1TiB&retention.ms=1d&c-source=scenario"
	atService, explicit := open(t, topic+"&service=amazon-msk"), open(t, topic+"&replication.factor=3")
	assert.Equal(t, explicit.in(link.ClusterView).Cases[0].Sentence, atService.in(link.ClusterView).Cases[0].Sentence)
	assert.Contains(t, get(atService, view.PlanPanel).Assumptions, view.Assumption{Key: "replication.factor", Value: "3", Why: "This is the default of Amazon MSK."})
}

func TestClusterWorksAtEveryService(t *testing.T) {
	t.Parallel()
	for _, service := range view.ServiceChoices("doublecloud", nil) {
		p := open(t, small+"&view=cluster&more.topics=b,3,3,1kB/s,,&disk=1TB&service="+service.Value)
		assert.Empty(t, get(p, view.PlanPanel).Problems, service.Value)
	}
}

func TestServiceReportsBadFurtherTopics(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]string{"a,x,,,,": "a:partitions", "a;a": "listed twice", ",3": "listed twice", "a,,,,,retension.ms%3D1d": "retention.ms"} {
		assert.Contains(t, allText(t, get(open(t, "view=service&service=amazon-msk&more.topics="+rows), view.PlanPanel).Problems), want)
	}
}

func TestSizingFixWorksWhenPressed(t *testing.T) {
	t.Parallel()
	const tooSmall = "view=sizing&topic.produce=50MB/s&partitions=3&replication.factor=3&retention.ms=3d&disk=2TB&for=brokers"
	for _, fragment := range []string{tooSmall, tooSmall + "&more.topics=b,3,3,50MB/s,,retention.ms%3D3d"} {
		fixes := get(open(t, fragment), view.PlanPanel).Fixes
		require.Greater(t, len(fixes), 1, fragment)
		for _, fix := range fixes {
			p := open(t, fragment)
			p.press(fix)
			assert.Contains(t, plain(view.Plain(fix.Effect)), plain(get(p, view.PlanPanel).Headline[1:2]), p.Link())
		}
	}
}

func TestPastedDescriptionBecomesTheScenario(t *testing.T) {
	t.Parallel()
	source := open(t, cluster+"&skew=zipf%201.2&for=brokers&disk=20TB&more.topics=b,2,2,1MB/s,weights%203%201,segment.ms%3D1h")
	sized := get(source, view.PlanPanel)

	p := open(t, "cleanup.policy=compact&log.retention.hours=1&produce=1MB/s&for=brokers")
	a, err := answer.Ask(t.Context(), answer.LoadLink(source.Partition.Valid, source.Partition.Options, nil), answer.Size{})
	require.NoError(t, err)
	result := p.paste(a.Detail.(*sizing.Result).Description)
	require.Empty(t, result.Errors)
	p.Set(link.MoreTopics, result.Others)
	again := get(p, view.PlanPanel)
	assert.Equal(t, sized.Headline, again.Headline)
	assert.Equal(t, sized.Topics, again.Topics)
}

func TestPastedTopicsKeepTheirOrigins(t *testing.T) {
	t.Parallel()
	p := open(t, "service=ibm-event-streams&storage=2TB")
	result := p.paste("Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: compression.type=zstd\n" +
		"Topic: b\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: compression.type=zstd\n")
	p.Set(link.MoreTopics, result.Others)
	assert.NotEqual(t, view.Error, p.in(link.ServiceView).Level, "the setting may be the broker's default")
	p.Plan.Enter(view.RowField(1, "compression.type"), "zstd")
	assert.Equal(t, view.Error, p.in(link.ServiceView).Level, "the service rejects it as an override")
}

func TestScheduledChangeIsForTheSelectedTopic(t *testing.T) {
	t.Parallel()
	const two = "topic.produce=1kB/s&brokers=3&more.topics=b,6,3,20MB/s,,retention.ms%3D30d"
	without, with := plain(get(open(t, two), view.PlanPanel).Headline), plain(get(open(t, two+"&steps=2d%20retention.ms%3D1d"), view.PlanPanel).Headline)
	assert.Equal(t, "After 2 days, the plan deletes records of the topic older than 1 day. "+without, with)
}

func TestViewsAgreeOnTheFullestLogDirectory(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, scenario := range []string{
		"topic.produce=50MB/s&partitions=8&replication.factor=3&brokers=6&retention.ms=3d",
		"topic.produce=7MB/s&partitions=3&replication.factor=3&brokers=3&retention.ms=3d&c-dirs=2",
		"topic.produce=12MB/s&partitions=10&replication.factor=2&brokers=4&racks=3&skew=zipf&retention.ms=1d&more.topics=b,5,3,4MB/s,,",
		"topic.produce=12MB/s&partitions=7&replication.factor=3&brokers=5&log.dirs=/a,/b,/c&placement=balanced&retention.ms=1d",
	} {
		scenario += "&c-source=scenario&service=apache-kafka"
		// Sizing leaves a fifth of the disk free, so a quarter less is too small, and a sixth less is not.
		solved := open(t, scenario+"&view=sizing")
		solved.askIfItFits()
		disk, err := units.ParseBytes(solved.Scenario().Settings.Get("disk"))
		require.NoError(t, err)
		for size, full := range map[units.Bytes]bool{disk / 4 * 3: true, disk / 6 * 5: false} {
			p := open(t, scenario+"&disk="+size.Text())
			assert.Equal(t, full, strings.Contains(p.top(), "full after"), "Partition: %s", scenario)
			assert.Equal(t, full, p.in(link.ServiceView).Level == view.Error, "Service: %s", scenario)
			assert.Equal(t, full, strings.Contains(text(p.in(link.ClusterView).Brief), "data does not fit"), "Cluster: %s", scenario)
		}
	}
}

func TestMetadataIsCheckedBesideADisk(t *testing.T) {
	t.Parallel()
	assert.Contains(t, get(open(t, "topic.produce=1MB/s&disk=1TB"), view.MetadataPanel).Premise, "checked as if it were")
}
