//go:build linux

package main

import (
	"encoding/json"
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

// Broker 1 leads a quiet partition, broker 2 has always followed it, and broker 3 has just copied it onto a small disk.
func TestRealBrokersShowAFloodInEveryOutput(t *testing.T) {
	const (
		target             = 3
		record, oldRecords = 20_000, 1000
		flood              = record * int(time.Second/writeInterval) // bytes per second
	)
	logDirs := map[int][]string{}
	for id, mebibytes := range map[int]int{1: 420, 2: 400, target: 200} {
		logDirs[id] = []string{kafkatest.MountVolume(t, mebibytes).LogDir()}
	}
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: target, Racks: 1, Defaults: true, LogDirs: logDirs, Properties: []string{
		"auto.create.topics.enable=false", "log.cleaner.dedupe.buffer.size=8388608", "log.segment.bytes=1048576",
		"broker.session.timeout.ms=60000", "initial.broker.registration.timeout.ms=180000",
	}})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}}
	defer c.stopWriters()
	script := scriptRun{path: c.InstallTools(t, publicTempDir(t)) + ":" + os.Getenv("PATH"), home: publicTempDir(t)}
	collect := func() (outputs []string) {
		for id := 1; id <= target; id++ {
			out := script.run(t, c.ServerProperties(id))
			require.Zero(t, out.code, out.terminal)
			outputs = append(outputs, fileWith(t, fmt.Sprintf("kafka-%d.txt", id), out.text))
		}
		return outputs
	}

	kafkatest.CreateTopic(t, c.Client, "orders", [][]int32{{1, 2}}, "retention.ms=172800000")
	for range oldRecords / 10 { // small batches, so that the segments are equal
		kafkatest.Produce(t, c.Client, "orders", 0, 10, record, time.Now(), 0)
	}
	for id := 1; id < target; id++ {
		spreadDates(t, filepath.Join(logDirs[id][0], "orders-0"), 47*time.Hour)
	}
	c.shell(t, `echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3]}]}' > moves.json; `+
		`kafka-reassign-partitions.sh --bootstrap-server "$BOOTSTRAP_SERVER" --reassignment-json-file moves.json --execute`)
	require.Eventually(t, func() bool { return len(c.partitions(t)["orders-0"].ISR) == target }, 5*time.Minute, time.Second)

	exit, screen, _ := runIn(t, append([]string{"scan"}, collect()...)...)
	assert.Zero(t, exit, "the copy is no flood:\n%s", screen)

	c.startWriters(t, "orders", 1, record)
	require.Eventually(t, func() bool { return logBytes(logDirs[target][0], c.topics) > oldRecords*record+5<<20 }, 5*time.Minute, time.Second)
	outputs := collect()
	for _, set := range [][]int{{1}, {2}, {3}, {1, 3}, {3, 2}, {1, 2, 3}} {
		args := []string{"scan"}
		for _, id := range set {
			args = append(args, outputs[id-1])
		}
		exit, screen, _ := runIn(t, args...)
		t.Logf("outputs of brokers %v:\n%s", set, screen)
		require.Equal(t, 1, exit)
		assert.Regexp(t, `^At risk: (?s:.*)orders`, screen)

		_, text, _ := runIn(t, append(args, "--json")...)
		var result answer.ScanResult
		require.NoError(t, json.NewDecoder(strings.NewReader(text)).Decode(&result))
		worst := result.LogDirs[0]
		assert.EqualValues(t, slices.Max(set), *worst.Broker, "it has the smallest disk")
		require.NotNil(t, worst.FullIn.Earliest)
		stated, left := float64(*worst.FullIn.Earliest)/1000, float64(*worst.Capacity-*worst.VolumeUsed)/float64(flood)
		t.Logf("full in %.0f s at the earliest; %.0f s are left", stated, left)
		assert.Less(t, stated, 1.5*left)
		if len(set) > 1 || set[0] != target { // by itself, the copy may count as a part of the flood
			assert.Greater(t, stated, left/10, "a slow script makes the time too early")
		}
	}
}

// The topic had a batch 30 hours ago, which was larger than the flood is at the time of the scan.
func TestRealBrokersShowAFloodAfterABatchInALiveScan(t *testing.T) {
	const (
		partitions, record = 4, 10_000
		flood              = partitions * record * int(time.Second/writeInterval) // bytes per second
		batchRecords       = 1500                                                 // per partition
		age, pause         = 30 * time.Hour, 30 * time.Minute
	)
	dir := kafkatest.MountVolume(t, 600).LogDir()
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: 1, Defaults: true, LogDirs: map[int][]string{1: {dir}}, Properties: []string{
		"log.cleaner.dedupe.buffer.size=8388608", "log.segment.bytes=4194304", "log.index.size.max.bytes=65536",
		"broker.session.timeout.ms=60000", "initial.broker.registration.timeout.ms=180000",
	}})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}}
	defer c.stopWriters()
	kafkatest.CreateTopic(t, c.Client, "sync", slices.Repeat([][]int32{{1}}, partitions), "retention.ms=259200000")
	began := time.Now().Add(-age)
	for partition := range int32(partitions) {
		kafkatest.Produce(t, c.Client, "sync", partition, batchRecords, record, began, writeInterval)
		kafkatest.Produce(t, c.Client, "sync", partition, int(age/pause), record, began.Add(pause), pause)
	}
	scan := func() (exit int, screen string, worst answer.ScanLogDir) {
		saved := filepath.Join(t.TempDir(), "cluster.json")
		exit, screen, stderr := runIn(t, "scan", "--bootstrap-server", c.Address(1, kafkatest.Plaintext), "--save", saved)
		t.Log(screen, stderr)
		_, text, _ := runIn(t, "scan", saved, "--json")
		var result answer.ScanResult
		require.NoError(t, json.NewDecoder(strings.NewReader(text)).Decode(&result))
		return exit, screen, result.LogDirs[0]
	}

	exit, _, worst := scan()
	assert.Zero(t, exit, "the batch has ended")
	assert.EqualValues(t, "fits", worst.Verdict)

	before := logBytes(dir, []string{"sync"})
	c.startWriters(t, "sync", partitions, record)
	require.Eventually(t, func() bool { return logBytes(dir, c.topics) > before+8<<20 }, 5*time.Minute, time.Second)
	exit, screen, worst := scan()
	require.Equal(t, 1, exit)
	assert.Regexp(t, `^At risk: (?s:.*)sync`, screen)
	stated, left := float64(*worst.FullIn.Earliest)/1000, float64(*worst.Capacity-*worst.VolumeUsed)/float64(flood)
	t.Logf("full in %.0f s at the earliest; %.0f s are left", stated, left)
	assert.InEpsilon(t, left, stated, 0.5)
}

// spreadDates dates the files of a replica as if it had been written evenly over a period.
func spreadDates(t *testing.T, dir string, period time.Duration) {
	segments, err := filepath.Glob(filepath.Join(dir, "*.log"))
	require.NoError(t, err)
	start := time.Now().Add(-period)
	require.NoError(t, os.Chtimes(filepath.Join(dir, "partition.metadata"), start, start))
	for i, segment := range segments[:len(segments)-1] {
		date := start.Add(period * time.Duration(i+1) / time.Duration(len(segments)))
		require.NoError(t, os.Chtimes(segment, date, date))
	}
}
