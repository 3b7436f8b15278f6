package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the laws of the bound: no all-clear if the data that disk.used hides can pass the limit, and no condition if it cannot.

// hiddenCluster has disks of 2 TB, three replicas and 7 days of retention. Levels are in percent, and times in days.
type hiddenCluster struct {
	brokers int
	used    float64
	// main is the share of the used space that has the typed settings. The rest has its own retention of 7 days, and no size limit.
	main            float64
	knowsThroughput bool    // that of the main share
	sizeLimit       float64 // what retention.bytes allows on a disk, or 0
	growth          float64 // of other files in a year
	racks, survives bool
	// spread, if not 0, divides the rest into two topics that keep this much more and less. The typed throughput is then the true total.
	spread float64

	factor, lasts  float64 // of the throughput; lasts is 0 if it stays
	keeps, restore float64 // the new retention, and when it ends, or 0
}

func drawHiddenCluster(r *rand.Rand) hiddenCluster {
	c := hiddenCluster{brokers: oneOfThese(r, 6, 9), used: float64(10 + r.IntN(80)), main: 0.2 + 0.6*r.Float64(), knowsThroughput: r.IntN(2) == 0}
	c.racks, c.survives, c.growth = r.IntN(2) == 0, r.IntN(3) == 0, oneOfThese(r, 0, 0, 6.0)
	c.factor, c.keeps = oneOfThese(r, 1, 1.5, 2, 3), oneOfThese(r, 1, 2, 3, 7.0)
	if r.IntN(4) == 0 {
		c.sizeLimit = c.used * oneOfThese(r, 1, 1.2)
	}
	if c.factor > 1 && r.IntN(2) == 0 {
		c.lasts = oneOfThese(r, 2.0, 4)
	}
	if c.lasts > 0 && c.keeps < 7 && r.IntN(3) > 0 {
		c.restore = c.lasts + c.keeps
	}
	if !c.knowsThroughput && r.IntN(2) == 0 {
		c.spread = oneOfThese(r, 3.0, 6)
	}
	return c
}

func (c hiddenCluster) String() string {
	words := []string{fmt.Sprintf("compare brokers=%d disk=2TB replicas=3 retention=7d disk.used=%g%%", c.brokers, c.used)}
	add := func(isWanted bool, format string, args ...any) {
		if isWanted {
			words = append(words, fmt.Sprintf(format, args...))
		}
	}
	add(c.growth == 0, "today=steady-state")
	add(c.growth > 0, "disk.growth=%.0fMB/day", c.growth*20_000/365)
	add(c.knowsThroughput, "throughput=%.0fGB/day", c.used*c.main*20*float64(c.brokers)/3/7)
	add(c.spread > 0, "throughput=%.0fGB/day", c.used*20*float64(c.brokers)/3/7)
	add(c.sizeLimit > 0, "partitions=%d retention.bytes=%.0fGB", 4*c.brokers, c.sizeLimit*20/12)
	add(c.racks, "racks=3")
	add(c.survives, "survive=broker")
	add(true, "--with retention=%gd", c.keeps)
	add(c.factor > 1, "throughput=%gx", c.factor)
	add(c.lasts > 0, "for=%gd in=0", c.lasts)
	add(c.restore > 0, "restore=%gd", c.restore)
	return strings.Join(words, " ")
}

// afterLoss returns the level of a survivor. With racks, only the rack of the lost broker takes its replicas.
func (c hiddenCluster) afterLoss(level float64) float64 {
	sharers := float64(c.brokers)
	if c.racks {
		sharers /= 3
	}
	if c.survives {
		return level * sharers / (sharers - 1)
	}
	return level
}

// level returns the highest usage after the first retention check, if some share of the used space has the typed settings.
func (c hiddenCluster) level(main float64) (most float64) {
	written := func(from, to float64) float64 {
		ends := to
		if c.lasts > 0 {
			ends = min(to, c.lasts)
		}
		return c.used / 7 * (to - from + (c.factor-1)*max(ends-max(from, 0), 0))
	}
	for day := 0.0; day < 20; day += 0.25 {
		oldest := day - c.keeps
		if c.restore > 0 && day > c.restore {
			oldest = max(c.restore-c.keeps, day-7)
		}
		typed := main * written(oldest, day)
		if c.sizeLimit > 0 {
			typed = min(typed, c.sizeLimit)
		}
		all := typed + (1-main)*(written(day-7-c.spread, day)+written(day-7+c.spread, day))/2
		most = max(most, all+c.growth*day/365)
		if day == 19.75 {
			most = max(most, all+c.growth)
		}
	}
	return c.afterLoss(most)
}

// drawHiddenWhere returns the first draw of a seed that is wanted.
func drawHiddenWhere(seed uint64, isWanted func(hiddenCluster) bool) hiddenCluster {
	for r := rand.New(rand.NewPCG(seed, 212)); ; {
		if c := drawHiddenCluster(r); isWanted(c) {
			return c
		}
	}
}

func TestNoAllClearIfHiddenDataPassesTheLimit(t *testing.T) {
	t.Parallel()
	features := []func(hiddenCluster) bool{
		func(c hiddenCluster) bool { return c.racks && c.survives },
		func(c hiddenCluster) bool { return !c.racks && c.survives },
		func(c hiddenCluster) bool { return c.growth > 0 },
		func(c hiddenCluster) bool { return c.sizeLimit > 0 && c.keeps == 7 },
		func(c hiddenCluster) bool { return c.restore > 0 },
		func(c hiddenCluster) bool { return c.knowsThroughput && c.factor > 1 },
		func(c hiddenCluster) bool { return c.spread > 0 && c.restore == 0 },
		func(c hiddenCluster) bool { return c.spread > 0 && c.restore > 0 },
		func(c hiddenCluster) bool { return c.spread > 0 && c.sizeLimit > 0 && c.keeps == 7 },
	}
	for seed := range testsize.Pick(1, 4) * len(features) {
		c := drawHiddenWhere(uint64(seed), func(c hiddenCluster) bool {
			return features[seed%len(features)](c) && c.level(1) < 76 && c.level(c.main) > 83
		})
		b := briefOfLine(t, c.String())
		assert.NotEqual(t, answer.StatusOK, b.Status, "it needs %.0f %%: %s\n%s", c.level(c.main), c, b.Headline)
		if b.Status == answer.StatusUnknown {
			assert.Len(t, anyCondition.FindAllString(b.Headline, -1), 1, "%s\n%s", c, b.Headline)
		}
	}
}

func TestAChangeWithRoomToSpareHasNoCondition(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(4, 16)) {
		c := drawHiddenWhere(seed, func(c hiddenCluster) bool {
			return math.Abs(c.afterLoss((c.used+c.growth)*c.factor)-64) < 8 && (c.factor > 1 || c.keeps < 7)
		})
		b := briefOfLine(t, c.String())
		assert.NotRegexp(t, "Otherwise|at best", b.Headline+b.Cause, c.String())
		if c.knowsThroughput && c.sizeLimit == c.used { // the logs are at a limit that their throughput cannot reach, whatever the change is
			assert.Contains(t, plainSpaces(b.Headline), "if the unexplained data does not grow", c.String())
			continue
		}
		assert.Equal(t, answer.StatusOK, b.Status, "%s\n%s", c, b.Headline)
		assert.NotRegexp(t, anyCondition, b.Headline, c.String())
	}
}

const steadyCluster = "compare brokers=6 disk=2TB replicas=3 retention=7d today=steady-state "

// Each alarm is followed by its healthy twin.
func TestWhatABoundDoubts(t *testing.T) {
	t.Parallel()
	const (
		unrelated  = "file.delete.delay.ms=30000 index.interval.bytes=8192 max.message.bytes=2MiB min.insync.replicas=2 message.timestamp.type=LogAppendTime"
		limited    = steadyCluster + "partitions=24 "
		autoscaled = steadyCluster + "--service msk disk.max=10TB disk.used=55% --with retention=1d "
		four       = "compare brokers=4 disk=2TB replicas=3 retention=7d today=steady-state "
		growing    = "compare brokers=6 disk=4TB disk.used=40% retention=7d replicas=3 "
	)
	for _, c := range []struct{ line, status, says, neverSays string }{
		{steadyCluster + "disk.used=60% throughput=1MB/s partitions=48 --with retention=3d throughput=2x", "unknown", `at least (59|60) % of the used space has this retention`, ""},
		{steadyCluster + "disk.used=60% throughput=3.95MB/s partitions=48 --with retention=3d throughput=2x", "unknown", `at least (59|60) %.* name the large topics`, "today's, before"},
		{steadyCluster + "disk.used=60% a:throughput=3.95MB/s a:partitions=48 --with retention=3d a:throughput=2x", "ok", "fits at 5", "Otherwise"},
		{steadyCluster + "disk.used=60% --with retention=3d throughput=2x " + unrelated, "unknown", `at least (59|60) %`, "cannot calculate"},
		{steadyCluster + "disk.used=30% --with retention=3d throughput=2x " + unrelated, "ok", "", "Otherwise"},
		{steadyCluster + "disk.used=30% --with retention=3d throughput=2x segment.jitter.ms=1min segment.index.bytes=5MiB " + unrelated, "unknown", "cannot calculate", ""},
		{steadyCluster + "disk.used=30% --with retention=3d throughput=2x segment.jitter.ms=0 disk.sparse.files=true " + unrelated, "ok", "", "cannot calculate"},
		{limited + "disk.used=50% throughput=3.3MB/s --with throughput=3x for=4d in=0 retention.bytes=115GB", "unknown", "follows this change", ""},
		{limited + "disk.used=30% throughput=2MB/s --with throughput=3x for=4d in=0 retention.bytes=69GB", "ok", "", "Otherwise"},
		{steadyCluster + "disk.used=50% --with remote.storage.enable=true retention=10d local.retention.ms=8d", "ok", "", "cannot calculate"},
		{steadyCluster + "topic.size=7TB throughput=1MB/s partitions=48 --with retention=3d throughput=2x", "unknown", `needs (9[89]|10[01]) %`, ""},
		{"compare brokers=9 disk=4TB replicas=3 disk.used=74% retention=14d throughput=5.52MB/s partitions=108 today=steady-state " +
			"--with retention=162h new:throughput=10.55MB/s new:retention=5d new:partitions=108", "tight", "Each fix holds if all used space", "figures apply"},
		{steadyCluster + "disk.used=60% --with compression.ratio=3:1 retention=12d", "unknown", "follows this change", ""},
		{limited + "disk.used=60% retention.bytes=120GB --with throughput=2x", "unknown", `has this size limit.* needs 12[01] %`, ""},
		{limited + "disk.used=60% retention.bytes=100GB --with throughput=2x", "unknown", `has this size limit.* needs 12[01] %`, ""},
		{limited + "disk.used=30% retention.bytes=50GB --with throughput=2x", "ok", "", "Otherwise"},
		{steadyCluster + "disk.used=70% --with min.cleanable.dirty.ratio=0.9", "unknown", "no compacted topics", "Unused"},
		{steadyCluster + "disk.used=70% --with min.cleanable.dirty.ratio=0.2", "ok", "", "compacted topics"},
		{steadyCluster + "disk.used=70% local.retention.ms=1d --with local.retention.ms=2d", "unknown", "no tiered topics", ""},
		{steadyCluster + "disk.used=70% --with compression.type=uncompressed", "unknown", "compressed as well as today", ""},
		{steadyCluster + "disk.used=70% --with min.insync.replicas=2", "ok", "", "Otherwise"},
		{autoscaled + "throughput=6x", "unknown", `full after (39|4[01]) hours, because autoscaling is too slow`, ""},
		{autoscaled + "throughput=1.2x", "ok", "", "too slow"},
		{steadyCluster + "disk.used=45% racks=3 survive=broker --with retention=3d", "unknown", `at least (19|2[01]) % of the used space`, ""},
		{steadyCluster + "disk.used=45% survive=broker --with retention=3d", "ok", "", "at least"},
		{four + "disk.used=75%,56%,42%,55% --with survive=broker", "unknown", `fits at 76 %.* if topics cause the differences.* needs 94 %`, ""},
		{four + "disk.used=55%,46%,42%,45% --with survive=broker", "ok", `fits at 63 %`, "Otherwise"},
		{steadyCluster + "racks=3 disk.used=45%,40%,20%,20%,20%,20% --with survive=broker", "ok", "brokers 1 and 4 share a rack", ""},
		{steadyCluster + "disk.used=60% --with brokers=9", "ok", "Assumed all used space can move", ""},
		{steadyCluster + "disk.used=60% --with disk=3TB", "ok", "", "can move"},
		{growing + "produce.growth=1%/month --with disk=6TB", "unknown", "if no topic is still filling up", "stopped growing"},
		{growing + "--with disk=6TB", "unknown", "if today's usage has stopped growing", "filling up"},
		{"compare brokers=5 disk=4TB disk.used=84%,61%,73%,48%,66% throughput=3MB/s replicas=3 retention=10d --with retention=6d", "unknown", `has this retention.* frees about 3.1\d TB`, ""},
		{"size brokers=3 disk=1TB disk.used=97%", "tight", "disk.growth=RATE", ""},
	} {
		screen := wordsOfScreen(t, c.line)
		assert.Equal(t, c.status, briefOfLine(t, c.line).Status, c.line)
		assert.Regexp(t, c.says, screen, c.line)
		if c.neverSays != "" {
			assert.NotRegexp(t, c.neverSays, screen, c.line)
		}
	}
}

func TestNoReportCallsAGrowingUsageSteady(t *testing.T) {
	t.Parallel()
	const growing = "compare brokers=3 disk=2TB retention=3d replicas=3 growth=8%/month --with disk=3TB --format md "
	for today, isAssumed := range map[string]bool{"throughput=5MB/s": true, "disk.used=50%": true, "disk.used=50% today=steady-state": false} {
		_, report, warnings := runIn(t, strings.Fields(strings.Replace(growing, "--with", today+" --with", 1))...)
		assert.Equal(t, isAssumed, strings.Contains(report, "filling up"), today)
		assert.NotContains(t, report+warnings, "stopped growing", today)
	}
}

// Topics with their own 7 days ignore the cut, and need 55 % × 15 ÷ 7 = 118 %.
func TestACutKeepsItsConditionHoweverItEnds(t *testing.T) {
	t.Parallel()
	for _, end := range []string{"restore=6d", "steps=6d retention.ms=7d"} {
		_, screen, _ := runIn(t, append(strings.Fields(steadyCluster+"disk.used=55% --with throughput=3x for=4d retention=3d"), end)...)
		assert.Regexp(t, `below 80 % if at least \d+ % of the used space has this retention`, plainSpaces(screen), end)
	}
}

func TestNoHintLeadsToAWrongAnswer(t *testing.T) {
	t.Parallel()
	const today = "compare brokers=6 disk=4TB disk.used=70% replicas=3 retention=7d today=steady-state "
	refusalOf := func(line string) string {
		exit, _, refusal := runIn(t, strings.Fields(line)...)
		assert.Equal(t, exitBad, exit, line)
		return plainSpaces(refusal)
	}
	_, backfill, _ := strings.Cut(refusalOf(today+"--with backfill=1.2TB"), "--with ")
	assertLevel(t, 85, today+"--with backfill:partitions=24 "+backfill) // 1.2 TB × 3 ÷ 6 on top of 2.8 TB
	for line, hint := range map[string]string{
		"size throughput=10MB/s peak=3x peak.duration=2d":                                     "for=2d",
		today + "--with throughput=3x peak.duration=2d":                                       "for=2d",
		today + "disks=2 --with disks=3":                                                      "volumes",
		today + "orders:throughput=3MB/s --with orders:retention=14d orders:retention.for=3d": "would replace the retention time",
		today + "log.dirs=/a,/b --with disk=4x1TB":                                            "add_dir=PATH.* disk=4TB",
	} {
		assert.Regexp(t, hint, refusalOf(line), line)
	}
	runWords(t, "size throughput=10MB/s peak=3x peak.duration=4h retention.for=3d")
	runWords(t, "compare brokers=3 disk=4x500GB log.dirs=/a,/b disk.used=50% --with disk=4x1TB")
}

func TestAFixKeepsItsConditionIfTodaysRecordsCauseThePeak(t *testing.T) {
	t.Parallel()
	const change = "compare brokers=5 disk=2000GB replicas=3 retention=5d disk.used=70.6% today=steady-state --with compression.ratio=2:1 brokers=3 "
	full := wordsOfScreen(t, change+"disk=1166GB")
	assert.Contains(t, full, "retention.ms=")
	assert.Contains(t, full, "if all used space follows this change")
	assert.NotContains(t, wordsOfScreen(t, change+"disk=4TB"), "if all used space")
}

func TestAConditionThatCannotChangeTheVerdictBelongsToTheFixes(t *testing.T) {
	t.Parallel()
	const ofRetention = "if all used space has this retention"
	for _, c := range []struct {
		change, status, condition string
		isOfFixes                 bool
	}{
		{"throughput=3x for=4d in=0", "fails", "if today's throughput is at most", true},
		{"throughput=4x retention=4d", "fails", ofRetention, true},
		{"throughput=1.6x retention=6d", "tight", ofRetention, true}, // 96 % without the cut
		{"throughput=2.4x retention=4d", "tight", ofRetention, false},
	} {
		line := steadyCluster + "disk.used=60% --with " + c.change
		b, screen := briefOfLine(t, line), wordsOfScreen(t, line)
		assert.Equal(t, c.status, b.Status, line)
		assert.Equal(t, !c.isOfFixes, strings.Contains(screen, "The figures apply "+c.condition), screen)
		assert.Equal(t, c.isOfFixes, strings.Contains(screen, "Each fix holds "+c.condition), screen)
		assert.Equal(t, 1, strings.Count(screen, c.condition), screen)
		assert.NotEmpty(t, b.Fixes, line)
		for _, fix := range b.Fixes {
			assert.Equal(t, c.isOfFixes, anyCondition.MatchString(fix.Effect), "%s: %s", line, fix.Effect)
		}
	}
}

func TestASizeLimitDependsOnThePartitionsHoweverItIsScheduled(t *testing.T) {
	t.Parallel()
	const sale = "disk.used=55% throughput=3.64MB/s --with throughput=3x for=4d in=0 "
	for _, limit := range []string{"retention.bytes=50GB", "retention.bytes=50GB restore=auto", "steps=1h retention.bytes=50GB"} {
		for today, isOpen := range map[string]bool{"": true, "partitions=24 ": false} {
			settings := []string{limit}
			if !strings.HasPrefix(limit, "steps") {
				settings = strings.Fields(limit)
			}
			_, screen, _ := runIn(t, append(strings.Fields(steadyCluster+today+sale), settings...)...)
			assert.Equal(t, isOpen, strings.Contains(screen, "partitions=N"), screen)
		}
	}
}
