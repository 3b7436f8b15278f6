package scan_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// TestDecisions compares what a scan decides about typical clusters, but no prose.
func TestDecisions(t *testing.T) {
	t.Parallel()
	const file = "testdata/decisions.txt"
	// A partition receives 8.64 GB per day.
	running := func(brokers int, capacity units.Bytes, of topic) []inventory.Source {
		of.name, of.rate, of.history = "orders", 1e5, true
		return []inventory.Source{newCluster(brokers, 1, capacity).add(of).file()}
	}
	failed := func(brokers, dirs int, config string) []inventory.Source {
		c, listing := failedCluster(brokers, dirs, config)
		return []inventory.Source{c.file(), listing}
	}
	steady := topic{age: 7 * day}
	var got strings.Builder
	for _, row := range []struct {
		name  string
		files []inventory.Source
	}{
		{"steady", running(1, 200e9, steady)},
		{"steady, above the usage limit", running(1, 70e9, steady)},
		{"steady, beside an empty broker", running(2, 200e9, steady)},
		{"no capacity", running(1, 0, steady)},
		{"young, and will fit", running(1, 200e9, topic{age: 2 * day, young: true})},
		{"young, and will not fit", running(1, 40e9, topic{age: 2 * day, young: true})},
		{"unlimited, full within a week", running(1, 120e9, topic{age: 10 * day, young: true, config: "retention.ms=-1"})},
		{"unlimited, full within a year", running(1, 2e12, topic{age: 10 * day, young: true, config: "retention.ms=-1"})},
		{"at its size limit", running(1, 40e9, topic{age: 2 * day, config: "retention.bytes=17GB"})},
		{"future timestamp", running(1, 80e9, topic{age: 6 * day, config: "retention.ms=1d", edit: futureRecord(400 * day)})},
		{"compacted", running(1, 200e9, topic{age: 30 * day, young: true, config: "cleanup.policy=compact", edit: compactedTo(8 * GiB)})},
		{"stopped, with a leader elsewhere", failed(2, 1, "")},
		{"stopped, and needed for writes", failed(2, 1, needsBoth)},
		{"stopped, beside an empty broker", failed(3, 1, "")},
		{"offline, beside an empty log directory", failed(2, 2, "")},
	} {
		a, err := answer.Ask(t.Context(), load(row.files), answer.Scan{Free: 2 * GiB})
		require.NoError(t, err, row.name)
		r := a.Detail.(*scan.Result)
		fmt.Fprintf(&got, "%s\n  %s, exit status %d, findings %q\n", row.name, a.Brief().Status, a.Status, found(r))
		for _, o := range r.Free {
			fmt.Fprintf(&got, "  option %s %v, enough: %t, loses %s\n", o.Kind, o.Settings, o.Enough, o.LostHistory.Text())
		}
		if r.Failure != nil {
			fmt.Fprintf(&got, "  steps %s\n", kinds(r))
		}
	}
	if *update {
		require.NoError(t, os.WriteFile(file, []byte(got.String()), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Equal(t, string(want), got.String())
}
