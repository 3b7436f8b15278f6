package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// drawnSale is a load with a shorter retention. Times are in days, and levels in percent.
type drawnSale struct{ used, kept, short, lasts, factor, starts int }

// drawSale returns one that fits only with its cut, and not if that ends with the load.
func drawSale(r *rand.Rand) drawnSale {
	for {
		kept := oneOfThese(r, 5, 7, 10)
		s := drawnSale{45 + r.IntN(18), kept, 1 + r.IntN(kept-2), 2 + r.IntN(5), 2 + r.IntN(2), oneOfThese(r, 0, 20, 100)}
		if s.peak(s.lasts+s.short) <= 76 && s.peak(s.lasts) >= 84 {
			return s
		}
	}
}

// peak sums the days that no retention has deleted yet. The restore counts from the start of the load.
func (s drawnSale) peak(restore int) (highest float64) {
	for day := range s.lasts + s.kept + 1 {
		oldest := max(day-s.kept, min(day, restore)-s.short)
		days := day - oldest + (s.factor-1)*max(min(day, s.lasts)-max(oldest, 0), 0)
		highest = max(highest, float64(s.used*days)/float64(s.kept))
	}
	return highest
}

func (s drawnSale) load() string {
	return fmt.Sprintf("brokers=6 disk=4TB replicas=3 disk.used=%d%% retention=%dd today=steady-state --with throughput=%dx for=%dd in=%dd",
		s.used, s.kept, s.factor, s.lasts, s.starts)
}

func TestGuardsARestoreIsNeverTooEarlyNorLaterThanItMust(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(211, 1))
	for range testsize.Pick(3, 12) {
		s := drawSale(r)
		cut := fmt.Sprintf("compare %s retention=%dd", s.load(), s.short)
		b := briefOfLine(t, cut+" restore=auto")
		require.True(t, b.Restore.IsKnown, cut)
		after := int(b.Restore.At/units.Day) - s.starts
		assert.EqualValues(t, s.starts, b.Cut.At/units.Day, cut)
		assert.LessOrEqual(t, s.peak(after), 80.5, cut)
		assert.Greater(t, s.peak(after-1), 78.0, cut)
		assert.InDelta(t, s.peak(after), float64(b.Transition.Highest)/4e10, 2, cut)
		assert.InDelta(t, s.used, float64(*b.Transition.Settled)/4e10, 2, cut)
		assert.Equal(t, answer.StatusUnknown, b.Status, "other topics may ignore the cut: %s", cut)

		safe := fmt.Sprintf(`no earlier than %d days? after the load has ended \(%d days after`, after-s.lasts, after)
		assert.Regexp(t, safe, wordsOfScreen(t, cut+" restore=auto"))
		assert.Regexp(t, safe, wordsOfScreen(t, cut), "a cut that stays names the same day")

		early := briefOfLine(t, fmt.Sprintf("%s restore=%dd", cut, s.lasts))
		assert.Contains(t, []string{answer.StatusTight, answer.StatusFails}, early.Status, cut)
		assert.Equal(t, []string{fmt.Sprintf("restore=%dd", after)}, early.Fixes[0].Settings, cut)

		steps := fmt.Sprintf("steps=%dd retention.ms=%dd; %dd retention.ms=%dd", s.starts, s.short, s.starts+s.lasts, s.kept)
		_, screen, _ := runIn(t, append(strings.Fields("compare "+s.load()), steps)...)
		assert.Regexp(t, safe, strings.Join(strings.Fields(screen), " "), steps)

		fixes := briefOfLine(t, "compare "+s.load()).Fixes
		i := slices.IndexFunc(fixes, func(f answer.Fix) bool { return strings.HasPrefix(f.Settings[0], "retention") })
		require.GreaterOrEqual(t, i, 0, s.load())
		assert.Contains(t, fixes[i].Settings, "restore=auto", s.load())
	}
}

// Above the limit, no day is safe. Most days are still far better than the end of the load.
func TestGuardsARetentionThatNeverFitsAgainStillHasItsDays(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "1798761600") // 2027-01-01
	date := func(days int) string { return time.Date(2027, 1, 1+days, 0, 0, 0, 0, time.UTC).Format(time.DateOnly) }
	levels := regexp.MustCompile(`never fits again: a disk would need (\d+) % if it returns \d+ days after the load has ended \((\d+) days after the cut\)\. ` +
		`Restored when the load ends, a disk would need (\d+) %`)
	r := rand.New(rand.NewPCG(211, 2))
	for range testsize.Pick(3, 12) {
		s := drawSale(r)
		s.used = 83 + r.IntN(14)
		cut := fmt.Sprintf("%s retention=%dd restore=%s", s.load(), s.short, oneOfThese(r, "auto", fmt.Sprintf("%dd", s.lasts)))
		said := levels.FindStringSubmatch(wordsOfScreen(t, "compare "+cut))
		require.NotNil(t, said, cut)
		number := func(i int) int { n, _ := strconv.Atoi(said[i]); return n }
		after := number(2)
		assert.InDelta(t, s.used, number(1), 2, cut)
		assert.Contains(t, []int{0, 1}, after-s.lasts-s.short, "the records of the load have just expired: %s", cut)
		assert.InDelta(t, s.peak(s.lasts), number(3), 3, cut)

		_, script, _ := runIn(t, strings.Fields("export "+cut+" --topic clicks")...)
		assert.Regexp(t, fmt.Sprintf(`cut +on %s\b.*\n.*restore +with --force, not before %s`, date(s.starts), date(s.starts+after+1)), script, cut)
	}
	_, script, _ := runIn(t, strings.Fields("export brokers=6 disk=4TB replicas=3 disk.used=93% retention=7d --with retention=5d restore=auto --topic clicks")...)
	assert.Regexp(t, `cut +on 2027-01-01\b.*\n.*restore +with --force, once the disks have room`, script, "without a load, the day of the restore changes nothing")
}

func TestGuardsASizeLimitThatEndsKeepsAsLittleAsOneThatStays(t *testing.T) {
	t.Parallel()
	keptFor := regexp.MustCompile(`logs, records stay for [^,]*|Topic logs keeps only about .*? because of retention.bytes=\w+`)
	r := rand.New(rand.NewPCG(211, 3))
	for range testsize.Pick(3, 12) {
		rate, old, starts, short := 5+r.IntN(5), oneOfThese(r, "40GB", "2TB", "-1"), oneOfThese(r, 0, 45), 5+r.IntN(20)
		load := fmt.Sprintf("compare brokers=6 disk=9TB replicas=3 partitions=24 retention=7d orders:throughput=2MB/s logs:throughput=%dMB/s logs:retention.bytes=%s "+
			"--with throughput=3x for=4d in=%dd", rate, old, starts)
		cut := fmt.Sprintf("%s logs:retention.bytes=%dGB", load, short)
		stays := keptFor.FindAllString(wordsOfScreen(t, cut+" --details"), 2)
		require.Len(t, stays, 2, cut)
		assert.Equal(t, stays, keptFor.FindAllString(wordsOfScreen(t, cut+" restore=auto --details"), 2), cut)

		steps := fmt.Sprintf("logs:steps=%dd retention.bytes=%dGB; %dd retention.bytes=%s", starts, short, starts+6, old)
		_, screen, _ := runIn(t, append(strings.Fields(load), steps, "--details")...)
		assert.Equal(t, stays, keptFor.FindAllString(strings.Join(strings.Fields(screen), " "), 2), "%s %s", load, steps)
	}
}

func TestTheOutcomesOfARestore(t *testing.T) {
	t.Parallel()
	const today = "compare brokers=6 disk=2TB replicas=3 retention=7d today=steady-state "
	for _, c := range []struct{ line, says string }{
		{today + "disk.used=45% --with throughput=1.5x for=2d retention=3d restore=auto", "do not need this cut"},
		{today + "disk.used=93% --with retention=5d restore=auto", `If restored \S+ 93 %.*never fits again.* Fix disk=`},
		{today + "disk.used=90% --with retention=3d restore=auto replicas=2", "once the reassignment has ended"},
		{today + "disk.used=55% --with throughput=3x for=4d retention=3d restore=9d", "Restore 9 days after the cut, and no earlier than 2 days after the load"},
		{today + "disk.used=55% --with throughput=3x for=4d retention=3d restore=4d", `\(6 days after the cut\)\. A restore after 4 days is too early`},
		{today + "disk.used=55% --with throughput=3x for=4d --for retention", "restore=auto with the solution in place of --for"},
		{today + "disk.used=55% --with throughput=3x for=4d retention=3d restore=140h", `\(5 days 20 hours after the cut\)\. Restored`},
		{today + "--service msk disk.used=55% disk.max=10TB --with throughput=6x for=4d retention=1d restore=auto", `\(5 days after the cut`},
		{today + "--service msk disk.used=55% disk.max=10TB --with throughput=6x for=4d retention=1d restore=4d", "makes autoscaling enlarge the disks"},
		{"compare brokers=6 disk=2TB replicas=3 retention=forever throughput=2MB/s partitions=24 --with retention=3d restore=auto", "never fits again"},
		{"compare brokers=6 replicas=3 throughput=5MB/s retention=7d --with throughput=2x for=1d retention=3d restore=auto", `\(4 days after the cut\)\. First check`},
		{"compare brokers=1 disk=120MB throughput=300kB/s retention=4min segment.bytes=1MiB log.retention.check.interval.ms=1s file.delete.delay.ms=1s " +
			"--with throughput=2x for=3min retention=2min restore=auto", "1 minute after the load has ended"},
	} {
		assert.Regexp(t, c.says, wordsOfScreen(t, c.line), c.line)
	}
}

func TestGuardsTonightsCutIsMildAndOnlyForADiskInDanger(t *testing.T) {
	t.Parallel()
	const today = "size brokers=3 disk=1TB replicas=3 retention=7d "
	for _, c := range []struct{ line, fix string }{
		{today + "disk.used=93%", "retention.ms=6d"},
		{today + "disk.used=88%", ""},
		{today + "disk.used=90%", "retention.ms=149h"},
		{today + "disk.used=70% disk.growth=3GB/day", ""},
		{today + "disk.used=92%,50%,50% replicas=1", ""}, // balancing is enough
		{"size brokers=3 disk=1TB replicas=3 disk.used=93%", ""},
	} {
		var deleting []string
		for _, fix := range briefOfLine(t, c.line).Fixes {
			if fix.DeletesRecords {
				deleting = append(deleting, fix.Settings...)
			}
		}
		assert.Equal(t, c.fix, strings.Join(deleting, " "), c.line)
	}
	assert.NotRegexp(t, `disk=\d\d|brokers=\d\d`, wordsOfScreen(t, today+"disk.used=99% disk.growth=20GB/day"))
	assert.Regexp(t, `deletes records Later disk=\d`, wordsOfScreen(t, today+"disk.used=93% disk.growth=20GB/day"), "the fix for the next days comes first")
}

func TestGuardsTonightsCutOfATieredTopicIsItsLocalRetention(t *testing.T) {
	t.Parallel()
	const (
		disks = "brokers=3 disk=1TB replicas=3 disk.used=93% "
		all   = "remote.storage.enable=true retention=30d "
		named = "t:remote.storage.enable=true t:local.retention=2d t:retention=30d t:throughput=5MB/s t:partitions=12 today=steady-state "
	)
	for _, today := range []string{all + "local.retention=2d disk.growth=60GB/day", all + "local.retention=2d", all + "disk.growth=60GB/day", named + "disk.growth=60GB/day"} {
		fix := briefOfLine(t, "size "+disks+today).Fixes[0]
		require.Len(t, fix.Settings, 1, today)
		assert.Contains(t, fix.Settings[0], "local.retention.ms=", today)
		assert.False(t, fix.DeletesRecords, today)
		screen := wordsOfScreen(t, "size "+disks+today)
		assert.NotContains(t, screen, "add today's retention", today)
		assert.Regexp(t, `--with (\\ )?`+fix.Settings[0], screen)
		after := briefOfLine(t, "compare "+disks+today+" --with horizon=7d "+fix.Settings[0])
		assert.NotContains(t, []string{answer.StatusTight, answer.StatusFails}, after.Status, "%s: %s", today, after.Headline)
	}
	assert.Contains(t, wordsOfScreen(t, "size "+disks+strings.Replace(named, "5MB/s", "100kB/s", 1)+"disk.growth=60GB/day"), "add today's retention of the other data")
}

func TestGuardsARetentionFixDeletesNoMoreThanTheSolvedRetention(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(211, 2))
	for range testsize.Pick(2, 8) {
		disk, used := oneOfThese(r, 100, 500, 2000), 55+r.IntN(20)
		line := fmt.Sprintf("compare brokers=3 disk=%dGB replicas=3 retention=%dd disk.used=%d%% today=steady-state --with disk=%dGB",
			disk, oneOfThese(r, 3, 7, 14), used, disk*used/(90+r.IntN(9)))
		fixes := briefOfLine(t, line).Fixes
		i := slices.IndexFunc(fixes, func(f answer.Fix) bool { return strings.HasPrefix(f.Settings[0], "retention.ms=") })
		require.GreaterOrEqual(t, i, 0, line)
		kept, err := units.ParseMillis(strings.TrimPrefix(fixes[i].Settings[0], "retention.ms="))
		require.NoError(t, err)
		assert.NotEqual(t, answer.StatusTight, briefOfLine(t, line+" retention="+kept.Text()).Status, line)
		assert.Equal(t, answer.StatusTight, briefOfLine(t, line+" retention="+(kept+kept/50+units.Hour).Text()).Status, "%s has %s", line, kept)
	}
}

func TestExportOfARestoreSaysWhatTheInputCannotTell(t *testing.T) {
	t.Parallel()
	listing := filepath.Join(t.TempDir(), "topics.txt")
	require.NoError(t, os.WriteFile(listing, []byte("Topic: clicks\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=864000000\n"+
		"\tTopic: clicks\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"), 0o600))
	_, script, _ := runIn(t, "export", listing, "--with", "clicks:retention=3d", "restore=2d")
	assert.Contains(t, script, "change clicks retention.ms 259200000 864000000 ", "an override that the topic has had must stay")
	assert.Contains(t, script, "inherited")
	_, _, warnings := runIn(t, "export", listing, "--with", "clicks:retention=3d")
	assert.Contains(t, warnings, "--delete-config retention.ms")

	exit, script, problem := runIn(t, "export", listing, "--with", "clicks:retention=10d", "restore=2d")
	assert.Equal(t, 2, exit)
	assert.Empty(t, script)
	assert.Contains(t, problem, "keep the earlier script")
}

func TestTheTimesOfAChangeAreReadOrRefused(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "1798761600") // 2027-01-01
	const today = "compare brokers=6 disk=4TB disk.used=55% retention=7d replicas=3 today=steady-state --with "
	const sale = today + "throughput=3x for=4d retention=3d restore=auto "
	assert.Equal(t, 329*units.Day, briefOfLine(t, sale+"in=2027-11-26").Cut.At)
	_, report, _ := runIn(t, strings.Fields(sale+"in=2027-11-26 --format md")...)
	assert.Regexp(t, `(?s)Cut on 2027-11-26. Restore on 2027-12-03.*\| restore \| from 2027-12-03`, report)
	assert.Contains(t, report, "throughput.in=2027-11-26")
	for line, says := range map[string]string{
		sale + "in=2026-11-26": "has passed",
		sale + "in=2027-02-30": "YYYY-MM-DD",
		today + "throughput=3x for=4d restore=auto --for retention": "in place of the search",
		sale + "restore=soon":                    "use auto",
		today + "retention=14d retention.for=3d": "restore=3d",
		today + "retention=9d restore=3d":        "'steps=3d retention.ms=7d'",
	} {
		exit, _, problem := runIn(t, strings.Fields(line)...)
		assert.Equal(t, 2, exit, line)
		assert.Contains(t, problem, says, line)
	}
	assert.Contains(t, wordsOfScreen(t, today+"retention.for=3d"), "older than 3 days", "alone, it is a name for the retention")
	stored := answer.Load(answer.Input{InBlock: true, Settings: answer.InputOf("brokers=3", "disk=1TB", "disk.used=50%", "retention=7d").Settings})
	_, err := answer.Ask(t.Context(), stored, answer.Compare{With: stored.With(nil, answer.InputOf("throughput=2x", "for=1d", "in=2027-11-26").Settings...)})
	assert.ErrorContains(t, err, "another answer every day")
}
