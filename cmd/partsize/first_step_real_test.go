package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/collectscript"
	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// incidents fills the volume of broker 2 with a healthy topic and one cause. Every topic has one replica, so no copy hides a loss.
type incidents struct {
	scannedCluster
	volume kafkatest.Volume
}

const (
	healthyMegabytes = 70
	causeMegabytes   = 90
)

func TestRealBrokersFirstStep(t *testing.T) {
	c := incidents{volume: kafkatest.MountVolume(t, 200)}
	c.Cluster = kafkatest.Start(t, kafkatest.Options{
		Brokers: 2, Defaults: true, LogDirs: map[int][]string{2: {c.volume.LogDir()}},
		Properties: []string{"log.retention.check.interval.ms=45000", "log.segment.delete.delay.ms=1000", "log.cleaner.backoff.ms=1000"},
	})
	shortenScans(t, time.Second)
	c.admin = "--bootstrap-server " + c.Address(1, kafkatest.Plaintext)
	c.connect = strings.Fields(c.admin)
	kafkatest.CreateTopic(t, c.Client, "healthy", [][]int32{{2}}, smallSegments)
	c.fill(t, "healthy", 0, healthyMegabytes, 167*time.Hour)

	for _, incident := range []struct {
		name string
		run  func(*testing.T)
	}{
		{"stray replicas", c.testStrays}, {"compaction lag", c.testLag}, {"pending deletion", c.testPending}, {"heap dump", c.testHeapDump},
	} {
		require.True(t, t.Run(incident.name, func(t *testing.T) {
			incident.run(t)
			c.await(t, nil, func(r *answer.ScanResult) bool { return r.Cause == nil && r.FirstStep == nil })
			assert.Len(t, c.readAll(t, "healthy"), 100*healthyMegabytes)
		}), "the next incident needs the space")
	}
}

// firstStep scans the cluster, and requires a cause and a kind of step.
func (c incidents) firstStep(t *testing.T, cause, kind string, args ...string) *answer.ScanResult {
	t.Helper()
	r, _ := runScan(t, args...)
	require.NotNil(t, r.Cause, r.Summary)
	require.Equal(t, []string{cause, kind}, []string{r.Cause.ID, r.FirstStep.Kind}, "%s %+v", r.Summary, r.FirstStep)
	assert.NotContains(t, r.FirstStep.Text+r.FirstStep.Note, "healthy")
	t.Log(r.FirstStep.Text, r.FirstStep.Loss, r.FirstStep.Note)
	return r
}

// readAll returns the records of partition 0.
func (c scannedCluster) readAll(t *testing.T, topic string) (records []*kgo.Record) {
	end := c.offsets(t, topic, "latest")[topic+"-0"]
	client, err := kafkatest.NewClient(c.Address(1, kafkatest.Plaintext),
		kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset().AtStart()}}))
	require.NoError(t, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	for (records == nil || records[len(records)-1].Offset < end-1) && ctx.Err() == nil {
		records = append(records, client.PollFetches(ctx).Records()...)
	}
	return records
}

// removeAndWait deletes a topic, and waits until its files are gone.
func (c incidents) removeAndWait(t *testing.T, topic string) {
	c.remove(t, topic)
	require.Eventually(t, func() bool { return logBytes(c.volume.LogDir(), []string{topic}) == 0 }, 3*time.Minute, time.Second)
}

func (c incidents) testStrays(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "gone", [][]int32{{2}}, smallSegments)
	c.fill(t, "gone", 0, causeMegabytes, time.Hour)
	c.StopBroker(t, 2)
	c.remove(t, "gone")
	c.StartBroker(t, 2)
	c.firstStep(t, "stray-directory", "move-files", append(slices.Clone(c.connect), c.listing(t, 2))...)

	elsewhere := t.TempDir()
	c.StopBroker(t, 2)
	c.Shell(t, fmt.Sprintf("mv '%s'/*-stray '%s'", c.volume.LogDir(), elsewhere))
	c.StartBroker(t, 2)
	assert.GreaterOrEqual(t, logBytes(elsewhere, []string{"gone"}), units.Bytes(causeMegabytes*1e6), "the stray replica is kept")
}

func (c incidents) testLag(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "table", [][]int32{{2}}, smallSegments, "cleanup.policy=compact", "min.compaction.lag.ms=2592000000")
	c.fill(t, "table", 0, causeMegabytes, 11*24*time.Hour)
	latestOfKeys := func() map[string]int64 {
		latest := map[string]int64{}
		for _, r := range c.readAll(t, "table") {
			latest[string(r.Key)] = r.Offset
		}
		return latest
	}
	before := latestOfKeys()
	require.Len(t, before, 256)

	r := c.firstStep(t, "compaction-lag", "compact", append(slices.Clone(c.connect), "--free", "20MB")...)
	c.Shell(t, c.asAdmin(r.Target.First[0].Commands...))
	require.Eventually(t, func() bool { return logBytes(c.volume.LogDir(), []string{"table"}) < causeMegabytes*1e6/4 }, 3*time.Minute, time.Second)
	assert.Equal(t, before, latestOfKeys(), "every key keeps its latest value")
	t.Logf("%d of %d records and all %d keys remain", len(c.readAll(t, "table")), 100*causeMegabytes, len(before))
	c.Shell(t, c.asAdmin(r.Target.First[0].Undo...))
	c.removeAndWait(t, "table")
}

// The scan that follows a correct fix offers no second deletion.
func (c incidents) testPending(t *testing.T) {
	kafkatest.CreateTopic(t, c.Client, "audit", [][]int32{{2}}, smallSegments, "retention.ms=-1")
	c.fill(t, "audit", 0, causeMegabytes, 30*24*time.Hour)
	r := c.firstStep(t, "unlimited-growth", "enlarge", append(slices.Clone(c.connect), "--free", "60MB")...)
	i := slices.IndexFunc(r.Free, func(o answer.ScanOption) bool { return o.Kind == "retention" })
	require.Equal(t, []string{"audit"}, r.Free[i].Topics)

	checks := func() int {
		log, err := os.ReadFile(c.ServerLog(2))
		require.NoError(t, err)
		return strings.Count(string(log), "Log cleanup completed")
	}
	earlier := checks()
	require.Eventually(t, func() bool { return checks() > earlier }, 3*time.Minute, 200*time.Millisecond)
	c.Shell(t, "kafka-configs.sh "+c.admin+" --alter --entity-type topics --entity-name audit --add-config retention.bytes=20000000")
	c.firstStep(t, "above-size-limit", "wait", c.connect...)
	require.Eventually(t, func() bool { return logBytes(c.volume.LogDir(), []string{"audit"}) < 25e6 }, 3*time.Minute, time.Second)
	c.removeAndWait(t, "audit")
}

// The output of the printed command names the file.
func (c incidents) testHeapDump(t *testing.T) {
	dump := filepath.Join(c.volume.Mount, "java_pid1.hprof")
	c.Shell(t, fmt.Sprintf("fallocate -l %dMB '%s'", causeMegabytes, dump))
	file := filepath.Join(t.TempDir(), "paste.txt")
	c.Shell(t, fmt.Sprintf("(kafka-log-dirs.sh --describe %s; echo node.id=2; df -B1 '%s') > '%s'", c.admin, c.volume.Mount, file))
	assert.Empty(t, c.firstStep(t, "not-in-replicas", "check", file).FirstStep.Commands, "the scan asks for the script")

	script, collected := filepath.Join(t.TempDir(), collectscript.Name), filepath.Join(t.TempDir(), "collected.txt")
	require.NoError(t, os.WriteFile(script, []byte(collectscript.Text), 0o600))
	c.Shell(t, fmt.Sprintf("sh -s -- '%s' < '%s' > '%s'", c.ServerProperties(2), script, collected))
	step := c.firstStep(t, "not-in-replicas", "move-files", file, collected).FirstStep
	assert.Contains(t, step.Text, dump)
	assert.Empty(t, c.Shell(t, strings.TrimPrefix(step.Commands[0], "sudo ")), "it is no data of Kafka or ZooKeeper")
	require.NoError(t, os.Remove(dump))
}
