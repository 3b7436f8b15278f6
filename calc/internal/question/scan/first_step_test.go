package scan_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// screenOf returns the text of a scan on one line, and its result.
func screenOf(t *testing.T, q answer.Scan, c *cluster, settings ...string) (string, *scan.Result) {
	t.Helper()
	a, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}, settings...), q)
	require.NoError(t, err)
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	return strings.Join(strings.Fields(screen.String()), " "), a.Detail.(*scan.Result)
}

// Each first step is applied to the logs that the snapshot was taken of. Whatever else deletes records must say so.
func TestGuardsFirstStepDeletesNoUnexpiredRecord(t *testing.T) {
	t.Parallel()
	seen := map[string]int{}
	for seed := range uint64(testsize.Pick(20, 400)) {
		random, c, logs := rand.New(rand.NewPCG(seed, 93)), newCluster(1, 1, 0), map[string][]*unevenLog{}
		var total units.Bytes
		for _, name := range []string{"a", "b"}[:1+random.IntN(2)] {
			logs[name] = drawTopic(t, random, c, name)
			for _, l := range logs[name] {
				total += l.bytes(l.start, l.end)
			}
		}
		if total < 100*units.MiB {
			continue
		}
		c.capacity = total / units.Bytes(82+random.IntN(16)) * 100
		screen, r := screenOf(t, answer.Scan{Remedy: true}, c, "horizon=1h")
		what := fmt.Sprintf("seed %d: %s", seed, screen)
		require.NotNil(t, r.FirstStep, what)
		seen[r.FirstStep.Kind]++
		assert.NotRegexp(t, `--alter|delete-records|\brm `, screen, what)
		assert.Equal(t, r.FirstStep.Kind == scan.FirstExpire, strings.Contains(screen, "Permanently lost"), what)
		for _, setting := range r.FirstStep.Settings {
			if name, change, ofTopic := strings.Cut(setting, ":"); ofTopic {
				assertOnlyExpiredAreDeleted(t, logs[name], change, what)
			}
		}

		screen, r = screenOf(t, answer.Scan{Free: total / 5}, c, "horizon=1h")
		for _, o := range r.Free {
			seen["option"]++
			assert.Contains(t, o.Loss, "Permanently lost", what)
			assert.Contains(t, screen, strings.Join(strings.Fields(o.Loss), " "), what)
		}
		screen, _ = screenOf(t, answer.Scan{Remedy: true}, c, "horizon=1h", "retention.ms=1min")
		assert.Contains(t, screen, "Permanently lost", what)
		tried, err := answer.Ask(t.Context(), load([]inventory.Source{c.file()}, "horizon=1h", "retention.ms=1min"), answer.Scan{Remedy: true})
		require.NoError(t, err)
		assert.Contains(t, tried.Brief().Tried.Loss, "Permanently lost", "the page shows this; %s", what)
	}
	for _, kind := range []string{scan.FirstExpire, scan.FirstEnlarge, scan.FirstCheck, "option"} {
		assert.NotZero(t, seen[kind], kind)
	}
}

func assertOnlyExpiredAreDeleted(t *testing.T, logs []*unevenLog, change, what string) {
	key, value, _ := strings.Cut(change, "=")
	number, err := units.ParseBytes(value)
	if strings.HasSuffix(key, ".ms") {
		var time units.Millis
		time, err = units.ParseMillis(value)
		number = units.Bytes(time)
	}
	require.NoError(t, err, what)
	const end = scanAt + 10*units.Minute
	for _, l := range logs {
		start, _, _, _ := l.play(t, end, fmt.Sprintf("%s=%d", key, int64(number)), 1).Offsets()
		if start > l.start {
			written, _ := l.record(start - 1)
			assert.GreaterOrEqual(t, l.plan.Log.RetentionMs, units.Millis(0), what)
			assert.LessOrEqual(t, written, end-l.plan.Log.RetentionMs, what)
		}
	}
}

func TestGuardsTheCauseDecidesTheFirstStep(t *testing.T) {
	t.Parallel()
	// Each of 4 partitions has 100 GB at this rate and age.
	const rate, age = 165_000, 7 * day
	planted := func(config string, edit func(*snapshot.Partition)) topic {
		return topic{name: "planted", partitions: 4, rate: rate, age: age, young: true, history: true, config: config, edit: edit}
	}
	hot := topic{name: "planted", partitions: 4, rate: rate / 10, age: age, history: true, edit: func(p *snapshot.Partition) {
		if p.ID == 0 {
			compactedTo(370e9)(p)
		}
	}}
	smallUnlimited := topic{name: "planted", rate: 500, age: 400 * day, young: true, history: true, config: "retention.ms=-1"}
	oneSegment := topic{name: "planted", partitions: 200, rate: 230, age: 100 * day, young: true, history: true,
		config: "cleanup.policy=compact segment.ms=365d segment.bytes=2147483647"}
	for name, want := range map[string]struct {
		topic       topic
		other       units.Bytes
		cause, kind string
		says        string
	}{
		"a lowered size limit":  {planted("retention.bytes=10GB", nil), 0, scan.AboveSizeLimit, scan.FirstWait, "Scan again in 6 minutes"},
		"a lowered time limit":  {planted("retention.ms=1d", nil), 0, scan.RetentionPending, scan.FirstWait, "Do not lower another retention"},
		"other files":           {smallUnlimited, 400e9, scan.NotInReplicas, scan.FirstCheck, "Find out what uses the 373 GiB"},
		"a future timestamp":    {planted("retention.ms=1d", futureRecord(400*day)), 0, scan.RetentionBlocked, scan.FirstCheck, "Fix the timestamps"},
		"a compaction lag":      {planted("cleanup.policy=compact min.compaction.lag.ms=30d", nil), 0, scan.CompactionLag, scan.FirstCompact, "lose older values"},
		"one segment":           {oneSegment, 0, scan.ActiveSegment, scan.FirstCompact, "Lower segment.ms of planted to 1 day"},
		"no limit":              {planted("retention.ms=-1", nil), 0, scan.UnlimitedGrowth, scan.FirstEnlarge, "what a limit for planted would delete"},
		"limits above the disk": {planted("retention.ms=-1 retention.bytes=500GB", nil), 0, scan.SizeLimits, scan.FirstEnlarge, "on a disk of 931 GiB"},
		"a hot partition":       {hot, 0, scan.HotPartition, scan.FirstEnlarge, "planted-0 is 37 times as large"},
		"too much data":         {topic{name: "planted", partitions: 4, rate: rate, age: age, history: true}, 0, scan.TooMuchData, scan.FirstEnlarge, "--free"},
	} {
		c := newCluster(1, 1, 1e12).add(topic{name: "healthy", partitions: 5, rate: rate, age: age, history: true}).add(want.topic)
		c.outside[[2]int32{1, 0}] = want.other
		screen, r := screenOf(t, answer.Scan{Remedy: true}, c)
		require.NotNil(t, r.Cause, name)
		assert.Equal(t, []string{want.cause, want.kind}, []string{r.Cause.ID, r.FirstStep.Kind}, "%s: %s", name, screen)
		assert.Contains(t, screen, want.says, name)
		assert.NotContains(t, r.FirstStep.Text+r.FirstStep.Note, "healthy", name)

		// --free begins with that step, and deletes from the blamed topic first.
		screen, free := screenOf(t, answer.Scan{Free: 100 * GiB}, c)
		if want.cause != scan.TooMuchData {
			require.NotEmpty(t, free.Target.First, name)
			assert.Equal(t, want.kind, free.Target.First[0].Kind, name)
			assert.True(t, strings.HasPrefix(screen, "Before you delete records"), "%s: %s", name, screen)
		}
		if want.kind == scan.FirstEnlarge && want.cause != scan.TooMuchData {
			assert.Equal(t, []string{"planted"}, free.Free[0].Topics, name)
		}
	}
}

func TestGuardsAPendingDeletionPrecedesAMove(t *testing.T) {
	t.Parallel()
	c := newCluster(1, 1, 1e12).add(topic{name: "healthy", partitions: 6, rate: 165_000, age: 7 * day, history: true})
	c.add(topic{name: "limited", partitions: 3, rate: 165_000, age: 7 * day, history: true, config: "retention.bytes=30GB"})
	c.Brokers = newCluster(3, 1, 0).Brokers
	_, r := screenOf(t, answer.Scan{Remedy: true}, c)
	assert.Contains(t, found(r), scan.EmptyBroker)
	assert.Equal(t, []string{scan.AboveSizeLimit, scan.FirstWait}, []string{r.Cause.ID, r.FirstStep.Kind})
}

func TestGuardsOfANearlyFullDisk(t *testing.T) {
	t.Parallel()
	lagging := topic{name: "table", partitions: 4, rate: 165_000, age: 7 * day, young: true, history: true, config: "cleanup.policy=compact min.compaction.lag.ms=30d"}
	screen, _ := screenOf(t, answer.Scan{Remedy: true}, newCluster(1, 1, 400_600e6).add(lagging))
	assert.Contains(t, screen, "Throttle or pause the producers first. Enlarge the disk until 2 GiB is free")
}
