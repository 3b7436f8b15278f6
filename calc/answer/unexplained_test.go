package answer_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
)

// partlyExplained is a cluster with 12 replicas on each disk, whose throughput explains only a share of the used space. Levels are in
// percent of a disk.
type partlyExplained struct {
	brokers, gigabytes, days int
	used, share              float64
}

func drawPartlyExplained(r *rand.Rand) partlyExplained {
	return partlyExplained{3 + 3*r.IntN(2), 2000 << r.IntN(2), 2 + 2*r.IntN(3), float64(52 + r.IntN(21)), 0.3 + 0.1*float64(r.IntN(5))}
}

// rate returns the throughput that writes a level in today's retention time.
func (c partlyExplained) rate(level float64) string {
	return fmt.Sprintf("%.0fB/s", level/100*float64(c.gigabytes*c.brokers)*1e9/3/float64(c.days*86400))
}

// oneForm is the input of today in one form.
type oneForm struct {
	settings string
	files    []inventory.Source
}

func (c partlyExplained) disks() string {
	return fmt.Sprintf("brokers=%d disk=%dGB today=steady-state ", c.brokers, c.gigabytes)
}

func (c partlyExplained) stored() string {
	return fmt.Sprintf("%.0fGB", c.used*float64(c.gigabytes*c.brokers)/100)
}

// measured returns the topic orders with its size and some more settings.
func (c partlyExplained) measured(settings string) oneForm {
	all := fmt.Sprintf("replicas=3 partitions=%d topic.size=%s %s", 4*c.brokers, c.stored(), settings)
	return oneForm{settings: c.disks() + fmt.Sprintf("retention=%dd orders:", c.days) + strings.Join(strings.Fields(all), " orders:")}
}

// sizeLimit returns the limit that lets a disk reach a level.
func (c partlyExplained) sizeLimit(level float64) string {
	return fmt.Sprintf("retention.bytes=%.0fGB", level*float64(c.gigabytes)/1200)
}

// forms returns the ways to enter the cluster with its throughput.
func (c partlyExplained) forms() map[string]oneForm {
	explained, partitions := c.used*c.share, 4*c.brokers
	typed, each := c.rate(explained), explained/float64(partitions)
	used := c.disks() + fmt.Sprintf("replicas=3 retention=%dd disk.used=%g%% ", c.days, c.used)
	table := fmt.Sprintf("topic,partitions,replicas,retention,size,throughput\norders,%d,3,%dd,%s,%s\n", partitions, c.days, c.stored(), typed)
	return map[string]oneForm{
		"plain":      {settings: used + "throughput=" + typed},
		"total":      {settings: used + fmt.Sprintf("partitions=%d cluster.produce=%s", partitions, typed)},
		"size":       c.measured("throughput=" + typed),
		"table":      {c.disks(), []inventory.Source{{Name: "topics.csv", Data: []byte(table)}}},
		"peak":       c.measured("throughput=" + c.rate(explained/1.25) + " topic.peak=" + c.rate(explained*2) + " topic.peak.hours=4h"),
		"bursts":     c.measured("throughput=" + c.rate(explained*0.75) + " burst.for=6h burst.every=1d burst.rate=" + c.rate(each)),
		"series":     c.measured("produce.series=0:" + c.rate(each*0.5) + ",1h:" + c.rate(each*1.5) + ",2h:" + c.rate(each)),
		"size limit": c.measured("throughput=" + typed + " " + c.sizeLimit(200)),
	}
}

// newTopic returns a change that adds a level.
func (c partlyExplained) newTopic(level float64) string {
	return fmt.Sprintf("fraud:throughput=%s fraud:retention=%dd fraud:partitions=%d fraud:replicas=3", c.rate(level), c.days, 4*c.brokers)
}

func (f oneForm) assertReaches(t *testing.T, changes string, level float64) answer.Brief {
	t.Helper()
	b := change(t, f.settings, changes, f.files...)
	after := barOf(t, b, "After")
	assert.InDelta(t, level, 100*float64(after.Peak)/float64(after.Size), 2+level/40, "%s --with %s", f.settings, changes)
	if level > 104 || level < 96 {
		assert.Equal(t, level > 100, b.Status == answer.StatusFails, "%s --with %s: %s", f.settings, changes, b.Headline)
	}
	assert.NotEqual(t, answer.StatusOK, b.Status, "%s --with %s", f.settings, changes)
	return b
}

func (f oneForm) assertNeeds(t *testing.T, changes string, gigabytes float64) {
	t.Helper()
	today := dashboardOf(f.settings, f.files...)
	a := ask(t, today.With(nil, pairs(changes)...), answer.Size{For: sizing.Disk, Baseline: today, AnswerOnly: true})
	assert.InEpsilon(t, gigabytes/0.8, float64(a.Fullest.Size)/1e9, 0.04, "%s --with %s", f.settings, changes)
}

func TestGuardsEveryByteOfTodayStaysInTheAnswer(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(1, 89))
	for range testsize.Pick(1, 3) {
		c := drawPartlyExplained(r)
		forms, cut := c.forms(), fmt.Sprintf("retention=%dd", c.days/2)
		withRest := c.used * (1 - c.share/2)
		for _, name := range slices.Sorted(maps.Keys(forms)) {
			t.Run(name, func(t *testing.T) {
				f := forms[name]
				f.assertReaches(t, c.newTopic(115-c.used), 115)
				f.assertReaches(t, "throughput=2x", 2*c.used)

				fits := change(t, f.settings, cut, f.files...) // the level with the rest leads
				after := barOf(t, fits, "After")
				assert.InDelta(t, withRest, 100*float64(after.Peak)/float64(after.Size), 2.5)
				assert.InDelta(t, withRest, figureIn(t, fits.Headline, levelInPercent), 2.5)

				// On this disk, only the rest decides.
				smaller := fmt.Sprintf("%s disk=%.0fGB", cut, withRest*float64(c.gigabytes)/110)
				full := f.assertReaches(t, smaller, 110)
				assert.InDelta(t, 110, figureIn(t, full.Headline, `(\d+) % if the unexplained data stays`), 4)
				assert.InDelta(t, 55*c.used/withRest, figureIn(t, full.Headline, `(\d+) % if all data follows`), 4)
				f.assertNeeds(t, cut, withRest*float64(c.gigabytes)/100)
			})
		}
	}
}

func TestGuardsDataThatNoThroughputExplainsStays(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(2, 89))
	for range testsize.Pick(1, 3) {
		c := drawPartlyExplained(r)
		for _, settings := range []string{
			c.sizeLimit(c.used * c.share),
			c.sizeLimit(c.used*c.share) + " throughput=" + c.rate(c.used),
			c.sizeLimit(c.used) + " throughput=" + c.rate(c.used*c.share),
			fmt.Sprintf("oldest.record=%.0fh", 24*float64(c.days)/c.share),
		} {
			c.measured(settings).assertReaches(t, c.newTopic(115-c.used), 115)
		}
	}
}

func TestANewSizeLimitDeletesOnlyTheUnexplainedDataOfATopic(t *testing.T) {
	t.Parallel()
	c := partlyExplained{brokers: 3, gigabytes: 2000, days: 4, used: 70, share: 0.5}
	c.forms()["total"].assertReaches(t, "disk=1200GB "+c.sizeLimit(30), (30+35)/0.6)
	c.forms()["size"].assertReaches(t, "disk=1200GB "+c.sizeLimit(30), 30/0.6)
}

func TestAThroughputThatExplainsTheUsageHasOneReading(t *testing.T) {
	t.Parallel()
	c := partlyExplained{brokers: 3, gigabytes: 2000, days: 4, used: 70, share: 1}
	for name, f := range c.forms() {
		b := change(t, f.settings, "retention=2d disk=1TB", f.files...)
		assert.InEpsilon(t, 700e9, float64(barOf(t, b, "After").Peak), 0.04, name)
		assert.NotEqual(t, answer.StatusFails, b.Status, name)
		assert.NotContains(t, sentencesOfBrief(b), "explain", name)
	}
}

func TestGuardsAFixHoldsIfTheUnexplainedDataStays(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=4TB disk.used=70% replicas=3 retention=2d throughput=15MB/s"
	// The throughput explains 32.4 points, so a disk of 3 TB has room for 60 - 37.6 of them.
	solved := solvedFromToday(t, today, "disk=3TB", answer.Size{For: sizing.Retention, AnswerOnly: true}).Brief()
	assert.InDelta(t, 9, figureIn(t, solved.Headline, `1 day (\d+) hours`), 1.5)

	b := change(t, today, "retention=1d disk=2TB")
	require.NotEmpty(t, b.Fixes)
	for _, fix := range b.Fixes {
		fixed := change(t, today, "retention=1d disk=2TB "+strings.Join(fix.Settings, " "))
		after := barOf(t, fixed, "After")
		assert.Contains(t, fixed.Cause, "The figures include the rest", fix.Settings)
		assert.LessOrEqual(t, after.Peak, after.Size/5*4, fix.Settings)
	}
	assert.Contains(t, screenOfChange(t, today, "retention=1d disk=2TB"), "NAME:throughput=RATE")
}

func TestTheSumHasTheTypedThroughputAndTheRest(t *testing.T) {
	t.Parallel()
	screen := firstScreenOf(t, ask(t, dashboardOf("brokers=6 disk=4TB disk.used=70% replicas=3 retention=2d throughput=5MB/s"), answer.Cluster{}))
	assert.InDelta(t, 2.59, figureIn(t, screen, `([\d.]+) TB Stored data: 5 MB/s × 2 d × 3 replicas`), 0.01)
	assert.InDelta(t, 16.8-2.59, figureIn(t, screen, `([\d.]+) TB Unexplained data`), 0.1)
}

func TestAGrowthThatTheRetentionMayEndHasBothReadings(t *testing.T) {
	t.Parallel()
	const enough, reaches = `disks of ([\d.]+) TB are enough`, `reaches at most (\d+) %`
	r := rand.New(rand.NewPCG(3, 89))
	for range testsize.Pick(1, 4) {
		g := drawGrowingDisks(r)
		days := 30 + r.IntN(31)
		g.daily = float64(110+r.IntN(90)) / float64(days)
		today := g.uncounted() + fmt.Sprintf("retention=%dd", days)
		terabytes := func(days int) float64 { return (g.used + g.daily*float64(days)) * float64(g.gigabytes) / 80 / 1000 }

		a := ask(t, dashboardOf(today), answer.Size{})
		assert.Equal(t, answer.StatusFails, a.Brief().Status, today)
		assert.InEpsilon(t, terabytes(365), g.terabytesToBuy(t, a.Brief().Fixes), 0.04, today)
		assert.InEpsilon(t, terabytes(days), figureIn(t, sentencesOfBrief(a.Brief()), enough), 0.04, today)
		assert.Contains(t, firstScreenOf(t, a), "oldest.record=AGE", today)

		larger := change(t, today, fmt.Sprintf("disk=%dGB", 5*g.gigabytes))
		assert.Equal(t, answer.StatusFails, larger.Status, today)
		assert.InDelta(t, (g.used+g.daily*float64(days))/5, figureIn(t, sentencesOfBrief(larger), reaches), 2, today)

		solved := ask(t, dashboardOf(today), answer.Size{For: sizing.Disk}).Brief()
		assert.Equal(t, answer.StatusOK, solved.Status, today)
		assert.InEpsilon(t, terabytes(365), figureIn(t, solved.Headline, `needs ([\d.]+) TB`), 0.04, today)
		assert.InEpsilon(t, terabytes(days), figureIn(t, sentencesOfBrief(solved), enough), 0.04, today)

		for _, settled := range []string{
			today + " " + g.writes(g.daily), today + " today=steady-state", fmt.Sprintf("%s oldest.record=%dd", today, days),
			g.uncounted(), g.uncounted() + "retention=forever", g.uncounted() + "retention=400d", g.uncounted() + "retention=5d",
		} {
			assert.NotContains(t, sentencesOfBrief(ask(t, dashboardOf(settled), answer.Cluster{}).Brief()), "only filling", settled)
		}
	}
}

func TestTheFirstScreenSaysHowToRemoveTheConditionOfASteadyUsage(t *testing.T) {
	t.Parallel()
	for _, today := range []string{"disk.used=60% retention=3d", "a:topic.size=3TB b:topic.size=2TB partitions=6 retention=3d"} {
		today = "brokers=3 disk=4TB replicas=3 " + today
		for _, screenWith := range []func(string) string{
			func(more string) string { return firstScreenOf(t, ask(t, dashboardOf(today+more), answer.Size{})) },
			func(more string) string { return screenOfChange(t, today+more, "throughput=1.1x") },
		} {
			screen := strings.Join(strings.Fields(screenWith("")), " ")
			assert.Contains(t, screen, "if today's usage has stopped growing", today)
			assert.Contains(t, screen, "disk.growth=RATE or today=steady-state", today)
			for _, step := range []string{" disk.growth=0", " disk.growth=100MB/day", " today=steady-state"} {
				assert.NotRegexp(t, `stopped\s+growing|disk\.growth=RATE`, screenWith(step), today+step)
			}
		}
	}
}

func TestTheDetailsDescribeTheClusterOfTheHeadline(t *testing.T) {
	t.Parallel()
	for _, today := range []string{"disk.used=40% retention=7d", "a:topic.size=7.5TB a:retention=7d b:topic.size=2TB b:retention=3d partitions=12"} {
		s := dashboardOf("brokers=6 disk=4TB replicas=3 " + today)
		assert.Equal(t, ask(t, s, answer.Cluster{}).Tables(), ask(t, s, answer.Size{}).Tables(), today)
	}
}
