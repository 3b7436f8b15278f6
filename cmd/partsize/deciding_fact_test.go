package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAScreenHasAFactOnlyWhereItApplies(t *testing.T) {
	t.Parallel()
	sheet := func(header, value string) string {
		return fileWith(t, "topics.csv", "topic,partitions,replicas,retention,size,"+header+"\norders,6,3,30d,900GB,"+value+"\n")
	}
	for _, c := range []struct{ fact, line, with, without string }{
		{"vm.max_map_count", "size topics=200 total.throughput=10MB/s partitions=6 replicas=3 retention=7d brokers=3 ", "segment.bytes=128MiB", ""},
		{"with room for a lost broker", "size throughput=35MB/s retention=5d replicas=3 partitions=30 disk=8TB ", "survive=broker", ""},
		{"and tombstones stay for up to", "simulate cleanup.policy=compact record.keys=50000 record.key=36 record.value=500 produce=1/s max.compaction.lag.ms=1d ", "record.tombstones=5%", ""},
		{"unless its key is written again", "simulate cleanup.policy=compact keys=2.4M message.size=600B throughput=150kB/s record.tombstones=5% ", "delete.retention.ms=7d", "delete.retention.ms=12h"},
		{"segment.ms=", "simulate remote.storage.enable=true retention=21d local.retention.ms=2h partitions=6 ", "throughput=25kB/s", "throughput=2MB/s"},
		{"segment.ms=", "simulate remote.storage.enable=true retention=21d local.retention.ms=2h partitions=6 throughput=2MB/s ", "oldest.record=170min", "oldest.record=20d"},
		{"retention.ms was higher earlier", "simulate oldest.record=100d throughput=1MB/s ", "retention.ms=-1 retention.ms=1d", "retention.ms=1h retention.ms=1d"},
		{"skew", "cluster brokers=3 disk=2TB ", sheet("largest partition", "120GB"), sheet("owner", "shop")},
		{`"Age (days)" seems to have a setting`, "cluster brokers=3 disk=2TB ", sheet("Age (days)", "6"), sheet("Age (days)", "")},
	} {
		_, out, warnings := runWords(t, c.line+c.with)
		assert.Contains(t, out+warnings, c.fact)
		_, out, warnings = runWords(t, c.line+c.without)
		assert.NotContains(t, out+warnings, c.fact)
	}
}
