package engine_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

const mib, gib = float64(units.MiB), float64(units.GiB)

// TestQuestions checks the page's answers to questions that Kafka users have asked. The expected
// numbers come from their reports or from the arithmetic in the comments, never from Partsize.
func TestQuestions(t *testing.T) {
	t.Parallel()
	for _, q := range []struct {
		name, link string
		check      func(*testing.T, *page)
	}{
		{"records older than retention are still there",
			"kafka.version=3.9&produce=30B/s&record.value=80&batch.records=1&segment.bytes=16384&retention.ms=10min&horizon=1d", func(t *testing.T, p *page) {
				// A segment holds 109 records of 150 B, or 9 min. Add 10 min of retention and up to 5 min until the check.
				oldest := p.breakdown(report.OfOldest)
				assert.InDelta(t, 545+600+150, seconds(t, oldest.Total.Amount), 155)
				require.Len(t, oldest.Lines, 3)
				assert.InDelta(t, 540, seconds(t, oldest.Lines[0].Amount), 10)
				assert.InDelta(t, 600, seconds(t, oldest.Lines[1].Amount), 0)
				p.finding("retention-time-exceeded")
			}},
		{"a quiet topic with an hour of retention grows for a week", "produce=1000B/s&retention.ms=1h", func(t *testing.T, p *page) {
			assert.InEpsilon(t, (7*86400+3600)*1000, p.bytes(report.OfPeak), 0.015)
			p.press(p.finding("retention-time-exceeded").Actions[0])
			assert.Less(t, p.bytes(report.OfPeak), 10e6)
			p.Open("produce=1000B/s&retention.ms=1h&produce.stop=1d") // an idle topic loses its active segment too
			assert.Zero(t, p.tool("kafka-log-dirs", 2*units.Day))
		}},
		{"retention.bytes applies to each partition", "retention.bytes=25GiB&horizon=2d&partitions=10&replication.factor=3", func(t *testing.T, p *page) {
			assert.Equal(t, "25.000", p.breakdown(report.OfBound).Lines[0].Amount)
			assert.InDelta(t, 30*p.bytes(report.OfPeak), p.bytes(report.OfAll), 0)
		}},
		{"the partition is larger than retention.bytes", "retention.bytes=12GB&horizon=2d", func(t *testing.T, p *page) {
			// At most one more segment, 6 min of writes, and 0.5 % for indexes.
			assert.GreaterOrEqual(t, p.bytes(report.OfLow), 12e9)
			assert.LessOrEqual(t, p.bytes(report.OfHigh), (12e9+gib+360*mib)*1.005)
			assert.Greater(t, p.bytes(report.OfHigh)-p.bytes(report.OfLow), 1e9)
		}},
		{"the disk is as large as retention.bytes", "produce=1MiB/s&retention.bytes=1GiB&horizon=1d&disk=1GiB", func(t *testing.T, p *page) {
			assert.Contains(t, p.top(), "17 min") // 1024 s
			p.finding("disk-full")
		}},
		{"segment.bytes is larger than retention.bytes", "produce=100kB/s&retention.bytes=50MB&retention.ms=1h", func(t *testing.T, p *page) {
			assert.GreaterOrEqual(t, p.bytes(report.OfPeak), 50e6+gib)
			assert.LessOrEqual(t, p.bytes(report.OfPeak), (50e6+gib+360*100e3)*1.01)
			p.finding("segment-exceeds-retention-size")
		}},
		{"the indexes of an empty topic have 10 MB", "produce=0/s", func(t *testing.T, p *page) {
			assert.Zero(t, p.tool("kafka-log-dirs", view.AutoCursor))
			assert.InDelta(t, 10485760+10485756+43+8, p.tool("du --apparent-size", view.AutoCursor), 8) // two indexes and two small files
			assert.LessOrEqual(t, p.tool("du", view.AutoCursor), 4*4096.0)
		}},
		{"thousands of empty partitions", "produce=0/s&partitions=1000", func(t *testing.T, p *page) {
			assert.Contains(t, p.top(), "20.0 MiB per partition") // two preallocated indexes
		}},
		{"shorter retention does not free the disk at once", "steps=8d%20retention.ms=1h&horizon=9d", func(t *testing.T, p *page) {
			before := p.tool("du", 8*units.Day)
			assert.Greater(t, before, 7*86400*mib)
			assert.Less(t, p.tool("du", 8*units.Day+7*units.Minute), before/100) // 5 min until the check, and 1 min for the files
		}},
		{"which of hours, minutes and ms applies", "", func(t *testing.T, p *page) {
			p.paste("log.retention.hours=168\nlog.retention.minutes=60\n")
			assert.Equal(t, "1h", p.Partition.Field("retention.ms").Text)
			assert.Contains(t, p.Partition.Field("retention.ms").Mark, "log.retention.minutes")
			p.paste("log.retention.hours=168\nlog.retention.minutes=60\nlog.retention.ms=7200000\n")
			assert.Equal(t, "2h", p.Partition.Field("retention.ms").Text)
		}},
		{"the disk is full although retention is set", "produce=1MB/s&retention.bytes=112197632&retention.ms=-1&horizon=1d&disk=1GiB", func(t *testing.T, p *page) {
			assert.GreaterOrEqual(t, p.bytes(report.OfPeak), 112197632+gib)
			p.finding("disk-full")
		}},
		{"how long until the disk is full", "produce=3551B/s&horizon=14d&disk=1GiB", func(t *testing.T, p *page) {
			_, after, _ := strings.Cut(plain(view.Plain(get(p, view.AnswerPanel).Figures[1].Caption[0].Text)), "full")
			assert.InEpsilon(t, 3.5*86400, seconds(t, after), 0.015)
		}},
		{"the fix for a full disk leaves a reserve", "produce=1MiB/s&disk=10GiB&retention.bytes=20GiB&horizon=2d", func(t *testing.T, p *page) {
			p.press(p.finding("disk-full").Actions[0])
			disk, err := units.ParseBytes(p.Text("disk"))
			require.NoError(t, err)
			assert.LessOrEqual(t, p.bytes(report.OfPeak), 0.9*float64(disk))
		}},
		{"__consumer_offsets is huge", "cleanup.policy=compact&segment.bytes=100MiB&record.key=50&record.value=24&batch.records=1&horizon=1d", func(t *testing.T, p *page) {
			assert.Greater(t, p.bytes(report.OfPeak), 86400*mib*0.99)
			assert.Equal(t, "record.keys", p.finding("key-count-missing").Actions[0].Key)
			// A million keys of 143 B: the clean part, as much dirty data and the cleaner's copy. Add two segments and 75 s of writes.
			p.Set("record.keys", "1000000")
			assert.Greater(t, p.bytes(report.OfPeak), 2*143e6)
			assert.Less(t, p.bytes(report.OfPeak), (3*143e6+275*mib)*1.01)
			p.Set("log.cleaner.enable", "false")
			assert.Greater(t, p.bytes(report.OfPeak), 86400*mib*0.99)
		}},
		{"a compacted topic ignores retention", "cleanup.policy=compact&retention.bytes=1536MiB&segment.bytes=256MiB&horizon=2d", func(t *testing.T, p *page) {
			assert.True(t, p.Partition.Field("retention.bytes").Ignored)
			assert.Greater(t, p.tool("kafka-log-dirs", 2*units.Day), 2*86400*mib*0.99)
		}},
		{"future timestamps keep segments", "retention.ms=1d&timestamp.shift=30min&horizon=4d", func(t *testing.T, p *page) {
			assert.GreaterOrEqual(t, seconds(t, p.breakdown(report.OfOldest).Total.Amount), 86400+1800.0)
			p.Set("timestamp.shift", "2h") // Kafka 4 rejects more than an hour, but 3.9 does not
			assert.Contains(t, p.Partition.Field("timestamp.shift").Problem, "message.timestamp.after.max.ms")
			p.Set("kafka.version", "3.9")
			assert.GreaterOrEqual(t, seconds(t, p.breakdown(report.OfOldest).Total.Amount), 86400+7200.0)
		}},
		{"records with old timestamps disappear at once", "timestamp.shift=-17000d&horizon=1d", func(t *testing.T, p *page) {
			assert.LessOrEqual(t, seconds(t, get(p, view.AnswerPanel).Figures[2].Value[0].Text), 300.0)
		}},
		{"local segments stay while remote storage is down", "remote.storage.enable=true&local.retention.bytes=1GiB&steps=10h%20remote-down%205h&horizon=1d", func(t *testing.T, p *page) {
			assert.GreaterOrEqual(t, p.bytes(report.OfPeak), 5*3600*mib)
			assert.LessOrEqual(t, p.bytes(report.OfPeak), (5*3600*mib+2*gib+360*mib)*1.01)
		}},
		{"too many open files and memory maps", "produce=500MB/s&segment.bytes=2147483647&retention.bytes=10TB&horizon=12h&partitions=20", func(t *testing.T, p *page) {
			// 10 TB are 4657 segments of 2 GiB, and 6 min of writes are 84 more.
			count := func(of string) float64 { return number(t, p.breakdown(of).Total.Amount) }
			assert.InDelta(t, 4657+42, count(report.OfSegments), 45)
			assert.InDelta(t, 2*count(report.OfFiles), count(report.OfMaps), 0)
			p.finding("too-many-memory-maps")
		}},
		{"du and kafka-log-dirs disagree", "produce=5MiB/s&retention.bytes=50GiB&horizon=4h&replication.factor=3", func(t *testing.T, p *page) {
			du := p.tool("du", view.AutoCursor)
			assert.Less(t, p.tool("kafka-log-dirs", view.AutoCursor), du)
			assert.Less(t, du, p.tool("du --apparent-size", view.AutoCursor))
			assert.InDelta(t, du, p.bytes(report.OfPeak), 0)
			assert.InDelta(t, 3*du, p.bytes(report.OfAll), 0)
		}},
	} {
		t.Run(q.name, func(t *testing.T) {
			t.Parallel()
			p := open(t, q.link)
			require.Empty(t, p.Notices())
			q.check(t, p)
		})
	}
}

func (p *page) breakdown(of string) *view.Breakdown {
	return get(p, view.BreakdownPanel, func(r *view.Request) { r.Item = of })
}

// bytes returns the exact total of a breakdown.
func (p *page) bytes(of string) float64 { return number(p.t, p.breakdown(of).Total.Note) }

// tool returns the size in bytes that a tool reports at a time.
func (p *page) tool(name string, at view.Millis) float64 {
	rows := get(p, view.FilesPanel, func(r *view.Request) {
		if r.Cursor = at; at != view.AutoCursor {
			r.Range.Preset = view.RangeAll
		}
	}).Tools.Rows
	i := slices.IndexFunc(rows, func(row []view.Cell) bool { return row[0].Text+row[0].Words.String() == name })
	require.GreaterOrEqual(p.t, i, 0, name)
	return number(p.t, rows[i][1].Note)
}

// finding returns a finding with its verified fixes.
func (p *page) finding(id string) view.Notice {
	var ids []string
	for _, f := range *get(p, view.FixesPanel) {
		if ids = append(ids, f.ID); f.ID == id {
			return f
		}
	}
	require.Fail(p.t, fmt.Sprintf("no finding %s in %v", id, ids))
	return view.Notice{}
}

var (
	notDigits = regexp.MustCompile(`[^\d.]`)
	timeParts = regexp.MustCompile(`(\d+)\x{a0}(d|h|min|ms|s)`)
)

func number(t *testing.T, text string) float64 {
	t.Helper()
	n, err := strconv.ParseFloat(notDigits.ReplaceAllString(text, ""), 64)
	require.NoError(t, err, text)
	return n
}

// seconds parses a time such as 7 d 0 h 22 min.
func seconds(t *testing.T, text string) (sum float64) {
	t.Helper()
	parts := timeParts.FindAllStringSubmatch(strings.ReplaceAll(text, " ", "\u00a0"), -1)
	require.NotEmpty(t, parts, text)
	for _, part := range parts {
		sum += number(t, part[1]) * map[string]float64{"d": 86400, "h": 3600, "min": 60, "s": 1, "ms": .001}[part[2]]
	}
	return sum
}
