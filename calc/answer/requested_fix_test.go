package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// This file checks that a fix or a figure answers what was requested.

func TestALargerDiskLeavesOutTheAddedLogDirectory(t *testing.T) {
	t.Parallel()
	for _, disks := range []string{"log.dirs=/a,/b disk=2.4TB add_dir=/c", "volumes=2 disk=1.2TB add_dir=/c", "disk=1.8TB add_dir=/c"} {
		s := load("brokers=1 partitions=36 throughput=5.5MB/s placement=balanced " + disks)
		a := ask(t, s, answer.Cluster{})
		fix := a.Brief().Fixes[0]
		require.Contains(t, fix.Settings[0], "disk=", disks)
		fixed := ask(t, s.With(nil, pairs(strings.Join(fix.Settings, " "))...), answer.Cluster{AnswerOnly: true}).Fullest
		assert.InDelta(t, 0.795, float64(fixed.Peak)/float64(fixed.Size), 0.005, disks)
		var screen strings.Builder
		require.NoError(t, answer.Terminal{}.Write(&screen, a))
		assert.Equal(t, strings.Contains(disks, "log.dirs"), strings.Contains(screen.String(), "disk=2x"), screen.String())
	}
}

// Each broker receives 12 MB/s, and uploads nothing for 36 hours.
func TestAnOutageThatDoesNotFitHasItsDiskSize(t *testing.T) {
	t.Parallel()
	const tiered = "remote.storage.enable=true local.retention=8h retention=9d throughput=24MB/s partitions=30 replicas=3 brokers=6 remote.outage.tolerated=36h "
	for disk, isTooSmall := range map[string]bool{"disk=1TB": true, "disk=3TB": false} {
		b := ask(t, load(tiered+disk), answer.Cluster{}).Brief()
		assert.Equal(t, isTooSmall, strings.Contains(fmt.Sprint(b.Fixes), "disk=1.97TB"), b.Fixes)
		assert.Equal(t, isTooSmall, strings.HasPrefix(b.Headline, "An outage"), b.Headline)
	}
}

func TestTheThroughputOfTheOnlyNewTopicIsSolved(t *testing.T) {
	t.Parallel()
	today := load("brokers=9 disk=2.5TB disk.used=58% replicas=3")
	a, _ := solveChange(t, today, "search:retention=7d search:partitions=18", "throughput")
	assert.Contains(t, plainSpaces(a.Brief().Headline), "2.67 MB/s")
	_, err := answer.Ask(t.Context(), today.With(nil, pairs("search:retention=7d")...), answer.Size{For: "throughput", Baseline: today})
	assert.Error(t, err, "the name may be misspelled")
}

func TestTheHardwareOfAFixIsForTheRequestedRetention(t *testing.T) {
	t.Parallel()
	today := load("brokers=6 disk=1.8TB replicas=3 partitions=72 a:throughput=5MB/s a:retention=7d")
	const added = "n:throughput=2MB/s n:retention=3d"
	a, _ := solveChange(t, today, added, "retention")
	disk, _ := solveChange(t, today, added, "disk")
	brokers, _ := solveChange(t, today, added, "brokers")
	for _, p := range []core.Pair{link.PairsOf(disk.Plan().Solved)[0], link.PairsOf(brokers.Plan().Solved)[0]} {
		assert.Contains(t, fmt.Sprint(a.Brief().Fixes), p.Key+"="+p.Value)
	}
}

// By count, /a would get both large replicas of /c.
func TestTheReplicasOfARemovedDiskAreSharedBySize(t *testing.T) {
	t.Parallel()
	var dirs []string
	partition := 0
	for i, sizes := range [][]int{{900}, {300, 300, 300}, {200, 200}} {
		var logs []string
		for _, size := range sizes {
			logs = append(logs, fmt.Sprintf(`{"partition":"orders-%d","size":%d000000000,"offsetLag":0,"isFuture":false}`, partition, size))
			partition++
		}
		dirs = append(dirs, fmt.Sprintf(`{"logDir":"/%c","error":null,"partitions":[%s]}`, 'a'+i, strings.Join(logs, ",")))
	}
	today := load("disk=1TB volumes=3 retention=7d", `{"version":1,"brokers":[{"broker":1,"logDirs":[`+strings.Join(dirs, ",")+"]}]}")
	a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("volumes=2")...))
	require.NoError(t, err)
	assert.InEpsilon(t, 1.1e12, float64(a.Fullest.Peak), 0.02)
}
