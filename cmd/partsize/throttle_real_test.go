package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// These tests log the stated and the real time of each move, for docs/accuracy.md. They assert on neither.

var (
	suggestedThrottle = regexp.MustCompile(`If you add (--\S*throttle \d+) \(.*?\), the move takes (.*?)\. That time .*?\. With a throttle below (\d+) bytes per second`)
	throttledBrokers  = []string{
		"auto.create.topics.enable=false", "auto.leader.rebalance.enable=false", "log.cleaner.dedupe.buffer.size=8388608",
		"broker.session.timeout.ms=60000", "initial.broker.registration.timeout.ms=180000",
	}
)

// printedMove is the steps of a reassignment, with what they say about its throttle.
type printedMove struct {
	prepare     string // writes the file
	commands    []string
	flag, takes string
	least       int
}

func newPrintedMove(t *testing.T, steps, prepare string, commands []string) printedMove {
	t.Log(steps)
	found := suggestedThrottle.FindStringSubmatch(strings.Join(strings.Fields(steps), " "))
	require.NotNil(t, found)
	least, err := strconv.Atoi(found[3])
	require.NoError(t, err)
	return printedMove{prepare, commands, found[1], found[2], least}
}

func TestRealBrokersEndAMoveAtTheSuggestedThrottle(t *testing.T) {
	const removed, drain = 4, "brokers=3"
	dirs := map[int][]string{}
	for id := 1; id <= removed; id++ {
		dirs[id] = []string{t.TempDir()}
	}
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: removed, Racks: 1, Defaults: true, LogDirs: dirs, Properties: throttledBrokers})
	for _, m := range []struct {
		topic, change string
		replicas      [][]int32
		record        int
		backlog       time.Duration
	}{
		{"one", drain, [][]int32{{4}}, 40_000, 10 * time.Minute},
		{"three", drain, [][]int32{{2, 3, 4}}, 40_000, 16 * time.Minute},
		{"several", drain, [][]int32{{4, 1}, {2, 4}, {3, 4}, {4, 2}}, 20_000, 7 * time.Minute},
		{"raised", "raised:replicas=3", [][]int32{{2}}, 20_000, 10 * time.Minute},
	} {
		t.Run(m.topic, func(t *testing.T) {
			c := &loadedCluster{plannedCluster: plannedCluster{brokers}, backlog: m.backlog}
			defer c.stopWriters()
			kafkatest.CreateTopic(t, c.Client, m.topic, m.replicas)
			c.startWriters(t, m.topic, len(m.replicas), m.record)
			c.awaitWrites(t)
			export := func() printedMove {
				exit, file, steps := runIn(t, strings.Fields("export "+c.snapshot(t)+" disk=100GB horizon=1h --format reassignment --with "+m.change)...)
				require.Zero(t, exit, steps)
				t.Log(file)
				return newPrintedMove(t, steps, "cp "+fileWith(t, "moves.json", file)+" moves.json", printedCommands(steps))
			}
			if m.topic == "three" {
				c.fallBehind(t, export())
			}
			c.moveAsSuggested(t, export(), func() bool { return !c.isReassigning(t) })
			for n := range m.replicas {
				p := c.partitions(t)[fmt.Sprint(m.topic, "-", n)]
				assert.ElementsMatch(t, p.Replicas, p.ISR)
				assert.NotEqual(t, m.replicas[n], p.Replicas)
			}
		})
	}
}

func TestRealBrokersEndAMoveBetweenDisksAtTheSuggestedThrottle(t *testing.T) {
	dirs := []string{kafkatest.MountVolume(t, 700).LogDir(), kafkatest.MountVolume(t, 710).LogDir()}
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: 1, Defaults: true, LogDirs: map[int][]string{1: dirs}, Properties: throttledBrokers})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}, backlog: 10 * time.Minute}
	defer c.stopWriters()
	kafkatest.CreateTopic(t, c.Client, "views", [][]int32{{1}}, "retention.ms=1200000", "segment.bytes=10485760")
	c.startWriters(t, "views", 1, 40_000)
	c.awaitWrites(t)
	if isDirectory(filepath.Join(dirs[1], "views-0")) {
		slices.Reverse(dirs)
	}

	_, screen, _ := runIn(t, "scan", c.snapshot(t), "--free", "50MB", "--on", "1:"+dirs[0])
	steps, _, isMove := strings.Cut(screen, "To move back:")
	require.True(t, isMove, screen)
	blocks := screenBlock.FindAllString(steps, -1)
	c.moveAsSuggested(t, newPrintedMove(t, steps, blocks[0], blocks[1:]), func() bool { return isDirectory(filepath.Join(dirs[1], "views-0")) })
}

// moveAsSuggested runs the printed commands with the suggested throttle, and then reads all records.
func (c *loadedCluster) moveAsSuggested(t *testing.T, m printedMove, hasEnded func() bool) {
	for _, command := range m.commands {
		if !strings.Contains(command, "--execute") {
			c.follow(t, m.prepare, []string{command})
			continue
		}
		c.follow(t, m.prepare, []string{strings.TrimSpace(command) + " " + m.flag})
		began := time.Now()
		t.Logf("the first partition has %d records", c.writers[0].acknowledged.Load())
		require.False(t, hasEnded(), "the throttle has no effect")
		for !hasEnded() {
			require.Less(t, time.Since(began), 15*time.Minute, "the move does not end")
			time.Sleep(500 * time.Millisecond)
		}
		t.Logf("with %s (least %d): stated %s, real %s", m.flag, m.least, m.takes, time.Since(began).Round(time.Second))
	}
	c.awaitWrites(t)
	assert.NotContains(t, c.shell(t, `kafka-configs.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe --entity-type brokers`), "throttled")
	for _, w := range c.writers {
		c.checkRecords(t, w)
		t.Logf("%s-%d has all %d records", w.topic, w.partition, w.acknowledged.Load())
	}
}

// fallBehind starts a move from broker 2 to broker 1 with half the least throttle, sees the new replica fall behind, and cancels the move.
func (c *loadedCluster) fallBehind(t *testing.T, m printedMove) {
	start := m.commands[slices.IndexFunc(m.commands, func(command string) bool { return strings.Contains(command, "--execute") })]
	c.follow(t, m.prepare, []string{fmt.Sprint(start, " --throttle ", m.least/2)})
	lag := func() units.Bytes { return logBytes(c.LogDirs(2)[0], c.topics) - logBytes(c.LogDirs(1)[0], c.topics) }
	time.Sleep(15 * time.Second) // a new quota lets a first burst through
	first := lag()
	time.Sleep(45 * time.Second)
	c.awaitWrites(t)
	t.Logf("with --throttle %d: %d bytes behind, and then %d", m.least/2, first, lag())
	assert.Greater(t, lag(), first+5e6)

	_, screen, _ := runIn(t, "scan", c.snapshot(t))
	t.Log(screen)
	assert.Regexp(t, `A move of three-0 is in progress, with \d+ Mi?B still to copy`, strings.Join(strings.Fields(screen), " "))
	c.shell(t, m.prepare+"\n"+`kafka-reassign-partitions.sh --bootstrap-server "$BOOTSTRAP_SERVER" --cancel --reassignment-json-file moves.json`)
	require.False(t, c.isReassigning(t))
}

func (c *loadedCluster) isReassigning(t *testing.T) bool {
	response, err := kmsg.NewPtrListPartitionReassignmentsRequest().RequestWith(t.Context(), c.Client)
	require.NoError(t, err)
	return len(response.Topics) > 0
}
