package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sizing"
)

// This file has the laws of a growth that fills the disks before a retention is reached. Every expected value is arithmetic on that growth.

// forGrowingDisks checks a law on some drawn clusters.
func forGrowingDisks(t *testing.T, seed uint64, law func(g growingDisks, r *rand.Rand)) {
	t.Parallel()
	r := rand.New(rand.NewPCG(5, seed))
	for range testsize.Pick(1, 4) {
		law(drawGrowingDisks(r), r)
	}
}

func forecastOf(t *testing.T, settings string) answer.Brief {
	return ask(t, answer.Load(answer.Input{Settings: pairs(settings)}), answer.Cluster{AnswerOnly: true}).Brief()
}

// assertAllows checks that a solved retention uses the disks up to their limit, and no further.
func assertAllows(t *testing.T, g growingDisks, today string) {
	t.Helper()
	b := solvedFromToday(t, today, "", answer.Size{For: sizing.Retention, AnswerOnly: true}).Brief()
	assert.InDelta(t, 0.95, figureIn(t, b.Headline, `allow (\d+) days`)*g.daily/80, 0.06, today)
	assertIfGrowthIsInTopics(t, b, today)
}

func TestARetentionThatTheDisksCannotReachIsAsGoodAsForever(t *testing.T) {
	forGrowingDisks(t, 1, func(g growingDisks, r *rand.Rand) {
		today, kept := g.uncounted()+"retention="+[]string{"365d", "2y", "10y"}[r.IntN(3)], float64(20+r.IntN(11))
		b := change(t, today, fmt.Sprintf("retention=%gd", kept))
		assertIfGrowthIsInTopics(t, b, today)
		assert.Regexp(t, ifUsedSpaceFollows, sentencesOfBrief(b), today)
		assert.InDelta(t, kept*g.daily, figureIn(t, b.Headline, levelInPercent), 2.5, today)
		assertDays(t, g.daysLeft(), sentencesOfBrief(b), ofOtherSource)
		assertAllows(t, g, today)

		for _, freesNothing := range []string{"retention=200d", fmt.Sprintf("retention=200d horizon=%.0fd", g.daysLeft()+5)} {
			b := change(t, today, freesNothing)
			assert.Equal(t, "fails", b.Status, today)
			assertDays(t, g.daysLeft(), b.Headline, fullAfterDays)
		}
		assertDays(t, g.daysLeft(), forecastOf(t, today).Headline, fullAfterDays)

		steady := fmt.Sprintf("brokers=%d disk=%dGB replicas=3 partitions=%d disk.used=%g%% disk.growth=0 retention=60d", g.brokers, g.gigabytes, 4*g.brokers, g.used)
		assert.Equal(t, "ok", change(t, steady, "retention=30d").Status, steady)
	})
}

func TestARetentionThatTheLogsMayHaveReachedEndsNoGrowth(t *testing.T) {
	forGrowingDisks(t, 2, func(g growingDisks, _ *rand.Rand) {
		assert.Equal(t, "fails", change(t, g.uncounted()+"retention=365d oldest.record=365d", "retention=30d").Status, g)

		g.used, g.daily = 40, 5 // a log of 8 days, or a full one beside a growing file
		for _, retention := range []string{"retention=13d", "retention=15d"} {
			assert.Equal(t, "fails", change(t, g.uncounted()+"retention=14d", retention).Status, g)
		}
		overdue := g.String() + "retention=14d oldest.record=40d " + g.writes(g.daily)
		assertDays(t, g.daysLeft(), forecastOf(t, overdue).Headline, fullAfterDays)
	})
}

func TestTheOnlyTopicThatIsKeptForeverHasTheGrowth(t *testing.T) {
	forGrowingDisks(t, 3, func(g growingDisks, r *rand.Rand) {
		endless := func(name string, percent float64) string {
			return fmt.Sprintf("%[1]s:retention=forever %[1]s:topic.size=%.0[2]fGB %[1]s:partitions=%[3]d ", name, percent*float64(g.gigabytes*g.brokers)/100, 4*g.brokers)
		}
		share := float64(34 + r.IntN(11))
		today := g.uncounted() + "retention=7d " + endless("audit", share)
		b := change(t, today, "audit:retention=14d")
		assertIfGrowthIsInTopics(t, b, today)
		assert.InDelta(t, g.used-share+14*g.daily, figureIn(t, b.Headline, levelInPercent), 2.5, today)
		assertDays(t, g.daysLeft(), change(t, today, "audit:retention=200d").Headline, fullAfterDays)

		for _, other := range []string{"", "ledger:retention=200d"} { // nothing shows which of the two grows
			assert.Equal(t, "fails", change(t, today+endless("ledger", 5), "audit:retention=14d "+other).Status, today)
		}
	})
}

func TestAnAgeGivesOnlyTheLeastPace(t *testing.T) {
	forGrowingDisks(t, 4, func(g growingDisks, _ *rand.Rand) {
		for _, age := range []float64{g.used / g.daily, 5 * g.used / g.daily} {
			today := fmt.Sprintf("%sretention=forever oldest.record=%.0fd", g.uncounted(), age)
			b := change(t, today, "retention=30d")
			assertIfGrowthIsInTopics(t, b, today)
			assert.InDelta(t, 30*g.daily, figureIn(t, b.Headline, levelInPercent), 2.5, today)
			b = forecastOf(t, today)
			assertDays(t, g.daysLeft(), b.Headline, fullAfterDays)
			assert.NotContains(t, sentencesOfBrief(b), "record implies", today)
		}
	})
}

func TestAnAgeThatContradictsTheGrowthIsNamed(t *testing.T) {
	t.Parallel()
	for _, retention := range []string{"90d", "forever"} {
		b := forecastOf(t, "brokers=9 disk=3TB disk.used=71% disk.growth=25GB/day oldest.record=30d retention="+retention)
		assertDays(t, 29/(71./30), b.Headline, fullAfterDays)
		assert.Regexp(t, `implies a growth of 71(\.0)? GB per day, and not the observed 25 GB`, sentencesOfBrief(b))
	}
}

func TestASolvedSizeLimitEndsTheGrowth(t *testing.T) {
	forGrowingDisks(t, 5, func(g growingDisks, _ *rand.Rand) {
		a := solvedFromToday(t, g.String()+"retention=forever", "", answer.Size{For: "retention.bytes", AnswerOnly: true})
		if limit := a.Detail.(*sizing.Result).RetentionBytes; assert.NotNil(t, limit, g) {
			assert.InDelta(t, 0.95, float64(*limit)/(float64(g.gigabytes)*1e9*0.8/12), 0.05, g)
		}
	})
}

func TestOnlyAFastGrowthAsksForThePartitions(t *testing.T) {
	forGrowingDisks(t, 6, func(g growingDisks, _ *rand.Rand) {
		asks := func() bool {
			return strings.Contains(fmt.Sprint(change(t, g.uncounted()+"retention=forever", "retention=10d").Gaps), "partitions=")
		}
		assert.False(t, asks(), g)
		g.daily = 7 // a segment stays active for a week, which is half of a disk
		assert.True(t, asks(), g)
	})
}

func TestTheDateOfAnotherSourceIncludesANewTopic(t *testing.T) {
	forGrowingDisks(t, 7, func(g growingDisks, _ *rand.Rand) {
		added := fmt.Sprintf("retention=14d new:%s new:partitions=%d new:retention=7d", g.writes(5), 4*g.brokers)
		b := change(t, g.uncounted()+"retention=forever", added)
		assertDays(t, (100-g.used)/(g.daily+5), sentencesOfBrief(b), ofOtherSource)
	})
}

func TestThePaceOfAThroughputIncludesItsDailyPeak(t *testing.T) {
	forGrowingDisks(t, 8, func(g growingDisks, _ *rand.Rand) {
		kilobytes := g.daily * float64(g.gigabytes*g.brokers) / 300 / 0.0864     // per second, of the growth
		for _, c := range []struct{ base, peak float64 }{{0.8, 2}, {0.2, 3.8}} { // the averages are the growth, and four fifths of it
			assertAllows(t, g, fmt.Sprintf("%sretention=forever throughput=%.1fkB/s peak=%.1fkB/s peak.hours=4", g, c.base*kilobytes, c.peak*kilobytes))
		}
	})
}

func TestTooManySegmentsOfTheUsedSpaceAreRefusedUnderItsKey(t *testing.T) {
	t.Parallel()
	today := answer.Load(answer.Input{Settings: pairs("brokers=6 disk=10PB replicas=3 partitions=12 throughput=50MB/s retention=7d disk.used=60% skew=zipf:1.2")})
	_, err := answer.Ask(t.Context(), today, answer.Compare{With: today.With(nil, pairs("throughput=+30%")...)})
	assert.ErrorContains(t, err, "disk.used=60%: is about")
	assert.NotContains(t, fmt.Sprint(err), "topic.size")
}
