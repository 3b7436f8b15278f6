package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

const (
	oldScanFile    = "../../docs/examples/snapshot.json"
	oldScanSeconds = 1791900600
)

// whatIfCommand returns the command that the page shows for a what-if of a snapshot, at some Unix time.
func whatIfCommand(t *testing.T, path string, now units.Millis, key, value string) string {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	s := answer.Load(answer.Input{Files: []inventory.Source{{Name: path, Data: data}}, Settings: []core.Pair{{Key: key, Value: value}}})
	a, err := answer.Ask(t.Context(), s, answer.Scan{Now: now})
	require.NoError(t, err)
	commands := answer.ScanChanges(a.Detail.(*answer.ScanResult), true)[0].Commands
	require.Len(t, commands, 1)
	return commands[0]
}

func TestAnOldScanCutsNoRetentionThatHasChangedSince(t *testing.T) {
	freeing := func(hours int) string {
		t.Setenv("SOURCE_DATE_EPOCH", fmt.Sprint(oldScanSeconds+hours*3600))
		_, text, _ := runIn(t, "scan", oldScanFile, "--free", "200GiB", "--on", "2:/data/a")
		lines := strings.Split(strings.ReplaceAll(text, "\\\n", ""), "\n")
		i := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, "retention.ms=432000000") })
		require.GreaterOrEqual(t, i, 0, text)
		return lines[i]
	}
	assert.Regexp(t, `^ *kafka-configs\.sh [^|;]*$`, freeing(23), "a fresh scan has one plain command")
	const later = oldScanSeconds*1000 + 2*units.Day
	cut, raise := freeing(25), whatIfCommand(t, oldScanFile, later, "orders:retention.ms", "10d")
	compact := whatIfCommand(t, oldScanFile, later, "orders:cleanup.policy", "compact")

	forEachShell(t, func(t *testing.T, newCluster func(topics ...string) *standInKafka) {
		for command, newDays := range map[string]int64{cut: 5, raise: 10} {
			for days, want := range map[int64]int64{7: newDays, 3: 3, 30: 30, 70: 70} {
				c := newCluster("orders")
				c.set("orders@retention.ms", days*dayMs)
				output, succeeds := c.runCommand(0, command)
				assert.Equal(t, days == 7, succeeds, output)
				assert.Equal(t, days != 7, strings.Contains(output, "Scan again"), output)
				assert.Equal(t, map[string]int64{"orders@retention.ms": want * dayMs}, c.overrides(), command)
			}
		}
		for tombstoneMs, want := range map[int64]string{dayMs: "compact", 1: ""} { // a limit that the new policy brings into force
			c := newCluster("orders")
			c.set("orders@delete.retention.ms", tombstoneMs)
			output, _ := c.runCommand(0, compact)
			assert.Equal(t, want, c.read("orders@cleanup.policy"), output)
		}
	})
}
