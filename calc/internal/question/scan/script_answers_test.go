package scan_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// datedLog is a topic with one partition, whose segments have 1 GiB each.
type datedLog struct {
	topic, config string
	first         int   // the number of segments that were deleted
	hours         []int // since the last write to each segment, the oldest first
}

// every returns the hours from one age down to another.
func every(step, from, to int) (hours []int) {
	for ; from >= to; from -= step {
		hours = append(hours, from)
	}
	return hours
}

// outputWith returns the output of collect.sh on the only broker of a cluster.
func outputWith(free units.Bytes, logs ...datedLog) string {
	date := func(hours int) string {
		return scriptTime.Add(-time.Duration(hours) * time.Hour).Format("2006-01-02 15:04:05.000000000 -0700")
	}
	var used units.Bytes
	var top, listings, topics string
	for _, l := range logs {
		used += units.Bytes(len(l.hours)) * GiB
		top += fmt.Sprintf("drwxr-xr-x 2 k k 4096 %s %s-0\n", date(0), l.topic)
		listings += fmt.Sprintf("\n/data/kafka/%s-0:\ntotal %d\n", l.topic, len(l.hours)<<20)
		for n, hours := range l.hours {
			listings += fmt.Sprintf("-rw-r--r-- 1 k k %d %s %020d.log\n", GiB-1024, date(hours), (l.first+n)<<20)
		}
		topics += fmt.Sprintf("Topic: %s\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: cleanup.policy=delete,%s\n"+
			"\tTopic: %[1]s\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n", l.topic, l.config)
	}
	return fmt.Sprintf("# partsize-collect/1\n== kafka-1\n# %s UTC\nFilesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb %d %d %d %d%% /data\n"+
		"node.id=1\n/data/kafka/:\ntotal 8\n-rw-r--r-- 1 k k 122 %s meta.properties\n%s%s\n"+
		"# From /etc/kafka/server.properties\nlog.dirs=/data/kafka\n\n%s# partsize-collect end\n",
		scriptTime.Format(time.DateTime), (used+free)/1024, used/1024, free/1024, 100*used/(used+free), date(9000), top, listings, topics)
}

func TestACauseThatIsLargerAndGrowsFasterIsBlamed(t *testing.T) {
	t.Parallel()
	unlimited := datedLog{topic: "changes", config: "retention.ms=-1", hours: every(24, 59*24, 0)}
	for step, want := range map[int]string{9: scan.RetentionBlocked, 18: scan.UnlimitedGrowth} { // 80 and 40 GiB, beside 60 GiB
		blocked := datedLog{topic: "sensors", config: "retention.ms=259200000", first: 50, hours: every(step, 720-step, 0)}
		b, r, screen := scanOf(t, []string{outputWith(20*GiB, unlimited, blocked)})
		require.NotNil(t, r.Cause, screen)
		assert.Equal(t, want, r.Cause.ID, screen)
		assert.Contains(t, b.Headline, *r.Cause.Topic)
		assert.Contains(t, screen, "changes grows without limit")
		assert.Contains(t, screen, "sensors")
	}
}

func TestThePastShowsARiseWithoutAKnownRetention(t *testing.T) {
	t.Parallel()
	// A segment took 6 hours, and has taken one hour for the last day.
	file := outputWith(5*GiB, datedLog{topic: "logs", first: 50, hours: append(every(6, 72, 24), every(1, 23, 0)...)})
	own, _, _ := strings.Cut(file, "\nTopic: ")
	_, r, screen := scanOf(t, []string{own + "# failed: kafka-topics: TimeoutException\n# partsize-collect end\n"})
	series := r.LogDirs[0].Series
	require.NotNil(t, series, screen)
	assert.InDelta(t, float64(13*GiB), float64(series.High[0]), float64(3*GiB), "before the rise, three days were 13 of today's 33 segments")
}

func TestFreeDoubtsOnlyABrokerThatMayHaveStopped(t *testing.T) {
	t.Parallel()
	orders := datedLog{topic: "orders", config: "retention.ms=604800000", first: 5, hours: every(12, 156, 0)}
	file := outputWith(5*GiB, orders)
	for name, c := range map[string]struct {
		file   string
		doubts bool
	}{
		"it is in sync":        {file, false},
		"it is out of sync":    {strings.NewReplacer("Leader: 1\tReplicas: 1\tIsr: 1", "Leader: 2\tReplicas: 1,2\tIsr: 2", "Factor: 1", "Factor: 2").Replace(file), true},
		"it has no leader":     {strings.Replace(file, "Leader: 1", "Leader: none", 1), true},
		"no process was found": {withoutProcess(file), true},
		"a tool has failed":    {strings.Replace(file, "# partsize-collect end", "# failed: kafka-log-dirs: TimeoutException\n# partsize-collect end", 1), true},
	} {
		a, err := answer.Ask(t.Context(), load([]inventory.Source{pastedText("kafka-1.txt", c.file)}), answer.Scan{Free: 2 * GiB})
		require.NoError(t, err)
		var out strings.Builder
		require.NoError(t, a.Write(&out, answer.Text))
		require.NotEmpty(t, a.Detail.(*scan.Result).Free, "%s:\n%s", name, &out)
		assert.Equal(t, c.doubts, strings.Contains(oneLine(out.String()), "Check that the broker is running"), "%s:\n%s", name, &out)
	}
}
