package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// tieredBroker is one broker whose remote log metadata expires after shortRetention.
type tieredBroker struct{ *kafkatest.Cluster }

const (
	shortRetention = "20000"
	tieredRecords  = 1000
)

// The broker property leaves the segments orphaned, and the command that export prints keeps them readable.
func TestRealBrokersMetadataRetention(t *testing.T) {
	b := tieredBroker{kafkatest.Start(t, kafkatest.Options{Brokers: 1, Tiered: true, Properties: []string{
		"log.retention.check.interval.ms=1000", metadataRetention + "=" + shortRetention,
	}})}
	t.Run("settings that need a restart", b.testRestartNeeded)

	b.upload(t, "unfixed")
	require.Equal(t, tieredRecords, b.count(t, "unfixed"))
	b.eventually(t, "the metadata does not expire", func() bool {
		return b.offset(t, core.MetadataTopicName, earliest) == b.offset(t, core.MetadataTopicName, latest)
	})
	require.Equal(t, tieredRecords, b.count(t, "unfixed"), "a running broker has the metadata in memory")
	topics := fileWith(t, "topics.txt", b.Tool(t, "kafka-topics.sh", "--bootstrap-server", b.Address(1, kafkatest.Plaintext), "--describe"))
	exit, out, _ := runIn(t, "check", topics, "--json")
	require.Equal(t, 1, exit)
	var checked struct{ Brief answer.Brief }
	require.NoError(t, json.Unmarshal([]byte(out), &checked))
	require.NotEmpty(t, checked.Brief.Fixes)
	export := append([]string{"export", topics}, checked.Brief.Fixes[0].Settings...)

	_, line, _ := runIn(t, append(export, "--format", "properties")...)
	require.Equal(t, metadataRetention+"=259200000\n", line)
	b.addProperty(t, line)
	local, stored := b.offset(t, "unfixed", earliestLocal), b.remoteSegments(t, "unfixed")
	b.restart(t)
	assert.Equal(t, shortRetention, b.metadataRetention(t), "the property changes nothing")
	left := b.count(t, "unfixed")
	assert.Equal(t, tieredRecords-int(local), left, "only the local records are left")
	assert.Equal(t, stored, b.remoteSegments(t, "unfixed"), "the orphaned segments stay in remote storage")
	t.Logf("without the fix: %d of %d records are readable after a restart, and %d remote segments are orphaned", left, tieredRecords, stored)

	exit, command, warnings := runIn(t, export...)
	require.Zero(t, exit, warnings)
	server := "BOOTSTRAP_SERVER=" + b.Address(1, kafkatest.Plaintext) + "\n"
	b.Shell(t, server+command)
	b.eventually(t, "the command has no effect", func() bool { return b.metadataRetention(t) == "259200000" })
	b.upload(t, "fixed")
	b.outwaitShortRetention(t)
	b.restart(t)
	left = b.count(t, "fixed")
	assert.Equal(t, tieredRecords, left)
	t.Logf("with the fix: %d of %d records are readable after a restart, %d of them only in remote storage",
		left, tieredRecords, b.offset(t, "fixed", earliestLocal))

	undo := regexp.MustCompile(`To restore the old setting.*: (kafka-configs.sh .*)`).FindStringSubmatch(warnings)
	require.NotNil(t, undo, warnings)
	b.Shell(t, server+undo[1])
	b.eventually(t, "the undo has no effect", func() bool { return b.metadataRetention(t) == shortRetention })
}

// testRestartNeeded compares the table of settings with the configs that the broker calls read-only.
func (b tieredBroker) testRestartNeeded(t *testing.T) {
	compared := 0
	for _, config := range b.configs(t, kmsg.ConfigResourceTypeBroker, "1") {
		row, synonym, known := core.SettingOf(config.Name)
		if !known || !row.Broker && synonym == nil || strings.HasPrefix(config.Name, "rlmm.") {
			continue
		}
		compared++
		assert.Equal(t, config.ReadOnly, strings.Contains(answer.ChangeOf(config.Name).Applies, "needs a restart"), config.Name)
	}
	assert.Greater(t, compared, 30)
	t.Logf("%d broker configs compared", compared)
}

func (b tieredBroker) configs(t *testing.T, kind kmsg.ConfigResourceType, name string) []kmsg.DescribeConfigsResponseResourceConfig {
	request := kmsg.DescribeConfigsRequest{Resources: []kmsg.DescribeConfigsRequestResource{{ResourceType: kind, ResourceName: name}}}
	response, err := request.RequestWith(t.Context(), b.Client)
	require.NoError(t, err)
	return response.Resources[0].Configs
}

func (b tieredBroker) metadataRetention(t *testing.T) string {
	for _, config := range b.configs(t, kmsg.ConfigResourceTypeTopic, core.MetadataTopicName) {
		if config.Name == "retention.ms" {
			return *config.Value
		}
	}
	return ""
}

// upload creates a tiered topic with one replica, and waits until only its active segment is local.
func (b tieredBroker) upload(t *testing.T, topic string) {
	kafkatest.CreateTopic(t, b.Client, topic, [][]int32{{1}},
		"remote.storage.enable=true", "retention.ms=86400000", "local.retention.bytes=1", "segment.bytes=1048576")
	kafkatest.Produce(t, b.Client, topic, 0, tieredRecords, 4000, time.Now(), 0)
	b.eventually(t, "the segments are not uploaded", func() bool {
		logs, _ := filepath.Glob(filepath.Join(b.Dir, "broker-1", "*", topic+"-0", "*.log"))
		return len(logs) == 1 && b.offset(t, topic, earliestLocal) > 0
	})
}

// outwaitShortRetention waits until Kafka has deleted a new record with the old retention of the metadata.
func (b tieredBroker) outwaitShortRetention(t *testing.T) {
	kafkatest.CreateTopic(t, b.Client, "clock", [][]int32{{1}}, "retention.ms="+shortRetention)
	kafkatest.Produce(t, b.Client, "clock", 0, 1, 1, time.Now(), 0)
	b.eventually(t, "the record does not expire", func() bool { return b.offset(t, "clock", earliest) == 1 })
}

// The timestamps with which ListOffsets names an end of the log.
const (
	latest        = -1
	earliest      = -2
	earliestLocal = -4
)

func (b tieredBroker) offset(t *testing.T, topic string, timestamp int64) (offset int64) {
	b.eventually(t, "no offset of "+topic, func() bool {
		request := kmsg.NewPtrListOffsetsRequest()
		request.Topics = []kmsg.ListOffsetsRequestTopic{{
			Topic: topic, Partitions: []kmsg.ListOffsetsRequestTopicPartition{{Timestamp: timestamp, CurrentLeaderEpoch: -1}},
		}}
		response, err := request.RequestWith(t.Context(), b.Client)
		if err != nil || len(response.Topics) == 0 || response.Topics[0].Partitions[0].ErrorCode != 0 {
			return false
		}
		offset = response.Topics[0].Partitions[0].Offset
		return true
	})
	return offset
}

// count reads a topic from its start to the last record of upload, and returns the number of records.
func (b tieredBroker) count(t *testing.T, topic string) (records int) {
	consumer, err := kafkatest.NewClient(b.Address(1, kafkatest.Plaintext), kgo.ConsumeTopics(topic))
	require.NoError(t, err)
	defer consumer.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	for last := int64(-1); last < tieredRecords-1; {
		fetches := consumer.PollFetches(ctx)
		require.NoError(t, ctx.Err(), "read %d records of %s", records, topic)
		for _, record := range fetches.Records() {
			records++
			last = record.Offset
		}
	}
	return records
}

func (b tieredBroker) remoteSegments(t *testing.T, topic string) (n int) {
	require.NoError(t, filepath.WalkDir(filepath.Join(b.Dir, "remote"), func(path string, _ fs.DirEntry, err error) error {
		if strings.HasPrefix(filepath.Base(filepath.Dir(path)), topic+"-") && strings.HasSuffix(path, ".log") {
			n++
		}
		return err
	}))
	require.Positive(t, n)
	return n
}

func (b tieredBroker) addProperty(t *testing.T, line string) {
	file, err := os.OpenFile(filepath.Join(b.Dir, "broker-1", "server.properties"), os.O_APPEND|os.O_WRONLY, 0)
	require.NoError(t, err)
	_, err = fmt.Fprint(file, line)
	require.NoError(t, err)
	require.NoError(t, file.Close())
}

func (b tieredBroker) restart(t *testing.T) {
	b.StopBroker(t, 1)
	b.StartBroker(t, 1)
}

func (tieredBroker) eventually(t *testing.T, failure string, condition func() bool) {
	t.Helper()
	for deadline := time.Now().Add(3 * time.Minute); !condition(); time.Sleep(500 * time.Millisecond) {
		require.True(t, time.Now().Before(deadline), failure)
	}
}
