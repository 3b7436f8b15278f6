package main

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// screenBlock matches commands that no text separates, with their continued lines.
var screenBlock = regexp.MustCompile(`(?m)(?:^ +(?:printf|kafka-\S+ --bootstrap-server) (?:.*\\\n)*.*\n)+`)

// TestRealBrokersFreeSpaceWithoutStoppingWrites pastes each block of the screen whole, and adds only a throttle.
func TestRealBrokersFreeSpaceWithoutStoppingWrites(t *testing.T) {
	const describe = `kafka-configs.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe `
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: 2, Racks: 1, Defaults: true, LogDirs: map[int][]string{
		1: {kafkatest.MountVolume(t, 200).LogDir()}, 2: {kafkatest.MountVolume(t, 300).LogDir()},
	}, Properties: []string{
		"min.insync.replicas=2", "auto.create.topics.enable=false", "log.cleaner.dedupe.buffer.size=8388608",
		"broker.session.timeout.ms=60000", "initial.broker.registration.timeout.ms=180000",
	}})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}, backlog: 20 * time.Minute}
	defer c.stopWriters()
	kafkatest.CreateTopic(t, c.Client, "single", [][]int32{{1}}, "retention.ms=7200000", "segment.bytes=1048576")
	c.startWriters(t, "single", 1, 2000) // 12 MB, and 10 kB/s
	c.awaitWrites(t)

	_, screen, warnings := runIn(t, "scan", c.snapshot(t), "--free", "5MB", "--on", "1:"+c.LogDirs(1)[0])
	t.Log(screen, warnings)
	option, _, _ := strings.Cut(screen, "\n2. ")
	there, back, isMove := strings.Cut(option+"\n", "To move back:")
	require.True(t, isMove)

	inOneDirectory := "cd " + t.TempDir()
	dynamicConfigs := func() string {
		return c.shell(t, "for kind in brokers topics; do "+describe+"--entity-type $kind; done")
	}
	move := func(steps string, to int32) {
		for _, block := range screenBlock.FindAllString(steps, -1) {
			if strings.Contains(block, "--execute") {
				c.shell(t, inOneDirectory+"\n"+strings.Replace(block, "--execute", "--execute --throttle 200000", 1))
				c.awaitWrites(t)
				require.Len(t, c.partitions(t)["single-0"].Replicas, 2, "writes have waited for the end of the copy")
				require.Contains(t, dynamicConfigs(), "throttled")
			} else {
				c.follow(t, inOneDirectory, []string{block})
				c.awaitWrites(t)
			}
		}
		assert.Equal(t, []int32{to}, c.partitions(t)["single-0"].Replicas)
		for id := 1; id <= 2; id++ { // the producer would retry
			assert.False(t, c.Logged(id, "NotEnoughReplicas"), "broker %d has rejected a write", id)
		}
		c.checkRecords(t, c.writers[0])
		assert.Contains(t, c.shell(t, describe+"--all --topic single"), " min.insync.replicas=2 ")
		assert.NotContains(t, dynamicConfigs(), "throttled")
	}
	move(there, 2)
	move(back, 1)
}
