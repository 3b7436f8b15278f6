package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the laws of a steady cluster whose topics have different retentions, and of which a command has only a dashboard's figures.

// mixedCluster has six disks of 2 TB, three replicas, and a default retention of 7 days.
type mixedCluster []mixedTopic

type mixedTopic struct{ daily, days float64 } // the points of a disk that it receives per day, and its retention

// drawMixedCluster returns one at some level, whose mean retention is clearly below the default.
func drawMixedCluster(r *rand.Rand, level float64) mixedCluster {
	c := mixedCluster{{math.Exp(r.NormFloat64()), 7}}
	for range 2 + r.IntN(6) {
		c = append(c, mixedTopic{math.Exp(1.2 * r.NormFloat64()), oneOfThese(r, 0.25, 1, 1, 2, 3, 7, 14, 30)})
	}
	scale := level / c.written(math.Inf(1))
	for i := range c {
		c[i].daily *= scale
	}
	if level/c.daily() > 6 {
		return drawMixedCluster(r, level)
	}
	return c
}

// written returns the points that are left of the last days.
func (c mixedCluster) written(days float64) (points float64) {
	for _, t := range c {
		points += t.daily * min(days, t.days)
	}
	return points
}

func (c mixedCluster) daily() (points float64) {
	for _, t := range c {
		points += t.daily
	}
	return points
}

func (c mixedCluster) String() string {
	return fmt.Sprintf("brokers=6 disk=2TB replicas=3 disk.used=%.0f%%", c.written(math.Inf(1)))
}

func (c mixedCluster) throughput() string { return fmt.Sprintf("throughput=%.1fGB/day", c.daily()*40) }

func eachMixedCluster(t *testing.T, law func(c mixedCluster, used float64, r *rand.Rand)) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(2, 8)) {
		r := rand.New(rand.NewPCG(seed, 213))
		used := float64(35 + r.IntN(30))
		law(drawMixedCluster(r, used), used, r)
	}
}

func TestMeasurementsWinOverTheDefaultRetention(t *testing.T) {
	eachMixedCluster(t, func(c mixedCluster, used float64, r *rand.Rand) {
		today := fmt.Sprint(c, " ", c.throughput(), oneOfThese(r, "", " retention=7d"))
		line := "size " + today + oneOfThese(r, " today=steady-state", " disk.growth=0.02GB/day")
		assert.Equal(t, answer.StatusOK, assertLevel(t, used, line).Status, line)
		_, screen, warnings := runWords(t, line)
		assert.Regexp(t, `data stays .* on average`, screen, line)
		assert.Empty(t, warnings, line)

		factor := oneOfThese(r, 1.1, 1.5, 2)
		assertLevel(t, used*factor, fmt.Sprintf("compare %s today=steady-state --with throughput=%gx", today, factor))

		// Nothing confirms that the cluster is not young.
		line = "size " + today
		young := assertLevel(t, 7*c.daily(), line)
		assert.Equal(t, highestShare(young) <= 80, young.Status == answer.StatusOK, line)
		assert.Contains(t, wordsOfScreen(t, line), "add today=steady-state", line)
	})
}

func TestALoadOnMixedRetentionsIsAnUpperBound(t *testing.T) {
	eachMixedCluster(t, func(c mixedCluster, used float64, r *rand.Rand) {
		factor, days := oneOfThese(r, 1.5, 2, 3), oneOfThese(r, 0.5, 1, 2)
		today, load := fmt.Sprint("compare ", c, " retention=7d today=steady-state "), fmt.Sprintf(" --with throughput=%gx for=%gh in=0", factor, 24*days)
		truth, line := used+(factor-1)*c.written(days), today+c.throughput()+load
		known := briefOfLine(t, line)
		assert.GreaterOrEqual(t, highestShare(known), truth-2, line)
		assert.LessOrEqual(t, highestShare(known), used+(factor-1)*min(c.daily()*days, used)+3, line)
		assert.NotEqual(t, answer.StatusUnknown, known.Status, "the throughput settles the doubt: %s", line)
		if inferred := briefOfLine(t, today+load); used*factor > 82 {
			assert.NotEqual(t, answer.StatusOK, inferred.Status, today+load)
		} else if used*factor < 77 {
			assert.Equal(t, answer.StatusOK, inferred.Status, today+load)
		}
	})
}

func TestTheMeanRetentionIsNoSetting(t *testing.T) {
	eachMixedCluster(t, func(c mixedCluster, used float64, r *rand.Rand) {
		today := fmt.Sprint(c, " ", c.throughput(), " retention=7d today=steady-state")
		assertLevel(t, used*10/7, "compare "+today+" --with retention=10d")

		days := oneOfThese(r, 2, 4, 6)
		change := fmt.Sprintf("%s --with retention=%dd", today, days)
		cut := briefOfLine(t, "compare "+change)
		assert.LessOrEqual(t, highestShare(cut), used+2, change)
		assert.Contains(t, plainSpaces(cut.Headline), "deletes records", change)
		_, script, _ := runWords(t, "export topic.name=orders "+change)
		for _, found := range regexp.MustCompile(`retention\.ms[= ](\d{4,})`).FindAllStringSubmatch(script, -1) {
			assert.Contains(t, []string{fmt.Sprint(days * 86_400_000), fmt.Sprint(7 * 86_400_000)}, found[1], change)
		}
		assert.Contains(t, script, fmt.Sprintf("change orders retention.ms 604800000 %d ", days*86_400_000), change)
	})
}

func TestTheThroughputOfAConditionFits(t *testing.T) {
	t.Parallel()
	threshold := regexp.MustCompile(`below 80 %.* if today's throughput is at (most|least) ([\d.]+) MB/s`)
	for _, c := range []struct{ used, change, side string }{
		{"55%", "throughput=3x for=1d in=0", "most"},
		{"45%", "throughput=2x for=2d in=0", "most"},
		{"60%", "throughput=5MB/s", "least"},
		{"50%", "throughput=8MB/s for=2d in=0", "least"},
	} {
		today := steadyCluster + "disk.used=" + c.used
		asked := briefOfLine(t, today+" --with "+c.change)
		assert.Equal(t, answer.StatusUnknown, asked.Status, c.change)
		found := threshold.FindStringSubmatch(plainSpaces(asked.Headline))
		require.NotNil(t, found, "%s\n%s", c.change, asked.Headline)
		assert.Equal(t, c.side, found[1], c.change)

		line := fmt.Sprintf("%s throughput=%sMB/s --with %s", today, found[2], c.change)
		settled := briefOfLine(t, line)
		assert.Equal(t, answer.StatusOK, settled.Status, line)
		assert.Greater(t, highestShare(settled), 76.0, "the threshold wastes no room: %s", line)
	}
}
