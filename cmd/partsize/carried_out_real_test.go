package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

const (
	writeInterval = 200 * time.Millisecond
	// The busy topics fill the disks with 200 kB/s per partition. The others keep all their records.
	busyRecord, quietRecord = 40_000, 8
	longestBusyRetention    = 90 * time.Second
)

// loadedCluster is real brokers with a producer for each partition.
type loadedCluster struct {
	balancedCluster
	backlog time.Duration // a producer starts with the records of this time
	expiry  time.Duration // the retention of all topics, if they share one
	topics  []string
	writers []*partitionWriter
	running sync.WaitGroup
	stopped atomic.Bool
}

// partitionWriter writes records with acks=all. Each starts with its number, which must also be its offset.
type partitionWriter struct {
	topic        string
	partition    int32
	began        time.Time
	acknowledged atomic.Int64
}

func TestRealBrokersCarryOutAComparison(t *testing.T) {
	const removed, groups = 4, 8
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: removed, Racks: 3, Defaults: true, Properties: []string{
		"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000", "log.initial.task.delay.ms=0", "log.segment.bytes=1048576",
		"offsets.topic.num.partitions=6", "offsets.topic.replication.factor=1", "auto.create.topics.enable=false",
		"log.cleaner.dedupe.buffer.size=8388608", "broker.session.timeout.ms=30000", "initial.broker.registration.timeout.ms=180000",
	}})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}}
	defer c.stopWriters()
	create := func(topic string, size int, retention string, replicas ...[]int32) {
		kafkatest.CreateTopic(t, c.Client, topic, replicas, "retention.ms="+retention)
		c.startWriters(t, topic, len(replicas), size)
	}
	create("orders", busyRecord, "60000", []int32{1, 2}, []int32{2, 3}, []int32{3, 4}, []int32{4, 2})
	create("clicks", busyRecord, "60000", []int32{1}, []int32{2}, []int32{3}, []int32{4})
	create("ledger", quietRecord, "86400000", []int32{1}, []int32{4})
	create("single", quietRecord, "86400000", []int32{4}, []int32{3})
	time.Sleep(longestBusyRetention)
	for i := range groups {
		kafkatest.Commit(t, c.Client, fmt.Sprint("group-", i), "single", 0, int64(i+1))
	}

	t.Log("two configs and a new topic")
	// Brokers 2 and 3 are the fullest. Each is alone in its rack, so it gets all of the new topic, whatever Kafka draws.
	predicted := c.carryOut(t, false, "orders:retention=90s clicks:retention=75s "+
		"fraud:throughput=400kB/s fraud:retention=30s fraud:partitions=2 fraud:replicas=3")
	c.startWriters(t, "fraud", 2, busyRecord)
	c.checkFullestDisk(t, predicted)

	t.Log("from one replica to three")
	predicted = c.carryOut(t, true, "clicks:replicas=3 clicks:min.insync.replicas=2 ledger:replicas=3 ledger:min.insync.replicas=2")
	described := c.shell(t, `kafka-topics.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe`)
	for _, topic := range []string{"clicks", "ledger"} {
		assert.Regexp(t, "Topic: "+topic+`\s.*ReplicationFactor: 3\s.*min.insync.replicas=2`, described)
	}
	require.Regexp(t, `__consumer_offsets\s.*Replicas: 4\s`, described, "some offsets are only on the broker that is removed")
	c.checkFullestDisk(t, predicted)

	t.Log("one broker fewer, and then a longer retention")
	predicted = c.carryOut(t, true, "brokers=3 ledger:retention=2d")
	assert.Contains(t, c.shell(t, `kafka-topics.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe --topic ledger`), "retention.ms=172800000")
	for name, p := range c.partitions(t) {
		require.NotContains(t, p.Replicas, int32(removed), name)
	}
	c.StopBroker(t, removed)
	c.checkFullestDisk(t, predicted)
	c.awaitWrites(t)
	for _, w := range c.writers {
		c.checkRecords(t, w)
	}
	for i := range groups {
		assert.Equal(t, int64(i+1), c.committed(t, fmt.Sprint("group-", i)))
	}
}

func TestRealBrokersMoveASingleReplicaWithoutStoppingWrites(t *testing.T) {
	const removed, server = 3, ` --bootstrap-server "$BOOTSTRAP_SERVER" `
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: removed, Racks: 1, Defaults: true, Properties: []string{
		"min.insync.replicas=2", "auto.create.topics.enable=false", "log.cleaner.dedupe.buffer.size=8388608",
		"broker.session.timeout.ms=30000", "initial.broker.registration.timeout.ms=180000",
	}})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}, backlog: 10 * time.Minute}
	defer c.stopWriters()
	for topic, configs := range map[string][]string{"inherits": nil, "overrides": {"min.insync.replicas=2"}, "raised": nil} {
		kafkatest.CreateTopic(t, c.Client, topic, [][]int32{{removed}}, configs...)
		c.startWriters(t, topic, 1, 2000) // 6 MB, and 10 kB/s
	}
	c.awaitWrites(t)

	exit, file, steps := runIn(t, strings.Fields("export "+c.snapshot(t)+
		" disk=2GB horizon=10min --with brokers=2 raised:replicas=2 raised:min.insync.replicas=2 --format reassignment")...)
	t.Log(steps, file)
	require.Zero(t, exit)
	prepare := "cp " + fileWith(t, "moves.json", file) + " moves.json"
	dynamicConfigs := func() string {
		return c.shell(t, "for kind in brokers topics; do kafka-configs.sh"+server+"--describe --entity-type $kind; done")
	}
	for _, command := range printedCommands(steps) {
		if !strings.Contains(command, "--execute") {
			c.follow(t, prepare, []string{command})
			continue
		}
		c.follow(t, prepare, []string{command + " --throttle 200000"})
		c.awaitWrites(t)
		require.Contains(t, c.partitions(t)["inherits-0"].Replicas, int32(removed), "writes have waited for the end of the copy")
		require.Contains(t, dynamicConfigs(), "throttled")
	}

	c.awaitWrites(t)
	for id := 1; id <= removed; id++ { // the producers would retry
		assert.False(t, c.Logged(id, "NotEnoughReplicas"), "broker %d has rejected a write", id)
	}
	assert.NotContains(t, dynamicConfigs(), "throttled")
	for _, w := range c.writers {
		assert.NotContains(t, c.partitions(t)[w.topic+"-0"].Replicas, int32(removed))
		c.checkRecords(t, w)
		configs := c.shell(t, "kafka-configs.sh"+server+"--describe --all --topic "+w.topic)
		assert.Contains(t, configs, " min.insync.replicas=2 ")
		assert.Equal(t, w.topic != "inherits", strings.Contains(configs, "DYNAMIC_TOPIC_CONFIG:min.insync.replicas"), w.topic)
	}
}

// carryOut compares a change, and runs only the commands that its exports print. It returns the compared peak of the fullest disk.
func (c *loadedCluster) carryOut(t *testing.T, moves bool, change string) units.Bytes {
	args := c.snapshot(t) + " disk=2GB horizon=10min --with " + change
	text, _ := c.partsize(t, "compare --json "+args)
	var compared struct{ Brief answer.Brief }
	require.NoError(t, json.Unmarshal([]byte(text), &compared))
	require.NotNil(t, compared.Brief.Transition, text)

	exit, script, messages := runIn(t, strings.Fields("export "+args)...)
	t.Log(messages)
	require.Equal(t, map[bool]int{false: 0, true: 1}[moves], exit)
	if !moves {
		c.shell(t, script)
		c.awaitWrites(t)
	} else { // the steps have the configs too
		require.Contains(t, messages, "--format reassignment")
		exit, file, steps := runIn(t, strings.Fields("export "+args+" --format reassignment")...)
		t.Log(steps, file)
		require.Zero(t, exit)
		prepare := fmt.Sprintf("export BOOTSTRAP_SERVER; cp %s %s .", fileWith(t, "moves.json", file), fileWith(t, "change.sh", script))
		for _, command := range printedCommands(steps) {
			c.follow(t, prepare, []string{command})
			c.awaitWrites(t)
		}
	}
	return compared.Brief.Transition.Highest
}

// startWriters writes to each partition of a topic. A record has the timestamp at which it was due, so a busy machine does not
// change the throughput.
func (c *loadedCluster) startWriters(t *testing.T, topic string, partitions, size int) {
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.UnknownTopicRetries(-1))
	require.NoError(t, err)
	t.Cleanup(client.Close)
	c.topics = append(c.topics, topic)
	for partition := range int32(partitions) {
		w := &partitionWriter{topic: topic, partition: partition, began: time.Now().Add(-c.backlog)}
		c.writers = append(c.writers, w)
		c.running.Go(func() {
			for n := int64(0); !c.stopped.Load(); n++ {
				time.Sleep(time.Until(w.dueAt(n)))
				record := &kgo.Record{Topic: topic, Partition: partition, Value: make([]byte, size), Timestamp: w.dueAt(n)}
				binary.BigEndian.PutUint64(record.Value, uint64(n))
				client.TryProduce(t.Context(), record, func(_ *kgo.Record, err error) {
					if !c.stopped.Load() && assert.NoError(t, err) {
						w.acknowledged.Add(1)
					}
				})
			}
		})
	}
}

func (w *partitionWriter) dueAt(record int64) time.Time {
	return w.began.Add(time.Duration(record) * writeInterval)
}

func (c *loadedCluster) stopWriters() {
	c.stopped.Store(true)
	c.running.Wait()
}

// awaitWrites checks that every partition accepts a new record. No later step can then hide that an earlier one has stopped writes.
func (c *loadedCluster) awaitWrites(t *testing.T) {
	now := time.Now()
	waits := func(w *partitionWriter) bool { return w.dueAt(w.acknowledged.Load() - 1).Before(now) }
	require.Eventually(t, func() bool { return !slices.ContainsFunc(c.writers, waits) }, 3*time.Minute, writeInterval, "writes have stopped")
}

// checkFullestDisk waits until the logs have settled, and compares the peak of the fullest log directory with the prediction.
func (c *loadedCluster) checkFullestDisk(t *testing.T, predicted units.Bytes) {
	time.Sleep(longestBusyRetention / 2)
	var fullest units.Bytes
	for range 100 {
		time.Sleep(writeInterval)
		for id := 1; id <= 4; id++ {
			for _, dir := range c.LogDirs(id) {
				fullest = max(fullest, logBytes(dir, c.topics))
			}
		}
	}
	t.Logf("fullest disk: %d bytes, predicted %d", fullest, predicted)
	assert.InEpsilon(t, int64(predicted), int64(fullest), 0.1)
}

// checkRecords reads a partition. Every acknowledged record must be at its offset, unless it has expired.
func (c *loadedCluster) checkRecords(t *testing.T, w *partitionWriter) {
	retention := map[string]time.Duration{"orders": longestBusyRetention, "clicks": 75 * time.Second, "fraud": 30 * time.Second}[w.topic]
	if c.expiry > 0 {
		retention = c.expiry
	}
	start := map[string]map[int32]kgo.Offset{w.topic: {w.partition: kgo.NewOffset().AtStart()}}
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.ConsumePartitions(start))
	require.NoError(t, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	for next, end := int64(0), w.acknowledged.Load(); next < end; {
		require.NoError(t, ctx.Err(), "%s-%d ends at offset %d of %d", w.topic, w.partition, next, end)
		for _, r := range client.PollFetches(ctx).Records() {
			hasExpired := retention > 0 && time.Since(w.dueAt(r.Offset-1)) > retention
			require.True(t, r.Offset == next || hasExpired, "%s-%d lacks the record before offset %d", w.topic, w.partition, r.Offset)
			require.Equal(t, uint64(r.Offset), binary.BigEndian.Uint64(r.Value))
			next = r.Offset + 1
		}
	}
}

// committed returns the only offset that a consumer group has.
func (c *loadedCluster) committed(t *testing.T, group string) int64 {
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext)) // the cluster's client remembers the old coordinator
	require.NoError(t, err)
	defer client.Close()
	request := kmsg.NewPtrOffsetFetchRequest()
	request.Group = group
	response, err := request.RequestWith(t.Context(), client)
	require.NoError(t, err)
	require.Len(t, response.Topics, 1, group)
	return response.Topics[0].Partitions[0].Offset
}
