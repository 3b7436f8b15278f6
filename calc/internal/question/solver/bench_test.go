package solver

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
)

// BenchmarkSolve has the targets of 200 ms for one topic, and 5 s and 500 MB for 500 topics with
// 100,500 replicas on about 100 brokers.
func BenchmarkSolve(b *testing.B) {
	for _, topics := range []int{1, 50, 500} {
		brokers := max(6, topics/5)
		for _, target := range []Target{Disk, Brokers, Retention} {
			req := ask(target, fmt.Sprintf("partitions=67 replication.factor=3 racks=3 survive=broker retention.ms=3d brokers=%d disk=80TB", brokers))
			req.IgnoreSolved = true
			for i := range topics {
				name := fmt.Sprint("topic-", i)
				req.Topics = append(req.Topics, name)
				req.Settings = append(req.Settings, conf.TopicProduce.ToText(fmt.Sprintf("%dkB/s", 30_000-i*25_000/topics)).For(name))
			}
			b.Run(fmt.Sprintf("topics=%d/%s", topics, target), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					require.True(b, solve(b, req).Fits)
				}
			})
		}
	}
}

// BenchmarkGrowth has the target that growth costs at most three times the CPU of the constant plan at its final throughput, and
// no more memory.
func BenchmarkGrowth(b *testing.B) {
	for _, plan := range [][2]string{
		{"year/constant", "topic.produce=129MB/s"},
		{"year/growing", "topic.produce=80MB/s produce.growth=4% horizon=365d"},
		{"3years/constant", "topic.produce=335MB/s"},
		{"3years/growing", "topic.produce=80MB/s produce.growth=4% horizon=1095d"},
	} {
		b.Run(plan[0], func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				require.True(b, solve(b, ask(Disk, "partitions=48 replication.factor=3 brokers=9 retention.ms=3d skew=zipf "+plan[1])).Fits)
			}
		})
	}
}
