package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
)

// growingDisks is a cluster with 12 replicas on each disk. Its figures are in percent of a disk.
type growingDisks struct {
	brokers, gigabytes int
	used, daily        float64
}

func drawGrowingDisks(r *rand.Rand) growingDisks {
	return growingDisks{3 + 3*r.IntN(2), 2000 << r.IntN(3), float64(64 + r.IntN(13)), 0.7 + 0.1*float64(r.IntN(8))}
}

func (g growingDisks) String() string {
	return fmt.Sprintf("brokers=%d disk=%dGB replicas=3 partitions=%d disk.used=%.1f%% disk.growth=%.2fGB/day ",
		g.brokers, g.gigabytes, 4*g.brokers, g.used, g.daily*float64(g.gigabytes)/100)
}

// writes returns the throughput that adds some percent to each disk per day.
func (g growingDisks) writes(percent float64) string {
	return fmt.Sprintf("throughput=%.2fGB/day", percent*float64(g.gigabytes*g.brokers)/300)
}

// uncounted is [growingDisks.String] without the partitions, as a dashboard shows it.
func (g growingDisks) uncounted() string {
	return strings.Replace(g.String(), fmt.Sprintf("partitions=%d ", 4*g.brokers), "", 1)
}

func (g growingDisks) daysLeft() float64 { return (100 - g.used) / g.daily }

// sizeLimit returns the limit that lets a disk reach some percent.
func (g growingDisks) sizeLimit(percent float64) string {
	return fmt.Sprintf("retention.bytes=%.0fGB", percent*float64(g.gigabytes)/1200)
}

// terabytesToBuy returns the disk size of the first fix. In an incident, that follows the cut for the next days.
func (g growingDisks) terabytesToBuy(t *testing.T, fixes []answer.Fix) float64 {
	t.Helper()
	if isIncident := g.used >= 90 || g.daysLeft() <= 7; isIncident && strings.HasPrefix(fixes[0].Settings[0], "retention") {
		fixes = fixes[1:]
	}
	return figureIn(t, fixes[0].Settings[0], `disk=([\d.]+)TB`)
}

func figureIn(t *testing.T, text, pattern string) float64 {
	t.Helper()
	said := regexp.MustCompile(pattern).FindStringSubmatch(strings.Join(strings.Fields(text), " "))
	require.NotNil(t, said, "%s in %s", pattern, text)
	figure, _ := strconv.ParseFloat(said[1], 64)
	return figure
}

func assertDays(t *testing.T, want float64, text, pattern string) {
	t.Helper()
	assert.InDelta(t, want, figureIn(t, text, pattern), 1.2+want/20, text)
}

const (
	fullAfterDays      = `full after (\d+) day`
	ofOtherSource      = `(?:Otherwise|At worst), [^.]*` + fullAfterDays
	levelInPercent     = `(?:at|falls to|reaches) (\d+) %`
	ifUsedSpaceFollows = `if (at least \d+ % of the|all) used space has this retention`
)

// assertIfGrowthIsInTopics checks the verdict of an answer that counts on the end of a growth.
func assertIfGrowthIsInTopics(t *testing.T, b answer.Brief, input string) {
	t.Helper()
	assert.Equal(t, "unknown", b.Status, input)
	assert.Contains(t, sentencesOfBrief(b), "if the growth is in these topics", input)
}

func TestARetentionEndsTheGrowthOfDataThatIsKeptForever(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(4, 1))
	for range testsize.Pick(1, 4) {
		g, kept := drawGrowingDisks(r), float64(20+r.IntN(11))
		shorter := fmt.Sprintf("retention=%gd", kept)
		for _, traffic := range []string{"", g.writes(g.daily), g.writes(0.85 * g.daily), g.writes(g.daily) + " horizon=1y"} {
			today := g.String() + "retention=forever " + traffic
			b := change(t, today, shorter)
			assertIfGrowthIsInTopics(t, b, today)
			assert.InDelta(t, kept*g.daily, figureIn(t, b.Headline, levelInPercent), 2.5, today)
			assert.Regexp(t, `used space has this retention`, sentencesOfBrief(b), today)
			assertDays(t, g.daysLeft(), b.Rows[0].Note, `full after (\d+) d`)
			otherwise := (100 - kept*g.daily) / g.daily
			if traffic == "" {
				otherwise = g.daysLeft()
			}
			assertDays(t, otherwise, sentencesOfBrief(b), ofOtherSource)

			assertDays(t, g.daysLeft(), change(t, today, "retention=300d").Headline, fullAfterDays)
			solved := solvedFromToday(t, today, "", answer.Size{For: sizing.Retention, AnswerOnly: true}).Brief()
			assert.InDelta(t, 0.95, figureIn(t, solved.Headline, `allow (\d+) days`)*g.daily/80, 0.06, today)
		}
		smaller := change(t, g.String()+"retention=forever", fmt.Sprintf("%s disk=%dGB", shorter, g.gigabytes*6/10))
		assert.Regexp(t, `(Otherwise|At worst), the fullest broker is full from the start`, sentencesOfBrief(smaller))
		half := change(t, g.String()+"retention=forever "+g.writes(g.daily/2), shorter)
		assertDays(t, (100-kept*g.daily/2)/(g.daily/2), half.Headline, fullAfterDays)
	}
}

// The partitions of disk.used are not known, so no segments of theirs may hold the data back.
func TestAFirstRetentionKeepsTheLevelOfASlowGrowth(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=500GiB replicas=3 disk.used=55% disk.growth=5GB/day retention=forever"
	b := change(t, today, "retention=82d") // 76 % of a disk
	assertIfGrowthIsInTopics(t, b, today)
	assert.InDelta(t, 77, figureIn(t, b.Headline, levelInPercent), 1)
	assert.Contains(t, change(t, today, "retention=90d").Headline, "Above the 80 % limit")
}

func TestOnlyANewSizeLimitCapsTheGrowth(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(4, 2))
	for range testsize.Pick(1, 4) {
		g, capped := drawGrowingDisks(r), float64(45+r.IntN(14))
		steady := g.String() + "retention=7d "
		b := change(t, steady, g.sizeLimit(capped))
		assert.Equal(t, "unknown", b.Status, steady)
		assert.InDelta(t, capped, figureIn(t, b.Headline, levelInPercent), 2.5, steady)
		assertDays(t, (100-capped)/g.daily, sentencesOfBrief(b), ofOtherSource)

		for _, c := range []struct {
			today, change string
			level         float64
		}{
			{steady, g.sizeLimit(150), g.used},
			{steady + g.sizeLimit(g.used), g.sizeLimit(g.used + 5), g.used + 5}, // the logs rise to their higher limit
			{g.String() + "cleanup.policy=compact", g.sizeLimit(capped), g.used},
		} {
			b := change(t, c.today, c.change)
			assert.Equal(t, "fails", b.Status, c)
			assertDays(t, (100-c.level)/g.daily, b.Headline, fullAfterDays)
			for _, fix := range b.Fixes {
				assert.NotContains(t, fmt.Sprint(fix.Settings), "retention.bytes", c)
			}
		}
		solved := solvedFromToday(t, steady, "", answer.Size{For: "retention.bytes", AnswerOnly: true})
		assert.Equal(t, "fails", solved.Brief().Status, "no log explains the growth of %s", steady)
	}
}

func TestAYoungLogLevelsOff(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(4, 3))
	for range testsize.Pick(1, 4) {
		g, days := drawGrowingDisks(r), 7+r.IntN(24)
		age := days * 3 / 5
		for _, top := range []float64{float64(62 + r.IntN(13)), float64(115 + r.IntN(16))} {
			g.daily = top / float64(days)
			g.used = g.daily * float64(age)
			for _, evidence := range []string{g.writes(g.daily), g.writes(0.85 * g.daily), fmt.Sprintf("oldest.record=%dd", age)} {
				today := fmt.Sprintf("%sretention=%dd %s", g, days, evidence)
				a := ask(t, answer.Load(answer.Input{Settings: pairs(today)}), answer.Cluster{})
				b := a.Brief()
				if top > 100 {
					assertDays(t, g.daysLeft(), b.Headline, fullAfterDays)
					disk := g.terabytesToBuy(t, b.Fixes) * 1000
					assert.InEpsilon(t, float64(g.gigabytes)*top/80, disk, 0.1, today)
					continue
				}
				assert.Equal(t, "unknown", b.Status, today)
				assert.NotEqual(t, answer.Fails, a.Status, today)
				assert.Empty(t, b.Fixes, today)
				assert.InDelta(t, top, figureIn(t, b.Headline, levelInPercent), 2.5, today)
				assertDays(t, float64(days-age), b.Headline, `after (\d+) day`)
				assertDays(t, g.daysLeft(), sentencesOfBrief(b), ofOtherSource)
				assertDays(t, g.daysLeft(), sentencesOfBrief(change(t, today, "retention=2d")), ofOtherSource)
			}
		}
	}
}

func TestALogThatIsNotKnownToBeYoungKeepsGrowing(t *testing.T) {
	t.Parallel()
	g := growingDisks{6, 2000, 45, 10.8}
	for _, today := range []string{
		g.writes(g.daily),
		g.writes(g.daily) + " retention=7d today=steady-state",
		g.writes(g.daily) + " retention=7d " + g.sizeLimit(60),
		g.writes(g.daily) + " retention=4d",
		g.writes(1.4*g.daily) + " retention=5d",
	} {
		b := ask(t, answer.Load(answer.Input{Settings: pairs(g.String() + today)}), answer.Cluster{AnswerOnly: true}).Brief()
		assert.Equal(t, "fails", b.Status, today)
		assertDays(t, g.daysLeft(), b.Headline, fullAfterDays)
	}
}

func TestAShortHorizonDeletesNoMoreThanTheDisksRequire(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(4, 4))
	for range testsize.Pick(1, 3) {
		g := drawGrowingDisks(r)
		horizon := fmt.Sprintf("retention=forever horizon=%.0fd ", (92-g.used)/g.daily)
		for _, today := range []string{g.String() + horizon, g.String() + horizon + g.writes(g.daily)} {
			b := change(t, today, "retention=300d")
			assertDays(t, (80-g.used)/g.daily, b.Headline, `80 % limit after (\d+) day`)
			kept := figureIn(t, fmt.Sprint(b.Fixes), `retention.ms=(\d+)d`)
			assert.InDelta(t, 0.95, kept*g.daily/80, 0.05, today)
		}
	}
}

// Half the throughput frees space only as today's records expire, and the growth is faster than that.
func TestAGrowthMeetsTodaysRecords(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=2TB replicas=3 partitions=24 disk.used=90% retention=14d "
	b := change(t, today+"disk.growth=100GB/day", "throughput=0.5x")
	assertDays(t, 10/(5-45./14), b.Headline, fullAfterDays)
	assert.Contains(t, sentencesOfBrief(b), "stays above the 80 % limit")
	assert.NotContains(t, sentencesOfBrief(b), "for about")

	slow := change(t, today+"disk.growth=10GB/day", "throughput=0.5x")
	assertDays(t, 70, sentencesOfBrief(slow), `above the 80 % limit after (\d+) days`)
}
