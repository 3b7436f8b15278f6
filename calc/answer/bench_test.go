package answer_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
)

// runningCluster returns the output of Kafka's tools for 1,000 topics and about 100,000 replicas on 30 brokers. Every
// partition has its own size, from 1 MB to 200 GB.
func runningCluster() []inventory.Source {
	const brokers = 30
	random := rand.New(rand.NewPCG(1, 1))
	var topics strings.Builder
	logs := make([][]string, brokers)
	for t := range 1000 {
		partitions, hours := []int{6, 12, 24, 48, 80}[random.IntN(5)], []int{6, 24, 72, 168, 720}[random.IntN(5)]
		fmt.Fprintf(&topics, "Topic: t%d\tPartitionCount: %d\tReplicationFactor: 3\tConfigs: retention.ms=%d\n", t, partitions, hours*3_600_000)
		average := int64(1_000_000+random.IntN(1_000_000)) << random.IntN(17)
		for p := range partitions {
			first, size := random.IntN(brokers), average*int64(700+random.IntN(600))/1000
			ids := fmt.Sprintf("%d,%d,%d", first, (first+1)%brokers, (first+2)%brokers)
			fmt.Fprintf(&topics, "\tTopic: t%d\tPartition: %d\tLeader: %d\tReplicas: %s\tIsr: %s\n", t, p, first, ids, ids)
			for k := range 3 {
				b := (first + k) % brokers
				logs[b] = append(logs[b], fmt.Sprintf(`{"partition":"t%d-%d","size":%d,"offsetLag":0,"isFuture":false}`, t, p, size))
			}
		}
	}
	dirs := make([]string, brokers)
	for b := range dirs {
		dirs[b] = fmt.Sprintf(`{"broker":%d,"logDirs":[{"logDir":"/data","error":null,"partitions":[%s]}]}`, b, strings.Join(logs[b], ","))
	}
	return []inventory.Source{
		{Name: "topics.txt", Data: []byte(topics.String())},
		{Name: "log-dirs.txt", Data: []byte(`{"version":1,"brokers":[` + strings.Join(dirs, ",") + "]}")},
	}
}

func BenchmarkRunningCluster(b *testing.B) {
	in := answer.Input{Files: runningCluster(), Settings: []core.Pair{{Key: "disk", Value: "80TB"}}}
	for b.Loop() {
		a, err := answer.Ask(context.Background(), answer.Load(in), answer.Cluster{})
		require.NoError(b, err)
		require.NotContains(b, a.Summary, "still growing")
	}
}

// BenchmarkDemanding measures ordinary questions that need long or many simulations.
func BenchmarkDemanding(b *testing.B) {
	const topic = "topic.produce=50MB/s partitions=48 replication.factor=3 brokers=6 "
	const tiered = "remote.storage.enable=true local.retention.ms=1d "
	for _, c := range []struct {
		name, settings string
		question       answer.Question
	}{
		{"retention-with-skew-and-growth", topic + "disk=8TB skew=zipf produce.growth=5% horizon=365d", answer.Size{}},
		{"disk-with-skew-and-growth", topic + "retention.ms=3d skew=zipf produce.growth=5% horizon=365d", answer.Size{}},
		{"tiered-with-skew", topic + "disk=2TB skew=zipf remote.storage.enable=true retention.ms=90d", answer.Size{}},
		{"brokers-for-a-rack", "topic.produce=1GB/s partitions=1000 replication.factor=3 disk=8TB retention.ms=7d racks=3 survive=rack", answer.Size{}},
		{"one-growing-partition", "topic.produce=200MB/s partitions=1 replication.factor=3 brokers=6 retention.ms=3d produce.growth=5% horizon=365d", answer.Size{}},
		{"services-tiered", topic + tiered + "partitions=24 retention.ms=365d", answer.Service{ID: "all"}},
		{"services-with-skew", topic + "skew=zipf", answer.Service{ID: "all"}},
	} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				ask(b, scenarioOf(c.settings), c.question)
			}
		})
	}
}

// BenchmarkDistinctPartitions simulates 100,000 replicas whose partitions all differ in throughput.
func BenchmarkDistinctPartitions(b *testing.B) {
	random := rand.New(rand.NewPCG(1, 1))
	topics := make([]string, 1000)
	for t := range topics {
		weights := make([]string, 34)
		for p := range weights {
			weights[p] = fmt.Sprint(500 + random.IntN(1000))
		}
		topics[t] = fmt.Sprintf(`{"name":"t%d","partitions":34,"replication.factor":3,"produce":"%dB/s","weights":[%s],"settings":{"retention.ms":"%dd"}}`,
			t, (1000+random.IntN(1000))<<random.IntN(14), strings.Join(weights, ","), 1+random.IntN(7))
	}
	description := inventory.Source{Name: "cluster.json", Data: []byte(`{"format":"partsize-cluster/1","topics":[` + strings.Join(topics, ",") + "]}")}
	for b.Loop() {
		ask(b, scenarioOf("brokers=100 racks=3 disk=40TB", description), answer.Cluster{})
	}
}
