package main

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// snapshotOfManyTopics returns the path of a snapshot with many steady topics, whose sizes span four orders of magnitude.
func snapshotOfManyTopics(t *testing.T, r *rand.Rand, count int, disk int64) string {
	type object = map[string]any
	const now, day, brokers = int64(1_790_000_000_000), int64(86_400_000), 6
	var topics, nodes []object
	var used [brokers]int64
	for i := range count {
		kept, size := day*oneOfThese(r, int64(1), 3, 7, 14), int64(3e6*math.Pow(10, 4*r.Float64()))
		var partitions []object
		for id := range oneOfThese(r, 1, 3, 6) {
			var replicas []int
			var logs []object
			for k := range 3 {
				broker := (i + id + k) % brokers
				replicas, logs = append(replicas, broker+1), append(logs, object{"broker": broker + 1, "dir": 0, "bytes": size})
				used[broker] += size
			}
			records := size / 1000
			end, recent := 2*records, records*10_000/kept
			partitions = append(partitions, object{
				"id": id, "leader": replicas[0], "replicas": replicas, "isr": replicas, "logs": logs, "max_timestamp": []int64{end - 1, now},
				"readings": [][]int64{{now - 10_000, records, end - recent, end - recent, size - 1000*recent}, {now, records, end, end, size}},
				"lookups":  [][]int64{{0, records, now - kept}, {now - day, end - records*day/kept, now - day}},
			})
		}
		topics = append(topics, object{
			"name": fmt.Sprint("t", i), "config": object{"retention.ms": strconv.FormatInt(kept, 10)}, "partition_count": len(partitions), "partitions": partitions,
		})
	}
	for i, bytes := range used {
		nodes = append(nodes, object{
			"id": i + 1, "state": "running", "address": fmt.Sprintf("kafka-%d:9092", i+1), "version_guess": "v4.3", "config": object{},
			"log_dirs": []object{{"path": "/data", "total_bytes": disk, "usable_bytes": disk - bytes}},
		})
	}
	data, err := json.Marshal(object{
		"format": "partsize-snapshot/1", "taken_at_ms": now, "broker_defaults": object{}, "brokers": nodes, "topics": topics,
		"topic_defaults": object{"cleanup.policy": "delete", "retention.ms": strconv.FormatInt(7*day, 10)},
	})
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "snapshot.json")
	require.NoError(t, os.WriteFile(path, data, 0o600))
	return path
}

// The segments of many logs never peak together. Within two months, their sum has met its highest level.
func TestALongHorizonDoesNotRaiseASteadyCluster(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const disk = 6e12
	snapshot := snapshotOfManyTopics(t, rand.New(rand.NewPCG(1, 0)), 600, disk)
	peak := func(horizon string) float64 {
		b := briefOfLine(t, fmt.Sprintf("compare %s horizon=%s --with t0:retention=2d", snapshot, horizon))
		return 100 * float64(b.Transition.Highest) / disk
	}
	assert.InDelta(t, peak("60d"), peak("1y"), 1)
}
