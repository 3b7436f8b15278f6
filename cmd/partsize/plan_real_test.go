package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// planBrokers is the number of real brokers, each in its own rack and with two log directories.
const planBrokers = 3

// plannedCluster is real brokers on which exports are run as they are printed.
type plannedCluster struct{ *kafkatest.Cluster }

func TestRealBrokersCarryOutAPlan(t *testing.T) {
	c := plannedCluster{kafkatest.Start(t, kafkatest.Options{
		Brokers: planBrokers, Properties: []string{"log.retention.check.interval.ms=500", "log.segment.delete.delay.ms=100"},
	})}
	t.Run("placement", c.testPlacement)
	t.Run("records", c.testRecords)
}

// A busy topic and its dead-letter topic have equal numbers of logs, so Kafka may put most of the busy ones in one directory.
func (c plannedCluster) testPlacement(t *testing.T) {
	for i, busy := range []string{"events", "orders", "clicks", "payments"} {
		table := fileWith(t, "topics.csv", fmt.Sprintf("name,partitions,replication.factor,topic.produce,retention.ms\n"+
			"%[1]s,6,3,20MB/s,3d\n%[1]s-dlq,6,3,1kB/s,3d\n", busy))
		args := fmt.Sprintf("%s brokers=%d racks=%[2]d log.dirs=2", table, planBrokers)
		var plan sizing.Result
		text, _ := c.partsize(t, "size --json "+args)
		require.NoError(t, json.Unmarshal([]byte(text), &plan))
		if i == 0 {
			script, _ := c.partsize(t, "export --format kafka-topics "+args)
			c.shell(t, script)
			c.checkAndDelete(t, &plan, "with the export")
		}
		request := kmsg.NewPtrCreateTopicsRequest()
		for _, topic := range plan.Topics {
			request.Topics = append(request.Topics,
				kmsg.CreateTopicsRequestTopic{Topic: topic.Name, NumPartitions: int32(topic.Partitions), ReplicationFactor: int16(topic.Replication)})
		}
		response, err := request.RequestWith(t.Context(), c.Client)
		require.NoError(t, err)
		require.NoError(t, kerr.ErrorForCode(response.Topics[0].ErrorCode))
		c.checkAndDelete(t, &plan, "in one request")
	}
}

// checkAndDelete weights the replicas in each log directory with their planned sizes, and then deletes the topics.
func (c plannedCluster) checkAndDelete(t *testing.T, plan *sizing.Result, how string) {
	used := map[string]units.Bytes{}
	request := kmsg.NewPtrDeleteTopicsRequest()
	for _, topic := range plan.Topics {
		replicas := topic.Partitions * topic.Replication
		for _, path := range c.awaitReplicas(t, topic.Name, replicas) {
			used[filepath.Dir(path)] += topic.Bytes / units.Bytes(replicas)
		}
		request.Topics = append(request.Topics, kmsg.DeleteTopicsRequestTopic{Topic: &topic.Name})
	}
	fullest, disk := slices.Max(slices.Collect(maps.Values(used))), *plan.DiskBytes/units.Bytes(len(c.LogDirs(1)))
	t.Logf("%s, created %s: %d %% of the disk", plan.Topics[0].Name, how, 100*fullest/disk)
	assert.LessOrEqual(t, fullest, disk, how)

	_, err := request.RequestWith(t.Context(), c.Client)
	require.NoError(t, err)
	for _, topic := range plan.Topics {
		c.awaitReplicas(t, topic.Name, 0)
	}
}

// awaitReplicas waits until a topic of at most ten partitions has a number of directories, and returns them.
func (c plannedCluster) awaitReplicas(t *testing.T, topic string, count int) (paths []string) {
	require.Eventually(t, func() bool {
		paths, _ = filepath.Glob(filepath.Join(c.Dir, "broker-*", "*", topic+"-[0-9]"))
		return len(paths) == count
	}, 2*time.Minute, 100*time.Millisecond, "replicas of %s", topic)
	return paths
}

// The topics have one replica, and records from 20 days. The brokers' default retention would delete most of them.
func (c plannedCluster) testRecords(t *testing.T) {
	const days, perDay = 20, 75
	const header = "name,partitions,replication.factor,retention.ms,segment.ms,cleanup.policy\n"
	script, _ := c.partsize(t, "export --format kafka-topics "+fileWith(t, "new.csv", header+"ledger,1,1,30d,1h,delete\nusers,1,1,30d,1h,\"compact,delete\"\n"))
	c.shell(t, script)
	c.awaitReplicas(t, "users", 1)
	for day := range days {
		kafkatest.Produce(t, c.Client, "ledger", 0, perDay, 100, time.Now().Add(time.Duration(24*(day-days)+12)*time.Hour), time.Second)
	}
	kafkatest.Commit(t, c.Client, "billing", "ledger", 0, 100)
	kafkatest.CreateTopic(t, c.Client, "expiring", [][]int32{{1}, {2}, {3}})
	keepsAll := func(script string) string {
		require.NotEmpty(t, script)
		output := c.shell(t, script)
		assert.Equal(t, days*perDay, c.countAfterRetention(t, "ledger"), script)
		return output
	}
	undoIn := regexp.MustCompile(`kafka-configs\.sh --bootstrap-server .*`).FindString

	script, _ = c.partsize(t, "export --format kafka-topics "+fileWith(t, "short.csv", header+"ledger,2,1,1d,1h,delete\n"))
	keepsAll(script)

	_, warnings := c.partsize(t, "export --topic ledger retention.ms=25d")
	describe := undoIn(warnings)
	before := keepsAll(describe)
	assert.Contains(t, before, "retention.ms=2592000000")

	snapshot := filepath.Join(t.TempDir(), "snapshot.json")
	runScan(t, "--bootstrap-server", c.Address(1, kafkatest.Plaintext), "--save", snapshot)
	for _, change := range []string{
		snapshot + " --topic ledger segment.ms=10min --from-defaults",
		snapshot + " ledger:retention.ms=25d ledger:segment.bytes=64MiB --format kafka-topics",
		fileWith(t, "configs.txt", before) + " retention.ms=25d retention.bytes=1GB",
	} {
		script, warnings = c.partsize(t, "export "+change)
		keepsAll(script)
		keepsAll(undoIn(warnings))
	}
	assert.Equal(t, before, c.shell(t, describe), "the undo commands restore every override")

	script, warnings = c.partsize(t, "export "+snapshot+" --topic ledger retention.ms=10d")
	assert.Contains(t, warnings, "Not yet read by group billing")
	c.shell(t, script)
	assert.Equal(t, 10*perDay, c.countAfterRetention(t, "ledger"))
	text, _ := c.partsize(t, "scan --json --bootstrap-server "+c.Address(1, kafkatest.Plaintext))
	assert.Contains(t, text, "Group billing is behind the log start")
}

// countAfterRetention returns the records of a topic once each broker has run a whole retention check. It has if it has twice
// deleted an expired record.
func (c plannedCluster) countAfterRetention(t *testing.T, topic string) int {
	for range 2 {
		for partition := range int32(planBrokers) {
			kafkatest.Produce(t, c.Client, "expiring", partition, 1, 1, time.Now().AddDate(0, -1, 0), 0)
			require.Eventually(t, func() bool { return c.count(t, "expiring", partition) == 0 }, time.Minute, 100*time.Millisecond)
		}
	}
	return c.count(t, topic, 0)
}

// count returns the number of offsets in a partition.
func (c plannedCluster) count(t *testing.T, topic string, partition int32) int {
	const latest, earliest = -1, -2
	offset := func(at int64) int {
		request := kmsg.NewPtrListOffsetsRequest()
		request.Topics = []kmsg.ListOffsetsRequestTopic{{
			Topic: topic, Partitions: []kmsg.ListOffsetsRequestTopicPartition{{Partition: partition, CurrentLeaderEpoch: -1, Timestamp: at}},
		}}
		response, err := request.RequestWith(t.Context(), c.Client)
		require.NoError(t, err)
		require.NoError(t, kerr.ErrorForCode(response.Topics[0].Partitions[0].ErrorCode))
		return int(response.Topics[0].Partitions[0].Offset)
	}
	return offset(latest) - offset(earliest)
}

func (c plannedCluster) partsize(t *testing.T, line string) (stdout, stderr string) {
	exit, stdout, stderr := runIn(t, strings.Fields(line)...)
	require.NotEqual(t, exitBad, exit, stderr)
	return stdout, stderr
}

func (c plannedCluster) shell(t *testing.T, script string) string {
	t.Log(script)
	return c.Shell(t, "BOOTSTRAP_SERVER="+c.Address(1, kafkatest.Plaintext)+"\n"+script)
}
