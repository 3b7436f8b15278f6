package scan_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// large returns a cluster in which no two partitions are alike.
func large(brokers, topics, partitions int) []inventory.Source {
	c, random := newCluster(brokers, 2, 64*TiB), rand.New(rand.NewPCG(1, 2))
	for i := range topics {
		t := topic{name: fmt.Sprint("topic-", i), partitions: partitions, replicas: 3, rate: 200 << random.IntN(11), history: i < 20}
		t.rate += units.Bytes(random.Int64N(int64(t.rate)))
		var compact func(*snapshot.Partition)
		switch i % 10 {
		case 0:
			t.config, t.age, compact = "cleanup.policy=compact segment.bytes=100MiB", 100*day, compactedTo(t.rate*86_400)
		case 1:
			t.config, t.age = "retention.ms=1h segment.ms=10min", hour+units.Minute
		case 2:
			t.config, t.age = fmt.Sprint("retention.bytes=", int64(t.rate)*86_400), day
		case 3:
			t.config, t.age = "retention.ms=30d segment.ms=1h", 30*day
		case 4, 5:
			t.config, t.age = "retention.ms=3d", 3*day
		default:
			t.age = 7 * day
		}
		t.edit = func(p *snapshot.Partition) {
			spread := []int64{50, 2}[i/10%2] // every second topic is skewed
			if p.Lookups[0].Timestamp += units.Millis(random.Int64N(int64(t.age) / spread)); compact != nil {
				compact(p)
			}
		}
		c.add(t)
	}
	return []inventory.Source{c.file()}
}

func BenchmarkScan100000Replicas(b *testing.B) {
	files := large(100, 2778, 12)
	for b.Loop() {
		ask(b, answer.Scan{Free: 200 * GiB}, files)
	}
}

func BenchmarkScan5000Topics(b *testing.B) {
	files := large(12, 5000, 3)
	for _, q := range []answer.Scan{{SizesOnly: true}, {}} {
		b.Run(map[bool]string{true: "sizes", false: "forecast"}[q.SizesOnly], func(b *testing.B) {
			for b.Loop() {
				ask(b, q, files)
			}
		})
	}
}

func BenchmarkWhatIf7500Partitions(b *testing.B) {
	files := large(12, 625, 12)
	for _, settings := range [][]string{nil, {"topic-6:retention.ms=365d"}} {
		b.Run(fmt.Sprint(settings), func(b *testing.B) {
			for b.Loop() {
				ask(b, answer.Scan{}, files, settings...)
			}
		})
	}
}
