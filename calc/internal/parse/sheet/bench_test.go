package sheet

import (
	"fmt"
	"testing"
)

func BenchmarkRead100000Rows(b *testing.B) {
	data := []byte("Topic,Partitions,Replicas,Throughput (MB/s),Retention (days)\n")
	for i := range maxRows {
		data = fmt.Appendf(data, "orders-%d,%d,3,%d.%02d,%d\n", i, 1+i%48, i/100, i%100, 1+i%90)
	}
	for b.Loop() {
		if _, err := Read(data); err != nil {
			b.Fatal(err)
		}
	}
}
