package main

import (
	"context"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// The topic inherits its retention. Restored when the load ends, it would need 90 % of the disk, and a minute later 75 %.
func TestRealBrokersCutARetentionAndRestoreIt(t *testing.T) {
	const record, disk = 60_000, 120_000_000
	const retention, short, lasts = 4 * time.Minute, 2 * time.Minute, 3 * time.Minute
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: 1, Properties: []string{
		"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000", "log.initial.task.delay.ms=0",
		fmt.Sprint("log.retention.ms=", retention.Milliseconds()),
	}})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}, expiry: retention}
	defer c.stopWriters()
	kafkatest.CreateTopic(t, c.Client, "sale", [][]int32{{1}}, smallSegments)
	const describe = `kafka-configs.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe --all --entity-type topics --entity-name sale`
	before := c.shell(t, describe)
	configs, script := filepath.Join(t.TempDir(), "configs.txt"), filepath.Join(t.TempDir(), "sale.sh")
	require.NoError(t, os.WriteFile(configs, []byte(before), 0o600))

	change := fmt.Sprintf("%s brokers=1 disk=%dB partitions=1 replicas=1 log.retention.check.interval.ms=1s throughput=%dB/s "+
		"--with throughput=2x for=%dms retention=%dms restore=", configs, disk, record*int(time.Second/writeInterval), lasts.Milliseconds(), short.Milliseconds())
	restoreAfter := time.Duration(briefOfLine(t, "compare "+change+"auto").Restore.At) * time.Millisecond
	require.Equal(t, lasts+time.Minute, restoreAfter)
	exit, text, warnings := runIn(t, strings.Fields("export "+change+"auto")...)
	require.Zero(t, exit, warnings)
	require.NoError(t, os.WriteFile(script, []byte(text), 0o600))
	step := func(argument string) string {
		return c.shell(t, fmt.Sprintf(`export BOOTSTRAP_SERVER; sh %s %s --force 2>&1 || echo "failed"`, script, argument))
	}

	var loadEnds, highest atomic.Int64
	w := &partitionWriter{topic: "sale", began: time.Now().Add(-retention)}
	c.writers = append(c.writers, w)
	c.running.Go(func() {
		for n := int64(0); !c.stopped.Load(); n++ {
			time.Sleep(time.Until(w.dueAt(n)))
			value := make([]byte, record)
			if w.dueAt(n).UnixMilli() < loadEnds.Load() {
				value = make([]byte, 2*record)
			}
			binary.BigEndian.PutUint64(value, uint64(n))
			if !assert.NoError(t, c.Client.ProduceSync(t.Context(), &kgo.Record{Topic: w.topic, Value: value, Timestamp: w.dueAt(n)}).FirstErr()) {
				return
			}
			w.acknowledged.Add(1)
			highest.Store(max(highest.Load(), int64(logBytes(c.LogDirs(1)[0], []string{w.topic}))))
		}
	})
	c.awaitWrites(t)

	assert.Contains(t, step("restore"), "Nothing to do for sale", "nothing has been cut yet")
	began := time.Now()
	require.NotContains(t, step("cut"), "failed")
	cutAt := time.Now()
	loadEnds.Store(cutAt.Add(lasts).UnixMilli())
	time.Sleep(restoreAfter - cutAt.Sub(began)) // the tools take as long to start
	require.NotContains(t, step("restore"), "failed")
	restoreAfter = time.Since(cutAt)
	time.Sleep(retention - short + 15*time.Second)
	c.awaitWrites(t)
	c.stopWriters()

	predicted := briefOfLine(t, fmt.Sprintf("compare %s%ds", change, int(restoreAfter.Seconds()))).Transition.Highest
	t.Logf("restored after %s; highest: %d bytes, predicted %d; %d records written", restoreAfter, highest.Load(), predicted, w.acknowledged.Load())
	assert.InDelta(t, int64(predicted), highest.Load(), disk/20)
	c.checkRecords(t, w)
	assert.Equal(t, before, c.shell(t, describe))
}

// The brokers have their default in hours, which no synonym of a topic's retention.ms shows. The script logs in with SASL and TLS.
func TestRealBrokersGetTheirConfigsBackAfterACut(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", fmt.Sprint(time.Now().Unix()))
	const records, oldest, apart, short = 40, 97 * time.Hour, 2 * time.Hour, 48 * time.Hour
	c := plannedCluster{kafkatest.Start(t, kafkatest.Options{Brokers: 1, Properties: []string{
		"log.retention.check.interval.ms=1000", "log.initial.task.delay.ms=0", "log.retention.hours=120",
	}})}
	login := c.AddUser(t, "operator")
	c.Allow(t, "operator", kmsg.ACLResourceTypeCluster, "kafka-cluster", kmsg.ACLOperationDescribeConfigs)
	c.Allow(t, "operator", kmsg.ACLResourceTypeTopic, "*", kmsg.ACLOperationDescribe, kmsg.ACLOperationCreate, kmsg.ACLOperationAlterConfigs)
	kafkatest.CreateTopic(t, c.Client, "inherits", [][]int32{{1}}, smallSegments)
	kafkatest.CreateTopic(t, c.Client, "overrides", [][]int32{{1}}, smallSegments, "retention.ms=864000000")
	topics := []string{"inherits", "overrides"}
	for _, topic := range topics {
		kafkatest.Produce(t, c.Client, topic, 0, records, 200_000, time.Now().Add(-oldest), apart)
	}
	const kafkaConfigs = `kafka-configs.sh --bootstrap-server "$BOOTSTRAP_SERVER" `
	const describe = kafkaConfigs + "--describe --all --entity-type topics"
	before := c.shell(t, describe)
	dir := tree(t, "configs.txt", before,
		"topics.txt", c.shell(t, `kafka-topics.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe`),
		"log-dirs.txt", c.shell(t, `kafka-log-dirs.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe`))
	outputs := []string{filepath.Join(dir, "topics.txt"), filepath.Join(dir, "configs.txt"), filepath.Join(dir, "log-dirs.txt")}
	assertExportsNoCommand(t, outputs)
	_, changed, _ := runIn(t, slices.Concat([]string{"export"}, outputs, []string{"--with", "overrides:retention=11d"})...)
	assert.Equal(t, 1, strings.Count(changed, "--alter"), "the same files permit a change: %s", changed)

	exit, script, warnings := runIn(t, strings.Fields("export "+filepath.Join(dir, "configs.txt")+" brokers=1 disk=1TB partitions=1 replicas=1 throughput=1kB/s "+
		"--with inherits:retention=2d overrides:retention=2d restore=3d new:throughput=1kB/s new:partitions=2 new:retention=1d")...)
	require.Zero(t, exit, warnings)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "cut.sh"), []byte(script), 0o600))
	step := func(arguments string) string {
		output := c.Shell(t, fmt.Sprintf(`BOOTSTRAP_SERVER=%s COMMAND_CONFIG=%s sh %s/cut.sh %s 2>&1 || echo "failed"`, c.Address(1, kafkatest.SASL), login, dir, arguments))
		t.Log(output)
		require.NotContains(t, output, "failed")
		return output
	}
	checkRecords := func() {
		time.Sleep(5 * time.Second) // several retention checks
		const expired = int64((oldest-short)/apart) + 1
		for _, topic := range topics {
			first, count := readToOffset(t, c.Cluster, topic, records)
			t.Logf("%s has %d records from offset %d; %d have expired", topic, count, first, expired)
			assert.Positive(t, first, "the cut has deleted records of %s", topic)
			assert.LessOrEqual(t, first, expired, topic)
			assert.Equal(t, records-first, count, topic)
		}
	}

	assert.Regexp(t, `(?s)--entity-name inherits --add-config retention.ms=172800000.*--create --topic new`, step("show"))
	assert.Equal(t, before, c.shell(t, describe))
	step("cut")
	checkRecords()
	step("restore --force")       // before its day
	after := c.shell(t, describe) // it has the new topic too
	for block := range strings.SplitSeq(before, "All configs for topic ") {
		assert.Contains(t, after, block)
	}

	assert.Contains(t, step("cut"), "Nothing to do for new")
	c.shell(t, kafkaConfigs+"--alter --entity-type brokers --entity-default --add-config log.retention.ms=43200000")
	assert.Contains(t, step("restore --force"), "inherits needs retention.ms=432000000 as an override, because the brokers' default is now 43200000")
	checkRecords()

	snapshot := filepath.Join(dir, "snapshot.json")
	runIn(t, "scan", "--bootstrap-server", c.Address(1, kafkatest.Plaintext), "--save", snapshot)
	fromOldScan := func(retention string) string {
		later := units.Millis(time.Now().UnixMilli()) + 2*units.Day
		return c.shell(t, whatIfCommand(t, snapshot, later, "overrides:retention.ms", retention)+` 2>&1 || echo "failed"`)
	}
	assert.NotContains(t, fromOldScan("30d"), "failed")
	assert.Regexp(t, `Scan again\.\s+failed`, fromOldScan("11d"), "the retention has been raised since the scan")
	assert.Contains(t, c.shell(t, describe+" --entity-name overrides"), " retention.ms=2592000000 ")
}

// readToOffset reads the only partition of a topic from its start, and returns the first offset and the number of records.
func readToOffset(t *testing.T, c *kafkatest.Cluster, topic string, end int64) (first, count int64) {
	start := map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().AtStart()}}
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.ConsumePartitions(start))
	require.NoError(t, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	for next := int64(0); next < end; {
		require.NoError(t, ctx.Err(), "%s ends at offset %d of %d", topic, next, end)
		for _, r := range client.PollFetches(ctx).Records() {
			if count == 0 {
				first = r.Offset
			}
			count, next = count+1, r.Offset+1
		}
	}
	return first, count
}
