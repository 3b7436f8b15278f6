package scan_test

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/units"
)

// blockedTopic has 6 days of records behind a future timestamp, with a retention of 1 day. Its listed segments have 12 hours each, and
// the ninth is the last that was written over a day ago.
func blockedTopic() *guarded {
	g := guard(newCluster(1, 1, 60e9).add(topic{
		name: "orders", rate: 1e5, age: 6 * day, config: "retention.ms=1d", history: true, edit: futureRecord(365 * day),
	}))
	g.Brokers[0].UTCOffset = new(int32)
	log := &g.partition.Logs[0]
	log.ListedAt = now
	for i := range 12 {
		log.Segments = append(log.Segments, snapshot.Segment{Base: baseOf(i), Bytes: log.Bytes / 12, Modified: now - units.Millis(11-i)*12*hour})
	}
	return g
}

func baseOf(segment int) units.Offset { return 1_000_000 + units.Offset(segment)*4_320_000 }

var offsetFile = regexp.MustCompile(`'(\{.*\})' > expired-records\.json`)

// logStartsOf returns the offsets of a command that deletes records, or nil for any other.
func logStartsOf(t *testing.T, command string) []advice.LogStart {
	var file struct{ Partitions []advice.LogStart }
	if match := offsetFile.FindStringSubmatch(command); match != nil {
		require.NoError(t, json.Unmarshal([]byte(match[1]), &file))
	}
	return file.Partitions
}

// firstKept returns the offset up to which --free deletes expired records, or 0.
func (g *guarded) firstKept(t *testing.T, settings ...string) units.Offset {
	for _, o := range g.ask(t, GiB, settings...).Free {
		if o.Kind == scan.KindExpired {
			return logStartsOf(t, o.Commands[0])[0].Offset
		}
	}
	return 0
}

func TestExpiredRecordsAreDeletedByOffset(t *testing.T) {
	t.Parallel()
	g := blockedTopic()
	g.Groups = []snapshot.Group{
		{Name: "behind", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: baseOf(9) - 1}}}},
		{Name: "ahead", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: baseOf(9)}}}},
	}
	r := g.ask(t, GiB)
	require.Equal(t, []string{"Delete the expired records of orders"}, titles(r))
	o := r.Free[0]
	assert.Equal(t, []advice.LogStart{{Topic: "orders", Offset: baseOf(9)}}, logStartsOf(t, o.Commands[0]))
	assert.Equal(t, "Permanently lost: the records of orders that were written before 12 October, 02:11 UTC.", o.Loss)
	assert.Equal(t, []string{"behind"}, o.Unread)
	assert.InEpsilon(t, 9*4.32e9, float64(o.Freed), 0.01)
	assert.Equal(t, scan.MayFill, o.Verdict, "no size limit remains, and a newer record can block retention too")

	assert.Equal(t, 1, strings.Count(string(r.Text()), "Permanently lost"), "only the option describes the deletion")
	require.Len(t, r.Target.First, 1)
	assert.Contains(t, r.Target.First[0].Text, "Check the timestamps of the producers of orders.")

	screen, first := screenOf(t, answer.Scan{Remedy: true}, g.cluster)
	assert.Equal(t, scan.FirstExpire, first.FirstStep.Kind)
	assert.NotContains(t, screen, "kafka-delete-records", "the command needs --free")

	g.Brokers[0].UTCOffset = nil
	assert.Contains(t, g.ask(t, GiB).Free[0].Loss, "past its retention time", "the dates have no time zone")
}

func TestTheOffsetKeepsEveryUnexpiredRecord(t *testing.T) {
	t.Parallel()
	withReplica := func(edit func([]snapshot.Segment)) func(*guarded) {
		return func(g *guarded) {
			g.Brokers = append(g.Brokers, g.Brokers[0])
			g.Brokers[1].ID, g.Brokers[1].LogDirs = 2, slices.Clone(g.Brokers[0].LogDirs)
			log := g.partition.Logs[0]
			log.Broker, log.Segments = 2, slices.Clone(log.Segments)
			edit(log.Segments)
			g.partition.Logs = append(g.partition.Logs, log)
			g.partition.Replicas, g.partition.ISR = []int32{1, 2}, []int32{1, 2}
		}
	}
	dated := func(at units.Millis) func([]snapshot.Segment) {
		return func(segments []snapshot.Segment) {
			for i := range segments {
				segments[i].Modified = at
			}
		}
	}
	for name, test := range map[string]struct {
		edit func(*guarded)
		want units.Offset
	}{
		"an older segment was written again": {func(g *guarded) { g.partition.Logs[0].Segments[4].Modified = now }, baseOf(4)},
		"a segment has no date":              {func(g *guarded) { g.partition.Logs[0].Segments[4].Modified = snapshot.None }, baseOf(4)},
		"the active segment is old too":      {func(g *guarded) { dated(now - 2*day)(g.partition.Logs[0].Segments) }, baseOf(11)},
		"a file has a future date":           {func(g *guarded) { g.partition.Logs[0].ListedAt = now + 30*day }, baseOf(9)},
		"the listing may omit segments":      {withShortenedListing, baseOf(8)},
		"another replica rolls earlier":      {withReplica(func(segments []snapshot.Segment) { segments[9].Base -= 5 }), baseOf(9) - 5},
		"another replica is a new copy":      {withReplica(dated(now)), baseOf(9)},
	} {
		g := blockedTopic()
		test.edit(g)
		assert.Equal(t, test.want, g.firstKept(t), name)
	}
	assert.Equal(t, baseOf(5), blockedTopic().firstKept(t, "orders:retention.ms=3d"), "a what-if keeps more")
}

func TestGuardsOfDeletingExpiredRecords(t *testing.T) {
	checkGuards(t, blockedTopic, func(t *testing.T, g *guarded) bool {
		return strings.Contains(string(g.ask(t, GiB).DetailedText()), "kafka-delete-records")
	}, againstAnyLoss, obstacles{
		"future replica":     withNothingToFree["future replica"],
		"no longer assigned": withNothingToFree["no longer assigned"],
		"unknown retention":  withUnknown("retention.ms"),
		"tiered":             withConfig("remote.storage.enable", "true"),
		"not listed":         func(g *guarded) { g.partition.Logs[0].Segments = nil },
		"out of sync":        func(g *guarded) { g.partition.Replicas, g.partition.ISR = []int32{1, 2}, []int32{2} },
		"the listing is of another log": func(g *guarded) {
			for i := range g.partition.Logs[0].Segments {
				g.partition.Logs[0].Segments[i].Base += 1e9
			}
		},
	})
}

func TestHealthyTopicsAreCutOnlyForWhatExpiredRecordsDoNotFree(t *testing.T) {
	t.Parallel()
	c := blockedTopic().add(topic{name: "views", rate: 1e5, age: 7 * day, history: true})
	c.capacity = 130e9
	assert.Equal(t, []string{"Delete the expired records of orders"}, titles(c.free(t, 30e9, "")))

	r := c.free(t, 55e9, "")
	require.NotEmpty(t, r.Free)
	for _, o := range r.Free {
		assert.Equal(t, []string{"orders", "views"}, o.Topics, o.Title)
		assert.Equal(t, scan.KindRetention, o.Kind, o.Title)
		assert.LessOrEqual(t, o.LostHistory, 3*day, o.Title)
	}
}

// Nothing is written to sensors during the scan, and a future timestamp hides its history.
func TestABlockedTopicComesFirstWithoutAThroughput(t *testing.T) {
	t.Parallel()
	withBlocked := func(rate units.Bytes, capacity units.Bytes) *cluster {
		c := newCluster(1, 1, capacity).add(topic{name: "views", rate: 1e5, age: 7 * day, history: true})
		return c.add(topic{name: "sensors", rate: rate, age: 14 * day, config: "retention.ms=3d", young: true, edit: func(p *snapshot.Partition) {
			silentFor(0)(p)
			p.Newest = &snapshot.Record{Timestamp: now + 365*day}
			p.Lookups = []snapshot.Lookup{{Timestamp: p.Newest.Timestamp}}
		}})
	}
	c := withBlocked(1e5, 200e9)
	r := c.free(t, 20e9, "")
	assert.Equal(t, scan.RetentionBlocked, r.Cause.ID)
	assert.Contains(t, r.Target.First[0].Note, "collect.sh")
	assert.Equal(t, []string{"sensors"}, r.Free[0].Topics)
	assert.Equal(t, scan.KindRetention, r.Free[0].Kind, "without offsets, the limit is a cut")

	o := c.free(t, 125e9, "").Free[0]
	assert.Equal(t, []string{"sensors", "views"}, o.Topics)
	assert.Regexp(t, `views that are older than [4-6] d`, o.Loss, "sensors frees all that it can")

	assert.NotEqual(t, scan.RetentionBlocked, withBlocked(1e3, 70e9).scan(t).Cause.ID, "a small topic is not to blame")
}
