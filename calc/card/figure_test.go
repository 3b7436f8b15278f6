package card_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
)

func vary(t *testing.T, view card.View, fragment, key string, values ...string) []*card.Card {
	var variants []card.Variant
	for _, value := range values {
		state, _ := link.Parse(fragment + "&" + key + "=" + value)
		variants = append(variants, card.Variant{Value: value, Source: card.Source{State: state, View: view}})
	}
	f, err := card.NewFigure(key, variants)
	require.NoError(t, err)
	return f.Cards
}

func TestLogsOfAFigureShareOneScale(t *testing.T) {
	t.Parallel()
	for _, view := range []card.View{card.Log, card.Partition} {
		var lengths []float64
		for _, c := range vary(t, view, "retention.ms=3d&at=2d", "produce", "100kB/s", "400kB/s") {
			svg, _ := c.Drawing(rowWidth, 200)
			lengths = append(lengths, measure(t, svg).oldest)
		}
		assert.InEpsilon(t, 4, lengths[1]/lengths[0], .02, view)
	}
}

func TestDisksOfAFigureShareOneScale(t *testing.T) {
	t.Parallel()
	cards := vary(t, card.Cluster, "c-source=scenario&topic.produce=1MB/s&partitions=3&brokers=3&retention.ms=1d", "disk", "25GB", "100GB")
	viewport := regexp.MustCompile(`<svg x='24'[^>]+><svg[^>]+>`)
	small, large := cards[0].SVG(chart.Light), cards[1].SVG(chart.Light)
	assert.Regexp(t, `class='disk-rim'[^>]* height='25.00%'`, small)
	assert.Regexp(t, `class='disk-rim'[^>]* height='100.00%'`, large)
	require.Regexp(t, viewport, small)
	assert.Equal(t, viewport.FindString(small), viewport.FindString(large))

	assert.Equal(t, 3, strings.Count(small, "class='status-error'"), "every shape shows a failing verdict")
	assert.Regexp(t, `^The topics do not fit: .* 120 %`, spaced(cards[0].Headline.String()))
	assert.Regexp(t, `^The topics fit: .* 30 %`, spaced(cards[1].Headline.String()))
}

func TestSentenceAndCaptionDescribeTheDrawing(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		view                  card.View
		fragment, says, never string
	}{
		{card.Log, "retention.ms=1d", "An illustration at", "1MiB/s"},
		{card.Log, "service=apsaramq&produce=2KiB/s", "the defaults of ApsaraMQ", "Kafka 4"},
		{card.Log, "service=apsaramq&produce=500B/s", "up to 28 days 20 hours", "28 days 9"},
		{card.Log, "service=apsaramq&produce=20KiB/s&disk=10GB", "The whole instance", "waits for"},
		{card.Log, "produce=1MB/s&disk=10GB&at=1h", "is full", "A partition peaks"},
		{card.Log, "topic.produce=1MB/s", "Assumed: 1 partition", "illustration"},
		{card.Partition, "produce=300kB/s&retention.ms=2d", "keeps records for up to 2 days 1 hour", "Fix"},
		{card.Sizing, "service=ibm-event-streams&topic.produce=1MB/s&partitions=6&retention.bytes=20GB", "Used at the peak", "Broker 1"},
		{card.Service, "service=amazon-msk&topic.produce=1MB/s&partitions=6&brokers=3&disk=1TB", "Broker 3", "one partition"},
	} {
		text := inspect(t, mustDraw(t, c.view, c.fragment).SVG(chart.Light))
		assert.Contains(t, text, c.says, c.fragment)
		assert.NotContains(t, text, c.never, c.fragment)
	}
}
