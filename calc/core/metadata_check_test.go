package core

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

var metadataRetentionName = metadataRetention.String()

// lossOf returns when the first event of a course is deleted.
func lossOf(c MetadataConfig, until units.Millis, streams ...*RemoteCourse) (lost units.Millis) {
	lost = units.Never
	m := metadataLog{config: c, streams: streams, until: until}
	m.gone = func(g *metadataSegment, from []int32) {
		if from[0] == 0 && g.ends[0] > 0 {
			lost = g.lost
		}
	}
	m.simulate()
	return lost
}

// eventsAt returns a course with an upload that starts at each of the times.
func eventsAt(at ...units.Millis) *RemoteCourse {
	c := &sim.RemoteHistory{}
	for i, t := range at {
		c.Events.Push(sim.RemoteEvent{At: t, State: sim.CopySegmentStarted, ID: int32(i)})
	}
	return courseOf(c, EventShape{Topic: 10, Epochs: 1, TxnTag: true}, at[len(at)-1], nil)
}

// Reference: rules E37: R_u = R_m = 7 d, the event is written at 10 s and is the last in its metadata segment. It is lost at
// 7 d + 10.001 s; the expiration task ran at 7 d, when the segment was not yet older than 7 d, and runs again at 7 d + 30 s.
func TestE37TheWindow(t *testing.T) {
	c := defaultMetadataConfig()
	c.Broker.InitialTaskDelay = 10_001
	c.Log.RetentionMs = 7 * units.Day
	last, first := eventsAt(10*units.Second), eventsAt(10*units.Second, 7*units.Day)
	assert.Equal(t, 7*units.Day+10_001, lossOf(c, 30*units.Day, last))
	assert.GreaterOrEqual(t, lossOf(c, 30*units.Day, first), 14*units.Day, "the first event of a segment of 7 d")
	c.Log.RetentionMs = 7*units.Day + units.Hour
	assert.Greater(t, lossOf(c, 30*units.Day, last), 7*units.Day+30*units.Second, "with an hour more it is safe")

	s := small(func(p *sim.Plan) {
		p.Remote = &sim.RemoteConfig{TaskInterval: 30 * units.Second, DeleteLatency: 100, CopyQuota: 1 << 62}
		p.Log.RetentionMs, p.Log.LocalRetentionMs, p.Until = 7*units.Day, units.Hour, 10*units.Day
	}, 0, 1)
	events := playTo(s, 7*units.Day+31*units.Second)
	assert.Contains(t, events, "604830000 remote_delete_started 0 retention.ms")
	assert.Contains(t, events, "604830100 remote_delete_finished 0 ")
}

// runCheck checks one topic.
func runCheck(t *testing.T, own []Pair, pairs ...string) MetadataFinding {
	t.Helper()
	c, err := newMetadataCheck([]TopicInput{{Input: given(t, append([]string{"remote.storage.enable", "true"}, pairs...)...)}}, own)
	require.NoError(t, err)
	f, err := c.Run(nil)
	require.NoError(t, err)
	return f
}

// Reference: rules E38: R_u = 30 d, R_m = 7 d, a metadata segment lasts 7 d: events are lost 7 to 14 days (and a check) after
// they are written, and segments dangle from then until they are 30 days old.
func TestE38ShortMetadataRetention(t *testing.T) {
	f := runCheck(t, nil, "retention.ms", "30d", metadataRetentionName, "7d", "produce", "100KiB/s", "partitions", "50")
	assert.Equal(t, VerdictAtRisk, f.Verdict)
	assert.False(t, f.Covered)
	w := f.Topics[0].First
	within(t, 7*units.Day, w.Lost-w.Started, 14*units.Day+5*units.Minute+1, "lost")
	within(t, 30*units.Day, w.Deleted-w.Newest, 30*units.Day+31*units.Second, "deleted")
	assert.Equal(t, f.From, w.Lost)
	assert.Equal(t, sim.ByTime, w.LostBy)
	assert.Positive(t, f.Restart.Segments)
	assert.Positive(t, f.Restart.Cost)
}

// Reference: testdata/cases/metadata-outlives-topics.json.
// A is the default, B a week of metadata for six months of data, and C six months and 5.19 days.
func TestMetadataMustOutliveEveryTopic(t *testing.T) {
	pairs := []string{"retention.ms", "15552000000", "produce", "20KiB/s", "partitions", "10"}
	a := runCheck(t, nil, pairs...)
	assert.Equal(t, VerdictUnbounded, a.Verdict)
	assert.True(t, a.Covered)
	b := runCheck(t, nil, append(pairs, metadataRetentionName, "604800000")...)
	assert.Equal(t, VerdictAtRisk, b.Verdict)
	c := runCheck(t, nil, append(pairs, metadataRetentionName, "16000000000")...)
	assert.Equal(t, VerdictSafe, c.Verdict)
	assert.True(t, c.Covered)
	margin := 16_000_000_000 - c.Least.Terms[0].Time
	assert.Equal(t, "5.19", fmt.Sprintf("%.2f", float64(margin)/float64(units.Day)))

	// Unlimited retention needs unlimited metadata. Neither the metadata topic nor a compacted topic can be tiered.
	f := runCheck(t, nil, "retention.ms", "-1", "produce", "20KiB/s", metadataRetentionName, "30d")
	assert.Equal(t, VerdictAtRisk, f.Verdict)
	assert.Equal(t, units.Millis(units.Unlimited), f.Least.Time)
	assert.Equal(t, TrapForever, f.Traps[0].Kind)
	for _, in := range []TopicInput{
		{Name: MetadataTopicName, Input: given(t, "remote.storage.enable", "true")},
		{Name: "__consumer_offsets", Input: given(t, "remote.storage.enable", "true", "cleanup.policy", "compact")},
	} {
		_, err := newMetadataCheck([]TopicInput{in}, nil)
		assert.Error(t, err)
	}
}

// ofRecording is one measurement: the segments in remote storage and the size of the metadata events at a time.
type ofRecording struct {
	at       units.Millis
	segments int64
	events   units.Bytes
}

// changedSamples returns the samples of a recording in which something changed. before is the size of other topics' events.
func changedSamples(r recording, before units.Bytes) (all []ofRecording) {
	for _, tick := range r.Ticks {
		now := ofRecording{tick.T, tick.RemoteSegments, tick.Metadata - before}
		if n := len(all); n == 0 || all[n-1].segments != now.segments || all[n-1].events != now.events {
			all = append(all, now)
		}
	}
	return all
}

// statesOf returns the states that a continuous recording of a course would have.
func statesOf(c *RemoteCourse) (all []ofRecording) {
	now := ofRecording{}
	all = append(all, now)
	for i, at := range c.at {
		now.at, now.events = at, c.sum[i+1]
		now.segments = 0
		for _, g := range c.Segments() {
			if g.Finished <= at && at < g.Deleted {
				now.segments++
			}
		}
		all = append(all, now)
	}
	return all
}

// asMeasured asserts that a course reaches each measured state in order. Times may differ by one task interval plus the
// recorder's sampling interval.
func asMeasured(t *testing.T, want []ofRecording, got []ofRecording, within units.Millis) {
	t.Helper()
	i := 0
	for _, w := range want {
		for i < len(got) && (got[i].segments != w.segments || got[i].events != w.events) {
			i++
		}
		if !assert.Less(t, i, len(got), "%+v never comes", w) {
			return
		}
		until := units.Never
		if i+1 < len(got) {
			until = got[i+1].at
		}
		assert.LessOrEqual(t, got[i].at, w.at+within, "%+v", w)
		assert.GreaterOrEqual(t, until, w.at-within, "%+v", w)
	}
}

// Reference: 16c is KAFKA-15682 itself. After the metadata log is emptied, all brokers restart, and all seven segments
// are orphaned. 16i is its control: the metadata is kept, and they are deleted on time. In both, the metadata events
// match the recording in size and order. Their times match within one task interval (5 s) plus the sampling interval (5
// s or 10 s).
func TestRecordedDangling(t *testing.T) {
	pairs := func(more ...string) []string {
		return append([]string{"topic.name", "dang", "horizon", "480s", "record.value", "1000",
			"segment.bytes", "1MiB", "local.retention.ms", "15s", "file.delete.delay.ms", "5s", "log.retention.check.interval.ms", "10s",
			"remote.log.manager.task.interval.ms", "5s", "remote.storage.enable", "true"}, more...)
	}
	course := func(pairs []string) *RemoteCourse {
		c, err := newMetadataCheck([]TopicInput{{Input: given(t, pairs...)}}, nil)
		require.NoError(t, err)
		courses, err := c.simulate(nil)
		require.NoError(t, err)
		return courses[0]
	}
	short := pairs("produce", "100 records/s", "produce.stop", "60s", "retention.ms", "4min",
		metadataRetentionName, "30s", metadataPartitions.String(), "5", "restart.all", "136539", "batch.records", "1")
	f := runCheck(t, nil, short...)
	assert.Equal(t, VerdictAtRisk, f.Verdict)
	r := record(t, "16c_rlmm_retention_dangling")
	want := changedSamples(r, 0)
	end := want[len(want)-1]
	assert.Equal(t, end.segments, f.Restart.Segments, "seven, for ever")
	require.Zero(t, end.events, "the metadata log was emptied")
	assert.InDelta(t, int64(end.at), int64(f.Topics[0].First.Lost), 10_000+5_000, "within a check of the metadata, and a beat")
	asMeasured(t, want[:len(want)-1], statesOf(course(short)), 10_000)

	// At 200 records per second, some share a batch. With one batch per record, 4,000 would start a fifth segment.
	kept := pairs("produce", "200 records/s", "produce.stop", "20s", "retention.ms", "2min", "batch.records", "4")
	assert.Equal(t, VerdictUnbounded, runCheck(t, nil, kept...).Verdict)
	r = record(t, "16i_rlmm_retention_control")
	copied := r.Ticks[0].RemoteSegments
	events := EventShape{Topic: len("ctrl"), Epochs: 1, TxnTag: true}
	before := r.Ticks[0].Metadata - units.Bytes(copied)*(events.Batch(sim.CopySegmentStarted)+events.Batch(sim.CopySegmentFinished))
	want = changedSamples(r, before)
	assert.Zero(t, want[len(want)-1].segments, "all were deleted")
	asMeasured(t, want, statesOf(course(kept)), 15_000)
}

// Reference: 16b. Deleting a topic deletes its remote segments immediately, and its directory after the broker's delay.
func TestRecordedTopicDeletion(t *testing.T) {
	s := small(func(p *sim.Plan) {
		p.Remote = &sim.RemoteConfig{TaskInterval: 1000, CopyQuota: 1 << 62}
		p.Log.FileDeleteDelayMs = 5000
		p.Steps = &sim.StepList{{At: 1, Do: one300}, {At: 2, Do: one300}, {At: 3, Do: one300}, {At: 4, Do: one300}, {At: 5, Do: one300}, {At: 6, Do: one300}, {At: 46_000, Do: sim.DeleteTopic{}}}
	})
	playTo(s, 45_999)
	assert.EqualValues(t, 5, s.Usage().RemoteSegments)
	events := playTo(s, 46_000)
	assert.Len(t, events, 11)
	assert.Zero(t, s.Usage().Remote)
	assert.Equal(t, []string{"106000 removed -1 topic"}, playTo(s, 200_000))
}

// Each trap is found, with its fix.
func TestTraps(t *testing.T) {
	for _, c := range []struct {
		want  TrapKind
		own   []Pair
		pairs []string
	}{
		{TrapSize, nil, []string{"log.retention.bytes", "1GiB", metadataRetentionName, "60d"}},
		{TrapSize, []Pair{{"retention.bytes", "1000000"}}, []string{metadataRetentionName, "60d"}},
		{TrapForever, nil, []string{"retention.ms", "-1", metadataRetentionName, "60d"}},
		{TrapSizeOnly, nil, []string{"retention.ms", "-1", "retention.bytes", "50GiB", metadataRetentionName, "60d"}},
		{TrapRaised, nil, []string{"retention.ms", "7d", "steps", "20d retention.ms=50d", metadataRetentionName, "30d"}},
		{TrapAhead, nil, []string{"kafka.version", "3.9", metadataRetentionName, "60d"}},
		{TrapAhead, nil, []string{"steps", "1d message.timestamp.after.max.ms=9223372036854775807", metadataRetentionName, "60d"}},
		{TrapMSK, nil, []string{"retention.ms", "1d", metadataRetentionName, "60d"}},
		{TrapOutage, nil, []string{"retention.ms", "4d", "steps", "5d remote-down", metadataRetentionName, "60d", "remote.log.manager.task.interval.ms", "5min"}},
		{TrapCompacted, []Pair{{"cleanup.policy", "compact"}}, []string{metadataRetentionName, "60d"}},
	} {
		f := runCheck(t, c.own, append([]string{"produce", "50KiB/s"}, c.pairs...)...)
		var kinds []TrapKind
		for _, trap := range f.Traps {
			kinds = append(kinds, trap.Kind)
			assert.NotEmpty(t, trap.Why)
			assert.NotEmpty(t, trap.Way)
			assert.NotEmpty(t, trap.Key)
		}
		assert.Contains(t, kinds, c.want, "%v", c.pairs)
	}
	assert.Empty(t, runCheck(t, nil, "produce", "50KiB/s", metadataRetentionName, "60d").Traps)

	// Traps of one kind are grouped. The first topics are named, and the others counted.
	g := MetadataFinding{Traps: []Trap{{Kind: TrapMSK, Topic: "a", Key: "k", Found: "1"}, {Kind: TrapSize, Key: "s", Found: "x"},
		{Kind: TrapMSK, Topic: "b", Key: "k", Found: "2"}, {Kind: TrapMSK, Topic: "c", Key: "k"}, {Kind: TrapMSK, Topic: "d", Key: "k"}}}
	groups := g.TrapGroups()
	require.Len(t, groups, 2)
	some, more := groups[0].Where()
	assert.Equal(t, []Pair{{"a", "k=1"}, {"b", "k=2"}, {"c", "k="}}, some)
	assert.Equal(t, 1, more)
	some, more = groups[1].Where()
	assert.Equal(t, []Pair{{MetadataTopicName, "s=x"}}, some)
	assert.Zero(t, more)

	// A size limit deletes metadata although retention.ms is unlimited.
	f := runCheck(t, []Pair{{"retention.bytes", "10000"}, {"segment.ms", "1d"}}, "produce", "50KiB/s", "partitions", "200", "retention.ms", "60d")
	assert.Equal(t, VerdictAtRisk, f.Verdict)
	assert.Equal(t, sim.BySize, f.Topics[0].First.LostBy)
	assert.False(t, f.Covered)

	// If retention is raised later, the existing segments outlive their metadata.
	raised := []string{"produce", "50KiB/s", "retention.ms", "7d", metadataRetentionName, "10d", "horizon", "60d", "partitions", "50"}
	assert.Equal(t, VerdictSafe, runCheck(t, nil, raised...).Verdict)
	f = runCheck(t, nil, append(raised, "steps", "20d retention.ms=30d")...)
	assert.Equal(t, VerdictAtRisk, f.Verdict)
	assert.Greater(t, f.From, 20*units.Day)
}

// The metadata topic's own overrides take precedence over the broker settings that create it. Invalid values are
// reported, and unknown keys are ignored.
func TestMetadataTopicItself(t *testing.T) {
	check := func(own ...Pair) (MetadataCheck, error) {
		in := given(t, "remote.storage.enable", "true", "produce", "50KiB/s", metadataRetentionName, "7d", metadataPartitions.String(), "10", metadataReplicas.String(), "2")
		return newMetadataCheck([]TopicInput{{Input: in}}, own)
	}
	c, err := check()
	require.NoError(t, err)
	assert.EqualValues(t, []int64{10, 2, int64(7 * units.Day)}, []int64{c.config.Partitions, c.config.Replicas, int64(c.config.Log.RetentionMs)})
	c, err = check(Pair{"retention.ms", "259200000"}, Pair{"partitions", "5"}, Pair{"replication.factor", "1"}, Pair{"min.insync.replicas", "1"}, Pair{"what.ever", "x"})
	require.NoError(t, err)
	assert.EqualValues(t, []int64{5, 1, int64(3 * units.Day)}, []int64{c.config.Partitions, c.config.Replicas, int64(c.config.Log.RetentionMs)})
	for _, wrong := range []Pair{{"retention.ms", "soon"}, {"retention.ms", ""}, {"segment.bytes", "1"}, {"partitions", "0"}, {"replication.factor", "many"}} {
		_, err = check(wrong)
		all := Problems(err)
		if assert.Len(t, all, 1, "%v", wrong) {
			assert.Equal(t, MetadataTopicName+":"+wrong.Key, all[0].Key)
			assert.Equal(t, wrong.Value, all[0].Value)
			assert.NotEmpty(t, all[0].WayOut(), "%v", wrong)
		}
	}
}

// The terms add up, and each has a name and a reason. So has each delay that does not count.
func TestLeastRetention(t *testing.T) {
	f := runCheck(t, nil, "produce", "100KiB/s", metadataRetentionName, "9d", "remote.outage.tolerated", "2h")
	sum := units.Millis(0)
	for _, term := range f.Least.Terms {
		sum += term.Time
		assert.NotEmpty(t, term.Why)
		assert.NotEmpty(t, term.Keys)
	}
	assert.Len(t, f.Least.Terms, 6)
	assert.Len(t, f.Least.Without, 4)
	assert.Equal(t, f.Least.Time, sum)
	assert.Equal(t, 7*units.Day+units.Hour+2*units.Hour+30*units.Second+30*units.Second+2*100+units.Second, f.Least.Time)
	assert.Equal(t, 9*units.Day, f.Least.Advised)
	assert.True(t, f.Covered)
	assert.Greater(t, f.Default.Total, f.Disk.Total, "what it saves")
	assert.Equal(t, f.Disk.PerBroker, f.Advised.PerBroker, "nine days are nine days")

	f = runCheck(t, nil, "produce", "100KiB/s", metadataRetentionName, "9d", "remote.outage.tolerated", "never")
	assert.False(t, f.Least.OK)
	assert.Contains(t, f.Least.Why, "remote.outage.tolerated")
}

// An outage with nothing to delete does not lengthen the deletion term. Its failed uploads wait 24 days for the older
// segments, but delay nothing. Only the time to delete them counts.
func TestLeastRetentionAfterAnOutageOfCopies(t *testing.T) {
	deletion := func(pairs ...string) TimeTerm {
		f := runCheck(t, nil, append([]string{"produce", "100KiB/s", "retention.ms", "30d", "remote.delete.latency", "0"}, pairs...)...)
		return f.Least.Terms[3]
	}
	assert.Equal(t, deletion(), deletion("steps", "6d remote-down 18h"))
	attempts := deletion("steps", "6d remote-down 18h", "remote.delete.latency", "100")
	most := 18 * units.Hour / (30 * units.Second) // attempts; there are fewer, because the first segment rolls after the outage starts
	assert.LessOrEqual(t, attempts.Time, 2*100*most+30*units.Second)
	assert.Greater(t, attempts.Time, 100*most+30*units.Second)
	assert.Equal(t, []string{"remote.delete.latency"}, attempts.Keys)
	assert.Greater(t, deletion("steps", "36d remote-down 18h").Time, 18*units.Hour, "one in which segments expire does")
}

// A list of topics, each with its own verdict.
func TestManyTopics(t *testing.T) {
	var topics []TopicInput
	for i := range 200 {
		topics = append(topics, TopicInput{Name: fmt.Sprintf("topic-%d", i), Input: given(t, "remote.storage.enable", "true", "produce", "20KiB/s",
			"retention.ms", fmt.Sprintf("%dd", 3+20*(i%2)), metadataRetentionName, "10d", "partitions", "2")})
	}
	c, err := newMetadataCheck(topics, nil)
	require.NoError(t, err)
	f, err := c.Run(nil)
	require.NoError(t, err)
	require.Len(t, f.Topics, 200)
	for i := range f.Topics {
		assert.Equal(t, i%2 == 1, f.Topics[i].AtRisk(), "%s", f.Topics[i].Name)
	}
}

// Each error names the setting and Kafka's own message, and no error is dropped.
func TestBadTieredInput(t *testing.T) {
	for _, c := range []struct {
		key            conf.ID
		problem, pairs string
	}{
		{conf.RemoteStorageEnable, "for compacted topics", "cleanup.policy=compact"},
		{conf.RemoteStorageEnable, "for compacted topics", "cleanup.policy=compact,delete kafka.version=4.2"},
		{conf.LocalRetentionMs, "is above retention.ms=1d", "retention.ms=1d local.retention.ms=2d"},
		{conf.LocalRetentionBytes, "is above retention.bytes=1GiB", "retention.bytes=1GiB local.retention.bytes=2GiB"},
		{conf.LocalRetentionMs, "is unlimited", "retention.ms=1d local.retention.ms=-1"},
		{conf.RemoteLogManagerTaskIntervalMs, "minimum of 1", "remote.log.manager.task.interval.ms=0"},
		{conf.LogRetentionCheckIntervalMs, "minimum of 1", "log.retention.check.interval.ms=0"},
		{conf.RemotePrice, "is zero", "remote.price=0"},
		{conf.RemotePrice, "number", "remote.price=cheap"},
		{metadataRetention, "is 0", metadataRetentionName + "=0"},
		{metadataRetention, "minimum of -1", metadataRetentionName + "=-2"},
		{conf.RemoteUploadRate, "is zero", "remote.upload.rate=0/s"},
		{conf.Steps, "outage of length 0", "steps=1d;remote-down;0s"},
		{conf.TopicName, "not valid in a topic name", "topic.name=a/b"},
		{conf.TopicName, "maximum of 249", "topic.name=" + strings.Repeat("a", 250)},
		{conf.TopicName, "not a valid topic name", "topic.name=.."},
		{conf.TopicID, "not a topic ID", "topic.id=abc"},
		{conf.Partitions, "20000 tiered partitions", "partitions=30000"},
		{conf.RemoteStorageEnable, "is not tiered", "remote.storage.enable=false"},
	} {
		in := given(t, "remote.storage.enable", "true", "horizon", "1d")
		for pair := range strings.FieldsSeq(c.pairs) {
			key, value, _ := strings.Cut(pair, "=")
			_ = in.Set(key, strings.ReplaceAll(value, ";", " "))
		}
		_, err := newMetadataCheck([]TopicInput{{Input: in}}, nil)
		var found bool
		for _, p := range Problems(err) {
			found = found || p.Key == c.key.String() && strings.Contains(p.Problem, c.problem) && p.WayOut() != ""
		}
		assert.True(t, found, "%s: %v", c.pairs, err)
	}
	_, err := newMetadataCheck(nil, nil)
	assert.Error(t, err)

	legal := "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"
	f := runCheck(t, nil, "topic.name", legal, "produce", "50KiB/s", "horizon", "10d")
	assert.Equal(t, legal, f.Topics[0].Name)

	// With several topics, each error names its topic.
	_, err = newMetadataCheck([]TopicInput{{Name: "good", Input: given(t, "remote.storage.enable", "true")},
		{Name: "bad", Input: given(t, "remote.storage.enable", "true", "retention.ms", "1d", "local.retention.ms", "2d")}}, nil)
	require.Len(t, Problems(err), 1)
	assert.Equal(t, "bad:local.retention.ms", Problems(err)[0].Key)
}

// The example is the first segment at risk, or else the one with the smallest margin, or else one whose metadata is
// never deleted.
func TestLivesToShow(t *testing.T) {
	short := []string{"produce", "100KiB/s", "segment.bytes", "16MiB", "horizon", "20d"}
	f := runCheck(t, nil, append(short, "retention.ms", "5d", metadataRetentionName, "1d", "log.roll.ms", "1h")...)
	w, ok := f.Lives()
	assert.True(t, ok)
	assert.Equal(t, f.Topics[0].First, w)
	assert.Less(t, w.Lost, w.Deleted)

	f = runCheck(t, nil, append(short, "retention.ms", "1d", metadataRetentionName, "3d", "log.roll.ms", "1h")...)
	w, ok = f.Lives()
	assert.True(t, ok)
	require.Equal(t, VerdictSafe, f.Verdict)
	within(t, 2*units.Day-2*units.Minute, w.Lost-w.Deleted, 2*units.Day+units.Hour+5*units.Minute, "two days between, and what a metadata segment and a check add")
	within(t, 3*units.Day, w.Lost-w.MetadataNewest, 3*units.Day+5*units.Minute, "lost")

	f = runCheck(t, nil, append(short, "retention.ms", "1d")...)
	w, ok = f.Lives()
	assert.True(t, ok)
	assert.Equal(t, units.Never, w.Lost)
	within(t, units.Day, w.Deleted-w.Newest, units.Day+31*units.Second, "deleted")

	f = runCheck(t, nil, "produce", "1KiB/s", "horizon", "1h")
	_, ok = f.Lives()
	assert.False(t, ok, "nothing is copied")
}

// A check polls for cancellation often, and stops immediately when it is cancelled.
func TestCheckIsInSlices(t *testing.T) {
	testsize.Slow(t)
	c, err := newMetadataCheck(twenty(t), nil)
	require.NoError(t, err)
	asked, last := 0, int64(0)
	_, err = c.Run(func(done int64) bool {
		asked++
		assert.GreaterOrEqual(t, done, last)
		last = done
		return true
	})
	require.NoError(t, err)
	assert.Greater(t, asked, 2_000)
	asked = 0
	_, err = c.Run(func(int64) bool { asked++; return asked < 10 })
	require.NoError(t, err)
	assert.Equal(t, 10, asked)
}

// A timestamp setting that a step applies on the first day needs the same minimum retention as one that holds from the start.
func TestLeastRetentionCountsScheduledTimestampLimits(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 103))
	topic := []string{"produce", "1KiB/s", "retention.ms", "7d", metadataRetentionName, "9d", "horizon", "20d"}
	for range 5 {
		limit := fmt.Sprintf("%dd", 3+random.IntN(60))
		fromStart := runCheck(t, nil, append(topic, "message.timestamp.after.max.ms", limit)...)
		require.False(t, fromStart.Covered)
		for _, change := range [][]string{
			{"steps", "1d message.timestamp.after.max.ms=" + limit},
			{"steps", "1d message.timestamp.after.max.ms=" + limit + "; 2d message.timestamp.after.max.ms=1h"},
			{"steps", "1d message.timestamp.type=CreateTime", "message.timestamp.type", "LogAppendTime", "message.timestamp.after.max.ms", limit},
		} {
			scheduled := runCheck(t, nil, slices.Concat(topic, change)...)
			assert.False(t, scheduled.Covered, "%v", change)
			assert.Equal(t, fromStart.Least.Advised, scheduled.Least.Advised, "%v", change)
		}
	}
}

func TestTheMetadataCheckCoversAScheduledOutage(t *testing.T) {
	settings := []string{"produce", "10kB/s", "retention.ms", "7d", metadataRetentionName, "9d", "steps", "60d remote-down 10d"}
	f := runCheck(t, nil, settings...)
	assert.Equal(t, 72*units.Day, f.Horizon)
	assert.False(t, f.Covered)
	for _, horizon := range []string{"30d", "65d"} {
		f = runCheck(t, nil, append(settings, "horizon", horizon)...)
		assert.False(t, f.Covered, horizon)
		assert.Equal(t, 19*units.Day, f.Least.Advised, horizon)
		assert.Empty(t, f.Traps, horizon)
	}
}

func TestTheLargestLongDoesNotLimitTheMetadata(t *testing.T) {
	f := runCheck(t, nil, "produce", "1kB/s", "retention.ms", "-1", metadataRetentionName, longMax, "log.retention.bytes", longMax)
	assert.Equal(t, VerdictUnbounded, f.Verdict)
	assert.True(t, f.Covered)
}
