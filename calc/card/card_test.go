package card_test

import (
	"encoding/xml"
	"errors"
	"io"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
)

const (
	orders = "v=1&topic.produce=50MB/s&partitions=24&replication.factor=3&retention.ms=3d"
	tiered = orders + "&remote.storage.enable=true&local.retention.ms=6h"
)

var examples = []struct {
	view              card.View
	fragment          string
	status            chart.Status
	headline, caption string
}{
	{card.Partition, orders, chart.NoStatus, "543 GB", "50MB/s per topic, 24 partitions, replication factor 3, retention.ms=3d"},
	{card.Sizing, orders + "&brokers=6&racks=3&survive=broker&disk=1TB", chart.NoStatus, "16.3 TB", "6 brokers, retention.ms=3d, racks=3, survive=broker"},
	{card.Tiered, tiered, chart.NoStatus, "46.9 GB", "local.retention.ms=6h"},
	{card.Metadata, tiered + "&rlmm.config.remote.log.metadata.topic.retention.ms=1d", chart.Error, "At risk", "metadata retention 1"},
	{card.Service, orders + "&service=ibm-event-streams&storage=12TB&retention.bytes=503GiB", chart.Error, "rejects", "storage=12TB"},
	{card.Cluster, "v=1&view=cluster", chart.Error, "/data/b on broker 4", "4 brokers, 3 log directories of 600GiB"},
}

func draw(view card.View, fragment string) (*card.Card, error) {
	state, _ := link.Parse(fragment)
	return card.New(card.Source{State: state, View: view})
}

func mustDraw(t testing.TB, view card.View, fragment string) *card.Card {
	c, err := draw(view, fragment)
	require.NoError(t, err)
	return c
}

// spaced replaces the no-break spaces between numbers and units.
func spaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// inspect parses an SVG, checks that it is passive and self-contained, and returns its text.
func inspect(t *testing.T, svg string) string {
	var text strings.Builder
	for decoder := xml.NewDecoder(strings.NewReader(svg)); ; {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		switch token := token.(type) {
		case xml.CharData:
			text.Write(token)
		case xml.StartElement:
			assert.Contains(t, strings.Fields("svg title desc style defs pattern clipPath g use rect path line circle text tspan"), token.Name.Local)
			for _, a := range token.Attr {
				assert.False(t, strings.HasPrefix(a.Name.Local, "on"), a.Name.Local)
				assert.NotRegexp(t, `NaN|Inf`, a.Value)
				if a.Name.Local == "height" || a.Name.Local == "width" {
					assert.NotContains(t, a.Value, "-")
				}
			}
		}
	}
	for _, m := range regexp.MustCompile(`(?:url\(|href=')(.)([\w-]+)`).FindAllStringSubmatch(svg, -1) {
		assert.Equal(t, "#", m[1])
		assert.Regexp(t, `id=['"]`+m[2]+`['"]`, svg)
	}
	assert.NotRegexp(t, `var\(|light-dark`, svg)
	return spaced(text.String())
}

func TestEveryView(t *testing.T) {
	t.Parallel()
	for _, e := range examples {
		t.Run(string(e.view), func(t *testing.T) {
			t.Parallel()
			c := mustDraw(t, e.view, e.fragment)
			assert.Equal(t, e.status, c.Status)
			assert.Contains(t, spaced(c.Headline.String()), e.headline)
			assert.Contains(t, c.Inputs, e.caption)
			assert.NotEqual(t, c.Drawing != nil, c.Charts != nil, "it has one drawing")
			svg := c.SVG(chart.Auto)
			assert.Contains(t, inspect(t, svg), e.caption)
			assert.Contains(t, svg, "prefers-color-scheme")
			assert.NotContains(t, c.SVG(chart.Dark), "prefers-color-scheme")
			assert.NotEqual(t, c.SVG(chart.Light), c.SVG(chart.Dark))

			_, fragment, _ := strings.Cut(c.URL("https://example.com/"), "#")
			assert.Equal(t, svg, mustDraw(t, e.view, fragment).SVG(chart.Auto), "the link leads to the same card")
			decoded, err := url.PathUnescape(strings.TrimPrefix(c.DataURL(chart.Auto), "data:image/svg+xml,"))
			require.NoError(t, err)
			assert.Equal(t, strings.ReplaceAll(svg, "\n", ""), decoded)
		})
	}
}

func TestCaptionStatesAssumptions(t *testing.T) {
	t.Parallel()
	c := mustDraw(t, card.Partition, "v=1&compression.type=zstd&unknown=retention.ms")
	for _, want := range []string{"Not simulated: compression.type.", "1MiB/s per partition", "retention.ms=7d"} {
		assert.Contains(t, c.Assumptions, want)
	}
	assert.Contains(t, mustDraw(t, card.Sizing, orders+"&disk=1TB").Assumptions, "3 brokers")
}

func TestClusterOfTheScenario(t *testing.T) {
	t.Parallel()
	c := mustDraw(t, card.Cluster, orders+"&c-source=scenario&brokers=6&disk=8TiB&racks=3&horizon=4d")
	assert.Equal(t, "50MB/s per topic, 24 partitions, replication factor 3, 6 brokers, disk=8TiB, retention.ms=3d, horizon=4d, racks=3.", c.Inputs)
	assert.NotContains(t, mustDraw(t, card.Cluster, orders+"&horizon=1d").Inputs, "50MB/s", "the example ignores the scenario's topic")
}

func TestAxisNoteMatchesTheLowestTick(t *testing.T) {
	t.Parallel()
	fractions := 0
	for hours := 40; hours < 50; hours++ {
		c := mustDraw(t, card.Partition, "segment.bytes=256MiB&horizon=3d&retention.ms="+strconv.Itoa(hours)+"h")
		start := regexp.MustCompile(`starts at ([\d.]+) GiB`).FindStringSubmatch(inspect(t, c.SVG(chart.Light)))
		require.NotNil(t, start)
		assert.Contains(t, c.Charts[len(c.Charts)-1].Labels, ">"+start[1]+"<")
		fractions += strings.Count(start[1], ".")
	}
	assert.Positive(t, fractions)
}

func TestUnusualAnswers(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for fragment, want := range map[string]string{
		"produce=0/s":                    "An empty partition",
		"retention.ms=-1&produce=1MiB/s": "never stops growing",
		"retention.ms=-1":                "each 1",
		"view=cluster&c-size=1GiB":       "is full after 10 minutes",
		"view=service&service=ibm-event-streams&produce=1MB/s&remote.storage.enable=true&local.retention.ms=6d": "rejects",
		"retention.ms=72":           "retention.ms=72 (72 ms)",
		"disk=10GiB&produce=1MiB/s": "full after",
		"disk=10GiB":                "Writes above",
		"view=sizing&for=brokers&disk=1GB&produce=1MB/s":                    "does not fit",
		"view=service&service=ibm-event-streams&retention.bytes=1GiB":       "IBM Event Streams reserves 1.56 GiB for this topic",
		"view=cluster&c-brokers=60&c-topics=a,600,3,1MB/s,even,&horizon=1d": "The data fits",
		"view=tiered&remote.storage.enable=true&disk=1GiB&produce=1MiB/s":   "the disk is full after",
	} {
		assert.Contains(t, inspect(t, mustDraw(t, "", fragment).SVG(chart.Auto)), want, fragment)
	}
}

func TestInvalidInputHasNoCard(t *testing.T) {
	t.Parallel()
	for _, e := range []struct {
		view           card.View
		fragment, want string
	}{
		{"pie", "", "unknown view"},
		{card.Partition, "retention.ms=soon&segment.bytes=big", "segment.bytes"},
		{card.Partition, "retention=3%20dys", "3 dys"},
		{card.Tiered, "", "remote.storage.enable=true"},
		{card.Service, "", "service=NAME"},
		{card.Service, "service=nobody", "nobody"},
		{card.Service, "service=ibm-event-streams&storage=much", "storage"},
		{card.Metadata, "tiered.topics=a,retension.ms:1d", "retention.ms"},
		{card.Cluster, "c-brokers=0", "c-brokers"},
		{card.Cluster, "c-by=luck", "c-by"},
		{card.Cluster, "c-brokers=2", "replica"},
		{card.Sizing, "survive=all", "survive"},
	} {
		_, err := draw(e.view, e.fragment)
		assert.ErrorContains(t, err, e.want, e.fragment)
	}
}

func TestSecretsReachNoOutput(t *testing.T) {
	t.Parallel()
	const secret = "ssl.key.password"
	for _, e := range examples {
		_, err := draw(e.view, e.fragment+"&"+secret+"=hunter2")
		require.Error(t, err)
		assert.NotContains(t, err.Error(), "hunter2")
		for _, option := range []string{"&baseline=" + secret + "%3Dhunter2", "&unknown=hunter2", "&tiered.topics=a," + secret + ":hunter2",
			"&topics=a!1!" + secret + ":hunter2", "&c-topics=a,1,1,1MB/s,even," + secret + "%3Dhunter2", "&c-if=set,1,,a," + secret + "%3Dhunter2"} {
			if c, err := draw(e.view, e.fragment+option); err == nil {
				assert.NotContains(t, c.SVG(chart.Auto)+c.URL(""), "hunter2", "%s %s", e.view, option)
			}
		}
	}
}

func TestHostileNamesStayText(t *testing.T) {
	t.Parallel()
	const name = "\"'$(x)<script>]]>|`{a}*\n=\x00\uffff"
	words := report.Words{{Text: name, Strong: true}}
	c := mustDraw(t, card.Sizing, orders)
	c.Headline, c.Summary, c.Note, c.Inputs = words, words, words, name
	c.Rows, c.Legend = []chart.Row{{Label: name}}, []chart.LegendItem{{Label: name}}
	c.Fragment = link.Encode(link.Pairs{{Key: "topic.name", Value: name}})
	assert.Contains(t, inspect(t, c.SVG(chart.Auto)), "<script>]]>|`")

	p := card.Placement{Site: "https://example.com/", Image: "a (1)\".svg", Lock: []string{name[:12]}}
	assert.Regexp(t, "^\\[!\\[[^][<>`|{}*\n]+\\]\\([^ ()\"]+\\)\\]\\([^ ()\"]+\\)\n\n[^][<>`|{}*\n]+\n$", c.Markdown(p))
	assert.Regexp(t, `^(\s*</?(div|script|noscript|link|partsize-card|a|img)( async| \w+="[^"<>{}\n]*")*( /)?>|<br />[^<>{}*\x60\n]+)+\n$`, c.HTML(p))
}

// Text must stay inside the picture, however much of it there is.
func TestLongTextFits(t *testing.T) {
	t.Parallel()
	c := mustDraw(t, card.Partition, orders)
	long := strings.Repeat("word ", 400)
	c.Headline, c.Summary, c.Inputs, c.Assumptions = report.Words{{Text: long}}, report.Words{{Text: strings.Repeat("W", 900)}}, long, "Assumed: 1 partition."
	svg := c.SVG(chart.Light)
	inspect(t, svg)
	_, wide, _ := strings.Cut(svg, "id='wide'")
	wide, _, _ = strings.Cut(wide, "id='narrow'")
	assert.Contains(t, wide, c.Assumptions)
	for _, m := range regexp.MustCompile(`y='([\d.]+)' class='(headline|summary|caption)`).FindAllStringSubmatch(wide, -1) {
		y, _ := strconv.ParseFloat(m[1], 64)
		assert.Less(t, y, 310.0)
	}
}

func TestStop(t *testing.T) {
	t.Parallel()
	for _, e := range examples {
		state, _ := link.Parse(e.fragment)
		_, err := card.New(card.Source{State: state, View: e.view, Yield: func() bool { return false }})
		assert.ErrorIs(t, err, card.ErrStopped, e.view)
	}
}

// The target is 50 ms per card.
func BenchmarkCard(b *testing.B) {
	for _, e := range examples {
		b.Run(string(e.view), func(b *testing.B) {
			for b.Loop() {
				mustDraw(b, e.view, e.fragment).SVG(chart.Auto)
			}
		})
	}
}

func TestCardCountsOtherTopicsAndLogDirectories(t *testing.T) {
	t.Parallel()
	const scenario = "topic.produce=1MB/s&partitions=1&brokers=3&disk=800GB&retention.ms=1h&more.topics=b,3,3,1MB/s,,&c-source=scenario&c-dirs=4"
	// A replica of b has 7 days of a third of a MB/s, which is more than a quarter of the disk.
	assert.Contains(t, spaced(mustDraw(t, card.Partition, scenario).Alt()), "the fullest log directory is full after 6 d")
	assert.Contains(t, mustDraw(t, card.Sizing, scenario).Alt(), "in 4 log directories of 255")
	assert.Contains(t, mustDraw(t, card.Cluster, scenario).Alt(), "/data/a on broker 1")
}

func TestSizingCardIsRedOnlyIfNothingFits(t *testing.T) {
	t.Parallel()
	const red = "class='excess'"
	for _, goal := range []string{"", "&survive=broker"} {
		svg := mustDraw(t, card.Sizing, orders+"&brokers=6&racks=3"+goal).SVG(chart.Light)
		assert.NotContains(t, svg, red, goal)
		assert.Equal(t, goal != "", strings.Contains(svg, ">Lost<"), "the deciding case is drawn")
	}
	hopeless := mustDraw(t, card.Sizing, orders+"&partitions=3&for=brokers&disk=2TB").SVG(chart.Light)
	assert.Contains(t, hopeless, "does not fit on any number of brokers")
	assert.NotContains(t, hopeless, "Broker 1", "the search's last attempt is not drawn")
	assert.Contains(t, mustDraw(t, card.Sizing, orders+"&brokers=6&for=retention&disk=1MB").SVG(chart.Light), red)
}

func TestCardOfTheDefaultsDoesNotLeadToTheStartPage(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "https://example.com/#v=1", mustDraw(t, card.Partition, "retention.ms=7d").URL("https://example.com/"))
}
