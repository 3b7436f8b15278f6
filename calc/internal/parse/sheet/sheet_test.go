package sheet

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// summary lists the topics of a text with their settings.
func summary(t *testing.T, text string) string {
	t.Helper()
	s, err := Read([]byte(text))
	require.NoError(t, err, text)
	var words []string
	for _, topic := range s.Topics {
		words = append(words, topic.Name)
		if topic.Partitions != nil {
			words = append(words, fmt.Sprint("partitions=", *topic.Partitions))
		}
		if topic.Replication != nil {
			words = append(words, fmt.Sprint("replication.factor=", *topic.Replication))
		}
		for _, setting := range topic.Settings {
			words = append(words, setting.Key+"="+setting.Value)
		}
		for _, key := range slices.Sorted(maps.Keys(topic.Workload)) {
			words = append(words, key+"="+topic.Workload[key])
		}
	}
	return strings.Join(words, " ")
}

func TestHeaders(t *testing.T) {
	for _, c := range [][3]string{
		{"# of partitions", "1,200", "partitions=1200"},
		{"num.partitions", "12.0", "partitions=12"},
		{"replicationFactor", "3", "replication.factor=3"},
		{"RF", "2", "replication.factor=2"},
		{"Avg. write throughput [MiB/s]", "2", "topic.produce=2MiB/s"},
		{"Throughput (Mbps)", "80", "topic.produce=10MB/s"},
		{"throughput_mb_s", "7,5", "topic.produce=7500kB/s"},
		{"Throughput (MB/s)", "400 GB/d", "topic.produce=400GB/d"},
		{"Produce (MB/s)", "1", "topic.produce=1MB/s"},
		{"GB per day", "400", "topic.produce=400GB/d"},
		{"Daily volume", "400 GB", "topic.produce=400GB/d"},
		{"Messages/s", "5,000", "topic.produce=5000 records/s"},
		{"Msg/sec", "10k", "topic.produce=10000 records/s"},
		{"Message size (KB)", "1.5", "record.value=1500"},
		{"retention_ms", "6.048E+08", "retention.ms=604800000"},
		{"Retention in hours", "1", "retention.ms=3600000"},
		{"log.retention.hours", "1", "retention.ms=3600000"},
		{"Retention (days)", "-1", "retention.ms=-1"},
		{"Retention (months)", "3", "retention.ms=7776000000"},
		{"**Retention**", "`5 GB` (legal)", "retention.bytes=5000000000"},
		{"Messages/s\tSize/Event", "5\t20 KB", "record.value=20kB topic.produce=5 records/s"},
		{"Messages/s\tAvg size (KB)", "5\t20", "record.value=20kB topic.produce=5 records/s"},
		{"Events/day (millions)", "8.64", "topic.produce=100 records/s"},
		{"Messages\tSize", "123456\t4.5 TiB", "topic.size=4.5 TiB"},
		{"Partitions\tSize", "1\t1 KB", "partitions=1"},
		{"MB/s\tTotal MB/s\tTotal size (GB)", "1\t3\t1800", "topic.produce=1MB/s"},
		{"MB/s\tPeak MB/s\tPeak hours", "1\t5\t4", "topic.peak=5MB/s topic.peak.hours=4h topic.produce=1MB/s"},
		{"MB/s\tPeak\tPeak hours", "2\t3x\t4", "topic.peak=6MB/s topic.peak.hours=4h topic.produce=2MB/s"},
		{"Peak factor\tMB/s", "2.5\t2", "topic.peak=5MB/s topic.produce=2MB/s"},
		{"Peak MB/s", "5", "topic.produce=5MB/s"},
		{"replicas\treplicationFactor\tsegmentSize", "36\t3\t99999999999", "replication.factor=3"},
		{"Number of topics\tPartitions", "40\t12 (by customer)", "partitions=12"},
		{"Cleanup", "compact (latest only)", "cleanup.policy=compact"},
		{"Keep (days)", "1", "retention.ms=86400000"},
		{"Retention", "forever", "retention.ms=-1"},
		{"Retention (GB)", "5", "retention.bytes=5000000000"},
		{"Cleanup policy", "Delete, Compact", "cleanup.policy=compact,delete"},
		{"Tiered", "Yes", "remote.storage.enable=true"},
		{"Compression", "4:1", "compression.ratio=4:1"},
		{"Peak MB/s\tMessages/s\tMB/s\tGB/day", "9\t100\t1\t84", "topic.produce=1MB/s"},
	} {
		assert.Equal(t, "a "+c[2], summary(t, "Topic\t"+c[0]+"\na\t"+c[1]), c[0])
	}
}

func TestLayouts(t *testing.T) {
	for _, text := range []string{
		"\ufeffPlan;;\r\n;;\r\nTopic;MB/s;Retention (s)\r\na;1,500;0,5\r\n;;\r\nb;2;\r\nTotal;3,5;\r\nAs of May\r\n",
		"#,Topic,\"Throughput\n(MB/s)\",Notes,retention.ms\n1,a,1.500,\"two\nlines, \"\"quoted\"\"\",500\n2,b,2,19\" rack,\nSum,,3.5,,",
		"| Topic | MB/s | Retention |\n|---|---|---|\n| a | 1.5 | 500ms |\n| b | 2 | n/a |",
		"Topic,Throughput,Retention\n,MB/s,ms\na,1.5,500\nTopic,kB/s\nb,2000",
		"a\t1.5MB/s\t500ms\nb\t2MB/s",
	} {
		assert.True(t, Is(text, false), text)
		assert.Equal(t, "a retention.ms=500 topic.produce=1500kB/s b topic.produce=2MB/s", summary(t, text), text)
	}
	assert.Equal(t, "total partitions=1 Order-events partitions=2", summary(t, "Topic,Partitions\ntotal,1\nOrder events,2"))
	assert.False(t, Is("time,topic,partition,bytes/s\n0,a,0,5\n", true))
}

func TestProblems(t *testing.T) {
	for text, want := range map[string]string{
		"Topic,Retention\na,7\nb,3":       `^row 2, column "Retention": the number has no unit; add one, such as days, [^\n]*$`,
		"Topic;MB/s\na;1.500\nb;x":        `^row 2, column "MB/s": 1.500: is ambiguous; use 1.5MB/s .* or 1500MB/s .*\nrow 3, column "MB/s": `,
		"Topic,MB/s\na,\"1,500\"":         `1,500: is ambiguous`,
		"Topic,MB/s,Notes\na,7,5,\nb,1,":  `row 2 has more cells than the header`,
		"Topic,Partitions\na,1\na,2\n,3":  `row 3.*also in row 2.*\nrow 4.*is empty`,
		"Topic,Retention,TTL\na,1d,2d":    `column "TTL": the column "Retention" has another value`,
		"Topic,Retention\na,none\nb,#N/A": `row 2.*\nrow 3`,
		"Topic,Throughput (Mb/s)\na,8":    `bits or bytes`,
		"Partitions,RF,MB/s\n1,1,1":       `column "Topic": the cell is empty`,
		"Topic,Partitions\n":              `no topics`,
		"a\t1MB/s\t7d\t1\t1\tcompact":     `add a header`,
	} {
		_, err := Read([]byte(text))
		require.Error(t, err, text)
		assert.Regexp(t, want, err.Error())
	}
}

func TestUnusedColumns(t *testing.T) {
	s, err := Read([]byte("Topic,Owner,MB/s,Peak MB/s,Producers,Retention needed\na,Shop,1,5,checkout,30"))
	require.NoError(t, err)
	require.Len(t, s.Warnings, 2)
	assert.Equal(t, kafkaconf.Incomplete, s.Warnings[0].Effect, "the default retention must not decide in silence")
	assert.Equal(t, kafkaconf.Notice{Line: 1, Text: `unused columns: "Owner", "Peak MB/s" and "Producers"`, Effect: kafkaconf.Harmless}, s.Warnings[1])
}

func TestThroughputFarBelowItsMessages(t *testing.T) {
	const header = "Topic,Throughput (MB/s),Messages per second,Message size (bytes)\n"
	_, err := Read([]byte(header + "orders,1,50000,1000\n"))
	assert.ErrorContains(t, err, `column "Messages per second": these messages need far more than the throughput in the column "Throughput (MB/s)"`)
	assert.Contains(t, summary(t, header+"orders,10,50000,1000\n"), "topic.produce=10MB/s", "compression explains it")
}
