//go:build linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// removalChecklist returns the commands of "Remove a broker" in the manual, which are for broker 2.
func removalChecklist(t *testing.T) (cordon, lift, unregister string) {
	manual, err := os.ReadFile("../../docs/balance.md")
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(manual), "## Remove a broker")
	section, _, _ = strings.Cut(section, "\n## ")
	commands := regexp.MustCompile(`(?m)^ +kafka-.*$`).FindAllString(section, -1)
	require.Len(t, commands, 3)
	return commands[0], commands[1], commands[2]
}

// collectCalmly runs collect.sh on some brokers, and returns the files. Neither one of them nor all together may raise an alarm.
func (c *loadedCluster) collectCalmly(t *testing.T, script scriptRun, ids ...int) (files []string) {
	scan := func(files ...string) {
		exit, screen, messages := runIn(t, append([]string{"scan"}, files...)...)
		t.Log(messages, screen)
		assert.Zero(t, exit)
		assert.NotRegexp(t, "At risk|may fill up|Enlarge", screen)
		assert.NotContains(t, messages, "default")
	}
	for _, id := range ids {
		out := script.run(t, c.ServerProperties(id))
		require.Zero(t, out.code, out.terminal)
		assert.NotContains(t, out.whole+out.terminal, scriptSecret)
		assert.Empty(t, out.lines("# failed: kafka-"))
		assert.Contains(t, out.lines("# broker 4: "), "broker.rack=rack-1")
		files = append(files, fileWith(t, fmt.Sprintf("kafka-%d.txt", id), out.text))
		scan(files[len(files)-1])
	}
	scan(files...)
	return files
}

func TestRealBrokersReplaceANamedBroker(t *testing.T) {
	const (
		old, added = 2, 4
		server     = ` --bootstrap-server "$BOOTSTRAP_SERVER" `
		export     = " disk=2GB racks=1 horizon=10min --with remove_broker=2 --format reassignment"
	)
	// The disks are small enough to fill up at the speed of a copy. Kafka hides the password, but prints the location.
	logDirs := map[int][]string{}
	for id := 1; id <= added; id++ {
		volume := kafkatest.MountVolume(t, 400)
		logDirs[id] = []string{volume.LogDir() + "-1", volume.LogDir() + "-2"}
	}
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: added, Racks: 1, Defaults: true, LogDirs: logDirs, Properties: append([]string{
		"min.insync.replicas=2", "log.initial.task.delay.ms=0", "log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000",
		"ssl.key.password=" + scriptSecret, "ssl.keystore.location=/" + scriptSecret,
	}, throttledBrokers...)})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}, backlog: 30 * time.Minute, expiry: 20 * time.Minute}
	script := scriptRun{path: c.InstallTools(t, publicTempDir(t)) + ":" + os.Getenv("PATH"), home: publicTempDir(t)}
	defer c.stopWriters()
	create := func(topic string, record int, replicas ...[]int32) {
		kafkatest.CreateTopic(t, c.Client, topic, replicas, fmt.Sprint("retention.ms=", c.expiry.Milliseconds()), "segment.ms=15000", "segment.bytes=1048576")
		c.startWriters(t, topic, len(replicas), record)
		c.awaitWrites(t)
		require.Eventually(t, func() bool {
			first, _ := filepath.Glob(filepath.Join(filepath.Dir(logDirs[old][0]), "*", topic+"-0", "00000000000000000000.log"))
			return first == nil
		}, 3*time.Minute, time.Second, "%s has not passed its retention", topic)
	}
	oneLine := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	carryOut := func(files string, wantExit int) (steps string, commands []string) {
		exit, file, steps := runIn(t, strings.Fields("export "+files+export)...)
		t.Log(steps, file)
		require.Equal(t, wantExit, exit)
		commands = printedCommands(steps)
		for _, command := range commands {
			c.follow(t, "cp "+fileWith(t, "moves.json", file)+" moves.json", []string{command})
			c.awaitWrites(t)
		}
		return oneLine(steps), commands
	}
	create("single", 500, []int32{old}, []int32{3})
	create("triple", 500, []int32{1, old, 3}, []int32{old, 3, 1}, []int32{3, 1, old})
	create("slow", 8000, []int32{1, 3, old})

	cordon, lift, unregister := removalChecklist(t)
	setCordon := func(command string, isSet bool) {
		c.shell(t, "CONTROLLER="+c.Controller()+"\n"+command)
		require.Eventually(t, func() bool {
			_, screen, _ := runIn(t, "scan", c.snapshot(t), "--details")
			return strings.Contains(screen, "(cordoned)") == isSet
		}, 3*time.Minute, time.Second)
		time.Sleep(3 * 2 * time.Second) // the controller learns of it from the broker's heartbeats
	}
	setCordon(cordon, true)

	t.Log("another move is slower than its writes, so it is still taking a replica off the broker")
	slowMove := `echo '{"version":1,"partitions":[{"topic":"slow","partition":0,"replicas":[1,3,4]}]}' > slow.json
		kafka-reassign-partitions.sh` + server + "--reassignment-json-file slow.json "
	const list = "kafka-reassign-partitions.sh" + server + "--list"
	c.shell(t, slowMove+"--execute --throttle 1000")
	listings := c.listings(t)
	_, screen, _ := runIn(t, strings.Fields("scan "+listings)...)
	assert.Contains(t, oneLine(screen), "A move of slow-0 is in progress")
	steps, _ := carryOut(listings, 1)
	assert.Regexp(t, "Do not remove broker 2 .*in progress: slow-0.*--additional", steps)
	require.Contains(t, c.shell(t, list), "slow-0", "the other move keeps its throttle")
	exit, file, steps := runIn(t, strings.Fields("export "+c.snapshot(t)+export)...)
	assert.Equal(t, 1, exit, steps)
	assert.Empty(t, file)
	assert.Contains(t, steps, "Do not remove broker 2 ")
	c.shell(t, slowMove+"--execute --additional --throttle 100000000")
	c.follow(t, "", []string{slowMove + "--verify"})
	require.Contains(t, c.shell(t, list), "No partition reassignments")

	t.Log("new topics land on the broker")
	setCordon(lift, false) // Kafka 4.4 rejects even a manual assignment to a cordoned broker
	create("late-single", 500, []int32{old})
	create("late-triple", 500, []int32{old, 1, 3})
	setCordon(cordon, true)
	_, commands := carryOut(c.snapshot(t), 0)
	assert.Equal(t, 2, strings.Count(c.shell(t, commands[len(commands)-1]), `"partitions":[]`), "both log directories are empty")

	t.Log("between the drain and the stop")
	outputs := c.collectCalmly(t, script, 1, old, 3, added)
	_, screen, _ = runIn(t, append([]string{"scan"}, outputs...)...)
	assert.Contains(t, oneLine(screen), "Broker 2 is cordoned")
	assert.NotContains(t, screen, "placement=balanced")
	exit, file, steps = runIn(t, slices.Concat([]string{"export"}, outputs, strings.Fields("horizon=10min --with placement=balanced --format reassignment"))...)
	assert.NotEqual(t, exitBad, exit, steps)
	assert.NotContains(t, steps, "each broker's rack")
	assert.NotRegexp(t, `"replicas":\[[\d,]*2`, file, "a move onto the cordoned broker")

	for id := 1; id <= added; id++ { // the producers would retry
		assert.False(t, c.Logged(id, "NotEnoughReplicas"), "broker %d has rejected a write", id)
	}
	c.StopBroker(t, old)
	c.collectCalmly(t, script, 1, 3, added)
	assert.Contains(t, c.shell(t, "CONTROLLER="+c.Controller()+"\n"+lift), "Completed")
	c.shell(t, unregister)
	assert.NotRegexp(t, `(?m)^2\s`, c.shell(t, "kafka-cluster.sh list-endpoints"+server+"--include-fenced-brokers"))

	c.awaitWrites(t)
	partitions := c.partitions(t)
	for _, w := range c.writers {
		p := partitions[fmt.Sprint(w.topic, "-", w.partition)]
		assert.NotContains(t, p.Replicas, int32(old), w.topic)
		assert.Len(t, p.ISR, map[bool]int{true: 1, false: 3}[strings.HasSuffix(w.topic, "single")], w.topic)
		assert.True(t, len(p.Replicas) == 1 || slices.Contains(p.Replicas, added), w.topic)
		c.checkRecords(t, w)
		t.Logf("%s-%d has all unexpired of its %d records", w.topic, w.partition, w.acknowledged.Load())
	}
}
