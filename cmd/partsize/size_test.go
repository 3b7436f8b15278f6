package main

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/sizing"
)

// Sizing questions from vendors' guides and public issues, each answered by one command. The expected
// values are arithmetic plus the segments and indexes that the sources leave out.
func TestSizingQuestions(t *testing.T) {
	t.Parallel()
	const rf3, tb, gb, gib, hour = "replication.factor=3 ", 1e12, 1e9, 1 << 30, 3.6e6
	near := func(t *testing.T, want float64, got any) { t.Helper(); assert.InEpsilon(t, want, got, 0.015) }
	for _, q := range []struct {
		name, args string
		check      func(t *testing.T, r *sizing.Result)
	}{
		{"1 disk for three nodes", rf3 + "topic.produce=75MB/s partitions=12 retention.ms=3d brokers=3 survive=broker", func(t *testing.T, r *sizing.Result) {
			near(t, 19.51*tb, int64(r.FullestBrokerBytes))
			near(t, 19.51*tb/0.8, int64(*r.DiskBytes))
		}},
		{"2 from records, with a broker lost", rf3 + "topic.produce=12000/s record.value=791 partitions=60 retention.ms=7d brokers=6 racks=3", func(t *testing.T, r *sizing.Result) {
			near(t, 2.95*tb, int64(r.FullestBrokerBytes))
			near(t, 5.90*tb, int64(*r.Failures[0].Bytes))
		}},
		{"3 how many brokers", rf3 + "topic.produce=200MB/s partitions=780 retention.ms=7d disk=2TB max.disk.usage=70%", func(t *testing.T, r *sizing.Result) {
			// The rule of thumb gives 260. But a disk holds only 8 of these replicas, and Kafka places them in rounds of 3 per broker.
			near(t, 367.3*tb, int64(r.ClusterBytes))
			assert.Equal(t, 389, *r.Brokers)
			assert.Contains(t, r.Sentence, "(placement=balanced), the answer is 293 brokers", "2,340 replicas, 8 on each")
		}},
		{"3 with three partitions per broker", rf3 + "topic.produce=200MB/s partitions=789 retention.ms=7d disk=2TB max.disk.usage=70%", func(t *testing.T, r *sizing.Result) {
			assert.Equal(t, 263, *r.Brokers)
		}},
		{"4 shrink to five brokers", rf3 + "topic.produce=200MB/s partitions=30 retention.ms=6h brokers=5", func(t *testing.T, r *sizing.Result) {
			near(t, 2.66*tb, int64(r.FullestBrokerBytes))
		}},
		{"5 tiered on MSK", rf3 + "--service amazon-msk topic.produce=100MiB/s partitions=333 remote.storage.enable=true retention.ms=30d " +
			"local.retention.ms=24h segment.bytes=1GiB racks=3 disk=16TiB max.disk.usage=50%", func(t *testing.T, r *sizing.Result) {
			assert.Equal(t, 6, *r.Brokers)
			near(t, 4463*gib, int64(r.FullestBrokerBytes))
			near(t, 253_125*gib, int64(r.RemoteBytes))
		}},
		{"6 how long a disk lasts", rf3 + "topic.produce=500MB/s partitions=72 brokers=3 disk=15TB", func(t *testing.T, r *sizing.Result) {
			near(t, 6.5*hour, int64(*r.RetentionMs))
		}},
		{"8 does the limit save the volume", "topic.produce=50MB/s produce.stop=20min retention.bytes=8GiB brokers=1", func(t *testing.T, r *sizing.Result) {
			near(t, 25.1*gib, int64(r.FullestBrokerBytes))
		}},
		{"9 a chart's default", "topic.produce=3MB/s disk=20GiB brokers=1 max.disk.usage=90%", func(t *testing.T, r *sizing.Result) {
			// 18 GiB less a segment and six minutes of writes, not 90 % of the volume.
			near(t, 17*gib-3e6*360, int64(*r.RetentionBytes))
		}},
		{"10 a budget for a topic", "topic.produce=10MB/s partitions=10 brokers=1 disk=1TB max.disk.usage=100%", func(t *testing.T, r *sizing.Result) {
			near(t, 98.4*gb, int64(*r.RetentionBytes))
			near(t, 27.3*hour, int64(*r.RetentionMs))
		}},
		{"11 time to react", rf3 + "topic.produce=10MB/s partitions=12 retention.ms=7d brokers=3 max.disk.usage=50.2%", func(t *testing.T, r *sizing.Result) {
			near(t, 12.096*tb, int64(*r.DiskBytes))
			near(t, (6*24+22)*hour, int64(*r.Failures[2].FullAfter))
		}},
		{"12 one local hour", rf3 + "topic.produce=500MB/s partitions=1000 remote.storage.enable=true retention.ms=7d local.retention.ms=1h brokers=12", func(t *testing.T, r *sizing.Result) {
			assert.EqualValues(t, 5.4*tb, r.RuleOfThumbBytes)
			near(t, 9.19*tb, int64(r.ClusterBytes))
		}},
	} {
		t.Run(q.name, func(t *testing.T) {
			t.Parallel()
			var r sizing.Result
			require.NoError(t, json.Unmarshal([]byte(outputIn(t, nil, "size --json "+q.args)), &r))
			require.True(t, r.Fits, r.Problems)
			q.check(t, &r)
		})
	}
	t.Run("7 GB per day, with and without a size limit", func(t *testing.T) {
		t.Parallel()
		out := outputIn(t, nil, "compare topic.produce=70GB/d partitions=24 retention.ms=7d brokers=1 --with retention.bytes=8GB --details")
		assert.Regexp(t, `Fullest broker +519.GB +219.GB`, out)
	})
}

// docs/json/output.md names every field of the JSON.
func TestSizeJSONIsDocumented(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../docs/json/output.md")
	require.NoError(t, err)
	fields := map[string]bool{}
	for _, args := range []string{"brokers=6 disk=2TB disk.price=0.1", "retention.ms=3d disk=500GB"} {
		var value any
		require.NoError(t, json.Unmarshal([]byte(outputIn(t, nil, "size --json topic.produce=50MB/s partitions=24 "+args)), &value))
		fieldsIn(value, fields)
	}
	for field := range fields {
		assert.Regexp(t, "`"+field+`(\[\])?`+"`", string(manual))
	}
}
