//go:build linux

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

func TestRealBrokersCancelAMoveThatDoesNotFit(t *testing.T) {
	const (
		target   = 3
		server   = ` --bootstrap-server "$BOOTSTRAP_SERVER" `
		reassign = "kafka-reassign-partitions.sh" + server
	)
	volume := kafkatest.MountVolume(t, 80)
	brokers := kafkatest.Start(t, kafkatest.Options{
		Brokers: target, Racks: 1, Defaults: true, LogDirs: map[int][]string{target: {volume.LogDir()}}, Properties: []string{
			"auto.create.topics.enable=false", "log.cleaner.dedupe.buffer.size=8388608", "log.segment.bytes=1048576",
			"broker.session.timeout.ms=60000", "initial.broker.registration.timeout.ms=180000",
		},
	})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}, backlog: 10 * time.Minute}
	script := scriptRun{path: c.InstallTools(t, publicTempDir(t)) + ":" + os.Getenv("PATH"), home: publicTempDir(t)}
	defer c.stopWriters()
	before := map[string][]int32{"single-0": {1}, "single-1": {2}, "double-0": {1, 2}}
	for topic, replicas := range map[string][][]int32{"single": {{1}, {2}}, "double": {{1, 2}}, "other": {{1}}} {
		kafkatest.CreateTopic(t, c.Client, topic, replicas, "retention.ms=7200000")
		c.startWriters(t, topic, len(replicas), 10_000) // 30 MB each, and 50 kB/s
		c.awaitWrites(t)
	}

	// The throttle is below the writes, so no move ends by itself, however slow the machine is.
	move := func(partitions string) string {
		return `echo '{"version":1,"partitions":[` + partitions + `]}' > moves.json; ` + reassign + "--reassignment-json-file moves.json --execute "
	}
	const other = `{"topic":"other","partition":0,"replicas":[2]}`
	c.shell(t, move(other+`,{"topic":"single","partition":0,"replicas":[3]},{"topic":"single","partition":1,"replicas":[3]},`+
		`{"topic":"double","partition":0,"replicas":[1,3]}`)+"--throttle 10000")

	var details string
	require.Eventually(t, func() bool {
		var exit int
		exit, details, _ = runIn(t, "scan", "--bootstrap-server", c.Address(1, kafkatest.Plaintext), "--details")
		return exit == 1 && strings.Count(details, `"partition"`) == len(before)
	}, 5*time.Minute, time.Second)
	t.Log(details)
	const headline = `^At risk: [^!]*broker\s3\slacks\s[\d.]+\sMiB\sfor\sa\srunning\smove`
	assert.Regexp(t, headline, details)
	assert.NotContains(t, details, "pause the producers")
	commands := regexp.MustCompile(`(?s)    printf .*?--list\n`).FindString(details)
	require.NotEmpty(t, commands)

	t.Log("the output of collect.sh shows the same")
	out := script.run(t, c.ServerProperties(target))
	require.Zero(t, out.code, out.terminal)
	exit, screen, _ := runIn(t, "scan", fileWith(t, "kafka-3.txt", out.text), "--details")
	t.Log(screen)
	assert.Equal(t, 1, exit)
	assert.Regexp(t, headline, screen)
	file := regexp.MustCompile(`'\{"version".*'`)
	assert.Equal(t, file.FindString(commands), file.FindString(screen))

	t.Log(c.shell(t, commands))
	require.Eventually(t, func() bool { return logBytes(volume.LogDir(), c.topics) == 0 }, 5*time.Minute, time.Second, "the copies are deleted")
	running := c.shell(t, reassign+"--list")
	assert.Contains(t, running, "other-0")
	assert.NotRegexp(t, "single|double", running)
	configs := func(kind string) string {
		return c.shell(t, "kafka-configs.sh"+server+"--describe --entity-type "+kind)
	}
	assert.Contains(t, configs("brokers"), "follower.replication.throttled.rate=10000", "the other move keeps its throttle")
	c.awaitWrites(t)
	_, screen, _ = runIn(t, "scan", c.snapshot(t))
	assert.NotContains(t, screen, "lacks")
	assert.Contains(t, screen, "A move of other-0 is in progress")

	t.Log("the other move ends, and the throttle is removed as the step says")
	c.shell(t, move(other)+"--additional --throttle 100000000")
	require.Eventually(t, func() bool { return len(c.partitions(t)["other-0"].Replicas) == 1 }, 5*time.Minute, time.Second)
	require.Contains(t, c.shell(t, reassign+"--list"), "No partition reassignments")
	require.Contains(t, strings.Join(strings.Fields(details), " "), "--verify in place of --cancel --preserve-throttles")
	t.Log(c.shell(t, regexp.MustCompile(`--cancel[\s\\]+--preserve-throttles`).ReplaceAllString(commands, "--verify")))
	assert.NotContains(t, configs("brokers"), "throttled")

	c.awaitWrites(t)
	partitions := c.partitions(t)
	assert.Equal(t, []int32{2}, partitions["other-0"].Replicas)
	for name, replicas := range before {
		assert.ElementsMatch(t, replicas, partitions[name].Replicas, name)
	}
	for _, w := range c.writers {
		c.checkRecords(t, w)
		t.Logf("%s-%d has all of its %d records", w.topic, w.partition, w.acknowledged.Load())
	}
}
