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

var stayAtMost = regexp.MustCompile(`Records stay +(\S.*?) +at most`)

// printedBound returns the age that the first screen of a topic calls its maximum, or 0.
func printedBound(t *testing.T, settings string) (bound units.Millis) {
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, ask(t, load(settings), answer.Partition{})))
	match := stayAtMost.FindStringSubmatch(screen.String())
	if match == nil {
		return 0
	}
	for words := strings.Fields(match[1]); len(words) > 0; words = words[2:] {
		part, err := units.ParseMillis(words[0] + words[1])
		require.NoError(t, err, match[0])
		bound += part
	}
	return bound
}

func TestNoTimingOfTheRetentionCheckExceedsAtMost(t *testing.T) {
	testsize.Slow(t)
	assert.Equal(t, 75*units.Minute, printedBound(t, "retention=1h segment.ms=10min throughput=1MB/s"))

	random := rand.New(rand.NewPCG(95, 2))
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	draws, bounds := testsize.Pick(60, 600), 0
	for range draws {
		interval := units.Millis(1+random.IntN(20)) * units.Minute
		settings := fmt.Sprintf("retention.ms=%dmin throughput=%s log.retention.check.interval.ms=%d horizon=3d %s %s %s",
			1+random.IntN(300), pick("1B/s", "40B/s", "10kB/s", "1MB/s", "7MB/s"), interval,
			pick("", "segment.ms=10min", "segment.ms=47min", "segment.bytes=100MB", "segment.ms=1h segment.jitter.ms=20min"),
			pick("", "", "retention.bytes=500MB", "retention.bytes=3GB"),
			pick("", "", "", "peak=3x peak.hours=2", "burst.rate=2MB/s burst.every=62min burst.for=1min", "partitions=4 skew=zipf"))
		bound := printedBound(t, settings)
		if bound == 0 {
			continue
		}
		bounds++
		for range 8 {
			timed := fmt.Sprintf("%s log.initial.task.delay.ms=%d", settings, random.Int64N(int64(interval)))
			simulated := ask(t, load(timed), answer.Partition{}).Detail.(*core.Answer)
			assert.LessOrEqual(t, simulated.Timeline.Ages().Readable.High, bound, timed)
		}
	}
	assert.Greater(t, bounds, draws/6, "the other topics have their age in the headline, or no bound")
}
