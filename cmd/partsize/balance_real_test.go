package main

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

const (
	balancedTopics = "name,partitions,replication.factor,topic.produce,retention.ms\n" +
		"orders,6,3,60kB/s,3d\nclicks,6,2,30kB/s,3d\nsingle,8,1,160kB/s,3d\n"
	balancedPartitions  = 20
	recordsPerPartition = 500
)

// balancedCluster is real brokers with two log directories each.
type balancedCluster struct {
	plannedCluster
	plan string // the arguments of every export
}

// reassigned is a row of the file for kafka-reassign-partitions.sh.
type reassigned struct {
	Topic     string
	Partition int32
	Replicas  []int32
	LogDirs   []string `json:"log_dirs"`
}

func TestRealBrokersBalance(t *testing.T) {
	const added, lost = 4, 2
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: added, Defaults: true, Properties: []string{
		"auto.leader.rebalance.enable=false", "log.cleaner.dedupe.buffer.size=8388608",
		"broker.session.timeout.ms=30000", "initial.broker.registration.timeout.ms=180000",
	}})
	c := balancedCluster{plannedCluster{brokers}, fileWith(t, "topics.csv", balancedTopics) + " placement=balanced disk=1TB"}
	c.StopBroker(t, added)

	t.Log("create the topics")
	empty := c.snapshot(t)
	script, _ := c.partsize(t, "export --format kafka-topics "+empty+" "+c.plan)
	c.shell(t, script)
	rows, _ := c.reassign(t, empty, 0)
	require.Len(t, rows, balancedPartitions)
	for _, r := range rows {
		kafkatest.Produce(t, c.Client, r.Topic, r.Partition, recordsPerPartition, 1000, time.Now().Add(-time.Hour), time.Second)
	}
	c.readAll(t, balancedPartitions)

	t.Log("add a broker")
	c.StartBroker(t, added)
	rows, _ = c.reassign(t, c.snapshot(t), 0)
	assert.True(t, slices.ContainsFunc(rows, func(r reassigned) bool { return slices.Equal(r.Replicas, []int32{added}) }),
		"a partition with one replica moves to the new broker")
	c.readAll(t, balancedPartitions)

	t.Log("lose a broker")
	c.StopBroker(t, lost)
	_, warnings := c.reassign(t, c.listings(t)+" racks=1", 1) // each broker has a rack of its own
	assert.Regexp(t, `^[^\n]*returns under its old ID`, warnings)
	offline := 0
	for name, p := range c.partitions(t) {
		if slices.Contains(p.Replicas, lost) {
			offline++
			assert.Len(t, p.Replicas, 1, name)
			assert.Regexp(t, "no running replica is in sync: .*"+name, warnings)
		}
	}
	assert.Positive(t, offline)
	c.readAll(t, balancedPartitions-offline)

	t.Log("the partitions that were left out return with their broker")
	c.StartBroker(t, lost)
	c.readAll(t, balancedPartitions)
}

func (c balancedCluster) snapshot(t *testing.T) string {
	path := filepath.Join(t.TempDir(), "snapshot.json")
	runScan(t, "--bootstrap-server", c.Address(1, kafkatest.Plaintext), "--save", path)
	return path
}

func (c balancedCluster) listings(t *testing.T) string {
	describe := func(tool string) string {
		return c.Tool(t, tool, "--bootstrap-server", c.Address(1, kafkatest.Plaintext), "--describe")
	}
	return fileWith(t, "topics.txt", describe("kafka-topics.sh")) + " " + fileWith(t, "log-dirs.txt", describe("kafka-log-dirs.sh"))
}

var printedCommand = regexp.MustCompile(`(?m)^ +(kafka-\S+ --bootstrap-server .*|sh change\.sh .*)$`)

func printedCommands(steps string) (commands []string) {
	for _, match := range printedCommand.FindAllStringSubmatch(steps, -1) {
		commands = append(commands, match[1])
	}
	return commands
}

// follow runs printed commands in order, and repeats the one that waits. prepare writes their file.
func (c balancedCluster) follow(t *testing.T, prepare string, commands []string) {
	for _, command := range commands {
		output := c.shell(t, prepare+"\n"+command)
		for deadline := time.Now().Add(10 * time.Minute); strings.Contains(command, "--verify") && strings.Contains(output, "in progress"); {
			require.True(t, time.Now().Before(deadline), output)
			time.Sleep(5 * time.Second)
			output = c.shell(t, prepare+"\n"+command)
		}
		t.Log(output)
		for line := range strings.Lines(output) {
			if strings.HasPrefix(line, "Reassignment of ") {
				assert.Contains(t, line, "completed")
			}
		}
	}
}

// reassign runs the printed commands, and checks that every replica is where it was planned.
func (c balancedCluster) reassign(t *testing.T, files string, wantExit int) (rows []reassigned, warnings string) {
	exit, text, warnings := runIn(t, strings.Fields("export --format reassignment "+files+" "+c.plan)...)
	t.Log(warnings, text)
	require.Equal(t, wantExit, exit)
	var file struct{ Partitions []reassigned }
	require.NoError(t, json.Unmarshal([]byte(text), &file))
	before := c.partitions(t)
	c.follow(t, "cp "+fileWith(t, "moves.json", text)+" moves.json", printedCommands(warnings))
	require.EventuallyWithT(t, func(check *assert.CollectT) {
		after := c.partitions(t)
		for _, r := range file.Partitions {
			name := fmt.Sprintf("%s-%d", r.Topic, r.Partition)
			assert.Equal(check, r.Replicas, after[name].Replicas, name)
			assert.ElementsMatch(check, r.Replicas, after[name].ISR, name)
			assert.Equal(check, r.Replicas[0], after[name].Leader, name)
			assert.Len(check, r.Replicas, len(before[name].Replicas), name)
			for _, dir := range r.LogDirs {
				if dir != "any" {
					assert.DirExists(check, filepath.Join(dir, name))
				}
			}
		}
	}, 3*time.Minute, time.Second)
	return file.Partitions, warnings
}

// partitions returns the metadata of all partitions, by their names.
func (c balancedCluster) partitions(t *testing.T) map[string]kmsg.MetadataResponseTopicPartition {
	response, err := kmsg.NewPtrMetadataRequest().RequestWith(t.Context(), c.Client.SeedBrokers()[0])
	require.NoError(t, err)
	all := map[string]kmsg.MetadataResponseTopicPartition{}
	for _, topic := range response.Topics {
		for _, p := range topic.Partitions {
			all[fmt.Sprintf("%s-%d", *topic.Topic, p.Partition)] = p
		}
	}
	return all
}

// readAll checks that a consumer gets all records of a number of partitions.
func (c balancedCluster) readAll(t *testing.T, partitions int) {
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.ConsumeTopics("orders", "clicks", "single"),
		kgo.MetadataMaxAge(2*time.Second), kgo.RequestRetries(1))
	require.NoError(t, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	read := 0
	for read < partitions*recordsPerPartition && ctx.Err() == nil {
		read += client.PollFetches(ctx).NumRecords()
	}
	require.Equal(t, partitions*recordsPerPartition, read)
	t.Logf("read %d records", read)
}
