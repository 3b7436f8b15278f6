package sheet

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/kafkaconf"
)

func TestUnreadSettingsMakeTheInputIncomplete(t *testing.T) {
	for _, c := range [][3]string{
		{"Compaction", "Yes", "cleanup.policy"}, {"cleanUpPolicy", "COMPACT", "cleanup.policy"}, {"Compacted?", "1", "cleanup.policy"},
		{"Type", "Log-compacted", "cleanup.policy"}, {"Notes", "keep forever", "retention.ms"}, {"Config", "segment.ms=9", "segment.ms"},
		{"Retention (prod)", "30d", "retention.ms"}, {"Overhead", "20%", "overhead"}, {"Expected growth trend", "high", "produce.growth"},
		{"Compaction", "No", ""}, {"Notes", "not compacted", ""}, {"Owner", "Shop", ""}, {"Consumers", "4", ""},
		{"Retention reason", "legal", ""}, {"Compaction\tCleanup", "Yes\tcompact", ""},
	} {
		s, err := Read([]byte("Topic\tRF\tMB/s\tRetention\t" + c[0] + "\na\t3\t1\t7d\t" + c[1]))
		require.NoError(t, err, c)
		var open []string
		for _, n := range s.Warnings {
			if n.Effect != kafkaconf.Harmless {
				open = append(open, strings.TrimPrefix(n.Key, "a:"))
			}
		}
		assert.Equal(t, c[2], strings.Join(open, " "), c)
	}
}

func TestRemarksInHeaders(t *testing.T) {
	for _, header := range []string{"MB/s (40 tenants)", "MB/s（prod）", "MB/s (year 1)", "Throughput (MB/s, 500 producers)", "Rate (MB/s) (2027)"} {
		assert.Equal(t, "a partitions=3 topic.produce=2MB/s", summary(t, "Topic\tPartitions\t"+header+"\na\t3\t2"), header)
	}
	for _, remark := range []string{"per tenant", "each", "out", "replicated", "x1000", "000s", "1000s", "1 tenant", "k", "off-peak", "per host, prod"} {
		assert.Equal(t, "a partitions=3", summary(t, "Topic\tPartitions\tMB/s ("+remark+")\na\t3\t2"), remark)
	}
}

func TestAnAverageIncludesItsPeak(t *testing.T) {
	for header, want := range map[string]bool{"Avg MB/s": true, "GB/day": true, "MB/s": false, "Baseline MB/s": false} {
		got := summary(t, "Topic,"+header+",Peak,Peak hours\na,2,3x,4")
		assert.Equal(t, want, strings.Contains(got, "topic.peak.included=true"), got)
	}
}

func TestLimitsAreCheckedBeforeCellsAreStored(t *testing.T) {
	header := "Topic,Partitions\n"
	first := findTable(header)
	rows := strings.Repeat("a,1\n", maxRows-1)
	for _, text := range []string{header + rows + "a,1\na,1", header + rows + "a" + strings.Repeat(",1", maxColumns)} {
		allocations := testing.AllocsPerRun(1, func() {
			_, err := tablesOf(text, first)
			assert.ErrorContains(t, err, "has more than")
		})
		assert.Less(t, allocations, 100.0)
	}
}

// openKeys returns the keys for which a table is incomplete.
func openKeys(t *testing.T, text string) string {
	t.Helper()
	s, err := Read([]byte(text))
	require.NoError(t, err, text)
	var open []string
	for _, n := range s.Warnings {
		if n.Effect != kafkaconf.Harmless {
			open = append(open, n.Key)
		}
	}
	return strings.Join(open, " ")
}

func TestSettingsAboveTheHeader(t *testing.T) {
	for title, want := range map[string]string{
		"Retention (days),90": "retention.ms", "Retention: 90 days": "retention.ms", ",Replication factor,,3": "replication.factor",
		"Brokers,6": "brokers", "Total throughput (MB/s),1": "", "Message size (kB),2": "", "Version,2": "", "Date,2026-01-05": "",
		"Kafka plan 2027": "",
	} {
		assert.Equal(t, want, openKeys(t, title+"\n\nTopic,Partitions,Throughput (MB/s)\na,3,1\n"), title)
	}
}

func TestUnusedThroughputBesideAnAssumedMessageSize(t *testing.T) {
	const header, row = "Topic,RF,Retention,Messages/s,Total throughput (MB/s)", "\na,3,7d,100,50"
	assert.Equal(t, "record.value", openKeys(t, header+row))
	assert.Empty(t, openKeys(t, header+",Message size"+row+",170kB"))
}

func TestColumnWithBothDecimalSeparators(t *testing.T) {
	const rows = "Topic;Throughput (kB/s)\na;2,5\nb;0.5\n"
	assert.Equal(t, "a topic.produce=2500B/s b topic.produce=500B/s", summary(t, rows))
	_, err := Read([]byte(rows + "c;9.000\n"))
	assert.ErrorContains(t, err, "row 4")
}
