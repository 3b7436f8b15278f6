package main

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

// An output of df can be older than the sizes, however many log directories share its volume.
func TestAVolumeUsesAtLeastItsReplicas(t *testing.T) {
	t.Parallel()
	const date = "2026-03-09 20:00:00.000000000 +0000"
	for seed := range uint64(90) {
		random := rand.New(rand.NewPCG(seed, 1))
		dirs, shown := 1+int(seed%3), 5+random.IntN(90)
		var du, ls, topics string
		var logDirs []string
		stored := 0
		for i := range dirs {
			size := 1 + random.IntN(98/dirs)
			stored += size
			du += fmt.Sprintf("%dG\t/data/d%d/t-%[2]d\n4.0K\t/data/d%[2]d/meta.properties\n", size, i)
			ls += fmt.Sprintf("/data/d%d:\n-rw-r--r-- 1 kafka kafka 9 %s replication-offset-checkpoint\n\n", i, date) +
				fmt.Sprintf("/data/d%d/t-%[1]d:\n-rw-r--r-- 1 kafka kafka %d %s 00000000000000000000.log\n\n", i, size<<30, date)
			logDirs = append(logDirs, fmt.Sprintf(`{"logDir":"/data/d%d","error":null,"partitions":[{"partition":"t-%[1]d","size":%d,"offsetLag":0,"isFuture":false}]}`, i, size<<30))
			topics += fmt.Sprintf("\tTopic: t\tPartition: %d\tLeader: 1\tReplicas: 1\tIsr: 1\n", i)
		}
		files := [][]string{
			{"broker-1-df.txt", fmt.Sprintf("Filesystem 1G-blocks Used Available Use%% Mounted on\n/dev/sdb 100 %d %d %[1]d%% /data\n", shown, 100-shown)},
			{"topics.txt", fmt.Sprintf("Topic: t\tPartitionCount: %d\tReplicationFactor: 1\tConfigs: retention.ms=86400000\n", dirs) + topics},
			{"broker-1-sizes.txt", []string{du, ls, `{"version":1,"brokers":[{"broker":1,"logDirs":[` + strings.Join(logDirs, ",") + "]}]}"}[seed/3%3]},
		}
		random.Shuffle(len(files), func(i, k int) { files[i], files[k] = files[k], files[i] })
		r, brief := mustScan(t, slices.Concat(files...)...)

		want := shown
		if stored-stored/10 > shown { // more than the rounding of du -h
			want = stored
			assert.Contains(t, strings.Join(r.Warnings, "\n"), "run df again", "seed %d", seed)
			assert.NotEqual(t, "ok", brief.Status, "seed %d", seed)
		} else if stored > shown {
			continue
		}
		for _, dir := range r.LogDirs {
			assert.Equal(t, new(units.Bytes(want)*units.GiB), dir.VolumeUsed, "seed %d: df shows %d, and replicas use %d", seed, shown, stored)
		}
	}
}
