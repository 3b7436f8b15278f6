package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// topicOfEvent has its times in minutes. short is kept without a cut, and factor is 1 without a load.
type topicOfEvent struct{ megabytes, kept, short, factor int }

// eventOfTopics is on three brokers, each of which has every partition. Its times are minutes, and count from its start.
type eventOfTopics struct {
	topics                       []topicOfEvent
	unit, starts, lasts, restore int // lasts is 0 without a load
	disk                         float64
	added                        string // more disk space, or ""
}

func drawEventOfTopics(r *rand.Rand, n int) eventOfTopics {
	const day = 24 * 60
	e := eventOfTopics{unit: []int{10, 120, day, 3 * day}[n%4], starts: oneOfThese(r, 0, 0, 45, 362, 700, 1095) * day}
	e.lasts = (1 + r.IntN(4)) * e.unit
	e.restore = e.lasts + r.IntN(4)*e.unit
	for range 1 + r.IntN(3) {
		kept := 4 + r.IntN(6)
		t := topicOfEvent{[]int{20, 10, 3, 1}[n%4] * (1 + r.IntN(3)), kept * e.unit, (1 + r.IntN(kept-2)) * e.unit, 2 + r.IntN(3)}
		if e.topics != nil && r.IntN(2) == 0 {
			t.factor = 1
		}
		e.topics = append(e.topics, t)
	}
	if len(e.topics) > 1 && r.IntN(3) == 0 { // the load has its records, and others pay for them
		e.topics[0].short = e.topics[0].kept
	}
	e.disk = 3 * 4 * e.sum(-1, true)
	if n%5 == 4 {
		e.starts, e.lasts, e.restore, e.disk = 0, 0, max(e.restore, 30), e.sum(-1, true)/0.9
		e.added = oneOfThese(r, fmt.Sprintf("disk=%.0fMB", 1.5*e.disk/1e6), "brokers=6")
	}
	return e
}

func (e eventOfTopics) line(restore string) string {
	today, change := fmt.Sprintf("compare brokers=3 replicas=3 partitions=6 segment.bytes=256MiB disk=%.0fMB", e.disk/1e6), ""
	for i, t := range e.topics {
		today += fmt.Sprintf(" t%[1]d:throughput=%[2]dMB/s t%[1]d:retention=%[3]dmin", i, t.megabytes, t.kept)
		if t.short < t.kept {
			change += fmt.Sprintf(" t%d:retention=%dmin", i, t.short)
		}
		if t.factor > 1 && e.lasts > 0 {
			change += fmt.Sprintf(" t%[1]d:throughput=%[2]dx t%[1]d:for=%[3]dmin", i, t.factor, e.lasts)
		}
	}
	if e.lasts > 0 {
		change += fmt.Sprintf(" in=%dmin", e.starts)
	}
	return fmt.Sprintf("%s --with%s restore=%s %s", today, change, restore, e.added)
}

// ofTopic adds up the minutes that no retention has deleted. At most, a retention check and a segment of each partition come on top.
func (e eventOfTopics) ofTopic(t topicOfEvent, now int, atMost bool) float64 {
	const check, segments, indexes = 6, 6 * 256 << 20, 1.01
	deleted := now
	if atMost {
		deleted -= check
	}
	oldest := deleted - t.kept
	if deleted >= 0 {
		oldest = max(oldest, min(deleted, e.restore)-t.short)
	}
	if atMost && deleted >= 0 && now >= e.restore { // the last check under the cut may be that much earlier
		oldest = min(oldest, max(deleted-t.kept, e.restore-check-t.short))
	}
	bytes := float64(now-oldest+(t.factor-1)*max(min(now, e.lasts)-max(oldest, 0), 0)) * 60e6 * float64(t.megabytes)
	if atMost {
		return bytes*indexes + segments
	}
	return bytes
}

func (e eventOfTopics) sum(now int, atMost bool) (bytes float64) {
	for _, t := range e.topics {
		bytes += e.ofTopic(t, now, atMost)
	}
	return bytes
}

func (e eventOfTopics) ends() int {
	return e.restore + slices.MaxFunc(e.topics, func(a, b topicOfEvent) int { return a.kept - b.kept }).kept
}

// highest returns the most that the topics have together from some minute on.
func (e eventOfTopics) highest(from int, atMost bool) (highest float64) {
	for now := from; now <= e.ends(); now++ {
		highest = max(highest, e.sum(now, atMost))
	}
	return highest
}

// bound returns the highest sum of the topics' own maximums within one interval of a forecast.
func (e eventOfTopics) bound(span units.Millis) (highest float64) {
	minuteOf := func(interval units.Millis) int { return int(interval*span/units.Minute) - e.starts }
	for i := units.Millis(e.starts) * units.Minute / span; minuteOf(i) <= e.ends(); i++ {
		var all float64
		for _, t := range e.topics {
			var own float64
			for now := minuteOf(i); now <= minuteOf(i+1); now++ {
				own = max(own, e.ofTopic(t, now, true))
			}
			all += own
		}
		highest = max(highest, all)
	}
	return highest
}

type forecastOfEvent struct {
	Span  units.Millis `json:"span_ms"`
	Brief answer.Brief
}

// checkPeak returns the level of the closest simulation. A higher one must be called an upper bound, and be no more than the verdict needs.
func (e eventOfTopics) checkPeak(t *testing.T, line string, forecast forecastOfEvent, s answer.Stage) float64 {
	const deleted = 10 // the minutes after which a cut has freed its space
	now, peak, about := int(s.At/units.Minute)-e.starts, float64(cmp.Or(s.Likely, s.Used)), fmt.Sprintf("%s: %+v", line, s)
	least, today := e.highest(min(deleted, e.lasts), false), e.sum(-1, true)
	assert.GreaterOrEqual(t, max(peak, today)*1.01, least, about)
	assert.GreaterOrEqual(t, max(e.sum(now, true), e.sum(now+6, true), today)*1.05, least, "at another time: %s", about)

	if s.Likely > 0 {
		assert.Greater(t, len(e.topics), 1, about)
		assert.Greater(t, float64(s.Used), 1.01*peak, about)
		assert.LessOrEqual(t, float64(s.Used), 1.01*e.bound(forecast.Span), about)
	}
	if verdict := float64(forecast.Brief.Transition.Highest); verdict > 1.05*today {
		assert.InEpsilon(t, verdict, float64(s.Used), 0.005, "the verdict has another peak: %s", about)
	}
	return peak
}

// interval returns the most that the verdict cannot tell apart.
func (e eventOfTopics) interval() int { return (2*(e.starts+e.ends()) + 30*24*60) / 1024 }

func TestEachStageIsASumByTheMinute(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(236, 1))
	for n := range testsize.Pick(6, 30) {
		e := drawEventOfTopics(r, n)
		line := e.line(fmt.Sprintf("%dmin", e.restore))
		stages := map[string]float64{}
		_, out, _ := runWords(t, line+" --json")
		var forecast forecastOfEvent
		require.NoError(t, json.Unmarshal([]byte(out), &forecast))
		for _, s := range forecast.Brief.Stages {
			now, used, about := int(s.At/units.Minute)-e.starts, float64(s.Used), fmt.Sprintf("%s: %+v", line, s)
			stages[s.ID] = used
			least, most := e.sum(now, false), e.sum(now, true)
			switch s.ID {
			case "today", "start":
				least, most = e.sum(-1, false), e.sum(-1, true)
			case "cut":
				least, most = e.sum(e.restore, false), e.sum(e.restore, true)
				assert.InEpsilon(t, e.disk, float64(s.Size), 0.001, "the added space comes later: %s", about)
			case "peak":
				used, most = e.checkPeak(t, line, forecast, s), e.highest(0, true)
				stages[s.ID] = used
			case "second_peak":
				most = e.highest(e.restore, true)
			}
			if e.added == "brokers=6" && s.At > 0 { // the partitions divide unevenly
				least /= 2
			}
			assert.True(t, 0.99*least <= used && used <= 1.01*most, "%s is not from %.0f to %.0f", about, least, most)
		}
		require.Contains(t, stages, "restore", line)
		if second := e.highest(e.restore, false); e.lasts > 0 && second > 1.1*max(e.sum(e.restore, true), e.sum(-1, true)) && stages["peak"] > 1.01*e.highest(e.restore, true) {
			assert.GreaterOrEqual(t, stages["second_peak"], 0.99*second, line)
		}
	}
}

// When the records of the load start to expire, a disk has 2.16 TB of a and 1.51 TB of b, which is 73 %. b refills while a shrinks.
func TestAPeakThatIsAnUpperBoundSaysSo(t *testing.T) {
	t.Parallel()
	const sale = "compare brokers=3 replicas=3 partitions=6 disk=5TB a:throughput=20MB/s a:retention=12h b:throughput=30MB/s b:retention=1d " +
		"--with a:throughput=4x a:for=6h b:retention=8h in=1095d restore="
	assert.Regexp(t, `may take the fullest disk to 9\d %.*Peak \S+ 9\d % upper bound.*A closer simulation peaks at 7[34] %`, wordsOfScreen(t, sale+"6h"))
	assert.Regexp(t, `\| Peak \|[^|]*\|[^|]*\| up to 9\d % \|.*This change\*\* \| \*\*up to 9\d %.*and up to 9\d % at the peak`, wordsOfScreen(t, sale+"6h --format md"))
	assert.NotRegexp(t, `up to|upper bound`, wordsOfScreen(t, sale+"4d"), "b stays cut while a shrinks")
}

func TestThePeakOfTheStagesIsThatOfTheHeadline(t *testing.T) {
	t.Parallel()
	report := wordsOfScreen(t, "compare brokers=6 disk=4TB disk.used=45% retention=7d replicas=3 orders:throughput=2MB/s orders:retention=7d --format md "+
		"--with throughput=3x for=4d in=320d retention=3d restore=auto")
	level := regexp.MustCompile(`\d+ % at best`).FindString(report)
	require.NotEmpty(t, level, report)
	assert.Regexp(t, `\| Peak \|[^|]*\|[^|]*\| `+level+` \|.*This change\*\* \| \*\*`+level, report)
}

func TestAutoFitsWheneverSomeRestoreDoes(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(236, 2))
	var fitting int
	for n := range testsize.Pick(4, 16) {
		var e eventOfTopics
		for len(e.topics) < 2 {
			e = drawEventOfTopics(r, n%4)
		}
		var peak units.Bytes // a restore at the end of the load just fails to fit
		for _, s := range briefOfLine(t, e.line(fmt.Sprintf("%dmin", e.lasts))).Stages {
			peak = max(peak, s.Used)
		}
		e.disk = float64(peak) / 0.802
		if briefOfLine(t, e.line("auto")).Status == "ok" {
			fitting++
			continue
		}
		for _, later := range []int{e.unit, 3 * e.unit, 10*e.unit + 2*e.interval()} {
			line := e.line(fmt.Sprintf("%dmin", e.lasts+later))
			assert.NotEqual(t, "ok", string(briefOfLine(t, line).Status), "auto has missed it: %s", line)
		}
	}
	assert.Positive(t, fitting)
}

func TestALateEventIsFollowedToItsLastPeak(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(236, 3))
	for n := range testsize.Pick(2, 8) {
		starts := oneOfThese(r, 361, 365, 700, 1095)
		sale := "compare brokers=6 disk=%dTB replicas=3 partitions=24 throughput=5MB/s retention=7d growth=0.1%%/month --with throughput=4x for=4d in=%dd retention=2d restore=4d "
		horizon := []string{"", fmt.Sprintf("horizon=%dd", starts+4)}[n%2]
		// A disk has 1.7 TB when the load ends, and 2.8 TB five days later.
		assert.NotEqual(t, "ok", string(briefOfLine(t, fmt.Sprintf(sale, 3, starts)+horizon).Status), "%d days, %s", starts, horizon)
		assert.Equal(t, "ok", string(briefOfLine(t, fmt.Sprintf(sale, 4, starts)+horizon).Status), "%d days, %s", starts, horizon)
	}
}

func TestAReportsLinkKeepsTheDayOfItsFigures(t *testing.T) {
	const sale = "compare brokers=6 disk=4TB replicas=3 disk.used=45% disk.growth=2GB/day retention=7d --with throughput=3x for=4d retention=3d restore=auto in="
	for _, starts := range []string{"2027-11-26", "329d"} {
		t.Setenv("SOURCE_DATE_EPOCH", "1798761600") // 2027-01-01
		_, report, _ := runIn(t, strings.Fields(sale+starts+" --format md")...)
		address := regexp.MustCompile(`\]\((https://\S+#\S+)\)`).FindStringSubmatch(report)[1]
		assert.Contains(t, address, "today.date=2027-01-01")
		if starts == "329d" { // a picture is the same on every day, so only the page turns that into a date
			continue
		}

		t.Setenv("SOURCE_DATE_EPOCH", "1826668800") // six days before the sale
		_, later, _ := runIn(t, "render", address, "--format", "md")
		later, _, _ = strings.Cut(strings.Join(strings.Fields(later), " "), "](")
		assert.Contains(t, later, "2027-11-26", starts)
		assert.NotRegexp(t, `(?i)in 329 d`, later, starts)
	}
}
