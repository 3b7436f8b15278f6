package main

import (
	"encoding/json"
	"fmt"
	"maps"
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
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has laws that need no expected value, on clusters that cross the features. A new feature becomes a draw of [drawCrossed].

// crossed is a cluster. Its sizes are in GiB.
type crossed struct {
	service string
	brokers int
	disk    float64
	most    float64 // disk.max, or 0
	used    int     // in percent, or 0 for a plan
	growth  float64 // per day, or 0
	writes  float64 // what a disk receives per day from the throughput of all topics, or 0
	days    float64 // the retention, or 0 if it is unlimited or not specified
	others  map[string]string
	sale    string // the value of for, beside a higher throughput
	saleIn  string // the value of in for that sale, or ""
}

func oneOfThese[T any](r *rand.Rand, values ...T) T { return values[r.IntN(len(values))] }

func gibPerDay(n float64) string { return fmt.Sprintf("%.2fGiB/day", n) }

// drawCrossed draws the service, autoscaling, today's usage, the growth, the traffic and the retention independently.
func drawCrossed(r *rand.Rand) crossed {
	c := crossed{service: oneOfThese(r, "", "", "aiven", "msk", "msk", "msk"), brokers: oneOfThese(r, 3, 6, 9), others: map[string]string{}}
	c.disk = oneOfThese(r, 100.0, 300, 1000, 2000)
	if c.service == "msk" && r.Float64() < 0.8 {
		c.most = c.disk * oneOfThese(r, 2.0, 4, 8)
		c.others["auto.scaling.target"] = oneOfThese(r, "", "", "50%", "70%", "80%")
	}
	level, kept, isRunning := oneOfThese(r, 30, 45, 58, 72, 85, 93), oneOfThese(r, 4.0, 8, 14, 30), r.Float64() < 0.75
	daily := c.disk * float64(level) / 100 / kept
	var traffic string
	if isRunning {
		daily *= oneOfThese(r, 1, 1, 1.5)
		traffic = oneOfThese(r, "none", "all", "all", "named")
	} else {
		daily *= oneOfThese(r, 1.0, 2, 4)
		traffic = oneOfThese(r, "all", "named", "named")
	}
	switch total := daily * float64(c.brokers) / 3; traffic {
	case "all":
		c.writes, c.others["partitions"] = daily, strconv.Itoa(4*c.brokers)
	case "named":
		c.others["logs:throughput"], c.others["logs:partitions"] = gibPerDay(0.6*total), strconv.Itoa(2*c.brokers)
		c.others["orders:throughput"], c.others["orders:partitions"] = gibPerDay(0.4*total), strconv.Itoa(c.brokers)
		c.others["orders:retention"] = fmt.Sprintf("%gd", kept)
	}
	isForever := traffic == "all" && r.Float64() < 0.25
	if isForever {
		c.others["retention"] = "forever"
	} else if isRunning || r.Float64() < 0.6 {
		c.days = kept
	}
	if isRunning {
		c.used = level
		if grows := r.Float64() < 0.75; grows && isForever {
			c.growth = daily
		} else if grows {
			c.growth = c.disk * oneOfThese(r, 0.002, 0.01, 0.03, 0.2, 0.3)
		}
		if c.growth == 0 || traffic == "named" {
			c.others["today"] = "steady-state"
		}
	}
	if r.Float64() < 0.15 {
		c.others["survive"] = "broker"
	}
	c.sale = oneOfThese(r, "", "6h", "2d", "10d")
	c.saleIn = oneOfThese(r, "", "0", "20d", "10months")
	if isRunning && !isForever && r.Float64() < 0.3 { // some topics keep less than the default retention
		c.writes *= 3
	}
	return c
}

// arguments returns the flags and the settings, apart from one key.
func (c crossed) arguments(without string) (args []string) {
	settings := maps.Clone(c.others)
	set := func(key, text string, value float64) {
		if value > 0 {
			settings[key] = fmt.Sprintf(text, value)
		}
	}
	set("brokers", "%g", float64(c.brokers))
	set("replicas", "%g", 3)
	set("disk", "%gGiB", c.disk)
	set("disk.max", "%gGiB", c.most)
	set("disk.used", "%g%%", float64(c.used))
	set("disk.growth", "%.2fGiB/day", c.growth)
	set("throughput", "%.2fGiB/day", c.writes*float64(c.brokers)/3)
	set("retention", "%gd", c.days)
	if c.service != "" {
		args = []string{"--service", c.service}
	}
	for _, key := range slices.Sorted(maps.Keys(settings)) {
		if key != without && settings[key] != "" {
			args = append(args, key+"="+settings[key])
		}
	}
	return args
}

// told is the answer to a command. A refusal has no status.
type told struct {
	command string
	answer.Brief
}

func (a told) isAnswered() bool { return a.Status != "" }

func (a told) String() string { return fmt.Sprintf("partsize %s\n%s", a.command, a.Headline) }

// ask runs a command. A plan must not specify the value that it solves for.
func (c crossed) ask(t *testing.T, verb string, more ...string) told {
	t.Helper()
	var solved string
	if len(more) > 0 && more[0] == "--for" && c.used == 0 {
		solved = more[1]
	}
	args := slices.Concat([]string{verb, "--json"}, c.arguments(solved), more)
	a := told{command: strings.Join(args, " ")}
	var exit int
	var stdout, stderr string
	require.NotPanics(t, func() { exit, stdout, stderr = runIn(t, args...) }, a.command)
	require.NotContains(t, stderr, "internal error", a.command)
	if exit != exitBad {
		var result struct{ Brief answer.Brief }
		require.NoError(t, json.Unmarshal([]byte(stdout), &result), a.command)
		a.Brief = result.Brief
		a.Headline = singleSpaced(a.Headline)
	}
	return a
}

func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }

const partOfTime = `(\d[\d,]*(?:\.\d+)?) (years?|y|days?|d|hours?|h|minutes?|min|seconds?|s)\b`

var (
	timeParts   = regexp.MustCompile(partOfTime)
	dateOfEnd   = regexp.MustCompile(`(?:full|fills up|outgrow\w*|blocks?|blocked|rejects?)\b(?:[^.;]|\.\d)*?\b(?:after|within|in) (?:about )?((?:` + partOfTime + ` ?)+)`)
	endsToday   = regexp.MustCompile(`\b(is|are) (already )?full( now| today|$|[.,])|\b(blocks writes|writes blocked|full) (now|today)\b`)
	aboutToday  = regexp.MustCompile(`(?i)without the change|today's disks`)
	otherDate   = regexp.MustCompile(`(?i)without a step|shortest pause|other source|(is not|not be) in the logs`)
	sentenceEnd = regexp.MustCompile(`\. [A-Z]`)
	conditions  = regexp.MustCompile(`, (if|unless|assuming) `)
)

// daysUntilEnd returns the first date of a disk's end in a text, or infinity.
func daysUntilEnd(text string) (days float64) {
	text = singleSpaced(text)
	if endsToday.MatchString(text) {
		return 0
	}
	found := dateOfEnd.FindStringSubmatch(text)
	if found == nil {
		return math.Inf(1)
	}
	inDays := map[byte]float64{'y': 365, 'd': 1, 'h': 1.0 / 24, 'm': 1.0 / 1440, 's': 1.0 / 86400}
	for _, part := range timeParts.FindAllStringSubmatch(found[1], -1) {
		n, _ := strconv.ParseFloat(strings.ReplaceAll(part[1], ",", ""), 64) // the pattern has matched a number
		days += n * inDays[part[2][0]]
	}
	return days
}

// date returns that of the headline, unless that warns that autoscaling should have acted, and so has the date without a step.
func (a told) date() float64 {
	if strings.Contains(a.Headline, "should act") {
		return a.dateOfRow()
	}
	return daysUntilEnd(a.Headline)
}

func (a told) dateOfRow() float64 {
	days := math.Inf(1)
	for _, bar := range a.Bars {
		if !bar.Aside {
			days = min(days, daysUntilEnd(bar.Note))
		}
	}
	return days
}

func (a told) dateWithoutChange() float64 {
	days := math.Inf(1)
	for _, bar := range a.Bars {
		if bar.Label == "Before" {
			days = min(days, daysUntilEnd(bar.Note))
		}
	}
	for _, finding := range a.Findings {
		lines := sentenceEnd.ReplaceAllStringFunc(singleSpaced(finding), func(end string) string { return strings.Replace(end, " ", "\n", 1) })
		for sentence := range strings.Lines(lines) {
			if aboutToday.MatchString(sentence) && !otherDate.MatchString(sentence) {
				days = min(days, daysUntilEnd(sentence))
			}
		}
	}
	return days
}

// aboutAYear is the time from which a date may be left out.
const aboutAYear = 345

// isSameDate allows for 5 % and 12 hours.
func isSameDate(a, b float64) bool {
	return min(a, b) > aboutAYear || !math.IsInf(a+b, 1) && math.Abs(a-b) <= 0.5+0.05*max(a, b)
}

func isNoEarlier(a, b float64) bool { return a >= b || isSameDate(a, b) }

func TestCommonSense(t *testing.T) {
	t.Parallel()
	msk := func(disk, most float64, used int, growth float64) crossed {
		return crossed{service: "msk", brokers: 3, disk: disk, most: most, used: used, growth: growth, days: 7, others: map[string]string{}}
	}
	clusters := []crossed{
		msk(500, 4000, 55, 100), // only a long pause fills a disk
		msk(1000, 4000, 92, 12), // autoscaling should have acted
		// Two attempts of the search for a retention need the same bytes.
		{service: "msk", brokers: 3, disk: 100, most: 512, others: map[string]string{
			"auto.scaling.target": "80%", "logs:throughput": "20GB/day", "logs:partitions": "3",
			"orders:throughput": "20GB/day", "orders:partitions": "6", "orders:retention": "7d",
		}},
	}
	for seed := range uint64(testsize.Pick(12, 100)) {
		clusters = append(clusters, drawCrossed(rand.New(rand.NewPCG(seed, 0))))
	}
	for i, c := range clusters {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			t.Parallel()
			c.checkLaws(t)
		})
	}
	for name, check := range futureLaws {
		for seed := range uint64(testsize.Pick(2, 8)) {
			t.Run(fmt.Sprintf("%s %d", name, seed), func(t *testing.T) {
				t.Parallel()
				check(t, rand.New(rand.NewPCG(seed, 1)))
			})
		}
	}
}

func (c crossed) checkLaws(t *testing.T) {
	size, solved := c.ask(t, "size"), map[string]told{}
	for _, what := range []string{"disk", "brokers", "retention", "throughput"} {
		solved[what] = c.ask(t, "size", "--for", what)
	}
	if c.used == 0 || !size.isAnswered() {
		return
	}
	// An increase below one step can give an earlier date, because it starts a pause.
	changes := [][]string{{"--with", fmt.Sprintf("disk=%gGiB", 1.5*c.disk)}, {"--with", fmt.Sprintf("retention=%gd", max(c.days/2, 2))}}
	larger, shorter := c.ask(t, "compare", changes[0]...), c.ask(t, "compare", changes[1]...)
	for _, a := range []told{size, larger, shorter} {
		assert.LessOrEqual(t, len(conditions.FindAllString(a.Headline, -1)), 1, "a headline has one condition: %s", a)
	}
	c.checkMaximum(t)
	c.checkFixes(t, size)
	c.checkSale(t, size)
	c.checkSpellings(t)
	if c.growth == 0 || c.others["survive"] != "" {
		return
	}
	c.checkOneDate(t, size, solved["disk"], larger, shorter)
	c.checkHorizon(t, size, "size")
	for i, a := range []told{larger, shorter} {
		if !a.isAnswered() {
			continue
		}
		c.checkHorizon(t, a, "compare", changes[i]...)
		row := a.dateOfRow()
		assert.True(t, row > aboutAYear || isSameDate(a.date(), row), "a headline has the %.1f days of its row: %s", row, a)
		assert.True(t, isNoEarlier(min(a.date(), row), size.date()), "a remedy gives no earlier date than %.1f days: %s", size.date(), a)
	}
	c.checkFasterGrowth(t, size)
}

// checkOneDate checks that every question gives today's disks the date of size.
func (c crossed) checkOneDate(t *testing.T, size told, changes ...told) {
	others := []told{c.ask(t, "cluster")}
	if c.service != "" {
		others = append(others, c.ask(t, "check"))
	}
	for _, a := range others {
		assert.True(t, !a.isAnswered() || isSameDate(a.date(), size.date()), "%s\n%s", a, size)
	}
	for _, a := range changes {
		assert.True(t, !a.isAnswered() || isSameDate(a.dateWithoutChange(), size.date()), "%.1f days without the change: %s\n%s", a.dateWithoutChange(), a, size)
	}
}

// checkHorizon checks that typing the assumed horizon changes no status and no date.
func (c crossed) checkHorizon(t *testing.T, a told, verb string, change ...string) {
	typed := c.ask(t, verb, append([]string{"horizon=1y"}, change...)...)
	assert.True(t, isSameDate(a.date(), typed.date()) && a.Status == typed.Status, "%s\n%s", a, typed)
}

// checkFasterGrowth checks that a faster growth is no better, unless a young log may explain only the faster one, which then ends with it.
func (c crossed) checkFasterGrowth(t *testing.T, size told) {
	c.growth *= 3
	if share := c.writes / c.growth; c.others["today"] == "" && c.days > 0 && 0.7 <= share && share <= 1.4 {
		return
	}
	rank := map[string]int{"ok": 0, "tight": 1, "unknown": 1, "fails": 2}
	a := c.ask(t, "size")
	assert.True(t, !a.isAnswered() || isNoEarlier(size.date(), a.date()) && rank[a.Status] >= rank[size.Status], "%s\n%s", a, size)
}

// checkSale checks that a load that ends, on any day, lies between no load and one that lasts.
func (c crossed) checkSale(t *testing.T, size told) {
	if c.sale == "" {
		return
	}
	change := []string{"--with", "throughput=2x", "for=" + c.sale}
	if c.saleIn != "" {
		change = append(change, "in="+c.saleIn)
	}
	sale, lasting := c.ask(t, "compare", change...), c.ask(t, "compare", "--with", "throughput=2x")
	require.Equal(t, lasting.isAnswered(), sale.isAnswered(), "%s\n%s", sale, lasting)
	if !sale.isAnswered() {
		return
	}
	assert.LessOrEqual(t, len(conditions.FindAllString(sale.Headline, -1)), 1, "a headline has one condition: %s", sale)
	for _, fix := range sale.Fixes {
		assert.NotContains(t, strings.Join(fix.Settings, " "), "horizon=", sale.String())
	}
	assert.True(t, sale.Status != "fails" || lasting.Status == "fails", "an end is no worse: %s\n%s", sale, lasting)
	assert.True(t, size.Status != "fails" || sale.Status == "fails", "a load is no better: %s\n%s", sale, size)
	if c.days > 0 && c.most == 0 {
		cut := c.ask(t, "compare", append(change, fmt.Sprintf("retention=%gd", c.days/2), "restore=auto")...)
		assert.True(t, cut.isAnswered() && (cut.Status != "fails" || sale.Status == "fails"), "a cut that ends is no worse: %s\n%s", cut, sale)
	}
	if c.most == 0 { // a step of autoscaling starts a pause, so a higher usage can give a later date
		assert.True(t, isNoEarlier(sale.dateOfRow(), lasting.dateOfRow()), "an end gives no earlier date: %s\n%s", sale, lasting)
		assert.True(t, c.growth == 0 || isNoEarlier(size.date(), sale.dateOfRow()), "a load gives no later date: %s\n%s", sale, size)
	}
}

// checkMaximum checks that the maximum of autoscaling is never called the disk.
func (c crossed) checkMaximum(t *testing.T) {
	if c.most == 0 {
		return
	}
	a := c.ask(t, "compare", "--with", "disk.max=16TiB")
	assert.NotRegexp(t, `\bdisk [\d.]+\w+ →`, singleSpaced(a.Question), a.command)
	for _, today := range regexp.MustCompile(`is at (\d+) % (\([^)]*\) )?(now|today)`).FindAllStringSubmatch(a.Headline, -1) {
		assert.Equal(t, strconv.Itoa(c.used), today[1], a.String())
	}
}

var holdsForYears, holdsForDays = regexp.MustCompile(`for (\d+) years? only`), regexp.MustCompile(`for the next (\d+) d only`)

// checkFixes checks that a fix which names a peak does not fail, and has no date, within the time that it names.
func (c crossed) checkFixes(t *testing.T, size told) {
	for _, fix := range size.Fixes {
		if !strings.Contains(singleSpaced(fix.Effect), "peaks at") {
			continue
		}
		with := append([]string{"--with"}, fix.Settings...)
		if slices.ContainsFunc(fix.Settings, func(s string) bool { return strings.HasPrefix(s, "brokers=") }) {
			with = append(with, "placement=balanced")
		}
		a := c.ask(t, "compare", with...)
		if holds := holdsForDays.FindStringSubmatch(singleSpaced(fix.Effect)); holds != nil && fix.DeletesRecords {
			days, _ := strconv.ParseFloat(holds[1], 64)
			if !math.IsInf(size.date(), 1) { // otherwise a lost broker fails today, and the headline has no date
				days = max(days, size.date())
			}
			assert.Greater(t, a.date(), days, "a cut for tonight gains time: %s: %s", fix.Effect, a)
			continue
		}
		if holds := holdsForYears.FindStringSubmatch(singleSpaced(fix.Effect)); holds != nil && a.Status == "fails" {
			assert.Greater(t, a.date(), float64(aboutAYear), "%s: %s", fix.Effect, a)
			a = c.ask(t, "compare", append([]string{"horizon=" + holds[1] + "y"}, with...)...)
		}
		assert.True(t, a.Status != "fails" && a.date() > aboutAYear, "%s: %s", fix.Effect, a)
	}
}
