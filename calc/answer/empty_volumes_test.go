package answer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

// emptyBroker returns a snapshot of two log directories that each report 1 TB, of which some is free. They hold one young topic.
func emptyBroker(free int64) inventory.Source {
	const now = 1_791_900_600_000
	var dirs, partitions []string
	for i := range 2 {
		dirs = append(dirs, fmt.Sprintf(`{"path":"/data/%d","total_bytes":1000000000000,"usable_bytes":%d}`, i, free))
		partitions = append(partitions, fmt.Sprintf(`{"id":%d,"leader":1,"replicas":[1],"isr":[1],"readings":[[%d,0,990,990,990000],[%d,0,1000,1000,1000000]],
			"max_timestamp":[999,%[3]d],"lookups":[[0,0,%d]],"logs":[{"broker":1,"dir":%[1]d,"bytes":1000000}]}`, i, now-10_000, now, now-1_000_000))
	}
	return inventory.Source{Name: "snapshot.json", Data: fmt.Appendf(nil, `{"format":"partsize-snapshot/1","taken_at_ms":%d,"bootstrap_server":"kafka:9092",
		"brokers":[{"id":1,"state":"running","config":{"log.retention.hours":"168"},"log_dirs":[%s]}],
		"topics":[{"name":"orders","partition_count":2,"config":{},"partitions":[%s]}]}`, now, strings.Join(dirs, ","), strings.Join(partitions, ","))}
}

// The verdict is unknown exactly if one volume and two disks differ, and the setting that it names settles it.
func TestAnEmptyVolumeMayBeTwo(t *testing.T) {
	t.Parallel()
	for _, q := range []answer.Question{answer.Cluster{}, answer.Scan{}} {
		for rate, want := range map[string][2]string{
			"0.5MB/s": {"ok", "ok"}, "1.45MB/s": {"tight", "ok"}, "2MB/s": {"fails", "ok"}, "2.9MB/s": {"fails", "tight"}, "5MB/s": {"fails", "fails"},
		} {
			brief := func(disk string) answer.Brief {
				return ask(t, scenarioOf("orders:topic.produce="+rate+" "+disk, emptyBroker(990e9)), q).Brief()
			}
			where := fmt.Sprintf("%T at %s", q, rate)
			require.Equal(t, want, [2]string{brief("disk=1TB").Status, brief("disk=2TB").Status}, where)
			b := brief("")
			asks := slices.ContainsFunc(b.Gaps, func(g answer.Gap) bool { return g.Decides && g.Next == "disk=2TB" })
			if assert.Equal(t, want[0] != want[1], asks, where); asks {
				assert.Equal(t, "unknown", b.Status, where)
				assert.Empty(t, b.Fixes, where)
			} else {
				assert.Equal(t, want[0], b.Status, where)
			}
		}
		used := ask(t, scenarioOf("orders:topic.produce=2MB/s", emptyBroker(700e9)), q)
		assert.Equal(t, "fails", used.Brief().Status, "two disks would not have the same 300 GB of other data")
	}
}

func TestASolvedValueNamesTheSharedVolume(t *testing.T) {
	t.Parallel()
	assert.Contains(t, textOf(t, scenarioOf("orders:topic.produce=2MB/s", emptyBroker(990e9)), answer.Size{For: "retention"}), "disk=2TB")
}
