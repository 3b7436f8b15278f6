package scan_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

func TestHeadlineOfAnOldSnapshot(t *testing.T) {
	t.Parallel()
	r := example().scan(t)
	for age, want := range map[units.Millis]string{
		day:     "/data/a on broker 2 is 82 % full. It fills up in 3 to 6 d.|Topic audit causes 96 % of the growth. 5 other log directories are at risk within 30 d.",
		2 * day: "/data/a on broker 2 was 82 % full on 13 Oct 2026. It was forecast to fill up between 16 Oct 2026 and 18 Oct 2026.|Topic audit causes 96 % of the growth. 5 other log directories were at risk until 12 Nov 2026.",
		9 * day: "/data/a on broker 2 was 82 % full on 13 Oct 2026. It was forecast to fill up between 16 Oct 2026 and 18 Oct 2026.|The last date of the forecast, 18 Oct 2026, has passed. Topic audit causes 96 % of the growth. 5 other log directories were at risk until 12 Nov 2026.",
	} {
		headline, rest := r.Headline(*r.TakenAt + age)
		assert.Equal(t, want, strings.ReplaceAll(headline+"|"+rest, "\u00a0", " "))
	}
}

func TestRecordSizeGivesAThroughputWhereSizesAreHidden(t *testing.T) {
	t.Parallel()
	c := newCluster(3, 1, 0).hidingSizes(topic{name: "orders", partitions: 2, replicas: 3, rate: 100_000, age: 7 * day})
	r := c.scan(t)
	assert.Equal(t, "This service does not report disk usage.", r.Summary)
	assert.Nil(t, r.Topics[0].Produce)
	assert.Equal(t, *r.Topics[0].Records*500, *c.scan(t, "record.value=500").Topics[0].Produce)
	assert.EqualValues(t, 7, *c.scan(t, "topic.produce=7B/s", "record.value=500").Topics[0].Produce)
}

// hidingSizes adds a topic as a service without DescribeLogDirs shows it.
func (c *cluster) hidingSizes(t topic) *cluster {
	t.edit = func(p *snapshot.Partition) {
		p.Logs = nil
		for i := range p.Readings {
			p.Readings[i].Bytes = snapshot.None
		}
	}
	c.add(t)
	for i := range c.Brokers {
		c.Brokers[i].LogDirs = nil
	}
	c.Gaps = append(c.Gaps, snapshot.Gap{What: snapshot.GapLogDirs, Reason: snapshot.Unsupported})
	return c
}

func TestHeadlineNamesTheTopicThatGrows(t *testing.T) {
	t.Parallel()
	c := newCluster(3, 1, TiB).
		add(topic{name: "clicks", partitions: 1, replicas: 3, rate: 900_000, age: 10 * day, young: true, config: "retention.ms=30d"}).
		add(topic{name: "ledger", partitions: 1, replicas: 3, rate: 100_000, age: 10 * day, young: true, config: "retention.ms=-1"})
	assert.Contains(t, strings.ReplaceAll(c.scan(t).Summary, "\u00a0", " "),
		"Topic clicks causes 90 % of the growth: it holds only 10 d of its retention of 30 d so far.")
}

func TestAllClearHasThePeakOfTheBars(t *testing.T) {
	t.Parallel()
	a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: []inventory.Source{example().file()}, Settings: []core.Pair{{Key: "disk", Value: "20TB"}, {Key: "horizon", Value: "30d"}}}), answer.Scan{})
	require.NoError(t, err)
	b := a.Brief()
	peaks := regexp.MustCompile(`the fullest peaks at (\d+)\s%, or at most (\d+)\s%`).FindStringSubmatch(b.Headline)
	require.NotNil(t, peaks, b.Headline)
	assert.Equal(t, "peaks at "+peaks[1]+" %", b.Bars[0].Note)
	assert.Less(t, peaks[1], peaks[2])
}

func TestHeadlineCountsLogDirectoriesWithoutAForecast(t *testing.T) {
	t.Parallel()
	c := example()
	assert.NotContains(t, c.scan(t).Summary, "no forecast")
	for i := range c.Brokers[0].LogDirs { // the scan above has set them
		c.Brokers[0].LogDirs[i].Total, c.Brokers[0].LogDirs[i].Usable = nil, nil
	}
	r := ask(t, answer.Scan{}, []inventory.Source{{Name: "cluster.json", Data: c.JSON()}})
	assert.Contains(t, r.Summary, "2 other log directories have no forecast, and may fill up sooner.")
}

func TestMoveSaysWhenItsDestinationFillsUp(t *testing.T) {
	t.Parallel()
	assert.Regexp(t, `^/data/b on broker 2 can then fill up in 1\d d\.`, example().free(t, 200*GiB, "").Free[0].Note)
}

func TestWhatIfIsLabelledInEveryFormat(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, TiB).add(topic{name: "t", rate: 1e5, age: day})
	assert.Empty(t, c.scan(t, "horizon=7d").WhatIf)
	r := c.scan(t, "horizon=7d", "t:retention.ms=2d", "disk=2TiB")
	data, err := r.JSON()
	assert.NoError(t, err)
	for _, output := range [][]byte{r.Text(), r.DetailedText(), r.Markdown(), data} {
		assert.Regexp(t, `\A(?:.*\n){0,3}.*With t:retention.ms=2d disk=2TiB \(what-if\)`, string(output))
	}
	assert.Empty(t, newCluster(1, 1, 0).add(topic{name: "t", rate: 1e5, age: day}).scan(t, "disk=2TiB").WhatIf, "it completes the input")
}

func TestSteadyTopicIsNotBlamedForAGrowth(t *testing.T) {
	t.Parallel()
	verdict := func(of topic) string {
		of.name, of.rate = "orders", 1e5 // without a history, the forecast has a wide margin
		c := newCluster(1, 1, 66e9).add(of)
		a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}), answer.Scan{})
		require.NoError(t, err)
		return a.Brief().Headline + " " + a.Brief().Cause
	}
	steady := verdict(topic{age: 7 * day})
	assert.Contains(t, steady, "may fill up")
	assert.Contains(t, steady, "No topic is growing")
	assert.NotContains(t, steady, "orders is growing")
	assert.Contains(t, verdict(topic{age: 5 * day, young: true, config: "retention.ms=30d"}), "orders is growing")
}
