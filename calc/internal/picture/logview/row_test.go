package logview

import (
	"context"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// The examples of the page.
const (
	quiet     = "produce=1KiB/s&retention.ms=1d"
	busy      = "produce=2MiB/s&retention.bytes=4GiB"
	compacted = "cleanup.policy=compact&record.key=16&record.keys=600000&produce=20KiB/s&segment.bytes=256MiB"
	tiered    = "remote.storage.enable=true&produce=6KiB/s&retention.ms=30d&local.retention.ms=4d"
	atRisk    = tiered + "&rlmm.config.remote.log.metadata.topic.retention.ms=7d"
	restarted = atRisk + "&restart.all=26d"
	reserved  = "produce=5KiB/s&retention.bytes=1GiB&retention.ms=1d&segment.bytes=512MiB&service=ibm-event-streams"
	many      = "produce=1.2MiB/s"
	countless = "produce=1MiB/s&segment.bytes=6MiB" // 100,000 segments
)

func open(t require.TestingT, fragment string) *Log {
	return NewStage(topicOf(t, fragment), nil, func() bool { return true }).Today
}

func topicOf(t require.TestingT, fragment string) *Topic {
	state, problems := link.Parse(fragment)
	require.Empty(t, problems)
	loaded := answer.LoadLink(state.Pairs(), state.Options, nil)
	topic, err := loaded.Topic(context.Background())
	require.NoError(t, err)
	scenario, err := core.NewScenario(topic.Input)
	require.NoError(t, err)
	a := core.RunWith(scenario, func(units.Millis) bool { return true })
	around := Survey(context.Background(), loaded, &a, state.Options.Get(link.Service))
	return &Topic{Simulated: &a, Surroundings: around}
}

func plain(text fmt.Stringer) string { return strings.ReplaceAll(text.String(), "\u00a0", " ") }

func TestSentences(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ link, at, want string }{
		{quiet, "0", "The oldest segment stays for another 8 d, because it is still being written"},
		{quiet, "5d6h", "The oldest segment stays for another 2 d 18 h, because it is still being written."},
		{quiet, "7d9h", "stays for another 15 h 01 min, because its newest record is only 9 h old, and retention.ms is 1 d."},
		{quiet, "8d10s", "stays for another 20 s, because Kafka checks retention only every 5 min."},
		{busy, "49min", "stays for another 6 min 30 s, because the log would be only 3.74 GiB without it, and retention.bytes is 4 GiB."},
		{busy, "46min", "is deleted, but its files stay for another 30 s, because Kafka waits for file.delete.delay.ms."},
		{busy + "&retention.ms=20min", "25min", "its newest record is only 16 min old, and retention.ms is 20 min."},
		{reserved, "3d2h", "stays for another 8 h 16 min, because its newest record is only 15 h 45 min old"},
		{many, "7d10h5min", "stays for another 11 min, because its newest record is only 6 d 23 h 53 min old"},
		{"produce=1MiB/s&retention.ms=-1", "2d", "is never deleted, because retention.ms and retention.bytes are both unlimited."},
		{"produce=1MiB/s&retention.ms=1h&timestamp.shift=59min", "30min", "its newest timestamp is 46 min in the future"},
		{"produce=1KiB/s&retention.ms=1d&produce.stop=1d", "36h", "its newest record is only 12 h old"},
		{"produce=1KiB/s&retention.ms=1d&produce.stop=1d", "3d", "The log is empty."},
		{"produce=1MiB/s&retention.ms=1h&timestamp.shift=59min", "100min", "its newest timestamp is only 24 min old, and retention.ms is 1 h. Timestamps are up to 59 min ahead."},
		{"produce=100kB/s&cleanup.policy=compact,delete&retention.ms=2d&record.keys=1000", "20h", "keeps its overwritten records for another"},
		{"cleanup.policy=compact,delete&record.key=16&record.keys=50000&produce=200B/s&retention.ms=1h&segment.ms=2h&file.delete.delay.ms=1h", "190min",
			"is deleted, but its files stay for another 50 min, because Kafka waits for file.delete.delay.ms."},
		{compacted, "1h", "because the cleaner never touches the active segment."},
		{compacted, "42h", "because the dirty ratio is only"},
		{tiered, "1d", "Remote storage stays empty for another 1 d 1 h, because only closed segments are uploaded."},
		{tiered, "20d", "The oldest remote segment stays for another 12 d 1 h, because its newest record is only 17 d 23 h old, and retention.ms is 30 d."},
		{tiered + "&steps=10d remote-down 10d", "19d", "The oldest local segment stays for another 1 d, because it is not uploaded yet"},
		{atRisk, "10d", "should stay for another 22 d 1 h, but its metadata is deleted first, in 5 d 2 h."},
		{atRisk, "20d", "has lost its metadata. It stays for another 12 d 1 h, and a restart before then orphans it."},
		{restarted, "24d12h", "so the restart in 1 d 12 h orphans it. Kafka then never deletes it."},
		{restarted, "35d", "stays until you delete it by hand"},
	} {
		at, err := units.ParseMillis(c.at)
		require.NoError(t, err)
		assert.Contains(t, plain(open(t, c.link).Row(at).Sentence()), c.want, "%s at %s", c.link, c.at)
	}
}

func TestEachExampleOpensAtItsCause(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string]Reason{
		quiet: Writing, busy: WithinSize, compacted: Cleaner, restarted: RestartAhead, reserved: WithinTime, many: WithinTime,
		"partition.size=1.5GB&retention.ms=1d&oldest.record=3.5d": WithinTime,
	} {
		l := open(t, fragment)
		assert.Equal(t, want, l.Row(l.Opening()).Wait.Reason, fragment)
	}
}

func TestOrphansAreThoseOfTheMetadataCheck(t *testing.T) {
	t.Parallel()
	l := open(t, restarted)
	row := l.Row(31*units.Day + 20*units.Hour)
	assert.Equal(t, l.Metadata.Restart.Segments, row.Remote.Count(Orphaned))
	assert.EqualValues(t, 4, row.Remote.Count(AtRisk))
	assert.Equal(t, row.Remote.Count(Orphaned, AtRisk), row.Metadata.Count(Lost))
	assert.Equal(t, row.Remote.Count(Orphaned), l.Row(37*units.Day).Remote.Count(Orphaned), "retention never deletes them")
}

func TestStepsVisitEachWait(t *testing.T) {
	t.Parallel()
	l := open(t, quiet)
	var reasons []Reason
	for n := range 5 {
		at := l.Step(units.Hour, n)
		reasons = append(reasons, l.Row(at).Wait.Reason)
		if n > 1 {
			assert.Equal(t, l.Step(units.Hour, n-1), l.Step(at, -1))
		}
	}
	assert.Equal(t, []Reason{Writing, WithinTime, Check, DeleteDelay, Writing}, reasons)
}

func TestARowOfManySegmentsIsShort(t *testing.T) {
	t.Parallel()
	l := open(t, countless)
	row := l.Row(8 * units.Day)
	assert.Greater(t, row.Local.Count(), int64(100_000))
	assert.Less(t, len(row.Local.Files), 250)
	checkSizes(t, l, row)
	assert.Less(t, len((&Stage{Today: l, Width: 920}).Draw(row).SVG), 30_000)
}

func TestAnInheritedLocalRetentionIsNamedByItsSource(t *testing.T) {
	t.Parallel()
	l := open(t, "horizon=3d&remote.storage.enable=true&partition.size=300MB&retention.ms=1h&segment.bytes=16MiB")
	for at := units.Millis(0); at < 3*units.Hour; at += units.Minute {
		row := l.Row(at)
		assert.Equal(t, "retention.ms", row.Local.Limit.Key)
		checkWait(t, l, row)
	}
}

func drawLink(t *rapid.T) string {
	pick := func(values ...string) string { return rapid.SampledFrom(values).Draw(t, "settings") }
	kind := pick("", "", "", "cleanup.policy=compact&record.key=16&record.keys=50000", "cleanup.policy=compact,delete&record.key=16&record.keys=50000",
		"remote.storage.enable=true", "remote.storage.enable=true&local.retention.ms=30min&steps=20h remote-down 9h")
	volume := pick("produce=200B/s", "produce=5KiB/s", "produce=60KiB/s", "partition.size=300MB")
	traffic := ""
	if strings.HasPrefix(volume, "produce") {
		traffic = pick("", "", "produce.daily=0,20,100,60", "produce.stop=30h", "timestamp.shift=50min", "backlog=200MiB&backlog.age=2d")
	}
	return strings.Join([]string{"horizon=3d", kind, volume, traffic,
		pick("retention.ms=1h", "retention.ms=9h", "retention.ms=1d", "retention.ms=-1"), pick("", "", "retention.bytes=100MiB", "retention.bytes=1GB"),
		pick("", "segment.bytes=16MiB", "segment.bytes=128MiB"), pick("", "segment.ms=2h", "segment.ms=20h"),
		pick("", "file.delete.delay.ms=1h"), pick("", "log.retention.check.interval.ms=2h")}, "&")
}

// The row is compared with a fresh replay of the simulation, which shares none of its caches.
func TestRowAgreesWithTheSimulation(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		fragment := drawLink(t)
		t.Log(fragment)
		l := open(t, fragment)
		stage := &Stage{Today: l, Try: l, Width: rapid.Float64Range(280, 1400).Draw(t, "width")}
		history := stage.History(report.Window{To: l.Span()})
		for range 3 {
			at := units.Millis(rapid.Int64Range(0, 3*24*60).Draw(t, "minute")) * units.Minute
			row := l.Row(l.Step(at, rapid.IntRange(0, 3).Draw(t, "events")))
			checkSizes(t, l, row)
			checkWait(t, l, row)
			checkMarkup(t, stage.Draw(row).SVG+stage.DrawTry(row, row).SVG+history.Plot+history.Cursor(row))
		}
	})
}

// checkSizes checks that the files, with what the simulation has beside their records, add up to the chart's value.
func checkSizes(t require.TestingT, l *Log, row *Row) {
	s := l.answer.Timeline.At(row.At)
	usage, parts := s.Usage(), s.Parts()
	beside := usage.AwaitingAllocated - usage.AwaitingLog - parts.Logs.Apparent
	for _, part := range parts.All() {
		beside += part.Allocated
	}
	require.Equal(t, usage.Allocated, row.Local.Bytes()+beside)
	require.Equal(t, usage.Allocated, row.Usage.Allocated)
	require.Equal(t, usage.Segments, row.Local.Count()-row.Local.Count(Deleted))
	if l.Tiered() {
		require.Equal(t, usage.Remote, row.Remote.Bytes())
	}
	for i := 1; i < len(row.Local.Files); i++ {
		require.Equal(t, row.Local.Files[i].Far(), row.Local.Files[i-1].Near)
	}
}

// checkWait checks that the oldest segment goes when the row says, and that the reason holds until then.
func checkWait(t require.TestingT, l *Log, row *Row) {
	timeline, w := l.answer.Timeline, row.Wait
	now, base, why := timeline.At(row.At), w.Oldest.Base, row.Sentence().String()
	var isThere func(*sim.Simulation) bool
	switch {
	case w.Reason == Unpredicted:
		require.Equal(t, units.Never, w.Until)
		return
	case w.Reason == Empty:
		require.Zero(t, now.Usage().Log)
		return
	case w.Oldest.State == Deleted && !now.Lives()[0].Deleted:
		isThere = func(s *sim.Simulation) bool { return s.Usage().AwaitingLog >= now.Usage().AwaitingLog }
	case w.Oldest.State == Deleted && now.Config().Compact:
		// A later cleaning may rename other files over these, and Kafka then still holds them open.
		require.Equal(t, w.Reason == ReplaceDelay, now.Lives()[0].Replaced)
		if w.Until <= timeline.Until() {
			removal := l.advance(timeline.At(w.Until-1), func(e sim.Event) bool { return e.Kind == sim.Remove })
			require.Equal(t, w.Until, removal.At, why)
		}
		return
	case w.Reason == DeleteDelay:
		first := now.Lives()[0]
		require.True(t, first.Deleted)
		isThere = func(s *sim.Simulation) bool { return slices.Contains(s.Lives(), first) }
	case w.Reason == Cleaner:
		state, _ := now.CleanerState()
		require.Equal(t, state, w.Cleaner)
		isThere = func(s *sim.Simulation) bool {
			later, _ := s.CleanerState()
			return later.FirstDirty <= state.FirstDirty
		}
	case w.Reason >= NothingUploaded && len(row.Remote.Files) == 0:
		isThere = func(s *sim.Simulation) bool { return s.Usage().Remote == 0 }
		if w.Until != units.Never && l.advance(timeline.At(w.Until-1), func(e sim.Event) bool { return e.Kind == sim.RemoteDeleteFinished }).At == w.Until {
			return // it is deleted as soon as it is uploaded
		}
	case w.Reason >= NothingUploaded:
		isThere = func(s *sim.Simulation) bool {
			return slices.ContainsFunc(s.RemoteSegments(), func(g sim.RemoteSegment) bool { return g.Base == base && !g.Failed })
		}
	default:
		require.Equal(t, now.Oldest(), base, why)
		isThere = func(s *sim.Simulation) bool { return s.Oldest() <= base }
	}
	require.Greater(t, w.Until, row.At, why)
	require.True(t, isThere(timeline.At(min(w.Until-1, timeline.Until()))), why)
	if w.Until <= timeline.Until() {
		require.False(t, isThere(timeline.At(w.Until)), why)
	}

	life, _ := now.LifeOf(base)
	config, limit := now.Config(), row.Local.Limit
	time, size := config.LocalRetention()
	switch w.Reason {
	case Writing:
		require.True(t, life.Active, why)
	case WithinTime, InFuture:
		require.Less(t, row.At-life.Newest, time, why)
		require.Less(t, w.Oldest.Near, limit.Line, "its newest end has not crossed the line")
	case WithinSize:
		require.Less(t, now.Usage().Log-life.Bytes, size, why)
	case Check:
		require.True(t, time >= 0 && row.At-life.Newest >= time || size >= 0 && now.Usage().Log-life.Bytes >= size, why)
	case Unlimited:
		require.True(t, time < 0 && size < 0, why)
	case NotUploaded:
		require.Greater(t, now.NotCopied(), w.Oldest.Near, why)
	case NotReplicated, NoCleaner, NoFiles:
		require.Fail(t, "no scenario here has this reason", why)
	}
	if w.Until != units.Never && (w.Reason == WithinTime || w.Reason == WithinSize) {
		deletion := l.advance(timeline.At(w.Until-1), func(e sim.Event) bool { return e.Kind == sim.Delete && e.Base == base })
		key, _, _ := strings.Cut(string(deletion.Reason), " ") // a segment that the cleaner has emptied expires by its file's date
		// Kafka logs the local key, and the row names the setting from which that inherits its value.
		if key == "local.retention.ms" && config.LocalRetentionMs == -2 || key == "local.retention.bytes" && config.LocalRetentionBytes == -2 {
			key = strings.TrimPrefix(key, "local.")
		}
		if deletion.Reason == sim.ByLogStart && config.RemoteStorage { // remote retention has deleted the segment's copy first
			key = map[Reason]string{WithinTime: "retention.ms", WithinSize: "retention.bytes"}[w.Reason]
		}
		require.Equal(t, limit.Key, key, why)
	}
}

func checkMarkup(t require.TestingT, svg string) {
	require.NotRegexp(t, `NaN|Inf|%!`, svg)
	for decoder := xml.NewDecoder(strings.NewReader("<svg>" + svg + "</svg>")); ; {
		if _, err := decoder.Token(); err != nil {
			require.Equal(t, io.EOF, err)
			return
		}
	}
}

// BenchmarkFrame measures one frame of playback.
func BenchmarkFrame(b *testing.B) {
	for name, fragment := range map[string]string{"quiet": quiet, "700 segments": many, "100000 segments": countless, "tiered": restarted} {
		b.Run(name, func(b *testing.B) {
			l := open(b, fragment)
			stage, at := &Stage{Today: l, Width: 920}, l.Opening()
			for b.Loop() {
				row := l.Row(at)
				stage.Draw(row)
				at = min(row.Next().At, at+row.Pace()/30) % l.Span()
			}
		})
	}
}
