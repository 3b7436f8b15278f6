package main

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// The topic inherits its retention. Restored when the load ends, it would need 90 % of the disk, and a minute later 75 %.
func TestRealBrokersCutARetentionAndRestoreIt(t *testing.T) {
	const record, disk = 60_000, 120_000_000
	const retention, short, lasts = 4 * time.Minute, 2 * time.Minute, 3 * time.Minute
	brokers := kafkatest.Start(t, kafkatest.Options{Brokers: 1, Properties: []string{
		"log.retention.check.interval.ms=1000", "log.segment.delete.delay.ms=1000", "log.initial.task.delay.ms=0",
		fmt.Sprint("log.retention.ms=", retention.Milliseconds()),
	}})
	c := &loadedCluster{plannedCluster: plannedCluster{brokers}, expiry: retention}
	defer c.stopWriters()
	kafkatest.CreateTopic(t, c.Client, "sale", [][]int32{{1}}, smallSegments)
	const describe = `kafka-configs.sh --bootstrap-server "$BOOTSTRAP_SERVER" --describe --all --entity-type topics --entity-name sale`
	before := c.shell(t, describe)
	configs, script := filepath.Join(t.TempDir(), "configs.txt"), filepath.Join(t.TempDir(), "sale.sh")
	require.NoError(t, os.WriteFile(configs, []byte(before), 0o600))

	change := fmt.Sprintf("%s brokers=1 disk=%dB partitions=1 replicas=1 log.retention.check.interval.ms=1s throughput=%dB/s "+
		"--with throughput=2x for=%dms retention=%dms restore=", configs, disk, record*int(time.Second/writeInterval), lasts.Milliseconds(), short.Milliseconds())
	restoreAfter := time.Duration(briefOfLine(t, "compare "+change+"auto").Restore.At) * time.Millisecond
	require.Equal(t, lasts+time.Minute, restoreAfter)
	exit, text, warnings := runIn(t, strings.Fields("export "+change+"auto")...)
	require.Zero(t, exit, warnings)
	require.NoError(t, os.WriteFile(script, []byte(text), 0o600))
	step := func(argument string) string {
		return c.shell(t, fmt.Sprintf(`export BOOTSTRAP_SERVER; sh %s %s 2>&1 || echo "failed"`, script, argument))
	}

	var loadEnds, highest atomic.Int64
	w := &partitionWriter{topic: "sale", began: time.Now().Add(-retention)}
	c.writers = append(c.writers, w)
	c.running.Go(func() {
		for n := int64(0); !c.stopped.Load(); n++ {
			time.Sleep(time.Until(w.dueAt(n)))
			value := make([]byte, record)
			if w.dueAt(n).UnixMilli() < loadEnds.Load() {
				value = make([]byte, 2*record)
			}
			binary.BigEndian.PutUint64(value, uint64(n))
			if !assert.NoError(t, c.Client.ProduceSync(t.Context(), &kgo.Record{Topic: w.topic, Value: value, Timestamp: w.dueAt(n)}).FirstErr()) {
				return
			}
			w.acknowledged.Add(1)
			highest.Store(max(highest.Load(), int64(logBytes(c.LogDirs(1)[0], []string{w.topic}))))
		}
	})
	c.awaitWrites(t)

	assert.Contains(t, step("restore"), "sale was left alone", "nothing has been cut yet")
	began := time.Now()
	require.NotContains(t, step("cut"), "failed")
	cutAt := time.Now()
	loadEnds.Store(cutAt.Add(lasts).UnixMilli())
	time.Sleep(restoreAfter - cutAt.Sub(began)) // the tools take as long to start
	require.NotContains(t, step("restore"), "failed")
	restoreAfter = time.Since(cutAt)
	time.Sleep(retention - short + 15*time.Second)
	c.awaitWrites(t)
	c.stopWriters()

	predicted := briefOfLine(t, fmt.Sprintf("compare %s%ds", change, int(restoreAfter.Seconds()))).Transition.Highest
	t.Logf("restored after %s; highest: %d bytes, predicted %d; %d records written", restoreAfter, highest.Load(), predicted, w.acknowledged.Load())
	assert.InDelta(t, int64(predicted), highest.Load(), disk/20)
	c.checkRecords(t, w)
	assert.Equal(t, before, c.shell(t, describe))
}
