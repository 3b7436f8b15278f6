package main

import (
	"fmt"
	"html"
	"math"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// drawnEvent is a load, a cut that ends, or both. Levels are in percent, and times in days. lasts is 0 without a load, and restore without a cut.
type drawnEvent struct {
	used, kept, short, lasts, factor, starts, restore int
	growth                                            float64 // per day
}

// drawEvent takes turns between the three kinds, each with and without growth.
func drawEvent(r *rand.Rand, n int) drawnEvent {
	kept := oneOfThese(r, 5, 7, 10)
	e := drawnEvent{used: 40 + r.IntN(20), kept: kept, short: 1 + r.IntN(kept-2), factor: 1, growth: float64(n%2) * oneOfThese(r, 0.02, 0.05)}
	if n%3 != 0 {
		e.lasts, e.factor, e.starts = 2+r.IntN(4), 2+r.IntN(2), oneOfThese(r, 0, 20, 300)
	} else {
		e.used, e.growth = 70+r.IntN(25), 10*e.growth
	}
	if n%3 != 1 {
		e.restore = e.lasts + 1 + r.IntN(4)
	}
	return e
}

func (e drawnEvent) today() string {
	return fmt.Sprintf("brokers=6 disk=4TB replicas=3 disk.used=%d%% retention=%dd disk.growth=%.1fGB/day", e.used, e.kept, 40*e.growth)
}

func (e drawnEvent) load() string {
	if e.lasts == 0 {
		return ""
	}
	return fmt.Sprintf(" throughput=%dx for=%dd in=%dd", e.factor, e.lasts, e.starts)
}

func (e drawnEvent) line() string {
	if e.restore == 0 {
		return e.today() + " --with" + e.load()
	}
	return fmt.Sprintf("%s --with%s retention=%dd restore=%dd", e.today(), e.load(), e.short, e.restore)
}

// sum adds up the hours that no retention has deleted, some hours after the start. The growth comes on top, and rises with the records.
func (e drawnEvent) sum(now int) (level float64, hasLoad bool) {
	oldest := now - 24*e.kept
	if e.restore > 0 && now >= 0 {
		oldest = max(oldest, min(now, 24*e.restore)-24*e.short)
	}
	var hours int
	for hour := oldest; hour < now; hour++ {
		if hours++; 0 <= hour && hour < 24*e.lasts {
			hours, hasLoad = hours+e.factor-1, true
		}
	}
	records := float64(hours) / float64(24*e.kept)
	return float64(e.used)*records + e.growth*(float64(e.starts)+float64(now)/24)*max(records, 1), hasLoad
}

// expected returns the level of each stage but the peak's time, and the hours since the start.
func (e drawnEvent) expected() (levels map[string]float64, hours map[string]int) {
	levels, hours = map[string]float64{"today": float64(e.used)}, map[string]int{"today": -24 * e.starts}
	add := func(id string, hour int) { levels[id], _ = e.sum(hour); hours[id] = hour }
	if e.starts > 0 {
		add("start", -1)
	}
	if e.restore > 0 {
		add("restore", 24*e.restore)
	}
	if e.lasts == 0 {
		add("cut", 0)
		add("after", 24*(e.restore+e.kept-e.short))
		return levels, hours
	}
	add("after", 24*max(e.lasts+e.kept, e.restore+e.kept-e.short))
	if e.restore == 0 {
		add("after", 24*(e.lasts+e.kept))
	}
	for hour := range hours["after"] {
		if level, hasLoad := e.sum(hour); hasLoad && level > levels["peak"] {
			levels["peak"] = level
		}
	}
	return levels, hours
}

func TestEveryOutputHasTheStagesOfASumByTheHour(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "1798761600") // 2027-01-01
	tags, linkOf := regexp.MustCompile(`<[^>]*>`), regexp.MustCompile(`\]\((https://\S+#\S+)\)`)
	r := rand.New(rand.NewPCG(225, 1))
	for n := range testsize.Pick(6, 18) {
		e := drawEvent(r, n)
		line := "compare " + e.line()
		b, screen := briefOfLine(t, line), wordsOfScreen(t, line)
		_, report, _ := runIn(t, strings.Fields(line+" --format md")...)
		_, svg, _ := runIn(t, "render", linkOf.FindStringSubmatch(report)[1], "--format", "svg")
		chart := strings.Join(strings.Fields(html.UnescapeString(tags.ReplaceAllString(svg, " "))), " ")
		title, _, _ := strings.Cut(report, "\n")
		assert.LessOrEqual(t, utf8.RuneCountInString(title), len("# ")+100, title)
		assert.NotRegexp(t, `>Without it<`, svg, line)

		_, script, _ := runIn(t, strings.Fields("export "+e.line()+" --topic clicks")...)
		_, script, _ = strings.Cut(script, "Fullest disk\n")
		script, _, _ = strings.Cut(script, "\n#\n")

		levels, hours := e.expected()
		require.Len(t, b.Stages, len(levels), "%s: %v", line, b.Stages)
		for _, s := range b.Stages {
			about := fmt.Sprintf("%s: %+v", line, s)
			hour, share := int(s.At/units.Hour)-24*e.starts, strings.Join(strings.Fields(answer.Percent(s.Used, s.Size)), " ")
			assert.InDelta(t, levels[s.ID], float64(s.Used)/4e10, 2, about)
			if s.ID == "peak" {
				then, hasLoad := e.sum(hour)
				assert.True(t, hasLoad && math.Abs(then-levels["peak"]) < 2, "%s has %.1f %% then", about, then)
			} else {
				assert.InDelta(t, hours[s.ID], hour, 1, about)
			}
			date := time.Date(2027, 1, 1+int(s.At/units.Day), 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
			if !b.Stages[len(b.Stages)-2].NeverFits && strings.Contains(report, "the date allows for a start at any hour") && (s.ID == "restore" || s.ID == "after") {
				date = max(date, time.Date(2027, 1, 2+e.starts+e.restore, 0, 0, 0, 0, time.UTC).Format(time.DateOnly))
			}
			// One row has a restore and the level that it leads to, if there is no load, or if the old retention never fits.
			last := b.Stages[len(b.Stages)-2:]
			isMerged := last[0].ID == "restore" && last[1].ID == "after" && (e.lasts == 0 || last[0].NeverFits)
			if isMerged && last[0].NeverFits && s.ID == "after" {
				date = time.Date(2027, 1, 1+int(last[0].At/units.Day), 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
			}
			if !isMerged || !s.NeverFits {
				cell := share
				if (s.ID == "peak" || s.ID == "cut") && strings.Contains(screen, share+" at best") {
					cell += " at best"
				} else if s.ID == "cut" { // the headline may be about the restore
					cell += "( at best)?"
				}
				assert.Regexp(t, fmt.Sprintf(`\| %s \| %s \|`, date, cell), strings.Join(strings.Fields(report), " "), about)
			}
			if !isMerged || s.ID != "restore" {
				assert.Regexp(t, `[·▒▶] `+share, screen, about)
				isBeforeSteps := s.ID == "today" && e.starts > 0
				assert.True(t, e.restore == 0 || s.NeverFits || isBeforeSteps || strings.Contains(script, share), "%s: %s", about, script)
			}
			if s.ID != "restore" {
				assert.Contains(t, chart, share, about)
			}
			if s.ID == "peak" || s.ID == "cut" {
				assert.True(t, strings.Contains(strings.Join(strings.Fields(b.Headline), " "), share) || strings.Contains(b.Headline, "A disk is full"), "%s: %s", about, b.Headline)
			}
		}
	}
}

func TestGuardsACutNeverMakesADateEarlierOrALevelHigher(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(225, 2))
	for n := range testsize.Pick(4, 16) {
		used, daily, partitions := 75+r.IntN(20), 5+r.IntN(30), oneOfThese(r, 12, 48, 120)
		topic := []string{"events:topic.size=4TB", "events:throughput=2MB/s today=steady-state"}[n/2%2]
		today := fmt.Sprintf("brokers=4 disk=2TB disk.used=%d%% disk.growth=%dGB/day replicas=3 %s events:retention=7d events:partitions=%d", used, daily, topic, partitions)
		cut := []string{fmt.Sprintf("events:retention=%dd restore=%s", 1+r.IntN(6), oneOfThese(r, "auto", "2h", "5d")), "events:retention=167h"}[n%2]
		line := fmt.Sprintf("compare %s --with %s", today, cut)
		b, without := briefOfLine(t, line), briefOfLine(t, "size "+today)
		assert.GreaterOrEqual(t, b.Full.At, without.Full.At-units.Minute, line)
		assert.GreaterOrEqual(t, b.AboveLimit.At, without.AboveLimit.At-units.Minute, line)
		assert.LessOrEqual(t, b.Bars[len(b.Bars)-1].Peak, b.Bars[len(b.Bars)-2].Peak, "with and without the change: %s", line)
		for _, s := range b.Stages {
			assert.LessOrEqual(t, float64(s.Used), 2e10*float64(used)+1e9*float64(daily)*float64(s.At)/float64(units.Day)+1e9, "%s: %+v", line, s)
		}
		if n%2 == 0 {
			assert.Less(t, b.Stages[1].Used, b.Stages[0].Used-1e11, "even a short cut shows its level: %s", line)
			assert.Contains(t, wordsOfScreen(t, line), "export …", "it helps, whatever the status: %s", line)
		}
	}
}

func TestGuardsARestoreThatNeverFitsIsNoPlan(t *testing.T) {
	t.Parallel()
	const cut = "compare brokers=4 disk=2TB today=steady-state replicas=3 retention=7d --with retention=3d restore=auto --format md"
	for used, neverFits := range map[string]bool{"disk.used=91%": true, "disk.used=60%": false} {
		_, report, _ := runIn(t, strings.Fields(strings.Replace(cut, "--with", used+" --with", 1))...)
		report = strings.Join(strings.Fields(report), " ")
		assert.Equal(t, neverFits, strings.Contains(report, "| If restored |"), report)
		assert.Equal(t, !neverFits, strings.Contains(report, "retention time becomes 7 days"), report)
	}
}

func TestGuardsARestoreThatNeverFitsShowsTheLevelThatItLeadsTo(t *testing.T) {
	t.Parallel()
	const today = "brokers=6 disk=2TB replicas=3 disk.used=91% orders:throughput=4MB/s orders:retention=7d orders:partitions=24 --with orders:retention=3d "
	for _, change := range []string{"restore=5d", "restore=auto", "orders:throughput=1.2x for=2d restore=6d"} {
		assert.Regexp(t, `If restored \S+ 91 %`, wordsOfScreen(t, "compare "+today+change))
		assert.Regexp(t, `\| If restored \|[^|]*\|[^|]*\| 91 % \|`, wordsOfScreen(t, "compare "+today+change+" --format md"))
		_, script, _ := runIn(t, strings.Fields("export "+today+change)...)
		assert.Regexp(t, `restore +with --force.*back at 91 % later`, script)
	}
}

func TestTheTimesOfALoadCountFromItsStart(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "1798761600") // 2027-01-01
	const sale = "compare brokers=6 disk=4TB replicas=3 disk.used=55% retention=7d disk.growth=1GB/day --with throughput=3x for=4d in="
	typed, counted := wordsOfScreen(t, sale+"2027-11-26"), wordsOfScreen(t, sale+"329d")
	for _, screen := range []string{typed, counted} {
		assert.Contains(t, screen, "A disk is full on day 3 of the load", "63 %, and 18 % more per day")
		assert.Contains(t, screen, "Apart from the load, a disk is above the 80 % limit after 2.7 years")
	}
	assert.Contains(t, typed, "2027-12-07, 11 d after the start")
	assert.NotContains(t, counted, "2027")
}
