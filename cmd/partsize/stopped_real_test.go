package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// twins is a cluster whose brokers 2 and 3 have the same replicas in their first log directories. The commands are for broker 2.
type twins struct{ scannedCluster }

// Each command that changes a broker's files runs on the wrong stopped broker, on the right one while it runs, and on the right one once
// it has stopped. The drills show that the commands lose no more than they state.
func TestRealBrokersOnlyTheRightStoppedBrokerChanges(t *testing.T) {
	c := twins{scannedCluster{Cluster: kafkatest.Start(t, kafkatest.Options{
		Brokers: 3, Defaults: true, Properties: []string{"broker.session.timeout.ms=30000", "log.cleaner.dedupe.buffer.size=8388608"},
	})}}
	shortenScans(t, time.Second)
	c.admin = "--bootstrap-server " + c.Address(1, kafkatest.Plaintext)
	c.connect = strings.Fields(c.admin)
	kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{1, 2, 3}}, smallSegments)
	kafkatest.CreateTopic(t, c.Client, "audit", [][]int32{{1, 2, 3}}, smallSegments, "min.insync.replicas=3") // it cannot give up a follower
	c.fill(t, "orders", 0, 3, time.Hour)
	c.fill(t, "audit", 0, 12, time.Hour)

	c.stopAndArrange(t, 2)
	first, second := c.LogDirs(2)[0], c.LogDirs(2)[1]
	deleting, moving := c.recovery(t, first), c.recovery(t, first, second)
	commands := []string{
		commandOf(t, deleting, "remove-deleted-files"), commandOf(t, deleting, "delete-segments"),
		commandOf(t, deleting, "remove-replicas"), commandOf(t, moving, "move-replicas"),
	}
	refuses := func(broker int, reason string) {
		before := c.replicaFiles(broker)
		for _, command := range commands {
			// On its own host, broker 3 would have the paths of broker 2.
			command = strings.ReplaceAll(command, filepath.Dir(first), filepath.Dir(c.LogDirs(broker)[0]))
			assert.Contains(t, c.Shell(t, "! "+command+" 2>&1"), reason, command)
			assert.Equal(t, before, c.replicaFiles(broker), command)
		}
	}

	c.stopAndArrange(t, 3)
	refuses(3, "Not broker 2")

	c.StartBroker(t, 2)
	require.Eventually(t, func() bool { return c.Logged(2, "Kafka Server started") }, 3*time.Minute, time.Second)
	c.leaveDeletedFile(t, 2) // the start has removed it
	refuses(2, "The broker is running")

	c.KillBroker(2)
	require.FileExists(t, filepath.Join(first, ".lock"), "a crash leaves the file, but not its lock")
	// The move comes first, because it needs all replicas. They are then put back for the other commands.
	c.changes(t, commands[3])
	c.Shell(t, fmt.Sprintf("mv %s/*-0 %s", second, first))
	for _, command := range commands[:3] {
		c.changes(t, command)
	}
}

func (c twins) changes(t *testing.T, command string) {
	before := c.replicaFiles(2)
	c.Shell(t, command)
	assert.NotEqual(t, before, c.replicaFiles(2), command)
}

// stopAndArrange stops a broker, and puts all its replicas into its first log directory.
func (c twins) stopAndArrange(t *testing.T, broker int) {
	c.StopBroker(t, broker)
	first, second := c.LogDirs(broker)[0], c.LogDirs(broker)[1]
	for _, replica := range []string{"orders-0", "audit-0"} {
		if isDirectory(filepath.Join(second, replica)) {
			require.NoError(t, os.Rename(filepath.Join(second, replica), filepath.Join(first, replica)))
		}
	}
	c.leaveDeletedFile(t, broker)
}

func (c twins) leaveDeletedFile(t *testing.T, broker int) {
	file := filepath.Join(c.LogDirs(broker)[0], "orders-0", "00000000000000000000.log.deleted")
	require.NoError(t, os.WriteFile(file, make([]byte, 2<<20), 0o600))
}

// replicaFiles returns the paths of a broker's segments and indexes, and of its markers of a clean shutdown.
func (c twins) replicaFiles(broker int) (paths []string) {
	for _, dir := range c.LogDirs(broker) {
		for _, pattern := range []string{"*-0/0*.log*", "*-0/0*index", ".kafka_cleanshutdown"} {
			found, _ := filepath.Glob(filepath.Join(dir, pattern))
			paths = append(paths, found...)
		}
	}
	return paths
}

// recovery returns the steps for broker 2, as if a volume with only its first log directory were full, and any other had room.
func (c twins) recovery(t *testing.T, dirs ...string) []answer.ScanStep {
	used := int64(logBytes(dirs[0], []string{"orders", "audit"}))
	text := c.Shell(t, "ls -lR --full-time "+strings.Join(dirs, " ")) + "Filesystem 1B-blocks Used Available Use% Mounted on\n" +
		fmt.Sprintf("/dev/sdb %d %[1]d 0 100%% %s\n", used, dirs[0])
	for _, dir := range dirs[1:] {
		text += fmt.Sprintf("/dev/sdc 1000000000 1000000 999000000 1%% %s\n", dir)
	}
	listing := filepath.Join(t.TempDir(), "broker-2.txt")
	require.NoError(t, os.WriteFile(listing, []byte(text), 0o600))
	r, _ := runScan(t, append(slices.Clone(c.connect), listing, "--free", "8MiB")...)
	require.NotNil(t, r.Failure, r.Summary)
	return r.Failure.Steps
}

func commandOf(t *testing.T, steps []answer.ScanStep, kind string) string {
	i := slices.IndexFunc(steps, func(s answer.ScanStep) bool { return string(s.Kind) == kind })
	require.GreaterOrEqual(t, i, 0, "no %s in %+v", kind, steps)
	require.Len(t, steps[i].Commands, 1)
	return steps[i].Commands[0]
}
