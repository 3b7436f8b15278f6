package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

func TestALoadLeavesTheDatesOfTheGrowth(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(225, 2))
	for range testsize.Pick(3, 8) {
		used, rate := 56+r.IntN(6), 3+r.IntN(4)
		line := fmt.Sprintf("compare brokers=6 disk=4TB replicas=3 disk.used=%d%% disk.growth=2GB/day orders:throughput=%dMB/s orders:retention=7d "+
			"orders:partitions=24 --with orders:throughput=3x orders:for=4d in=%dd", used, rate, oneOfThese(r, 0, 30, 321))
		assert.Contains(t, wordsOfScreen(t, line), fmt.Sprintf("Apart from the load, a disk is above the 80 %% limit after %d days", (80-used)*20), line)
	}
}

func TestTheReportOfASaleSaysWhatItDeletes(t *testing.T) {
	t.Parallel()
	const sale = "compare brokers=6 disk=4TB replicas=3 disk.used=60% orders:throughput=7MB/s orders:retention=7d orders:partitions=24 --format md " +
		"--with orders:throughput=3x orders:for=4d in=30d "
	for change, deletes := range map[string]bool{"orders:retention=3d restore=auto": true, "orders:retention=8d brokers=7": false} {
		_, report, _ := runIn(t, strings.Fields(sale+change)...)
		title, _, _ := strings.Cut(report, "\n")
		assert.Contains(t, title, "more change")
		assert.Equal(t, deletes, strings.Contains(title, "deletes records"), title)
		assert.LessOrEqual(t, utf8.RuneCountInString(title), len("# ")+100, title)
	}
	_, report, _ := runIn(t, strings.Fields(sale)...)
	assert.Regexp(t, `end the load on orders after \d+`, report)
}

func TestTheSumOfACutEndsAtTheDiskOfItsFix(t *testing.T) {
	t.Parallel()
	for _, used := range []int{85, 91} {
		_, report, _ := runIn(t, strings.Fields(fmt.Sprintf("compare brokers=4 disk=2TB disk.used=%d%% disk.growth=10GB/day replicas=3 events:topic.size=4TB "+
			"events:retention=7d events:partitions=48 --format md --with events:retention=3d restore=5d", used))...)
		fix := regexp.MustCompile(`disks of ([\d.]+.TB), not`).FindStringSubmatch(report)
		require.NotNil(t, fix, report)
		assert.Contains(t, report, "**Disk needed** | **"+fix[1])
	}
}
