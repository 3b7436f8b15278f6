package main

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the law of one verdict for pull requests whose files alone do not show what they add.

func writtenFile(t *testing.T, name, content string) string {
	t.Helper()
	return filepath.Join(tree(t, name, content), name)
}

// kafkaTopic returns Strimzi's resource for the topic orders.
func kafkaTopic(partitions, replicas int, config string) string {
	return fmt.Sprintf("apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\nspec: {partitions: %d, replicas: %d, config: {%s}}\n",
		partitions, replicas, config)
}

// listedOrders returns the outputs of Kafka's tools for the topic orders, of which each of three brokers has a partition with 100 GB.
func listedOrders(t *testing.T, retention units.Millis) []string {
	t.Helper()
	topics := fmt.Sprintf("Topic: orders\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: retention.ms=%d\n", retention)
	var brokers []string
	for id := range 3 {
		topics += fmt.Sprintf("\tTopic: orders\tPartition: %d\tLeader: %[1]d\tReplicas: %[1]d\tIsr: %[1]d\n", id)
		brokers = append(brokers, fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/d","partitions":[{"partition":"orders-%[1]d","size":100000000000}]}]}`, id))
	}
	return []string{writtenFile(t, "topics.txt", topics), writtenFile(t, "log-dirs.json", `{"version":1,"brokers":[`+strings.Join(brokers, ",")+"]}")}
}

func TestAChangeHasOneVerdictWhateverTheOldFilesSay(t *testing.T) {
	t.Parallel()
	declarations := []func(retention units.Millis) string{
		func(retention units.Millis) string {
			return writtenFile(t, "orders.yaml", kafkaTopic(3, 1, fmt.Sprintf("retention.ms: %d", retention)))
		},
		func(retention units.Millis) string {
			return writtenFile(t, "orders.tf", fmt.Sprintf("resource \"kafka_topic\" \"orders\" {\nname = \"orders\"\npartitions = 3\n"+
				"replication_factor = 1\nconfig = {\"retention.ms\" = \"%d\"}\n}\n", retention))
		},
	}
	seen := map[string]bool{}
	for seed := range uint64(testsize.Pick(8, 32)) {
		r := rand.New(rand.NewPCG(seed, 3))
		running := units.Millis(oneOfThese(r, 4, 6, 8)) * units.Day
		wanted := running * units.Millis(oneOfThese(r, 1, 3, 5, 7)) / 2
		old := oneOfThese(r, wanted, 2*wanted, 2*wanted, units.Day) // the first is a pull request that leaves the value alone
		cluster := append(listedOrders(t, running), oneOfThese(r, "disk=200GB", "disk=600GB"), "today=steady-state")
		if r.IntN(3) == 0 {
			cluster = append(cluster, "disk.growth=0.1GB/day")
		}
		declare := oneOfThese(r, declarations...)
		want := judge(t, slices.Concat([]string{"compare"}, cluster, []string{"--with", fmt.Sprintf("orders:retention.ms=%d", wanted)})...)
		got := judge(t, slices.Concat([]string{"compare", declare(wanted), "--before", declare(old)}, cluster)...)

		about := fmt.Sprintf("%s runs, and the files go from %s to %s, with %s", running, old, wanted, cluster[2:])
		assertSameVerdict(t, want.Brief, got.Brief, about)
		assert.InDelta(t, want.highest(), got.highest(), 2, about)
		assert.Equal(t, wanted < max(running, old), got.Deletes, "%s: the scan may predate the old files", about)
		difference := fmt.Sprintf("retention.ms of orders is %d days, not", running/units.Day)
		assert.Equal(t, old != running, strings.Contains(strings.Join(got.Brief.Findings, " "), difference), about)
		seen[want.Brief.Status] = true
	}
	assert.True(t, seen[answer.StatusOK] && seen[answer.StatusFails], seen)
}

func TestAChangeHasOneVerdictOnSegmentsWithoutAnySize(t *testing.T) {
	t.Parallel()
	const retention = "retention.ms: 86400000"
	seen := map[bool]bool{}
	for seed := range uint64(testsize.Pick(9, 36)) {
		r := rand.New(rand.NewPCG(seed, 4))
		brokers := oneOfThese(r, 3, 6, 12)
		partitions := brokers * oneOfThese(r, 10, 20)
		old := []string{
			kafkaTopic(partitions, 3, retention+", segment.bytes: 10000000"),
			kafkaTopic(partitions, 3, retention+", segment.ms: 3600000"),
			kafkaTopic(brokers, 3, retention),
		}[seed%3]
		// Each replica can keep a segment of 1 GiB past its retention.
		share := []float64{0.04, 0.2, 0.5, 0.95, 2}[seed%5]
		disk := float64(3*partitions/brokers) / share
		args := []string{
			"compare", writtenFile(t, "orders.yaml", kafkaTopic(partitions, 3, retention)), "--before", writtenFile(t, "orders.yaml", old),
			fmt.Sprintf("brokers=%d", brokers), fmt.Sprintf("disk=%.0fGiB", disk),
		}
		sized := judge(t, append(slices.Clone(args), fmt.Sprintf("orders:throughput=%dkB/s", 2*partitions))...) // a segment is full within a week
		got := judge(t, args...)

		about := fmt.Sprintf("%s%s: %s", old, args[4:], got.Brief.Headline)
		fits := sized.Brief.Status == answer.StatusOK
		assert.Equal(t, share < 0.8, fits, about)
		status := map[bool]string{true: answer.StatusOK, false: answer.StatusUnknown}
		assert.Equal(t, status[share < 0.05], got.Brief.Status, "the disks may be close to their limit: %s", about)
		assert.Equal(t, fits, judge(t, append(args, "disk.used=10%")...).Brief.Status == answer.StatusOK, "on disks with room: %s", about)
		seen[fits] = true
	}
	assert.Len(t, seen, 2)
}
