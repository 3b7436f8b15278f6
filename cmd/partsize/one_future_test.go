package main

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

// This file has the laws of [TestCommonSense] for a cluster whose true future is a straight line from today's level.

// futureLaws each draw their own cluster.
var futureLaws = map[string]func(*testing.T, *rand.Rand){
	"dates": checkDatesOfLine, "fixes": checkFixesOfLine, "around a load": checkDatesAroundLoad, "sale": checkWordsOfSale,
	"retention in a sale": checkRetentionInSale, "long topic": checkLongTopic, "autoscaling": checkMaximumOfLine, "list": checkGrowthOfList,
}

// straightLine is such a cluster. Its sizes are in GB.
type straightLine struct {
	brokers           int
	disk, used, daily float64
}

func between(r *rand.Rand, least, most int) int { return least + r.IntN(most-least+1) }

// drawLine draws today's level in percent, and the days until the disk is full.
func drawLine(r *rand.Rand, level, days [2]int) straightLine {
	l := straightLine{brokers: between(r, 3, 9), disk: oneOfThese(r, 1000.0, 2000, 4000, 6000)}
	l.used = l.disk * float64(between(r, level[0], level[1])) / 100
	fullAfter := float64(days[0]) * math.Pow(float64(days[1])/float64(days[0]), r.Float64())
	l.daily = math.Round(10*(l.disk-l.used)/fullAfter) / 10
	return l
}

func (l straightLine) String() string {
	return fmt.Sprintf("brokers=%d disk=%gGB disk.used=%gGB disk.growth=%gGB/day", l.brokers, l.disk, l.used, l.daily)
}

// reaches returns the days until a percentage.
func (l straightLine) reaches(percent float64) float64 {
	return max(l.disk*percent/100-l.used, 0) / l.daily
}

// on returns the percentage on a day.
func (l straightLine) on(day int) float64 { return 100 * (l.used + l.daily*float64(day)) / l.disk }

func daysOf(at units.Millis) float64 { return float64(at) / float64(units.Day) }

const anHour = 1.0 / 24

// numbersIn returns the groups of a pattern, which must match.
func numbersIn(t *testing.T, pattern, text string) (numbers []float64) {
	t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(singleSpaced(text))
	require.NotNil(t, found, "%s is not in: %s", pattern, text)
	for _, group := range found[1:] {
		n, err := strconv.ParseFloat(group, 64)
		require.NoError(t, err)
		numbers = append(numbers, n)
	}
	return numbers
}

// daysAfter returns the time that follows a pattern, such as 1 d 12 h.
func daysAfter(t *testing.T, pattern, text string) float64 {
	t.Helper()
	found := regexp.MustCompile(pattern + `((?:` + partOfTime + ` ?)+)`).FindStringSubmatch(singleSpaced(text))
	require.NotNil(t, found, "%s is not in: %s", pattern, text)
	return daysUntilEnd("full after " + found[1])
}

func outputOf(t *testing.T, format string, args ...any) string {
	t.Helper()
	_, out, _ := runWords(t, fmt.Sprintf(format, args...))
	return out
}

func checkDatesOfLine(t *testing.T, r *rand.Rand) {
	l := drawLine(r, [2]int{40, 72}, [2]int{12, 330})
	t.Log(l)
	above, full := l.reaches(80), l.reaches(100)
	var result struct {
		Brief answer.Brief
		Dirs  []struct {
			Crosses []struct {
				Percent float64
				At      units.Millis `json:"t_ms"`
			}
		}
	}
	require.NoError(t, json.Unmarshal([]byte(outputOf(t, "cluster %s --json", l)), &result))
	assert.InDelta(t, above, daysOf(result.Brief.AboveLimit.At), anHour)
	assert.InDelta(t, full, daysOf(result.Brief.Full.At), anHour)
	assert.InDelta(t, full, daysUntilEnd(result.Brief.Headline), 1, "the headline")
	require.Len(t, result.Dirs, l.brokers)
	for _, dir := range result.Dirs {
		require.Len(t, dir.Crosses, 4)
		for _, c := range dir.Crosses {
			assert.InDelta(t, l.reaches(c.Percent), daysOf(c.At), anHour, "crosses at %g %%", c.Percent)
		}
		assert.Equal(t, result.Brief.Full.At, dir.Crosses[3].At)
	}

	_, details, _ := runIn(t, strings.Fields(fmt.Sprintf("%s %s --details", oneOfThese(r, "size", "cluster"), l))...)
	cells := regexp.MustCompile(`  +`).Split(regexp.MustCompile(`(?m)^1 /data .*`).FindString(details), -1)
	require.Greater(t, len(cells), 4, details)
	for i, percent := range []float64{75, 85, 90, 100} {
		assert.InDelta(t, l.reaches(percent), daysAfter(t, "", cells[len(cells)-4+i]), 1.05, "the details at %g %%", percent)
	}

	_, table, _ := runIn(t, strings.Fields(fmt.Sprintf("cluster %s --format csv", l))...)
	rows, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	require.NoError(t, err)
	i := slices.IndexFunc(rows, func(row []string) bool {
		high, _ := strconv.ParseFloat(row[len(row)-1], 64) // 0 for the heading
		return high >= l.disk*1e9
	})
	require.Positive(t, i)
	times := numbersIn(t, `(\d+) (\d+)`, rows[i][0]+" "+rows[i][1])
	assert.InDelta(t, full, daysOf(units.Millis(times[0]+times[1])/2), 0.25+anHour, "the CSV")

	chart := outputOf(t, "render size %s", l)
	assert.InDelta(t, above, daysAfter(t, "Above 80 % after ", chart), 1, "the chart")
	assert.InDelta(t, full, daysAfter(t, "Full after ", chart), 1, "the chart")

	same := briefOfLine(t, fmt.Sprintf("compare %s retention=7d replicas=3 --with throughput=1.0001x", l))
	assert.InDelta(t, full, daysOf(same.Full.At), full/1000+anHour, "a change that does not matter")
	assertDeadline(t, above, 1, outputOf(t, "compare %s --with disk=%gGB --format md", l, 10*l.disk))
}

// assertDeadline allows for the last digit of a deadline in months.
func assertDeadline(t *testing.T, days, tolerance float64, report string) {
	t.Helper()
	const start = `Deadline:? (?:by [\d-]+, in )?`
	if regexp.MustCompile(start + `\d+ months`).MatchString(report) {
		assert.InDelta(t, days, 30.4*numbersIn(t, start+`(\d+) months`, report)[0], 30+tolerance, report)
	} else {
		assert.InDelta(t, days, daysAfter(t, start, report), tolerance, report)
	}
}

// fixFor returns the value of the fix that has only one key, or "".
func fixFor(b answer.Brief, key string) string {
	for _, fix := range b.Fixes {
		if len(fix.Settings) == 1 && strings.HasPrefix(fix.Settings[0], key+"=") {
			return strings.TrimPrefix(fix.Settings[0], key+"=")
		}
	}
	return ""
}

func assertPasses(t *testing.T, format string, args ...any) {
	t.Helper()
	line := fmt.Sprintf(format, args...) + " --strict"
	exit, out, _ := runWords(t, line)
	assert.Zero(t, exit, "%s\n%s", line, out)
}

func checkFixesOfLine(t *testing.T, r *rand.Rand) {
	l := drawLine(r, [2]int{40, 72}, [2]int{40, 330})
	size := briefOfLine(t, fmt.Sprintf("size %s", l))
	require.NotEmpty(t, fixFor(size, "disk"), l)
	for _, key := range []string{"disk", "brokers"} {
		if value := fixFor(size, key); value != "" {
			assertPasses(t, "compare %s --with %s=%s", l, key, value)
			solved := briefOfLine(t, fmt.Sprintf("size %s --for %s", l, key))
			assert.Contains(t, regexp.MustCompile(`[\d.]*\d`).FindAllString(solved.Headline, -1), strings.TrimRight(value, "TGB"), l)
		}
	}
}

// A load changes no date before it starts, or after its records have expired, and none of its own dates is before its start.
func checkDatesAroundLoad(t *testing.T, r *rand.Rand) {
	topics := fmt.Sprintf("retention=%dd replicas=3", oneOfThese(r, 2, 3, 5, 7))
	sale := func(l straightLine, factor float64, starts int) (answer.Brief, string) {
		line := fmt.Sprintf("compare %s %s --with throughput=%gx for=%dd in=%dd", l, topics, factor, between(r, 1, 4), starts)
		return briefOfLine(t, line), line
	}
	l := drawLine(r, [2]int{55, 68}, [2]int{60, 280})
	b, line := sale(l, 3, int(l.reaches(100))+between(r, 1, 40))
	assert.InDelta(t, l.reaches(80), daysOf(b.AboveLimit.At), anHour, line)
	assert.InDelta(t, l.reaches(100), daysOf(b.Full.At), anHour, line)
	said := singleSpaced(strings.Join(b.Findings, " "))
	assert.Contains(t, said, "The growth fills the disk before the load starts", line)
	assert.NotRegexp(t, `load (needs|peaks)`, said, line)

	l = drawLine(r, [2]int{35, 45}, [2]int{120, 330})
	b, line = sale(l, 1.3, oneOfThese(r, 0, 10))
	assert.InDelta(t, l.reaches(100), daysOf(b.Full.At), anHour, line)

	starts := between(r, 100, 330)
	b, line = sale(drawLine(r, [2]int{60, 70}, [2]int{3000, 6000}), 30, starts)
	assert.GreaterOrEqual(t, daysOf(b.AboveLimit.At), float64(starts), line)
	assert.InDelta(t, float64(starts)+0.25, daysOf(b.Full.At), 0.25, line)
	assert.NotContains(t, strings.Join(b.Findings, " "), "before the load", line)
}

func checkWordsOfSale(t *testing.T, r *rand.Rand) {
	l := drawLine(r, [2]int{30, 55}, [2]int{900, 2000})
	kept, lasts, factor, starts := oneOfThese(r, 2, 3, 5, 7), between(r, 1, 4), between(r, 2, 4), oneOfThese(r, 30, 120, 300)
	line := fmt.Sprintf("compare %s retention=%dd replicas=3 --with throughput=%dx for=%dd in=%dd", l, kept, factor, lasts, starts)
	b := briefOfLine(t, line)
	said := singleSpaced(b.Headline + " " + strings.Join(b.Findings, " "))
	peak := l.on(starts+lasts) * (1 + float64((factor-1)*min(lasts, kept))/float64(kept))
	levels := map[string]float64{}
	for _, stage := range b.Stages {
		levels[stage.ID] = 100 * float64(stage.Used) / float64(stage.Size)
	}
	assert.InDelta(t, peak, levels["peak"], 1+peak/20, line)
	assert.InDelta(t, l.on(starts+lasts+kept), levels["after"], 2, line)
	if levels["peak"] < 100 {
		assert.NotContains(t, said, "is full on", line)
	} else if day := int(daysOf(b.Full.At)) - starts; day < lasts {
		fillsAfter := (100/l.on(starts) - 1) * float64(kept) / float64(factor-1)
		assert.InDelta(t, fillsAfter, daysOf(b.Full.At)-float64(starts), 0.6, line)
		assert.Contains(t, said, fmt.Sprintf("is full on day %d of the load", day+1), line)
	}
}

// The growth may be records or other data. With another retention, the load meets the higher of both.
func checkRetentionInSale(t *testing.T, r *rand.Rand) {
	l := drawLine(r, [2]int{35, 50}, [2]int{900, 1200})
	for _, kept := range []int{between(r, 1, 2), between(r, 3, 6), between(r, 8, 14)} {
		line := fmt.Sprintf("compare %s retention=7d replicas=3 --with throughput=3x for=4d in=300d retention=%dd", l, kept)
		b := briefOfLine(t, line)
		factor, today := float64(kept+2*min(kept, 4))/7, l.on(0)
		peak := today*factor + (l.on(304)-today)*max(factor, 1)
		i := slices.IndexFunc(b.Bars, func(bar answer.Bar) bool { return !bar.Aside })
		assert.InDelta(t, peak, float64(b.Bars[i].Peak)/l.disk/1e7, 1+peak/40, line)
	}
}

// A small topic that keeps a year delays neither a deadline, nor the end of a cut.
func checkLongTopic(t *testing.T, r *rand.Rand) {
	percent, yearly, lasts := between(r, 58, 66), between(r, 30, 45), between(r, 2, 5)
	report := outputOf(t, "compare a:throughput=10MB/s a:retention=7d b:throughput=100KB/s b:retention=365d replicas=3 brokers=6 disk=12TB "+
		"disk.used=%d%% growth=%d%%/year horizon=2y --with brokers=12 --format md", percent, yearly)
	const lagOfLongTopic = 15
	assertDeadline(t, 365*math.Log(80/float64(percent))/math.Log(1+float64(yearly)/100)+lagOfLongTopic, 2*lagOfLongTopic, report)

	report = outputOf(t, "compare clicks:throughput=%dMB/s clicks:retention=3d audit:throughput=100KB/s audit:retention=365d replicas=3 brokers=6 disk=8TB "+
		"--with throughput=3x for=%dd clicks:retention=1d --format md", between(r, 14, 20), lasts)
	assert.InDelta(t, lasts+2, daysAfter(t, `(?i)(?:restore|return)[^.|]{0,60}?`, report), 2, report)
}

func checkMaximumOfLine(t *testing.T, r *rand.Rand) {
	l := drawLine(r, [2]int{40, 55}, [2]int{80, 200})
	l.brokers = 3 * between(r, 1, 3)
	today := fmt.Sprintf("--service msk %s disk.max=%gGB", l, 1.5*l.disk)
	b := briefOfLine(t, "size "+today)
	assert.InDelta(t, l.reaches(1.5*80), daysOf(b.AboveLimit.At), 1, today)
	assert.InDelta(t, l.reaches(1.5*100), daysOf(b.Full.At), 1, today)
	if most := fixFor(b, "disk.max"); most != "" {
		assertPasses(t, "compare %s --with disk.max=%s", today, most)
	}
}

// Beside a list, the growth is that of the fullest disk, and the others grow in proportion. So an empty disk has none.
func checkGrowthOfList(t *testing.T, r *rand.Rand) {
	const disk, year = 2000, 365
	levels := []int{between(r, 40, 50), between(r, 20, 40), between(r, 20, 40), between(r, 0, 20), 0, 0}
	daily, sum := float64(between(r, 5, 15))/10, 0
	var list []string
	for _, level := range levels {
		list, sum = append(list, fmt.Sprintf("%d%%", level)), sum+level
	}
	today := fmt.Sprintf("brokers=6 disk=%dGB replicas=3 retention=7d disk.used=%s disk.growth=%gGB/day", disk, strings.Join(list, ","), daily)
	grown := 1 + daily*year/(disk*float64(levels[0])/100)
	bars := briefOfLine(t, "cluster "+today).Bars
	require.Len(t, bars, len(levels), today)
	for _, bar := range bars {
		level := levels[int(numbersIn(t, `(\d+)`, bar.Label)[0])-1]
		assert.InDelta(t, float64(level)*grown, float64(bar.Peak)/disk/1e7, 1, "%s: %s", today, bar.Label)
	}
	brokers := oneOfThese(r, 4, 5, 8)
	bars = briefOfLine(t, fmt.Sprintf("compare %s --with brokers=%d", today, brokers)).Bars
	i := slices.IndexFunc(bars, func(bar answer.Bar) bool { return !bar.Aside })
	assert.InDelta(t, float64(sum)*grown/float64(brokers), float64(bars[i].Peak)/disk/1e7, 1, "%s --with brokers=%d", today, brokers)
}

func TestADistantDateOfAChangeIsNoWarning(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=4TB disk.used=45% disk.growth=2GB/day"
	for line, dates := range map[string][]string{
		"size " + today: {"3 years", "700 days"}, // the date is the question
		"compare " + today + " --with disk=3.5TB": {"2.3 years", "500 days"},
		"compare " + today + " --with disk=4.5TB": {"2.4 years"},
		"compare " + today + " --with disk=7.8TB": nil,
	} {
		var said []string
		for _, found := range regexp.MustCompile(`after ([\d.]+ (?:days|years))`).FindAllStringSubmatch(outputOf(t, "%s", line), -1) {
			said = append(said, found[1])
		}
		assert.Equal(t, dates, said, line)
	}
	distant := "compare " + today + " --with disk=7.8TB"
	assert.InDelta(t, 3000, daysOf(briefOfLine(t, distant).Full.At), 1, "the JSON keeps the date")
	assert.NotContains(t, outputOf(t, "render %s", distant), "3000")
}

func TestTheSumSeparatesTheGrowthFromItsLoad(t *testing.T) {
	t.Parallel()
	out := outputOf(t, "%s", "compare brokers=6 disk=4TB disk.used=45% disk.growth=2GB/day retention=7d --with throughput=3x for=4d in=10months --for disk")
	terms := numbersIn(t, `([\d.]+) TB Observed growth: 2 GB per day for (\d+) days.* ([\d.]+) TB Load on that growth`, out)
	assert.InDelta(t, 0.002*terms[1], terms[0], 0.01)
	assert.InDelta(t, terms[0]*2*4/7, terms[2], 0.01)
}

func TestTheStartOfALoadKeepsItsUnit(t *testing.T) {
	t.Parallel()
	for _, start := range []string{"10months", "1month", "300d"} {
		card := outputOf(t, "render compare brokers=6 disk=4TB disk.used=45%% retention=7d --with throughput=3x for=4d in=%s --format md", start)
		assert.Regexp(t, `throughput\.in(=|%3D)`+start+`\b`, card)
	}
}
