package shell

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

// twoDays returns an export with an average of 4 MB/s, and a peak of 7 MB/s.
func twoDays(column, unit string) view.File {
	text := "Time," + column + "\n"
	for i := range 96 {
		at := time.Date(2026, 4, 14, 0, 30*i, 0, 0, time.UTC)
		text += fmt.Sprintf("%s,%.0f%s\n", at.Format(time.DateTime), 4e6+3e6*math.Sin(float64(i)*math.Pi/24), unit)
	}
	return view.File{Data: []byte(text)}
}

const (
	summedColumn = `"sum(rate(kafka_server_brokertopicmetrics_bytesin_total{topic=""orders""}[5m]))"`
	ordersPlan   = "v=1&view=cluster&c-source=scenario&brokers=3&disk=2TB&topic.name=orders&topic.produce=1MB/s&retention.ms=3d&partitions=12&replication.factor=3"
)

// verdictWithSeries is that of the CLI for the topic of ordersPlan.
func verdictWithSeries(t *testing.T, series view.File, scope, more string) verdict {
	settings := link.Decode("brokers=3&disk=2TB&orders:retention.ms=3d&orders:partitions=12&orders:replication.factor=3" + more)
	s := answer.Load(answer.Input{Files: []view.File{{Name: "a.csv", Data: series.Data}}, Topics: []string{"orders"}, Settings: settings, SeriesScope: scope})
	a, err := answer.Ask(t.Context(), s, answer.Cluster{AnswerOnly: true})
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, a.Write(&text, answer.Format(view.ExportJSON)))
	return verdictIn(text.String())
}

func (p *paster) useSeries(series view.File) {
	p.Page.Paste([]view.File{series})
	require.True(p.t, p.choose("paste-series"), p.dialog())
	p.render()
}

func (p *paster) seriesLines() []control {
	return p.find(func(c control) bool { return c.is("series") })
}

func TestASeriesIsThatOfAWholeTopicUnlessItNamesAPartition(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ column, unit, scope string }{
		{"orders", " B/s", "topic"}, {summedColumn, "", "topic"}, {"bytes/s", "", "topic"},
		{"bytes/s per partition", "", "partition"}, {`"rate(bytes_total{topic=""orders"",partition=""3""}[5m])"`, "", "partition"},
	} {
		series := twoDays(c.column, c.unit)
		p := newPaster(t, ordersPlan)
		p.useSeries(series)
		assert.ElementsMatch(t, link.Decode("retention.ms=3d&partitions=12&replication.factor=3"),
			p.Page.Store.Plan.Document.Topics[0].Settings.Without(view.SeriesKey), c.column)
		want := verdictWithSeries(t, series, c.scope, "")
		assert.Equal(t, c.scope == "topic", want.Status == answer.StatusOK)
		assert.Equal(t, want, p.verdict(), c.column)
		p.reload()
		assert.Equal(t, want, p.verdict(), "after a reload")
		assert.Equal(t, want, newPaster(t, p.Page.Store.SharedLink().Fragment).verdict(), "from its link")
		if c.scope == "topic" {
			p.Page.Store.Plan.Enter(view.RowField(0, "partitions"), "48")
			assert.Equal(t, verdictWithSeries(t, series, c.scope, "&orders:partitions=48"), p.verdict(), "the total stays")
		}
	}
}

func TestASeriesChangesOnlyItsTopic(t *testing.T) {
	t.Parallel()
	p := newPaster(t, ordersPlan)
	p.Page.Store.Plan.AddTopic()
	p.Page.Store.Plan.Enter(view.RowField(1, store.PerTopic), "100kB/s")
	before := *p.Page.Store.Plan.Document
	p.Page.Paste([]view.File{twoDays("bytes/s", "")})
	assert.Regexp(t, `(?s)4 MB/s.*7 MB/s.*2 d`, p.dialog())
	p.choose("paste-series")
	require.True(t, p.Page.Store.Plan.Document.Equal(before), "no topic was chosen")
	p.handle(ui.Event{Act: ui.ActInput, Key: "paste-series-topic", Value: "1"})
	p.choose("paste-series")
	p.render()
	assert.Empty(t, p.errors())
	assert.Equal(t, before.Topics[0], p.Page.Store.Plan.Document.Topics[0])
	assert.Less(t, len(p.text("topics")), 600, "the points are not listed")
	require.Len(t, p.seriesLines(), 1)
	assert.Contains(t, p.seriesLines()[0].text(), "4 MB/s")

	p.use(p.find(func(c control) bool { return c.attribute("aria-label") == "Remove the series" })[0], "")
	assert.False(t, view.HasThroughput(p.Page.Store.Plan.Document.Topics[1].Settings))

	p.useSeries(twoDays(summedColumn, ""))
	assert.NotEmpty(t, p.Page.Store.Plan.Document.Topics[0].Settings.Get(view.SeriesKey), "the column names it")
	p.enter(view.RowField(0, store.PerTopic), "1MB/s")
	assert.Empty(t, p.seriesLines(), "a typed throughput replaces it")
}

func TestASeriesOnTheStartPageOpensAPlan(t *testing.T) {
	t.Parallel()
	p := newPaster(t, startPage)
	p.useSeries(twoDays("orders", " B/s"))
	require.True(t, p.Page.Store.ShowsPlan() && !p.Page.AtStart)
	assert.Equal(t, "orders", p.Page.Store.Plan.Document.Topics[0].Name)
	assert.Contains(t, p.text("sentence"), "Each broker needs 3.")

	p = newPaster(t, startPage)
	p.Page.Paste([]view.File{twoDays("bytesout_total", "")})
	assert.Contains(t, p.dialog(), "Export the write throughput of one topic as CSV")

	p = newPaster(t, startPage)
	p.Page.Paste([]view.File{{Data: []byte(`{"status":"success","data":{"resultType":"matrix","result":[{"metric":{"topic":"orders"},"values":[[60,"1e6"],[90000,"1e6"]]}]}}`)}})
	require.True(t, p.choose("paste-series"))
	assert.Equal(t, "orders", p.Page.Store.Plan.Document.Topics[0].Name)
	assert.Equal(t, "1 MB/s", view.SeriesOf(p.Page.Store.Plan.Document.Topics[0].Settings.Get(view.SeriesKey)).Mean)
}

func TestASeriesIsTheThroughputOfToday(t *testing.T) {
	t.Parallel()
	series := twoDays(summedColumn, "")
	want := verdictWithSeries(t, series, "topic", "")
	typed, declared := newPaster(t, ordersPlan), newPaster(t, startPage)
	typed.Page.Store.Plan.SwitchToChange()
	declared.open(view.File{Data: []byte("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\n" +
		"spec: {partitions: 12, replicas: 3, config: {retention.ms: 259200000}}\n")})
	declared.complete()
	for _, p := range []*paster{typed, declared} {
		p.useSeries(series)
		assert.Empty(t, p.errors())
		require.Len(t, p.seriesLines(), 1)
		assert.Contains(t, p.seriesLines()[0].text(), "Today")
		assert.Equal(t, want.Status, p.verdict().Status)
		assert.Contains(t, p.text("topics"), "Write throughput of all topics today: 4.00 MB/s")
		p.enter(view.FactorKey, "1.5x")
		assert.InEpsilon(t, 1.5*float64(want.Peak), p.verdict().Peak, 0.03)
		p.enter(view.FactorKey, "")
		p.Page.Store.Plan.Enter(view.RowField(0, "partitions"), "24")
		assert.InEpsilon(t, want.Peak, p.verdict().Peak, 0.1, "more partitions share the total")
	}

	typed.Page.Store.Plan.Enter(view.RowField(0, "partitions"), "")
	typed.enter(view.RowField(0, store.PerTopic), "2x")
	typed.useSeries(series)
	assert.Equal(t, "2x", typed.shows(view.RowField(0, store.PerTopic)))
	assert.InEpsilon(t, 2*want.Peak, typed.verdict().Peak, 0.03)

	dashboard := newPaster(t, store.GrowthExample.Link())
	dashboard.useSeries(twoDays(summedColumn, ""))
	assert.True(t, slices.ContainsFunc(dashboard.Page.Store.Plan.Document.Baseline.Topics, func(r view.Row) bool { return r.Name == "orders" }))
}

func TestASeriesOnPartitionIsDividedAmongThePartitions(t *testing.T) {
	t.Parallel()
	p := newPaster(t, "v=1&produce=1MB/s&partitions=12&replication.factor=3&brokers=3&disk=2TB&retention.ms=3d")
	p.useSeries(twoDays("orders", " B/s"))
	assert.Len(t, p.seriesLines(), 1)
	assert.Equal(t, answer.StatusOK, p.Page.Store.Use(view.BriefPanel, p.Page.Store.Partition.Request()).Data.Status)
	p.Page.Store.Set("disk", "1TB")
	assert.Equal(t, answer.StatusFails, p.Page.Store.Use(view.BriefPanel, p.Page.Store.Partition.Request()).Data.Status)
}
