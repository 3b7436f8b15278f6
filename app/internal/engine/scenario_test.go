package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

func (p *page) show(name string) { p.Open(view.Fragment(p.WithView(name))) }

func (p *page) clusterText() string {
	c := get(p, view.ClusterPanel)
	require.Empty(p.t, c.Problems)
	rows := text(c.Brief)
	for _, row := range c.Rows {
		rows += "\n" + row.Amount + " " + row.Share
	}
	return rows
}

func TestEveryViewHasTheFurtherTopics(t *testing.T) {
	t.Parallel()
	p := open(t, "topic.produce=1MB/s&partitions=3&replication.factor=3&brokers=3&retention.ms=1h&topic.name=main")
	p.Set(link.MoreTopics, "clicks,6,3,2MB/s,,remote.storage.enable=true retention.ms=30d local.retention.ms=1h")
	p.Set(view.MetadataRetention, "7d")

	assert.Len(t, get(p, view.SizingPanel).Rows, 2)
	assert.Len(t, get(p, view.ServicePanel).Topics, 2)
	m := get(p, view.MetadataPanel)
	assert.Equal(t, view.Error, m.Brief.Level)
	assert.Contains(t, allText(t, m.Tables), `"clicks"`)
	assert.NotContains(t, allText(t, m.Tables), `"main"`, "the main topic is not tiered")

	p.show(link.ClusterView)
	before := p.clusterText()
	assert.True(t, slices.ContainsFunc(get(p, view.ClusterPanel).Legend, func(l view.LegendItem) bool { return strings.HasPrefix(l.Label, "clicks") }))
	p.Replace(p.WithMainTopic(0))
	assert.True(t, get(p, view.TieredPanel).Enabled)
	assert.Equal(t, before, p.clusterText(), "selecting a topic changes nothing")
}

func TestClusterAndSizingApplyTheServiceDefaults(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=1MB/s&partitions=6&brokers=3&disk=1TiB&retention.ms=1d&c-source=scenario"
	atService, explicit := open(t, topic+"&service=amazon-msk"), open(t, topic+"&replication.factor=3")
	assert.Equal(t, get(explicit, view.SizingPanel).Figures, get(atService, view.SizingPanel).Figures)
	assert.Equal(t, explicit.clusterText(), strings.Replace(atService.clusterText(), ", assuming replication.factor=3", "", 1))
	assert.Contains(t, get(atService, view.ClusterPanel).Assumptions, view.Assumption{Key: "replication.factor", Value: "3", Why: "This is the default of Amazon MSK."})
}

func TestClusterUsesTheUnitsOfTheDisk(t *testing.T) {
	t.Parallel()
	for disk, want := range map[string]string{"2TB": "of 2 TB", "2TiB": "of 2 TiB"} {
		assert.Contains(t, plain(view.Plain(get(open(t, small+"&disk="+disk), view.ClusterPanel).Rows[0].GroupNote)), want)
	}
}

func TestClusterWorksAtEveryService(t *testing.T) {
	t.Parallel()
	for _, service := range get(open(t, small), view.SizingPanel).Services {
		p := open(t, small+"&more.topics=b,3,3,1kB/s,,&disk=1TB&service="+service.Value)
		assert.Empty(t, get(p, view.ClusterPanel).Problems, service.Value)
	}
}

func TestServiceFixChangesAFurtherTopic(t *testing.T) {
	t.Parallel()
	p := open(t, "service=ibm-event-streams&storage=2TB&more.topics=audit,3,3,,,retention.bytes%3D10TB")
	findings := get(p, view.ServicePanel).Findings
	i := slices.IndexFunc(findings, func(n view.Notice) bool { return n.Level == view.Error })
	require.GreaterOrEqual(t, i, 0)
	assert.Contains(t, findings[i].Title, "audit")
	p.press(findings[i].Actions[0])
	assert.Equal(t, "audit,3,3,,,retention.bytes=2TiB", p.Text(link.MoreTopics))
}

func TestServiceReportsBadFurtherTopics(t *testing.T) {
	t.Parallel()
	for rows, want := range map[string]string{"a,x,,,,": "a:partitions", "a;a": "listed twice", ",3": "no name", "a,,,,,retension.ms%3D1d": "retention.ms"} {
		notices := get(open(t, "service=amazon-msk&more.topics="+rows), view.ServicePanel).Notices
		assert.True(t, slices.ContainsFunc(notices, func(n view.Notice) bool {
			return n.Level == view.Error && assert.Contains(t, plain(n.Text), want)
		}), rows)
	}
}

func TestSolvedRetentionReachesEveryTopic(t *testing.T) {
	t.Parallel()
	p := open(t, cluster+"&disk=4TB&for=retention&more.topics=b,24,3,50MB/s,,;own,1,1,1kB/s,,retention.ms%3D1h")
	sized := get(p, view.SizingPanel)
	p.press(*sized.Apply)
	p.Set(link.SolveFor, "")
	assert.Equal(t, sized.Figures[0], get(p, view.SizingPanel).Figures[0])
	assert.Contains(t, p.Text(link.MoreTopics), "retention.ms=1h")
}

func TestSizingFixWorksWhenPressed(t *testing.T) {
	t.Parallel()
	const tooSmall = "topic.produce=50MB/s&partitions=3&replication.factor=3&retention.ms=3d&disk=2TB&for=brokers"
	for _, fragment := range []string{tooSmall, tooSmall + "&more.topics=b,3,3,50MB/s,,retention.ms%3D3d"} {
		fixes := get(open(t, fragment), view.SizingPanel).Fixes
		require.Greater(t, len(fixes), 1, fragment)
		for _, fix := range fixes {
			p := open(t, fragment)
			p.press(fix)
			assert.Contains(t, plain(view.Plain(fix.Effect)), plain(get(p, view.SizingPanel).Headline[:1]), p.Link())
		}
	}
}

func TestAdoptedClusterKeepsItsResult(t *testing.T) {
	t.Parallel()
	p := open(t, "view=cluster&retention.ms=2d&c-if=lose,3,2&c-topics=a,12,3,2MB/s,zipf%200.6,;b,8,2,1MB/s,even,retention.ms%3D1d")
	before := p.clusterText()
	p.show(link.SizingView)
	assert.Len(t, get(p, view.SizingPanel).Rows, 2)
	p.show(link.ClusterView)
	assert.Equal(t, link.FromScenario, p.Text(link.ClusterSource))
	assert.Equal(t, before, p.clusterText())
}

func TestPastedDescriptionBecomesTheScenario(t *testing.T) {
	t.Parallel()
	source := open(t, cluster+"&skew=zipf%201.2&for=brokers&disk=20TB&more.topics=b,2,2,1MB/s,weights%203%201,segment.ms%3D1h")
	sized := get(source, view.SizingPanel)

	p := open(t, "cleanup.policy=compact&log.retention.hours=1&produce=1MB/s&for=brokers")
	a, err := answer.Ask(t.Context(), answer.LoadLink(source.Valid, source.Options, nil), answer.Size{})
	require.NoError(t, err)
	result := p.paste(a.Detail.(*sizing.Result).Description)
	require.Empty(t, result.Errors)
	p.Set(link.MoreTopics, result.Others)
	again := get(p, view.SizingPanel)
	assert.Equal(t, sized.Headline, again.Headline)
	assert.Equal(t, sized.Rows, again.Rows)
}

func TestPastedTopicsKeepTheirOrigins(t *testing.T) {
	t.Parallel()
	p := open(t, "service=ibm-event-streams&storage=2TB")
	result := p.paste("Topic: a\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: compression.type=zstd\n" +
		"Topic: b\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: compression.type=zstd\n")
	p.Set(link.MoreTopics, result.Others)
	assert.NotEqual(t, view.Error, get(p, view.ServicePanel).Level, "the setting may be the broker's default")
	p.Set(link.MoreTopics, "b,1,3,,,compression.type=zstd")
	assert.Equal(t, view.Error, get(p, view.ServicePanel).Level, "the service rejects it as an override")
}

func TestFilesOfAClusterBringTheirBrokers(t *testing.T) {
	t.Parallel()
	p := open(t, "brokers=6")
	p.Options = p.Options.With(view.PasteBrokers, "true")
	p.paste("Topic: a\tPartitionCount: 2\tReplicationFactor: 2\tConfigs:\n" +
		"\tTopic: a\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n\tTopic: a\tPartition: 1\tLeader: 3\tReplicas: 3,4\tIsr: 3,4\n")
	assert.Equal(t, "4", p.Text("brokers"))
}

func TestScheduledChangeIsForTheSelectedTopic(t *testing.T) {
	t.Parallel()
	const two = "topic.produce=1kB/s&brokers=3&more.topics=b,6,3,20MB/s,,retention.ms%3D30d"
	assert.Equal(t, get(open(t, two), view.SizingPanel).Headline, get(open(t, two+"&steps=2d%20retention.ms%3D1d"), view.SizingPanel).Headline)
}

func TestMainTopicWithoutThroughputIsNamed(t *testing.T) {
	t.Parallel()
	p := open(t, "topic.name=a&c-source=scenario&more.topics=b,1,1,1MB/s,,")
	for _, n := range []view.Notice{get(p, view.SizingPanel).Notices[0], get(p, view.ClusterPanel).Notices[0]} {
		assert.Equal(t, "Topic a needs a value for topic.produce.", plain(n.Text))
	}
}

func TestServiceFixNamesTheMainTopic(t *testing.T) {
	t.Parallel()
	p := open(t, "service=ibm-event-streams&storage=2TB&topic.name=a&retention.bytes=10TB&more.topics=b,1")
	finding := get(p, view.ServicePanel).Findings[0]
	assert.Equal(t, "Rejected: a", finding.Title)
	p.press(finding.Actions[0])
	assert.Equal(t, "2TiB", p.Text("retention.bytes"))
	assert.Equal(t, "Allowed", get(open(t, "service=ibm-event-streams&storage=2TB&more.topics=b,1"), view.QuestionsPanel).Add.Title)
}

func TestSolvedStorageGoesToItsOption(t *testing.T) {
	t.Parallel()
	apply := get(open(t, cluster+"&service=ibm-event-streams"), view.SizingPanel).Apply
	assert.Equal(t, "storage=2TB", apply.Key+"="+apply.Value)
}

func TestViewsAgreeOnTheFullestLogDirectory(t *testing.T) {
	t.Parallel()
	for _, scenario := range []string{
		"topic.produce=50MB/s&partitions=8&replication.factor=3&brokers=6&retention.ms=3d",
		"topic.produce=7MB/s&partitions=3&replication.factor=3&brokers=3&retention.ms=3d&c-dirs=2",
		"topic.produce=12MB/s&partitions=10&replication.factor=2&brokers=4&racks=3&skew=zipf&retention.ms=1d&more.topics=b,5,3,4MB/s,,",
		"topic.produce=12MB/s&partitions=7&replication.factor=3&brokers=5&log.dirs=/a,/b,/c&placement=balanced&retention.ms=1d",
	} {
		scenario += "&c-source=scenario&service=apache-kafka"
		// Sizing leaves a fifth of the disk free, so a quarter less is too small, and a sixth less is not.
		disk, err := calc.ParseBytes(get(open(t, scenario), view.SizingPanel).Apply.Value)
		require.NoError(t, err)
		for size, full := range map[calc.Bytes]bool{disk / 4 * 3: true, disk / 6 * 5: false} {
			p := open(t, scenario+"&disk="+size.Text())
			assert.Equal(t, full, strings.Contains(p.top(), "full after"), "Partition: %s", scenario)
			assert.Equal(t, full, get(p, view.ServicePanel).Level == view.Error, "Service: %s", scenario)
			assert.Equal(t, full, strings.Contains(p.clusterText(), "Does not fit"), "Cluster: %s", scenario)
		}
	}
}

func TestMetadataIsCheckedBesideADisk(t *testing.T) {
	t.Parallel()
	assert.Contains(t, get(open(t, "topic.produce=1MB/s&disk=1TB"), view.MetadataPanel).Premise, "checked as if it were")
}
