package card_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

const rowWidth = 1200

// play returns a player for a link, with the changes to try beside it.
func play(t require.TestingT, fragment, changes string) *card.Player {
	ctx := context.Background()
	today := answer.LoadLink(link.Decode(fragment), nil, nil)
	var scoped link.Pairs
	for _, p := range link.Decode(changes) {
		scoped = scoped.With(link.MainTopicName(nil)+":"+p.Key, p.Value)
	}
	tried := today.With(nil, scoped...)
	a, err := answer.Ask(ctx, today, answer.Compare{With: tried})
	require.NoError(t, err)
	both := a.Detail.([2]*core.Answer)
	p := card.NewPlayer(ctx, today, both[0], "")
	p.Compare(card.NewPlayer(ctx, tried, both[1], ""))
	return p
}

func frameAt(p *card.Player, at units.Millis) card.Frame {
	return p.Frame(card.Cue{At: at, Widths: []int{rowWidth}})
}

// geometry is what a row's SVG shows. Positions are pixels from its right edge, which is now.
type geometry struct {
	hasLine      bool
	line, oldest float64
	amber        [2]float64
	ticks        map[units.Millis]float64
	text         string
}

var (
	shape      = regexp.MustCompile(`<path class='([^']+)' d='([^']+)'`)
	coordinate = regexp.MustCompile(`[MHL](-?[\d.]+)`)
	ageLabel   = regexp.MustCompile(`>([^<]+) old<`)
	tag        = regexp.MustCompile(`<[^>]+>`)
	sizeLabel  = regexp.MustCompile(`[\d.]+ [kKMGT]?i?B`)
)

func ascii(text string) string {
	return strings.NewReplacer("\u00a0", " ", "\u202f", "").Replace(text)
}

func measure(t require.TestingT, svg string) geometry {
	g := geometry{amber: [2]float64{rowWidth, 0}, ticks: map[units.Millis]float64{}, text: ascii(tag.ReplaceAllString(strings.ReplaceAll(svg, "</text>", "\n"), ""))}
	labels := ageLabel.FindAllStringSubmatch(ascii(svg), -1)
	for _, path := range shape.FindAllStringSubmatch(svg, -1) {
		var xs []float64
		for _, c := range coordinate.FindAllStringSubmatch(path[2], -1) {
			x, _ := strconv.ParseFloat(c[1], 64)
			xs = append(xs, rowWidth-x)
		}
		switch class := path[1]; {
		case class == "retention-line":
			g.hasLine, g.line = true, xs[0]
		case class == "is-past no-edge":
			g.amber = [2]float64{min(g.amber[0], slices.Min(xs)), max(g.amber[1], slices.Max(xs))}
		case strings.HasSuffix(class, "only-edge"):
			g.oldest = max(g.oldest, slices.Max(xs))
		case class == "axis" && len(labels) > 0:
			age, err := units.ParseMillis(labels[0][1])
			require.NoError(t, err)
			g.ticks[age], labels = xs[0], labels[1:]
		}
	}
	return g
}

// firstSize returns the first size in a text.
func firstSize(t require.TestingT, text string) float64 {
	number, unit, _ := strings.Cut(sizeLabel.FindString(ascii(text)), " ")
	n, _ := strconv.ParseFloat(number, 64)
	one, err := units.ParseBytes("1" + unit)
	require.NoError(t, err, text)
	return n * float64(one)
}

// checkAge checks that a position is at an age on the axis.
func (g *geometry) checkAge(t require.TestingT, position float64, age units.Millis) {
	for tick, at := range g.ticks {
		if tick <= age {
			require.LessOrEqual(t, at, position+3, "%s is drawn younger than the tick at %s", age, tick)
		}
		if tick >= age {
			require.GreaterOrEqual(t, at, position-3, "%s is drawn older than the tick at %s", age, tick)
		}
	}
}

// checkAmber checks that exactly the files beyond the line are amber.
func (g *geometry) checkAmber(t require.TestingT) {
	const corner = 7 // the gap between two files, and the folded corner of one
	if !g.hasLine || g.line >= g.oldest+corner {
		require.Zero(t, g.amber[1])
	} else if g.line < g.oldest-corner {
		require.InDelta(t, g.line, g.amber[0], corner)
		require.InDelta(t, g.oldest, g.amber[1], 1)
	}
}

func TestDrawnGeometry(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		pick := func(values ...string) string { return rapid.SampledFrom(values).Draw(t, "settings") }
		hours := func(name string, most int64) units.Millis {
			return units.Millis(rapid.Int64Range(1, most).Draw(t, name)) * units.Hour
		}
		size := rapid.Int64Range(10, 99).Draw(t, "size") * rapid.SampledFrom([]int64{1e6, 1e7, 1e8, 1e9}).Draw(t, "unit")
		age, retention, tried := hours("age", 400), hours("retention", 240), hours("tried", 240)
		fragment := fmt.Sprintf("horizon=12d&oldest.record=%d&retention.ms=%d&", age, retention) + strings.Join([]string{
			pick(fmt.Sprintf("partition.size=%d", size), fmt.Sprintf("topic.size=%d&partitions=4&replication.factor=3", 12*size)),
			pick("", "segment.bytes=256MiB", "segment.ms=6h"), pick("", "", "produce=20kB/s", "message.timestamp.type=LogAppendTime")}, "&")
		changes := fmt.Sprintf("retention.ms=%d&", tried) + pick("", "segment.ms=1h", "segment.bytes=100MiB")
		t.Log(fragment, changes)
		f := frameAt(play(t, fragment, changes), -1)
		today, try := measure(t, f.Row), measure(t, f.ChangedRow)

		require.InEpsilon(t, size, firstSize(t, f.Total.String()), .01)
		today.checkAge(t, today.oldest, age)
		for limit, g := range map[units.Millis]*geometry{tried: &try, retention: &today} {
			require.True(t, g.hasLine || limit >= age, "the line of %s is missing", limit)
			if g.hasLine {
				today.checkAge(t, g.line, limit)
			}
			if limit < age && len(today.ticks) > 2 { // a folded row has two at most
				require.InDelta(t, today.oldest*float64(limit)/float64(age), g.line, 4)
			}
			g.checkAmber(t)
		}
		if label := regexp.MustCompile(`.* past retention`).FindString(today.text); label != "" {
			require.InDelta(t, float64(size)*float64(age-retention)/float64(age), firstSize(t, label), float64(size)/100)
		}
		require.InDelta(t, today.oldest, try.oldest, 2)
		files := regexp.MustCompile(`^.* segment`)
		require.Equal(t, files.FindString(f.Total.String()), files.FindString(f.ChangedTotal.String()))
		require.Equal(t, "now", f.Clock)
		require.Contains(t, f.Total.String(), " old")
	})
}

func TestALineAtTheRightEdgeIsDrawn(t *testing.T) {
	t.Parallel()
	f := frameAt(play(t, "horizon=12d&oldest.record=55h&retention.ms=1h&partition.size=10MB&produce=20kB/s", "retention.ms=45h"), -1)
	today := measure(t, f.Row)
	assert.True(t, today.hasLine)
	assert.Zero(t, today.line)
	assert.Contains(t, today.text, "9.82 MB past retention")
}

// asked returns the answer for a link's topic, and a player for the same run.
func asked(t require.TestingT, fragment string) (*answer.Answer, *card.Player) {
	state, problems := link.Parse(fragment)
	require.Empty(t, problems)
	s := answer.LoadLink(state.Pairs(), state.Options, nil)
	a, err := answer.Ask(context.Background(), s, answer.Partition{})
	require.NoError(t, err, fragment)
	return a, card.NewPlayer(context.Background(), s, a.Detail.(*core.Answer), state.Options.Get(link.Service))
}

// drawSetup returns the settings for a service, or for a segment size that is no multiple of a binary unit.
func drawSetup(t *rapid.T) string {
	uneven := fmt.Sprintf("segment.bytes=%d", rapid.Int64Range(50e6, 2e9).Draw(t, "segment"))
	return rapid.SampledFrom([]string{uneven, uneven, "service=apsaramq", "service=ibm-event-streams", "service=confluent-cloud", "service=amazon-msk"}).Draw(t, "setup")
}

func TestGeometryOfAnIllustration(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 20, func(t *rapid.T) {
		days := rapid.IntRange(2, 6).Draw(t, "days")
		_, p := asked(t, fmt.Sprintf("retention.ms=1d&oldest.record=%dd&%s", days, drawSetup(t)))
		total := frameAt(p, -1).Total.String()
		require.InEpsilon(t, float64(days)*firstSize(t, p.Track(false).Note), firstSize(t, total), .02)
		require.Contains(t, total, "in 1 segment,")
	})
}

func TestGeometryAtThePeak(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 20, func(t *rapid.T) {
		a, p := asked(t, fmt.Sprintf("retention.ms=1d&horizon=3d&produce=%dkB/s&%s", rapid.IntRange(50, 5000).Draw(t, "rate"), drawSetup(t)))
		peak := a.Detail.(*core.Answer).Timeline.Peak().Allocated
		f := frameAt(p, peak.At)
		require.InEpsilon(t, float64(peak.Bytes), firstSize(t, f.Total.String()), .01)
		whole := peak.Bytes
		if _, account := p.Surroundings(); account != nil {
			whole = max(whole, account.Topics[0].Each)
		}
		if g := measure(t, f.Row); !strings.Contains(g.text, "folded") {
			require.InDelta(t, float64(peak.Bytes)/float64(whole), g.oldest/rowWidth, .03)
		}
	})
}

func TestGeometryOfAFullInstance(t *testing.T) {
	t.Parallel()
	for _, plan := range []string{"cloud-storage", "local-storage"} {
		for disk, fits := range map[string]bool{"500GB": false, "900GB": false, "2TB": true} {
			a, p := asked(t, "service=apsaramq&produce=1MB/s&plan="+plan+"&disk="+disk)
			require.Equal(t, fits, a.Brief().Status == "ok", "%s %s", plan, disk)
			assert.Equal(t, fits, frameAt(p, -1).Row != "", "%s %s", plan, disk)
		}
	}
}

func TestGeometryOfSegmentsAtRisk(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const metadata = "&remote.storage.enable=true&local.retention.ms=2d&rlmm.config.remote.log.metadata.topic.retention.ms="
	for _, fragment := range []string{
		"produce=2MB/s&retention.ms=180d" + metadata + "30d",
		"produce=700kB/s&segment.bytes=100MB&retention.ms=45d" + metadata + "7d",
		"produce=5MB/s&retention.ms=60d&restart.all=58d" + metadata + "14d",
	} {
		_, p := asked(t, fragment)
		check, _ := p.Surroundings()
		at := units.Millis(-1) // the log opens at the worst time
		if check.Chosen {
			at = check.Restart.At
		}
		text := measure(t, frameAt(p, at).Row).text
		assert.Regexp(t, fmt.Sprintf(`\n%d(atrisk|orphaned)`, check.Restart.Segments), strings.ReplaceAll(text, " ", ""), fragment)
		_, remote, _ := strings.Cut(text, "Local disk")
		assert.InEpsilon(t, float64(check.Restart.Stored), firstSize(t, remote), .02, fragment)
	}
}

func TestTruncatedListIsNotDrawn(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	_, p := asked(t, "produce=1MB/s&segment.bytes=1MiB&retention.ms=2d&horizon=7d&log.roll.ms=1h&remote.storage.enable=true&local.retention.ms=1h"+
		"&rlmm.config.remote.log.metadata.topic.retention.ms=1h")
	check, _ := p.Surroundings()
	require.True(t, check.Short)
	assert.Empty(t, frameAt(p, -1).Row)
	assert.Contains(t, p.Track(false).Note, "too many remote segments")
}

func TestTodayAndTry(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ link, try, today, tried, sentence string }{
		{"partition.size=300MB&oldest.record=6d&retention.ms=2d", "segment.ms=1d", "^300 MB in 1 segment, up to 6 d old", "^300 MB in 1 segment; falls to 100 MB in 2 d", "still being written"},
		{"partitions=12&replication.factor=3&topic.size=2.4TB&retention.ms=7d", "retention.ms=3d", "^66.7 GB", `^66.7 GB .* falls to 2[89].\d GB in 1 min 30 s`, "stays for another"},
		{"partition.size=50GB&oldest.record=40d&retention.ms=7d", "retention.ms=1d", "^50.0 GB .* 40 d old", "may be deleted$", "its deletions cannot be predicted"},
		{"oldest.record=6d&retention.ms=1d", "segment.ms=1h", "in 1 segment, up to 6 d old", "in 1 segment;", "still being written"},
		{"oldest.record=20d&retention.ms=1d", "", "20 d old", "may be deleted$", "its deletions cannot be predicted"},
		{"partition.size=30GB&cleanup.policy=compact", "", "^30.0 GB in 28 segments$", "^30.0 GB", "Enter a throughput"},
		{"partition.size=10.5GB&retention.bytes=10GB", "retention.bytes=5GB", "^10.5 GB", "check leaves 5.13 GB", "Enter the age"},
		{"produce=45kB/s&retention.ms=21d&remote.storage.enable=true&local.retention.ms=18h&rlmm.config.remote.log.metadata.topic.retention.ms=10d",
			"rlmm.config.remote.log.metadata.topic.retention.ms=-1", "GB local", "still at risk", "lost its metadata"},
		{"produce=1MiB/s", "retention.ms=1d", "^593 GiB", `^593 GiB .* falls to 8[45].\d GiB`, "stays for another"},
		{"produce=100kB/s&horizon=8d&remote.storage.enable=true&local.retention.ms=2d", "local.retention.ms=2h", `^17.\d GB local`, `^17.\d GB local.* falls to`, "remote segment"},
		{"cleanup.policy=compact", "", "^$", "^$", "^$"},
	} {
		f := frameAt(play(t, c.link, c.try), -1)
		assert.Regexp(t, c.today, ascii(f.Total.String()), c.link)
		assert.Regexp(t, c.tried, ascii(f.ChangedTotal.String()), c.link)
		assert.Regexp(t, c.sentence, ascii(f.Sentence.String()), c.link)
	}
}
