package engine_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

// summary returns the headline of the CLI's answer for some settings.
func summary(t *testing.T, settings string, q answer.Question) string {
	a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Settings: link.Decode(settings)}), q)
	require.NoError(t, err)
	return a.Brief().Headline
}

// allText returns every text of some panels.
func allText(t *testing.T, panels ...any) string {
	data, err := json.Marshal(panels)
	require.NoError(t, err)
	return plain(view.Plain(string(data)))
}

func TestExamplePredictsNothingAboutTheDisk(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const tiered = "&remote.storage.enable=true&local.retention.ms=1d&steps=2d%20remote-down%3B3d%20remote-up"
	for _, settings := range []string{"disk=100GB&partitions=3", "disk=650GB", "disk=120GB" + tiered} {
		p := open(t, settings)
		require.True(t, p.Partition.IsValid(), settings)
		a, lanes, chart := get(p, view.AnswerPanel), get(p, view.TieredPanel), get(p, view.ChartPanel, wholeTime)
		assert.Equal(t, summary(t, settings, answer.Partition{}), plain(get(p, view.BriefPanel).Headline))
		assert.False(t, lanes.HasDisk, "the views ask when the disk is full")
		assert.Equal(t, "Example at 1 MiB/s per partition", plain(view.Plain(a.Example)))
		assert.Equal(t, a.Example, chart.Detail.Legend[0].Label)
		for _, f := range slices.Concat(a.Figures, lanes.Figures) {
			assert.Contains(t, f.Label, "(example)")
		}
		panels := []any{a, lanes, chart, get(p, view.BriefPanel), get(p, view.FixesPanel), get(p, view.OutageDiskPanel), get(p, view.CardPanel)}
		if lanes.Enabled {
			p.show(link.TieredView)
			panels = append(panels, get(p, view.LanesPanel), get(p, view.CardPanel))
			assert.Contains(t, get(p, view.CardPanel).Text, "Writes above")
		}
		assert.Contains(t, get(p, view.CardPanel).SVG, "Example at 1")
		assert.NotRegexp(t, `full after|not full|would be full|% of the disk|disk per replica|headroom starts`, allText(t, panels...), settings)
	}

	a := get(open(t, "disk=100GB&produce=1MiB/s"), view.AnswerPanel)
	assert.Empty(t, a.Example)
	assert.Contains(t, allText(t, a.Figures), "disk full after")
}

func wholeTime(r *view.Request) { r.Range.Preset = view.RangeAll }

func TestSizingWithoutAThroughputAgreesWithTheCLI(t *testing.T) {
	t.Parallel()
	const topic = "brokers=3&partitions=6&replication.factor=3&"
	for settings, question := range map[string]answer.Size{
		"disk=2TB&retention.ms=3d":                     {},
		"retention.bytes=10GB":                         {},
		"topic.size=39GB&retention.ms=1d":              {},
		"partition.size=5GB&oldest.record=2h":          {For: "disk"},
		"topic.size=39GB&retention.ms=1d&disk=1TB":     {For: "retention"},
		"topic.produce=1MB/s&retention.ms=1d&disk=1TB": {For: "throughput"},
	} {
		p := open(t, "view=sizing&"+topic+settings+"&for="+string(question.For))
		s, want := get(p, view.PlanPanel), summary(t, topic+settings, question)
		assert.Equal(t, want, plain(s.Headline), settings)
		assert.Contains(t, plain(view.Plain(get(p, view.CardPanel).Text)), plain(s.Headline), settings)
	}
}

func TestSizingDoesNotSizeTheExample(t *testing.T) {
	t.Parallel()
	for _, fragment := range []string{"", "&disk=2TB&for=disk", "&disk=2TB&for=brokers"} {
		p := open(t, "view=sizing&retention.ms=1d&replication.factor=3"+fragment)
		s := get(p, view.PlanPanel)
		assert.True(t, s.Incomplete)
		assert.Contains(t, plain(s.Headline), "Each 1 MB/s written needs 260 GB in the cluster, plus 3.28 GB for one more segment")
		assert.Contains(t, plain(view.Plain(get(p, view.CardPanel).Text)), "Each 1 MB/s written needs 260 GB")

		p.Set("disk", "2TB")
		p.Plan.SolveFor("throughput")
		assert.Contains(t, plain(get(p, view.PlanPanel).Headline), "allow up to")
	}
	assert.Contains(t, get(open(t, "topic.size=39GB&retention.ms=-1"), view.PlanPanel).Problems[0].Text, "The size of the topic does not give the throughput")

}

func TestMeasuredSizeInTheForm(t *testing.T) {
	t.Parallel()
	p := open(t, "topic.size=39GB&retention.ms=1d")
	f := p.Partition.VolumeField(store.PerTopic)
	assert.Equal(t, []string{"", "444kB/s"}, []string{f.Text, f.Placeholder})
	a := get(p, view.AnswerPanel)
	assert.Contains(t, plain(get(p, view.BriefPanel).Question), "A size of 39 GB")
	assert.Empty(t, a.Example)
	assert.Equal(t, "39.8 GB", a.Figures[0].Value[0].Text+" "+a.Figures[0].Unit, "the units are those of the headline")
	assert.NotContains(t, allText(t, a.Figures), "minimum", "measured data has no known minimum age")
	assert.Equal(t, "Unknown", open(t, "topic.size=1GB&retention.ms=-1").Partition.VolumeField(store.PerTopic).Placeholder)
}

func TestServiceDoesNotCheckTheExample(t *testing.T) {
	t.Parallel()
	for _, service := range view.ServiceChoices("doublecloud", nil) {
		p := open(t, "view=service&disk=100GB&storage=2TB&partitions=3&service="+service.Value)
		s := get(p, view.PlanPanel)
		assert.NotRegexp(t, `Simulated peak|Peak (per|for|disk)|simulated peak|1 ?MiB/s|One replica uses|Segments deleted early`,
			allText(t, s.Result, s.Findings, s.Cases, get(p, view.CardPanel).SVG), service.Value)
		assert.NotContains(t, allText(t, s.Findings), "No known limit", "a finding repeats the summary")
	}

	assert.Contains(t, allText(t, get(open(t, "view=service&service=apsaramq&disk=300GB"), view.PlanDetailPanel).Answers), "throughput")

	s := get(open(t, "view=service&service=amazon-msk&disk=100GB&partitions=3&brokers=3&retention.bytes=50GB"), view.PlanPanel)
	assert.Equal(t, "Fullest broker 153 GB", plain(view.Plain(s.Bars[0].Label+" "+s.Bars[0].Share)))
}

func TestServiceUsesMeasuredSizes(t *testing.T) {
	t.Parallel()
	const msk = "view=service&service=amazon-msk&disk=1TB&partitions=3&brokers=3&"
	for settings, want := range map[string]string{ // each broker has a third of all replicas
		"topic.size=270GB":                                        `^9\d\.\d GB`,
		"topic.size=270GB&replication.factor=3":                   `^9\d\.\d GB`,
		"partition.size=30GB":                                     `^9\d\.\d GB`,
		"topic.size=270GB&more.topics=b,3,3,,,topic.size%3D270GB": `^18\d GB`,
	} {
		p := open(t, msk+settings)
		s := get(p, view.PlanPanel)
		require.NotEmpty(t, s.Bars, settings)
		assert.Regexp(t, want, plain(view.Plain(s.Bars[0].Share)), settings)
		assert.Empty(t, get(p, view.CardPanel).Problems, settings)
	}
}

func TestServiceHasOneFamilyOfUnits(t *testing.T) {
	t.Parallel()
	for instance, other := range map[string]string{
		"ibm-event-streams&storage=2TB&retention.bytes=40GiB&produce=1MB/s": `\d [KMGT]iB`,
		"amazon-msk&topic.size=270GB":                                       `\d [KMGT]iB`,
		"amazon-msk&disk=2TB&produce=1MiB/s":                                `\d [KMGT]iB`,
	} {
		s := get(open(t, "view=service&partitions=3&service="+instance), view.PlanPanel)
		for i := range s.Bars {
			s.Bars[i].Chart = view.Chart{}
		}
		assert.NotRegexp(t, other, allText(t, s.Bars, s.Cases), instance)
	}
}

func TestMetadataCheckUsesAMeasuredSize(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const tiered = "remote.storage.enable=true&local.retention.ms=1d&retention.ms=30d&horizon=40d&" + view.MetadataRetention + "=7d"
	assert.Contains(t, get(open(t, tiered), view.MetadataPanel).Premise, "example")
	measured, specified := get(open(t, tiered+"&topic.size=1TB&oldest.record=1d"), view.MetadataPanel), get(open(t, tiered+"&topic.produce=1TB/d"), view.MetadataPanel)
	assert.Empty(t, measured.Premise)
	assert.Equal(t, specified.Tables[1], measured.Tables[1], "the minimum")
	assert.Equal(t, specified.Tables[2].Rows[0], measured.Tables[2].Rows[0], "the disk usage")
}

func TestTheAnswerMarksAssumedFields(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1&produce=10/s&replication.factor=2&disk=1TB&"+link.Unknown+"=segment.ms")
	get(p, view.AnswerPanel)
	for key, mark := range map[string]string{"record.value": "Assumed", "brokers": "Assumed", "segment.ms": "Assumed", "segment.bytes": "", "replication.factor": ""} {
		assert.Equal(t, mark, p.Partition.Field(key).Mark, key)
	}
	assert.Equal(t, "2", p.Partition.Field("brokers").Text)
}

func TestAnEmbedShowsTheThroughputOfAChartThatArrivesLate(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1")
	p.Embedded, p.Partition.Drawn = true, nil
	assert.Empty(t, p.Partition.Field("produce").Text)
	p.Partition.Drawn = &view.Timeline{}
	assert.Equal(t, "1MiB/s", p.Partition.Field("produce").Text)
}
