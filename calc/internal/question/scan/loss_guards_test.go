package scan_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// Each test here compares two inputs that differ in one fact, which makes a step lose more records or a forecast uncertain.

// lossOf returns what a scan says that a setting deletes.
func (g *guarded) lossOf(t *testing.T, setting string) string {
	t.Helper()
	changes := scan.Changes(g.ask(t, 0, setting), true)
	require.Len(t, changes, 1)
	return changes[0].Loss
}

// During a replay, the age of a timestamp does not show when its record was written, so the effect of a lower retention.ms is unknown.
func TestGuardsAReplayGetsASizeLimit(t *testing.T) {
	t.Parallel()
	for lag, want := range map[units.Millis]string{0: "orders:retention.ms", 2 * hour: "orders:retention.bytes"} {
		g := runningTopic()
		g.partition.Newest.Timestamp -= lag
		options := g.ask(t, 20*GiB).Free
		require.Len(t, options, 1, lag)
		assert.Equal(t, want, options[0].Settings[0].Target(), lag)
	}
}

// The limit keeps 45 of 52 GB. But once it has deleted a future timestamp, retention.ms deletes all but the last of the six days.
func TestGuardsASizeLimitUnblocksRetentionByTime(t *testing.T) {
	t.Parallel()
	lossWith := func(config string, edit func(*snapshot.Partition)) string {
		g := guard(newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 6 * day, history: true, config: config, edit: edit}))
		last := g.partition.Readings[2]
		g.Groups = []snapshot.Group{{Name: "halfway", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: (last.Start + last.End) / 2}}}}}
		return g.lossOf(t, "orders:retention.bytes=45GB")
	}
	assert.Contains(t, lossWith("", nil), "No consumer group is behind.")
	assert.Contains(t, lossWith("retention.ms=1d", futureRecord(400*day)), "Not yet read by group halfway.")
}

// The topic has 60 GB in 7 days. With tiered storage, only 10 GB are local, and the settings delete remote segments.
func TestGuardsTheLocalLogDoesNotBoundTheLossOfATieredTopic(t *testing.T) {
	t.Parallel()
	tiered := runningTopic()
	end := tiered.partition.Readings[2].End
	tiered.topic.Config["remote.storage.enable"] = "true"
	tiered.partition.LocalStart, tiered.partition.LastTiered = new(end-10e9/recordBytes), new(end-1)
	compactedTo(10e9)(tiered.partition)

	const byTime, bySize = "orders:retention.ms=5d", "orders:retention.bytes=45GB"
	assert.Contains(t, runningTopic().lossOf(t, byTime), "older than 5 d (at most 33 % of its records).")
	assert.Contains(t, tiered.lossOf(t, byTime), "older than 5 d (possibly all that it has now).")
	assert.Contains(t, runningTopic().lossOf(t, bySize), "of each partition of orders (at most 26 % of it, and nothing from the last 5 d).")
	assert.Contains(t, tiered.lossOf(t, bySize), "all but the newest 41.9 GiB of each partition of orders.")
}

// Without offsets, nothing bounds the loss. The listing has one segment for each of seven days.
func TestGuardsAListingSaysHowMuchIsOlderThanTheRetention(t *testing.T) {
	t.Parallel()
	g := runningTopic()
	g.partition.Readings = nil
	assert.NotContains(t, g.lossOf(t, "orders:retention.ms=6d"), "listed segments")
	log := &g.partition.Logs[0]
	g.Brokers[0].UTCOffset = new(int32(0))
	for n := range units.Millis(7) {
		log.Segments = append(log.Segments, snapshot.Segment{Base: units.Offset(n), Bytes: log.Bytes / 7, Modified: g.TakenAt - (6-n)*day - hour})
	}
	assert.Regexp(t, "possibly all.* 14 % of its listed segments", g.lossOf(t, "orders:retention.ms=6d"))
	assert.NotContains(t, g.lossOf(t, "orders:retention.bytes=1GB"), "listed segments")
	g.topic.Config["remote.storage.enable"] = "true"
	assert.NotContains(t, g.lossOf(t, "orders:retention.ms=6d"), "listed segments")
}

// Compaction deletes the older values of each key, so it is not advised if a skipped output may have changed the topic's config.
func TestGuardsASkippedConfigForbidsEarlierCompaction(t *testing.T) {
	t.Parallel()
	const (
		described = "$ kafka-topics.sh --describe\n" +
			"Topic: table\tPartitionCount: 4\tReplicationFactor: 1\tConfigs: cleanup.policy=compact,min.compaction.lag.ms=2592000000\n"
		altered = "$ kafka-configs.sh --alter --topic table --add-config min.compaction.lag.ms=7776000000\n"
	)
	lagging := topic{name: "table", partitions: 4, rate: 165_000, age: 7 * day, young: true, history: true,
		config: "cleanup.policy=compact min.compaction.lag.ms=30d"}
	for paste, want := range map[string]string{described: scan.FirstCompact, described + altered: scan.FirstEnlarge} {
		g := guard(newCluster(1, 1, 450e9).add(lagging))
		g.addFile("paste.txt", paste)
		steps := g.ask(t, 10*GiB).Target.First
		require.Len(t, steps, 1, paste)
		assert.Equal(t, want, steps[0].Kind, paste)
		assert.Equal(t, want == scan.FirstCompact, len(steps[0].Commands) > 0, paste)
	}
}

// The broker calls its log directory /data/kafka, and has 8 GiB of replicas. On the host, they may be in /data/kafka/logs.
func TestGuardsAnEntryAsLargeAsTheReplicasIsNotMoved(t *testing.T) {
	t.Parallel()
	const host = "node.id=1\n$ df -h /data\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 20G 18G 2.0G 90% /data\n" +
		"$ du -sh /data/kafka/*\n6.0G\t/data/kafka/dumps\n"
	for size, isMoved := range map[string]bool{"4.0G": true, "7.5G": false, "8.0G": false} {
		_, r, screen := scanOf(t, []string{host + size + "\t/data/kafka/logs\n", healthy.logDirs()})
		require.NotNil(t, r.FirstStep, screen)
		assert.Equal(t, scan.FirstMoveFiles, r.FirstStep.Kind, screen)
		assert.Contains(t, r.FirstStep.Text, "/data/kafka/dumps", screen)
		assert.Equal(t, isMoved, strings.Contains(r.FirstStep.Text, "/data/kafka/logs"), screen)
	}
}

// A log of four hours does not show the daily peak, which could fill the smaller disk.
func TestGuardsUnseenTrafficWithholdsAnAllClear(t *testing.T) {
	t.Parallel()
	const perDay = 86_400e6
	short := topic{name: "orders", rate: 1e6, age: 4*hour + units.Minute, config: "retention.ms=4h", history: true}
	assert.Equal(t, answer.StatusOK, newCluster(1, 1, 2*perDay).add(short).brief(t, answer.Scan{}).Status)

	tight := newCluster(1, 1, perDay).add(short)
	b := tight.brief(t, answer.Scan{})
	assert.Equal(t, answer.StatusUnknown, b.Status)
	assert.Contains(t, b.Cause, "less than a day")
	assert.Equal(t, scan.Unknown, tight.scan(t).LogDirs[0].Verdict)
}

// A start with too little room can erase records. df does not show the replicas, on which that room depends.
func TestGuardsAStartAfterOnlyDfNeedsTheLargestReserve(t *testing.T) {
	t.Parallel()
	c, listing := failedCluster(2, 1, "")
	r := ask(t, answer.Scan{}, []inventory.Source{c.file(), listing})
	assert.Equal(t, "stop-restarts enlarge-volume copy-log-directory check-room start-broker remove-cause", kinds(r))

	_, df, _ := strings.Cut(string(listing.Data), "\nFilesystem")
	listing.Data = []byte("node.id=1\nlog.dirs=/data/a\nFilesystem" + df)
	r = ask(t, answer.Scan{}, []inventory.Source{c.file(), listing})
	require.Equal(t, "stop-restarts list-files enlarge-volume copy-log-directory check-room check-room start-broker remove-cause", kinds(r))
	assert.Equal(t, "Check that each log directory has 1.01 GiB free, plus what it has missed", r.Failure.Steps[5].Title)
}

// All records were written in the last 10 hours, although their timestamps are days old.
func TestGuardsOldTimestampsDoNotDateTheLossOfASizeLimit(t *testing.T) {
	t.Parallel()
	for _, lag := range []units.Millis{0, 5 * day} {
		g := guard(newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e6, age: 10 * hour, history: true}))
		g.partition.Newest.Timestamp -= lag
		for i := range g.partition.Lookups {
			l := &g.partition.Lookups[i]
			l.Time, l.Timestamp = max(l.Time-lag, 0), l.Timestamp-lag
		}
		options := g.ask(t, 10*GiB).Free
		require.Len(t, options, 1, lag)
		assert.Equal(t, lag == 0, options[0].Bounded, options[0].Loss)
		assert.Equal(t, lag > 0, strings.Contains(options[0].Note, "those that were just written can be lost too"), options[0].Note)
	}
}

// The group has read nine tenths of the offsets. It is named unless the input shows that the records after them stay.
func TestGuardsAGroupIsBehindUnlessItsRecordsAreKnownToStay(t *testing.T) {
	t.Parallel()
	const byTime, bySize = "orders:retention.ms=1d", "orders:retention.bytes=5GB"
	for name, test := range map[string]struct {
		setting string
		edit    func(*guarded)
	}{
		"no offsets":             {byTime, func(g *guarded) { g.partition.Readings, g.partition.Lookups, g.partition.Newest = nil, nil, nil }},
		"no offsets, new policy": {"orders:cleanup.policy=compact", func(g *guarded) { g.partition.Readings, g.partition.Lookups, g.partition.Newest = nil, nil, nil }},
		"tiered, no local start": {bySize, func(g *guarded) {
			g.topic.Config["remote.storage.enable"] = "true"
			compactedTo(4e9)(g.partition)
		}},
		"gaps in the offsets": {bySize, func(g *guarded) {
			g.topic.Config["cleanup.policy"] = "compact,delete"
			silentFor(hour)(g.partition)
			compactedTo(10e9)(g.partition)
		}},
	} {
		g := runningTopic()
		last := g.partition.Readings[2]
		g.Groups = []snapshot.Group{{Name: "slow", Offsets: map[string][]snapshot.Commit{"orders": {{Offset: last.End - (last.End-last.Start)/10}}}}}
		test.edit(g)
		screen, _ := firstScreen(t, []inventory.Source{g.file()}, test.setting)
		assert.Contains(t, screen, "Not yet read by group slow", name)
	}
}

// 14 days are more than broker 1 keeps, but less than broker 2 does.
func TestGuardsAWhatIfOfADisputedDefaultHasNoCommand(t *testing.T) {
	t.Parallel()
	for hours, hasCommand := range map[string]bool{"168": true, "720": false} {
		g := runningTopic()
		g.Brokers = append(g.Brokers, snapshot.Broker{ID: 2, State: snapshot.Running, Config: map[string]string{"log.retention.hours": hours}})
		change := scan.Changes(g.ask(t, 0, "orders:retention.ms=14d"), false)[0]
		assert.Equal(t, hasCommand, change.Commands != nil, hours)
		assert.Equal(t, !hasCommand, strings.Contains(change.Note, "differs between the brokers"), change.Note)
	}
}

// The topic has 3.6 GB after 10 hours, and would have 60 GB after its 7 days.
func TestGuardsASizeLimitThatIsReachedLaterDeletesUnexpiredRecords(t *testing.T) {
	t.Parallel()
	g := guard(newCluster(1, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 10 * hour, young: true, history: true}))
	assert.Contains(t, g.lossOf(t, "orders:retention.bytes=10GiB"), "all but the newest 10 GiB of each partition of orders.")
	assert.Contains(t, g.lossOf(t, "orders:retention.bytes=100GiB"), "past its retention time")
}

func TestGuardsAWhatIfWithABrokerKeyIsOneOfTheTopicConfig(t *testing.T) {
	t.Parallel()
	want := scan.Changes(runningTopic().ask(t, 0, "orders:retention.ms=1d"), true)[0]
	got := scan.Changes(runningTopic().ask(t, 0, "orders:log.retention.hours=24"), true)[0]
	assert.Equal(t, want.Commands, got.Commands)
	assert.Equal(t, want.Loss, got.Loss)
}

// Each what-if seems to raise a limit, but today's may be higher than the input shows.
func TestGuardsAWhatIfOfADoubtfulLimitHasNoCommand(t *testing.T) {
	t.Parallel()
	const described = "$ kafka-topics.sh --describe\nTopic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: \n"
	for altered, hasCommand := range map[string]bool{"": true, "$ kafka-configs.sh --alter --topic orders --add-config retention.ms=7776000000\n": false} {
		g := runningTopic()
		g.addFile("paste.txt", described+altered)
		assert.Equal(t, hasCommand, scan.Changes(g.ask(t, 0, "orders:retention.ms=14d"), false)[0].Commands != nil, altered)
	}

	g := runningTopic() // both defaults differ
	g.TopicDefaults = map[string]string{"retention.bytes": "100000000000"}
	g.Brokers[0].Config = map[string]string{"log.retention.bytes": "100000000000"}
	g.Brokers = append(g.Brokers, snapshot.Broker{ID: 2, State: snapshot.Running, Config: map[string]string{"log.retention.hours": "720"}})
	assert.Nil(t, scan.Changes(g.ask(t, 0, "orders:retention.bytes=200GB"), false)[0].Commands)
}

// The copy of 60 GB needs its room beside the replica, because both log directories are on one volume.
func TestGuardsAMoveWithinAVolumeNeedsRoomForItsCopy(t *testing.T) {
	t.Parallel()
	for capacity, hasCommand := range map[units.Bytes]bool{100e9: false, 200e9: true} {
		c := newCluster(1, 2, 0).add(topic{name: "orders", rate: 1e5, age: 7 * day})
		for i := range c.Brokers[0].LogDirs {
			d := &c.Brokers[0].LogDirs[i]
			d.Total, d.Usable = &capacity, new(capacity-61e9)
		}
		assert.Equal(t, hasCommand, scan.Changes(c.scan(t, "orders-0@1:move=1:/data/b"), false)[0].Commands != nil, capacity)
	}
}
