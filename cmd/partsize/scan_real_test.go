package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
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
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

const smallSegments = "segment.bytes=1048576"

type scannedCluster struct {
	*kafkatest.Cluster
	admin   string   // the flag that connects a tool as a super user
	connect []string // the flags of a scan by a user with only Describe rights
}

func TestRealBrokersScan(t *testing.T) {
	c := scannedCluster{Cluster: kafkatest.Start(t, kafkatest.Options{Brokers: 2, Tiered: true, Properties: []string{
		"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000", "log.cleaner.backoff.ms=500",
	}})}
	shortenScans(t, time.Second)
	c.admin = "--bootstrap-server " + c.Address(1, kafkatest.Plaintext)
	c.connect = []string{"--bootstrap-server", c.Address(1, kafkatest.SASL), "--command-config", c.AddUser(t, "scan")}
	c.AllowScan(t, "scan")

	t.Run("lower retention", c.testFreeByRetention)
	t.Run("lower local retention", c.testFreeByLocalRetention)
	t.Run("expired records", c.testFreeExpired)
	t.Run("moves", c.testFreeByMoves)
	t.Run("stalled move", c.testStalledMove)
	t.Run("old timestamps", c.testOldTimestamps)
	t.Run("export", c.testExport)
	t.Run("export of an internal topic", c.testExportInternal)
	t.Run("findings", c.testFindings)
	t.Run("stray directory", c.testStrayDirectory)
}

func TestRealBrokersScanOfOlderReleases(t *testing.T) {
	shortenScans(t, time.Second)
	for _, version := range []string{"2.8.2", "3.9.1"} {
		t.Run(version, func(t *testing.T) {
			c := scannedCluster{Cluster: kafkatest.Start(t, kafkatest.Options{Version: version, Brokers: 2, Defaults: true, Properties: []string{
				"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000", "auto.create.topics.enable=false",
				"offsets.topic.num.partitions=1", "offsets.topic.replication.factor=1",
			}})}
			c.admin = "--bootstrap-server " + c.Address(1, kafkatest.Plaintext)
			c.connect = strings.Fields(c.admin)

			t.Run("throughput", c.testThroughput)
			t.Run("lower retention", c.testFreeByRetention)
			t.Run("stalled move", c.testStalledMove)
			t.Run("export", c.testExport)
		})
	}
}

func (c scannedCluster) testThroughput(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "steady", [][]int32{{1}})
	c.fill(t, "steady", 0, 18, 5*time.Hour)
	r, _ := runScan(t, c.connect...)
	require.Equal(t, "steady", r.Topics[0].Name)
	assert.Equal(t, logBytes(c.dirOf(t, "steady-0"), []string{"steady"}), *r.Topics[0].Bytes)
	assert.InEpsilon(t, 1000, *r.Topics[0].Produce, 0.03)
	c.remove(t, "steady")
}

// fill writes some MB to a partition, with timestamps that are spread over a period up to now.
func (c scannedCluster) fill(t *testing.T, topic string, partition int32, megabytes int, period time.Duration) {
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.ProducerBatchMaxBytes(64<<10))
	require.NoError(t, err)
	defer client.Close()
	count := 100 * megabytes
	kafkatest.Produce(t, client, topic, partition, count, 10_000, time.Now().Add(-period), period/time.Duration(count))
}

// await repeats a scan until its result meets a condition.
func (c scannedCluster) await(t *testing.T, args []string, condition func(*answer.ScanResult) bool) (r *answer.ScanResult) {
	t.Helper()
	for range 40 {
		if r, _ = runScan(t, slices.Concat(c.connect, args)...); condition(r) {
			return r
		}
	}
	t.Fatalf("the cluster did not reach the expected state: %v, %+v", findingsOf(r), r.Free)
	return nil
}

// dirOf returns the log directory of a replica on broker 1.
func (c scannedCluster) dirOf(t *testing.T, partition string) string {
	for _, dir := range c.LogDirs(1) {
		if isDirectory(filepath.Join(dir, partition)) {
			return dir
		}
	}
	t.Fatalf("broker 1 has no %s", partition)
	return ""
}

// logBytes returns the size of the segments of some topics in a directory, including those that wait for their removal.
func logBytes(dir string, topics []string) (size units.Bytes) {
	_ = filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		ofTopic := slices.ContainsFunc(topics,
			func(topic string) bool { return strings.HasPrefix(filepath.Base(filepath.Dir(path)), topic+"-") })
		if info, missing := os.Stat(path); err == nil && missing == nil && ofTopic && strings.Contains(entry.Name(), ".log") {
			size += units.Bytes(info.Size())
		}
		return nil // files disappear meanwhile
	})
	return size
}

// apply runs the commands of the first option of a kind, and checks that they free what it promises.
func (c scannedCluster) apply(t *testing.T, r *answer.ScanResult, kind string) answer.ScanOption {
	i := slices.IndexFunc(r.Free, func(o answer.ScanOption) bool { return o.Kind == kind })
	require.GreaterOrEqual(t, i, 0, "%+v", r.Target)
	o := r.Free[i]
	require.True(t, o.Enough, "%+v", o)
	describe := "kafka-configs.sh " + c.admin + " --describe --entity-type topics --entity-name " + o.Topics[0] + " | sort"
	before, configs := logBytes(r.Target.Path, o.Topics), c.Shell(t, describe)
	began := time.Now()
	if kind == "move" {
		c.Shell(t, c.asAdmin(untilComplete(o.Commands)))
	} else {
		c.Shell(t, c.asAdmin(o.Commands...))
	}
	freed := func() units.Bytes { return before - logBytes(r.Target.Path, o.Topics) }
	assert.Eventually(t, func() bool { return freed() >= o.Freed }, 3*time.Minute, 100*time.Millisecond)
	t.Logf("%s: promised %s within %s; freed %s after %s", o.Title, o.Freed, o.Within, freed(), time.Since(began).Round(time.Second/10))
	if kind == "move" {
		c.Shell(t, c.asAdmin(untilComplete(o.Undo)))
		assert.Eventually(t, func() bool { return freed() <= 0 }, time.Minute, 100*time.Millisecond, "the way back restores the log directory")
	} else {
		c.Shell(t, c.asAdmin(o.Undo...))
		assert.Equal(t, configs, c.Shell(t, describe), "the way back restores the configs")
	}
	return o
}

// asAdmin returns a script with printed commands, which the user of the scan may not run.
func (c scannedCluster) asAdmin(commands ...string) string {
	script := strings.ReplaceAll(strings.Join(commands, "\n"), strings.Join(c.connect, " "), c.admin)
	return strings.ReplaceAll(script, "--bootstrap-server HOST:PORT", c.admin)
}

func (c scannedCluster) remove(t *testing.T, topic string) {
	c.Shell(t, "kafka-topics.sh "+c.admin+" --delete --topic "+topic)
}

func (c scannedCluster) free(t *testing.T, size, partition string, settings ...string) *answer.ScanResult {
	r, _ := runScan(t, slices.Concat(c.connect, settings, []string{"--free", size, "--on", "1:" + c.dirOf(t, partition)})...)
	return r
}

func (c scannedCluster) testFreeByRetention(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{1, 2}}, smallSegments, "retention.ms=86400000")
	c.fill(t, "orders", 0, 40, 20*time.Hour)
	kafkatest.Commit(t, c.Client, "slow", "orders", 0, 100)
	kafkatest.Commit(t, c.Client, "fast", "orders", 0, 3900)
	r := c.free(t, "15MB", "orders-0")
	assert.Empty(t, findingsOf(r))
	assert.Equal(t, []string{"slow"}, c.apply(t, r, "retention").Unread)
	c.remove(t, "orders")
}

func (c scannedCluster) testFreeByLocalRetention(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "tiered", [][]int32{{1}}, smallSegments, "remote.storage.enable=true",
		"local.retention.ms=3600000")
	c.fill(t, "tiered", 0, 20, 50*time.Minute)
	stop := c.keepWriting(t, "tiered")
	defer stop()
	args := []string{"--free", "8MB", "--on", "1:" + c.dirOf(t, "tiered-0")}
	r := c.await(t, args, func(r *answer.ScanResult) bool { return len(findingsOf(r)) == 0 && len(r.Free) > 0 })
	c.apply(t, r, "local-retention")
	stop()
	c.remove(t, "tiered")
}

// keepWriting writes 10 kB/s to partition 0 of a topic until stop is called.
func (c scannedCluster) keepWriting(t *testing.T, topic string) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
			c.Client.Produce(t.Context(), &kgo.Record{Topic: topic, Value: make([]byte, 1000)}, nil)
		}
	}()
	return cancel
}

// Behind a future timestamp, only the dates of the segments show what has expired.
func (c scannedCluster) testFreeExpired(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "audit", [][]int32{{1}}, smallSegments, "retention.ms=3600000")
	c.Client.ProduceSync(t.Context(), &kgo.Record{Topic: "audit", Timestamp: time.Now().Add(-10 * time.Hour)},
		&kgo.Record{Topic: "audit", Timestamp: time.Now().Add(50 * time.Minute)})
	c.fill(t, "audit", 0, 30, 10*time.Hour)
	r := c.free(t, "20MB", "audit-0")
	require.Equal(t, []string{"retention-blocked audit"}, findingsOf(r))
	assert.False(t, r.Free[len(r.Free)-1].Bounded)

	// The segments get the dates that they would have if the records had arrived over those ten hours.
	dir := filepath.Join(c.dirOf(t, "audit-0"), "audit-0")
	segments, _ := filepath.Glob(dir + "/*.log")
	for i, segment := range segments {
		written := time.Now().Add(-10 * time.Hour * time.Duration(len(segments)-1-i) / time.Duration(len(segments)))
		require.NoError(t, os.Chtimes(segment, written, written))
	}
	r = c.free(t, "20MB", "audit-0", c.listing(t, 1))
	o := r.Free[slices.IndexFunc(r.Free, func(o answer.ScanOption) bool { return o.Kind != "move" })]
	require.Equal(t, "expired", o.Kind, o.Title)

	// Before the command runs, a backfill writes the traffic of ten hours again. The topic has one replica, so no copy hides a loss.
	c.fill(t, "audit", 0, 30, time.Minute)
	size := func() units.Bytes { return logBytes(r.Target.Path, o.Topics) }
	before := size()
	assert.Contains(t, c.Shell(t, c.asAdmin(o.Commands...)), "low_watermark")
	assert.Eventually(t, func() bool { return before-size() >= o.Freed }, 3*time.Minute, 100*time.Millisecond)
	c.Shell(t, c.asAdmin(o.Commands...)) // a second run deletes no more

	const lastHour, backfill = 300, 3000 // records
	records := c.readAll(t, "audit")
	unexpired := slices.DeleteFunc(slices.Clone(records), func(r *kgo.Record) bool { return r.Offset < 2+3000-lastHour })
	assert.Len(t, unexpired, lastHour+backfill)
	t.Logf("%s: promised %s, and freed %s; %d records remain, of which %d have not expired", o.Title, o.Freed, before-size(), len(records), len(unexpired))
	c.remove(t, "audit")
}

// listing returns a file with the output of ls and df for a broker.
func (c scannedCluster) listing(t *testing.T, broker int) string {
	file, dirs := filepath.Join(t.TempDir(), fmt.Sprintf("broker-%d.txt", broker)), "'"+strings.Join(c.LogDirs(broker), "' '")+"'"
	c.Shell(t, fmt.Sprintf("(ls -lR --full-time %s; df -B1 %[1]s) > '%s'", dirs, file))
	return file
}

// offsets returns the earliest or latest offsets of the topics that a pattern matches, by partition.
func (c scannedCluster) offsets(t *testing.T, topics, at string) map[string]int64 {
	all := map[string]int64{}
	for line := range strings.FieldsSeq(c.Shell(t, fmt.Sprintf("kafka-get-offsets.sh %s --topic '%s' --time %s", c.admin, topics, at))) {
		fields := strings.Split(line, ":")
		all[fields[0]+"-"+fields[1]], _ = strconv.ParseInt(fields[2], 10, 64)
	}
	return all
}

// A slow reassignment is running, with a throttle. The printed move neither waits for it nor changes the throttle.
func (c scannedCluster) testStalledMove(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "slow", [][]int32{{2}}, smallSegments)
	kafkatest.CreateTopic(t, c.Client, "views", [][]int32{{1}}, smallSegments)
	kafkatest.CreateTopic(t, c.Client, "stays", [][]int32{{2}}) // a broker that a move empties receives no replica
	c.fill(t, "slow", 0, 30, 7*20*time.Hour)
	c.fill(t, "views", 0, 20, 7*20*time.Hour)
	const plan = `printf '{"version":1,"partitions":[{"topic":"slow","partition":0,"replicas":[1]}]}' > slow.json; `
	reassign := plan + "kafka-reassign-partitions.sh " + c.admin + " --reassignment-json-file slow.json "
	c.Shell(t, reassign+"--execute --throttle 1000")
	throttles := "kafka-configs.sh " + c.admin + " --describe --entity-type brokers --entity-name 1 | sort"
	before := c.Shell(t, throttles)
	require.Contains(t, before, "throttled.rate=1000")
	o := c.apply(t, c.free(t, "15MB", "views-0", "disk=1GB"), "move")
	assert.Contains(t, o.Commands[1], "--additional")
	assert.Equal(t, before, c.Shell(t, throttles))
	c.Shell(t, reassign+"--cancel")
	c.remove(t, "slow")
	c.remove(t, "stays")
	c.remove(t, "views")
}

func (c scannedCluster) testOldTimestamps(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "late", [][]int32{{1}}, "retention.ms=3600000")
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	go func() {
		for ; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			c.Client.Produce(ctx, &kgo.Record{Topic: "late", Timestamp: time.Now().Add(-48 * time.Hour)}, nil)
		}
	}()
	r := c.await(t, nil, func(r *answer.ScanResult) bool { return slices.Contains(findingsOf(r), "expires-on-arrival late") })
	assert.True(t, r.AtRisk)
	c.Shell(t, c.asAdmin(r.Findings[0].Commands...))
	c.await(t, nil, func(r *answer.ScanResult) bool { return len(findingsOf(r)) == 0 })
	c.Shell(t, c.asAdmin(r.Findings[0].Undo...))
	stop()
	c.remove(t, "late")
}

func (c scannedCluster) testExport(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "exported", [][]int32{{1}}, "retention.ms=86400000")
	describe := "kafka-configs.sh " + c.admin + " --describe --entity-type topics --entity-name exported"
	before := c.Shell(t, describe)
	c.Shell(t, fmt.Sprintf(`BOOTSTRAP_SERVER=%s; %s --all > configs.txt
		partsize export configs.txt retention.ms=1h segment.ms=10min > change.sh 2> warnings.txt
		. ./change.sh; %[2]s | grep segment.ms=600000
		eval "$(tr '\n' ' ' < warnings.txt | sed 's/.*To restore the old setting[^:]*: //')"`, c.Address(1, kafkatest.Plaintext), describe))
	assert.Equal(t, before, c.Shell(t, describe))
	c.remove(t, "exported")
}

// The topic has another segment.bytes than Kafka creates it with, which the broker config does not show.
func (c scannedCluster) testExportInternal(t *testing.T) {
	const topic = "__consumer_offsets"
	kafkatest.CreateTopic(t, c.Client, "consumed", [][]int32{{1}})
	kafkatest.Commit(t, c.Client, "reader", "consumed", 0, 0)
	configs := "kafka-configs.sh " + c.admin + " --entity-type topics --entity-name " + topic
	c.Shell(t, configs+" --alter --add-config segment.bytes=52428800")
	records := func() int64 {
		return c.offsets(t, topic, "latest")[topic+"-0"] - c.offsets(t, topic, "earliest")[topic+"-0"]
	}
	before := records()
	require.Positive(t, before)

	after := c.Shell(t, fmt.Sprintf(`BOOTSTRAP_SERVER=%s
		partsize export '%s' --topic %s segment.ms=1d > change.sh 2> warnings.txt
		. ./change.sh; %s --describe`, c.Address(1, kafkatest.Plaintext), c.ServerProperties(1), topic, configs))
	for _, config := range []string{"segment.ms=86400000", "segment.bytes=52428800", "cleanup.policy=compact"} {
		assert.Contains(t, after, config+" sensitive")
	}
	assert.GreaterOrEqual(t, records(), before)
	c.remove(t, "consumed")
}

func (c scannedCluster) testFreeByMoves(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "clicks", [][]int32{{1}}, smallSegments)
	c.fill(t, "clicks", 0, 20, 7*20*time.Hour)

	// All log directories are on one volume, so a move frees nothing.
	assert.False(t, slices.ContainsFunc(c.free(t, "10MB", "clicks-0").Free, func(o answer.ScanOption) bool { return o.Kind == "move" }))

	file := filepath.Join(t.TempDir(), "tools.txt")
	c.Shell(t, fmt.Sprintf("kafka-topics.sh %s --describe > '%s.1'; kafka-log-dirs.sh %[1]s --describe > '%[2]s.2'", c.admin, file))
	r, _ := runScan(t, file+".1", file+".2", "--free", "10MB")
	assert.Contains(t, c.apply(t, r, "move").Title, "on broker 1")

	assert.Contains(t, c.apply(t, c.free(t, "10MB", "clicks-0", "disk=1GB"), "move").Title, "on broker 2")
	c.remove(t, "clicks")
}

func (c scannedCluster) testFindings(t *testing.T) {
	create := func(name string, configs ...string) {
		kafkatest.CreateTopic(t, c.Client, name, [][]int32{{1, 2}}, configs...)
	}
	create("healthy", smallSegments, "retention.ms=3600000")
	c.fill(t, "healthy", 0, 10, 3*time.Hour)
	create("forever", "retention.ms=-1")
	c.fill(t, "forever", 0, 1, time.Hour)
	create("future", "retention.ms=3600000")
	kafkatest.Produce(t, c.Client, "future", 0, 2, 100, time.Now(), 50*time.Minute)
	create("unrolled", "retention.ms=3600000")
	kafkatest.Produce(t, c.Client, "unrolled", 0, 100, 1000, time.Now().Add(-500*time.Minute), 5*time.Minute)

	c.Shell(t, "kafka-configs.sh "+c.admin+" --alter --entity-type brokers --entity-name 2 --add-config log.cleaner.io.max.bytes.per.second=100")
	create("table", smallSegments, "cleanup.policy=compact")
	c.fill(t, "table", 0, 40, time.Minute)

	create("payments")
	producer, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.TransactionalID("open"),
		kgo.TransactionTimeout(14*time.Minute))
	require.NoError(t, err)
	defer producer.Close()
	require.NoError(t, producer.BeginTransaction())
	kafkatest.Produce(t, producer, "payments", 0, 3, 100, time.Now().Add(-time.Hour), time.Second)
	kafkatest.Produce(t, c.Client, "payments", 0, 3, 100, time.Now(), 0)

	remote := filepath.Join(c.Dir, "remote")
	require.NoError(t, errors.Join(os.RemoveAll(remote), os.WriteFile(remote, nil, 0o600))) // remote storage is broken
	defer os.Remove(remote)                                                                 // or no broker starts
	create("archive", smallSegments, "remote.storage.enable=true", "local.retention.ms=1000")
	c.fill(t, "archive", 0, 10, time.Hour)
	c.Shell(t, "kafka-configs.sh "+c.admin+" --alter --entity-type topics --entity-name __remote_log_metadata --add-config retention.ms=86400000")

	want := []string{
		"cleaner-stalled table", "metadata-at-risk __remote_log_metadata", "open-transaction payments", "retention-blocked future",
		"segment-not-rolled unrolled", "unlimited-growth forever", "upload-lags archive",
	}
	r := c.await(t, nil, func(r *answer.ScanResult) bool {
		return slices.Equal(want, slices.Sorted(slices.Values(findingsOf(r))))
	})
	assert.True(t, r.AtRisk)
	for _, f := range r.Findings { // Kafka accepts each command
		if len(f.Commands) > 0 && strings.HasPrefix(f.Commands[0], "kafka-") {
			c.Shell(t, c.asAdmin(slices.Concat(f.Commands, f.Undo, f.Commands)...))
		}
	}
	r, _ = runScan(t, c.connect...)
	assert.NotContains(t, findingsOf(r), "metadata-at-risk __remote_log_metadata")
}

func (c scannedCluster) testStrayDirectory(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "gone", [][]int32{{2}})
	c.fill(t, "gone", 0, 2, time.Minute)
	c.StopBroker(t, 2)
	c.remove(t, "gone")
	c.StartBroker(t, 2)
	dirs := c.LogDirs(2)
	dump, err := os.Create(filepath.Join(dirs[0], "java_pid1.hprof"))
	require.NoError(t, err)
	require.NoError(t, errors.Join(dump.Truncate(2<<30), dump.Close()))

	listing := filepath.Join(t.TempDir(), "broker-2.txt")
	c.Shell(t, fmt.Sprintf("ls -lR --full-time '%s' '%s' > '%s'", dirs[0], dirs[1], listing))
	r, _ := runScan(t, listing)
	assert.Contains(t, findingsOf(r), "stray-directory gone")
	i := slices.IndexFunc(r.Findings, func(f answer.ScanFinding) bool { return f.ID == "not-in-replicas" })
	require.GreaterOrEqual(t, i, 0)
	assert.Contains(t, r.Findings[i].Evidence, "java_pid1.hprof (2 GiB)")
}

// Where everyone is allowed by default, the manual's ACLs lock out other clients, and its way back lets them in again.
func TestRealBrokersACLsOfTheManual(t *testing.T) {
	c := kafkatest.Start(t, kafkatest.Options{Brokers: 1, Properties: []string{"allow.everyone.if.no.acl.found=true"}})
	kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{1}})
	manual, err := os.ReadFile(repository + "/docs/scan-reference.md")
	require.NoError(t, err)
	grant := strings.ReplaceAll(string(regexp.MustCompile("(?s)```\n(kafka-acls.*?)```").FindSubmatch(manual)[1]),
		"kafka-1:9092 --command-config admin.properties", c.Address(1, kafkatest.Plaintext))
	list := fmt.Sprintf("kafka-topics.sh --bootstrap-server %s --command-config %s --list", c.Address(1, kafkatest.SASL), c.AddUser(t, "app"))
	sees := func(want string) {
		require.Eventually(t, func() bool { return strings.TrimSpace(c.Shell(t, list+" || true")) == want }, time.Minute, time.Second)
	}
	sees("orders")
	c.Shell(t, grant)
	sees("")
	c.Shell(t, strings.ReplaceAll(grant, "--add", "--remove --force"))
	sees("orders")
}
