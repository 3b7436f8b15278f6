package main

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

const (
	racks       = 3
	recordBytes = 10_000
	cordonKey   = "cordoned.log.dirs"
)

// rackedCluster is four brokers in three racks, of which 1 and 4 share one. Each log directory has a volume of its own.
type rackedCluster struct {
	balancedCluster
	volumes map[int][]kafkatest.Volume
	written map[string]map[int32]int // records, by topic and partition
}

// TestRealBrokersMoveSafely follows the printed steps where plain ones do harm. Topics have one replica if the case allows
// it, so that a lost replica loses records.
func TestRealBrokersMoveSafely(t *testing.T) {
	c := rackedCluster{volumes: map[int][]kafkatest.Volume{}, written: map[string]map[int32]int{}}
	dirs := map[int][]string{}
	for id, count := range map[int]int{1: 2, 2: 2, 3: 2, 4: 3} {
		for i := range count {
			v := kafkatest.MountVolume(t, 200+4*id+i) // volumes of equal size on one host would look like one
			c.volumes[id], dirs[id] = append(c.volumes[id], v), append(dirs[id], v.LogDir())
		}
	}
	c.Cluster = kafkatest.Start(t, kafkatest.Options{Brokers: 4, Racks: racks, LogDirs: dirs, Defaults: true, Properties: []string{
		"auto.leader.rebalance.enable=false", "log.cleaner.dedupe.buffer.size=8388608", "log.segment.bytes=1048576",
		"broker.session.timeout.ms=60000", "initial.broker.registration.timeout.ms=180000", "replica.lag.time.max.ms=120000",
	}})
	c.plan = "placement=balanced"
	shortenScans(t, time.Second)

	t.Run("throttled move between two disks", c.testThrottledMove)
	t.Run("lost rack that returns", c.testLostRack) // the later cases put the only replica of some partitions into that rack
	t.Run("start that times out", c.testTimeout)
	t.Run("nearly full second disk", c.testNearlyFullDisk)
}

func (c rackedCluster) testThrottledMove(t *testing.T) {
	const throttleKey = "replica.alter.log.dirs.io.max.bytes.per.second"
	c.create(t, "views", 2000, [][]int32{{2}})
	from := slices.IndexFunc(c.LogDirs(2), func(dir string) bool { return isDirectory(filepath.Join(dir, "views-0")) })
	source, target := c.LogDirs(2)[from], c.LogDirs(2)[1-from]
	r := c.scan(t, "--free", "15MB", "--on", "2:"+source)
	require.NotEmpty(t, r.Free, r.Target.Notes)
	move := r.Free[0]
	require.Contains(t, move.Title, target+" on broker 2")
	require.Len(t, move.Commands, 3)

	// The operator edits the commands as the note says.
	require.Contains(t, move.Note, "add --replica-alter-log-dirs-throttle")
	require.Contains(t, move.Note, "omit --preserve-throttles")
	prepare, start := move.Commands[0], move.Commands[1]+" --replica-alter-log-dirs-throttle 150000"
	verify := strings.Replace(move.Commands[2], " --preserve-throttles", "", 1)
	c.follow(t, prepare, []string{start})

	during := c.scan(t, "--free", "15MB", "--on", "2:"+source)
	i := slices.IndexFunc(during.Findings, func(f answer.ScanFinding) bool { return f.ID == "retention-paused" })
	require.GreaterOrEqual(t, i, 0, "the throttle keeps the move going: %v", findingsOf(during))
	assert.Empty(t, during.Free, "a lower retention would free nothing")
	assert.Equal(t, "150000", c.dynamicConfig(t, 2, throttleKey))
	assert.Contains(t, c.shell(t, during.Findings[i].Commands[0]), `"isFuture":true`)

	c.follow(t, prepare, []string{verify})
	assert.DirExists(t, filepath.Join(target, "views-0"))
	assert.NoDirExists(t, filepath.Join(source, "views-0"))
	c.awaitConfig(t, 2, throttleKey, "")
	assert.NotContains(t, findingsOf(c.scan(t)), "retention-paused views")
	c.readEverything(t)
}

func (c rackedCluster) testTimeout(t *testing.T) {
	c.create(t, "slow", 100, slices.Repeat([][]int32{{1}}, 8))
	exit, text, steps := runIn(t, strings.Fields("export --format reassignment "+c.snapshot(t)+" "+c.plan)...)
	require.Zero(t, exit, steps)
	require.Contains(t, strings.Join(strings.Fields(steps), " "), "Run it again with --additional.")
	prepare, commands := "cp "+fileWith(t, "moves.json", text)+" moves.json", printedCommands(steps)
	require.Contains(t, commands[0], "--timeout 300000")

	// Without any time to wait, the tool fails unless every new replica exists at once.
	t.Log(c.shell(t, prepare+"\n"+strings.Replace(commands[0], "--timeout 300000", "--timeout 0", 1)+" 2>&1 || true"))
	commands[0] += " --additional"
	c.follow(t, prepare, commands)
	var file struct{ Partitions []reassigned }
	require.NoError(t, json.Unmarshal([]byte(text), &file))
	for _, r := range file.Partitions {
		for _, dir := range slices.DeleteFunc(r.LogDirs, func(dir string) bool { return dir == "any" }) {
			assert.DirExists(t, filepath.Join(dir, fmt.Sprintf("%s-%d", r.Topic, r.Partition)))
		}
	}
	c.readEverything(t)
}

func (c rackedCluster) testLostRack(t *testing.T) {
	const lost = 3
	spread := [][]int32{{1, 2, 3}, {2, 3, 4}, {3, 4, 2}, {4, 2, 3}, {2, 3, 1}, {3, 1, 2}}
	c.create(t, "orders", 50, spread, "min.insync.replicas=2")
	c.StopBroker(t, lost)
	_, warnings := c.reassign(t, c.snapshot(t), 0)
	assert.Contains(t, warnings, "6 partitions have several replicas in one rack")
	assert.Contains(t, warnings, "first add a broker in the lost rack")
	assert.Equal(t, slices.Repeat([]int{racks - 1}, len(spread)), c.racksOf(t, "orders"))
	c.readEverything(t)

	c.StartBroker(t, lost)
	_, warnings = c.reassign(t, c.snapshot(t), 0)
	assert.NotContains(t, warnings, "in one rack")
	assert.Equal(t, slices.Repeat([]int{racks}, len(spread)), c.racksOf(t, "orders"))
	c.readEverything(t)
}

func (c rackedCluster) testNearlyFullDisk(t *testing.T) {
	earlier := c.LogDirs(4)[2]
	c.shell(t, `kafka-configs.sh --bootstrap-server "$BOOTSTRAP_SERVER" --alter --entity-type brokers --entity-name 4 --add-config `+cordonKey+"="+earlier)
	c.awaitConfig(t, 4, cordonKey, earlier)
	for _, run := range []struct{ topic, settings, precaution string }{
		{"cordoned", "", cordonKey + "="},
		{"throttled", " kafka.version=4.2", "--execute --reassignment-json-file moves.json --throttle "},
	} {
		c.create(t, run.topic, 600, slices.Repeat([][]int32{{1}}, 20))
		for _, id := range []int{3, 4} {
			c.volumes[id][1].LeaveFree(t, 12<<10)
		}
		rows, steps := c.reassign(t, c.snapshot(t)+run.settings, 0)
		require.Contains(t, steps, run.precaution)
		for _, id := range []int{3, 4} {
			assert.Contains(t, steps, c.LogDirs(id)[1], "the steps name the log directory")
			assert.False(t, slices.ContainsFunc(rows, func(r reassigned) bool { return slices.Contains(r.LogDirs, c.LogDirs(id)[1]) }))
			c.awaitConfig(t, id, "follower.replication.throttled.rate", "")
		}
		c.awaitConfig(t, 3, cordonKey, "")
		c.awaitConfig(t, 4, cordonKey, earlier)
		assert.Nil(t, c.scan(t).Failure)
		c.readEverything(t)
	}
}

// create creates a topic, and writes some records to each partition. They are up to six days old, so the topic hardly grows.
func (c rackedCluster) create(t *testing.T, topic string, records int, replicas [][]int32, configs ...string) {
	const age = 6 * 24 * time.Hour
	kafkatest.CreateTopic(t, c.Client, topic, replicas, configs...)
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.ProducerBatchMaxBytes(64<<10), kgo.UnknownTopicRetries(-1))
	require.NoError(t, err)
	defer client.Close()
	c.written[topic] = map[int32]int{}
	for partition := range int32(len(replicas)) {
		kafkatest.Produce(t, client, topic, partition, records, recordBytes, time.Now().Add(-age), age/time.Duration(records))
		c.written[topic][partition] = records
	}
}

func (c rackedCluster) scan(t *testing.T, args ...string) *answer.ScanResult {
	r, _ := runScan(t, append(args, "--bootstrap-server", c.Address(1, kafkatest.Plaintext))...)
	return r
}

// racksOf returns the number of racks that each partition of a topic is in.
func (c rackedCluster) racksOf(t *testing.T, topic string) (counts []int) {
	all := c.partitions(t)
	for partition := range len(c.written[topic]) {
		seen := map[int32]bool{}
		for _, id := range all[fmt.Sprintf("%s-%d", topic, partition)].Replicas {
			seen[id%racks] = true
		}
		counts = append(counts, len(seen))
	}
	return counts
}

// dynamicConfig returns a value that was set for one running broker, or "".
func (c rackedCluster) dynamicConfig(t *testing.T, broker int, key string) string {
	request := kmsg.NewPtrDescribeConfigsRequest()
	request.Resources = []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: fmt.Sprint(broker)}}
	response, err := request.RequestWith(t.Context(), c.Client)
	require.NoError(t, err)
	for _, config := range response.Resources[0].Configs {
		if config.Name == key && config.Source == kmsg.ConfigSourceDynamicBrokerConfig && config.Value != nil {
			return *config.Value
		}
	}
	return ""
}

func (c rackedCluster) awaitConfig(t *testing.T, broker int, key, want string) {
	assert.EventuallyWithT(t, func(check *assert.CollectT) {
		assert.Equal(check, want, c.dynamicConfig(t, broker, key), "%s of broker %d", key, broker)
	}, time.Minute, time.Second)
}

// readEverything checks that a consumer gets every record that was written, in order.
func (c rackedCluster) readEverything(t *testing.T) {
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext), kgo.ConsumeRegex(), kgo.ConsumeTopics("^[a-z]+$"), kgo.MetadataMaxAge(2*time.Second))
	require.NoError(t, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	read, missing := map[string]map[int32]int{}, 0
	for topic, partitions := range c.written {
		read[topic] = map[int32]int{}
		for _, records := range partitions {
			missing += records
		}
	}
	for missing > 0 && ctx.Err() == nil {
		for _, r := range client.PollFetches(ctx).Records() {
			next := read[r.Topic][r.Partition]
			require.True(t, r.Offset == int64(next) && r.Key[0] == byte(next) && len(r.Value) == recordBytes, "%s-%d at %d", r.Topic, r.Partition, next)
			read[r.Topic][r.Partition]++
			missing--
		}
	}
	require.Equal(t, c.written, read)
}
