package main

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// Before each change, a topic has one partition, on the first of two brokers.
const oldThroughput, oldRetention = 600_000, time.Minute

// realChange sets one config of a topic, its throughput and its number of partitions.
type realChange struct {
	topic                  string
	segments, config       string        // today's config of the segments, and the changed one
	filled, replaced       time.Duration // the times before the change, and from then until the log has settled
	throughput, partitions int
}

// The segments after each change are small beside the data, so that the tolerance cannot hide the difference between the highest usage and the
// settled one.
var realChanges = []realChange{
	{"less-throughput", smallSegments, "retention.ms=180000", 75 * time.Second, 200 * time.Second, oldThroughput / 4, 1},
	{"more-partitions", smallSegments, "retention.ms=180000", 75 * time.Second, 200 * time.Second, oldThroughput, 2},
	// A segment of this slow topic lasts as long as the retention. The oldest one stays for another 30 s, although the new ones are short.
	{"shorter-segments", "segment.ms=60000", "segment.ms=2000", 90 * time.Second, 80 * time.Second, oldThroughput, 1},
}

func TestRealBrokersFollowAChange(t *testing.T) {
	c := kafkatest.Start(t, kafkatest.Options{
		Brokers: 2, Properties: []string{"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000"},
	})
	for _, change := range realChanges {
		t.Run(change.topic, func(t *testing.T) {
			t.Parallel()
			predicted := change.predict(t)
			kafkatest.CreateTopic(t, c.Client, change.topic, [][]int32{{1}}, change.segments, fmt.Sprint("retention.ms=", oldRetention.Milliseconds()))
			change.write(t, c, oldThroughput, 1, change.filled)
			change.apply(t, c)
			highest := change.write(t, c, change.throughput, change.partitions, change.replaced)
			settled := change.write(t, c, change.throughput, change.partitions, 20*time.Second)

			t.Logf("highest: %d bytes, predicted %d; settled: %d bytes, predicted %d", highest, predicted.Highest, settled, *predicted.Settled)
			tolerance := func(size units.Bytes) float64 { return float64(size/20 + 2*units.MiB) }
			assert.InDelta(t, int64(predicted.Highest), int64(highest), tolerance(predicted.Highest))
			assert.InDelta(t, int64(*predicted.Settled), int64(settled), tolerance(*predicted.Settled))
			assert.Greater(t, float64(highest-*predicted.Settled), 2*tolerance(highest), "the settled size alone must be a wrong answer")
			assert.Greater(t, float64(highest-predicted.Today), 2*tolerance(highest), "so must today's size")
		})
	}
}

// The load is shorter than the retention, so a prediction that ignored its end would be 60 % too high.
func TestRealBrokersEndALoad(t *testing.T) {
	const factor, lasts, retention = 4, time.Minute, 2 * time.Minute
	c := kafkatest.Start(t, kafkatest.Options{
		Brokers: 1, Properties: []string{"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000"},
	})
	exit, stdout, stderr := runIn(t, strings.Fields(fmt.Sprintf(
		"compare --json brokers=1 disk=1GB partitions=1 replicas=1 %s log.retention.check.interval.ms=1s file.delete.delay.ms=1s "+
			"throughput=%dB/s retention.ms=%d --with throughput=%dx for=%dms",
		smallSegments, oldThroughput, retention.Milliseconds(), factor, lasts.Milliseconds()))...)
	require.Zero(t, exit, stderr)
	var result struct{ Brief answer.Brief }
	require.NoError(t, json.Unmarshal([]byte(stdout), &result))
	predicted := result.Brief.Transition
	require.NotNil(t, predicted.Settled)

	sale := realChange{topic: "sale"}
	kafkatest.CreateTopic(t, c.Client, sale.topic, [][]int32{{1}}, smallSegments, fmt.Sprint("retention.ms=", retention.Milliseconds()))
	sale.write(t, c, oldThroughput, 1, retention+5*time.Second)
	highest := max(sale.write(t, c, factor*oldThroughput, 1, lasts), sale.write(t, c, oldThroughput, 1, retention+10*time.Second))
	settled := sale.write(t, c, oldThroughput, 1, 10*time.Second)

	t.Logf("highest: %d bytes, predicted %d; settled: %d bytes, predicted %d", highest, predicted.Highest, settled, *predicted.Settled)
	assert.LessOrEqual(t, highest, predicted.Highest)
	assert.GreaterOrEqual(t, highest, predicted.Highest-predicted.Highest/10)
	assert.InEpsilon(t, int64(*predicted.Settled), int64(settled), 0.1)
}

// predict asks for balanced replicas, because apply assigns the added partition to the empty broker. Kafka alone might choose either.
func (change realChange) predict(t *testing.T) *answer.Transition {
	exit, stdout, stderr := runIn(t, strings.Fields(fmt.Sprintf(
		"compare --json brokers=2 placement=balanced disk=1GB partitions=1 replicas=1 %s log.retention.check.interval.ms=1s file.delete.delay.ms=1s "+
			"throughput=%dB/s retention.ms=%d --with throughput=%dB/s %s partitions=%d",
		change.segments, oldThroughput, oldRetention.Milliseconds(), change.throughput, change.config, change.partitions))...)
	require.Zero(t, exit, stderr)
	var result struct{ Brief answer.Brief }
	require.NoError(t, json.Unmarshal([]byte(stdout), &result))
	require.NotNil(t, result.Brief.Transition)
	require.NotNil(t, result.Brief.Transition.Settled)
	return result.Brief.Transition
}

// apply uses the protocol, because Kafka's tools take seconds to start, during which nothing would be written.
func (change realChange) apply(t *testing.T, c *kafkatest.Cluster) {
	key, value, _ := strings.Cut(change.config, "=")
	alter := kmsg.NewPtrIncrementalAlterConfigsRequest()
	alter.Resources = []kmsg.IncrementalAlterConfigsRequestResource{{
		ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: change.topic,
		Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{{Name: key, Value: &value}},
	}}
	altered, err := alter.RequestWith(t.Context(), c.Client)
	require.NoError(t, err)
	require.NoError(t, kerr.ErrorForCode(altered.Resources[0].ErrorCode))
	if change.partitions == 1 {
		return
	}
	add := kmsg.NewPtrCreatePartitionsRequest()
	add.Topics = []kmsg.CreatePartitionsRequestTopic{{
		Topic: change.topic, Count: int32(change.partitions), Assignment: []kmsg.CreatePartitionsRequestTopicAssignment{{Replicas: []int32{2}}},
	}}
	added, err := add.RequestWith(t.Context(), c.Client)
	require.NoError(t, err)
	require.NoError(t, kerr.ErrorForCode(added.Topics[0].ErrorCode))
}

// write produces to the partitions in turn for a period, and returns the highest size of the topic on the first broker.
// Each record has the timestamp at which it was due, so a busy machine does not change the throughput.
func (change realChange) write(t *testing.T, c *kafkatest.Cluster, throughput, partitions int, period time.Duration) (highest units.Bytes) {
	const interval = 100 * time.Millisecond
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext))
	require.NoError(t, err)
	defer client.Close()
	began := time.Now()
	for i := range int(period / interval) {
		due := began.Add(time.Duration(i) * interval)
		time.Sleep(time.Until(due))
		kafkatest.Produce(t, client, change.topic, int32(i%partitions), 1, throughput/int(time.Second/interval), due, 0)
		var size units.Bytes
		for _, dir := range c.LogDirs(1) {
			size += logBytes(dir, []string{change.topic})
		}
		highest = max(highest, size)
	}
	return highest
}
