package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

// The figures of a sentence must know every setting that the simulation knows.

// drawPlaced returns the settings of six partitions on some disks, without a throughput and a retention.
func drawPlaced(random *rand.Rand) []core.Pair {
	settings := pairs(fmt.Sprintf("partitions=6 brokers=%d replication.factor=%d overhead=%d%% log.dirs=%d",
		anyOf(random, 3, 4, 6), anyOf(random, 1, 2, 3), anyOf(random, 0, 25, 100), anyOf(random, 1, 1, 2)))
	return append(settings, core.Pair{Key: "skew", Value: anyOf(random, "even", "zipf 1", "weights 95 1 1 1 1 1")})
}

func simulateWith(t *testing.T, settings []core.Pair, more string) *answer.Answer {
	return ask(t, answer.Load(answer.Input{Settings: append(pairs(more), settings...)}), answer.Partition{})
}

// timeAfter returns the time that follows some words in a text, or 0.
func timeAfter(t *testing.T, words, text string) float64 {
	found := regexp.MustCompile(words + ` (?:about )?((?:\d+ (?:day|hour|minute)s? ?)+)`).FindStringSubmatch(plainSpaces(text))
	if found == nil {
		return 0
	}
	ms, err := units.ParseMillis(strings.NewReplacer("days", "d", "day", "d", "hours", "h", "hour", "h", "minutes", "min", "minute", "min", " ", "").Replace(found[1]))
	require.NoError(t, err, text)
	return float64(ms)
}

func fullAt(t *testing.T, a *answer.Answer) float64 {
	at := a.Detail.(*core.Answer).Disk.Full.At
	require.NotEqual(t, units.Never, at)
	return float64(at)
}

func TestAFigureAtOneMBPerSecondIsThatOfThisThroughput(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(10, 60)) {
		random := rand.New(rand.NewPCG(seed, 7))
		settings, more := drawPlaced(random), "retention.ms=-1 disk=500GB "+anyOf(random, "", "segment.bytes=64MiB", "topic.size=100GB", "produce.daily=50,300")
		headline := simulateWith(t, settings, more).Brief().Headline
		want := fullAt(t, simulateWith(t, settings, more+" topic.produce=1MB/s horizon=200d"))
		assert.InDelta(t, want, timeAfter(t, " in", headline), want/100+float64(5*units.Hour), "%v %s: %s", settings, more, headline)
	}
}

func TestADateBeyondTheHorizonIsThatOfALongerOne(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	dated, draws := 0, testsize.Pick(14, 80)
	for seed := range uint64(draws) {
		random := rand.New(rand.NewPCG(seed, 10))
		settings := drawPlaced(random)
		more := "topic.produce=1MB/s disk=12TB " + anyOf(random, "retention.ms=-1 ", "retention.ms=20y ", "retention.ms=20y retention.bytes=40TB ") +
			anyOf(random, "", "produce.growth=3%", "topic.size=900GB", "produce.start=4d", "produce.weekly=700,0,0,0,0,0,0")
		text := written(t, simulateWith(t, settings, more+" horizon=8d"), answer.Text)
		assert.Contains(t, text, "The disk fills up after the simulated time", "%v %s", settings, more)
		if date := timeAfter(t, "is full after", text); date > 0 {
			dated++
			assert.InEpsilon(t, fullAt(t, simulateWith(t, settings, more+" horizon=1000d")), date, 0.1, "%v %s", settings, more)
		}
	}
	assert.Greater(t, dated, draws/2)
}

func TestASizeLimitThatFitsHasNoDate(t *testing.T) {
	t.Parallel()
	settings := []core.Pair{{Key: "skew", Value: "weights 2 1 1"}}
	const topic = "topic.produce=1MB/s retention.ms=20y partitions=3 replication.factor=3 brokers=3 disk=100TB horizon=30d "
	assert.InEpsilon(t, float64(1153*units.Day), timeAfter(t, "is full after", written(t, simulateWith(t, settings, topic), answer.Text)), 0.005)
	assert.NotContains(t, written(t, simulateWith(t, settings, topic+"retention.bytes=30TB"), answer.Text), "fills up")
}

func TestTheHeadlineAndTheBarHaveOneFigureForSizeLimits(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"retention.bytes=100GB overhead=50%":                   "910 GB",
		"retention.bytes=10MB segment.bytes=1MiB overhead=50%": "101 MB",
	} {
		a := ask(t, load(settings+" partitions=6 replication.factor=3 brokers=3"), answer.Partition{})
		assert.Contains(t, a.Brief().Headline, "A broker can reach "+want)
		assert.Contains(t, written(t, a, answer.Text), "Fullest broker "+want)
	}
}

func TestOnlyAConstantGrowthHasAFigurePerDay(t *testing.T) {
	t.Parallel()
	const late = `{"at":"300d","create":{"name":"u","partitions":3,"replication.factor":3,"produce":"500kB/s","settings":{"retention.ms":"-1"}}}`
	headline := ask(t, load("horizon=310d disk=10TB", describedWith("", late)), answer.Cluster{}).Brief().Headline
	assert.Contains(t, headline, "topic u grows without limit")
	assert.NotContains(t, headline, "per day")

	constant := load("topic.produce=500kB/s retention.ms=-1 partitions=3 replication.factor=3 brokers=3 disk=10TB horizon=10d")
	assert.Contains(t, ask(t, constant, answer.Cluster{}).Brief().Headline, "by 130 GB per day")
}
