package answer_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

// One partition of 100 GB with two replicas leaves broker 3.
func TestGuardsAThrottleEndsItsMove(t *testing.T) {
	const drain = "--format=reassignment racks=1 uneven "
	const moved = " --with brokers=2"
	checkExports(t, map[string]exportCase{
		"the follower is not counted":    {drain + "disk=2TB throughput=4MB/s" + moved, `add --throttle 50000000 .*up to about 38 minutes.*below 2000000 bytes`, `moves.json --throttle`},
		"the peak is not counted":        {drain + "disk=4TB throughput=4MB/s topic.peak=40MB/s topic.peak.hours=2" + moved, `below 2[01]000000 bytes`, ""},
		"inferred writes are a bound":    {drain + "disk=2TB" + moved, `add --throttle 100000000 .*inferred.*Higher writes lengthen`, "up to"},
		"an unknown disk has time":       {drain + "throughput=4MB/s" + moved, `add --throttle 100000000 `, ""},
		"a size limit is a full disk":    {drain + "disk=2TB retention.bytes=1TB" + moved, `add --throttle 100000000 `, "about to be full"},
		"the disks grow during the move": {drain + "disk=820GB disk.growth=2TB/day --with placement=balanced", `(before a disk is|about to be) full.*(network|copy that fast)`, "If you add -"},
		"a repair is throttled":          {"--format=reassignment racks=1 down disk=2TB throughput=1MB/s --with placement=balanced", "Do not add --throttle", "If you add -"},
		"suggested moves have no time":   {"--format=reassignment racks=1 uneven disk=2TB throughput=1MB/s", `add --replica-alter-log-dirs-throttle \d+ .*takes about \d`, "add --throttle"},
	})
}

func TestGuardsAnExportCountsOnlyTheLeaderThatAScanShows(t *testing.T) {
	t.Parallel()
	least := func(leaders ...int32) int {
		c := newMovingCluster(5, 1, 1, func() units.Bytes { return 1000 * units.GiB })
		c.add("orders", map[string]string{"retention.ms": "86400000"}, 80*units.GiB, [][]int32{{101, 105}, {102, 105}})
		for i, id := range leaders {
			c.Topics[0].Partitions[i].Leader = &id
		}
		m, err := changeTo(load("throughput=2MB/s", c.file()), "brokers=4").Moves(t.Context())
		require.NoError(t, err)
		found := regexp.MustCompile(`below (\d+) bytes`).FindStringSubmatch(strings.Join(strings.Fields(m.Instructions()), " "))
		require.NotNil(t, found, m)
		n, err := strconv.Atoi(found[1])
		require.NoError(t, err)
		return n
	}
	assert.Equal(t, []int{2e6, 4e6, 4e6}, []int{least(101, 102), least(105, 105), least()})
}

func TestGuardsNoStepWaitsForEverOrGoesBackIntoAFullDisk(t *testing.T) {
	const (
		cluster          = "--format=reassignment racks=1 uneven oldest.record=3d "
		balance          = " --with placement=balanced "
		waits, ends      = "sizes have dropped", "ends the way back"
		tiers, tiersOnly = "remote.storage.enable=true local.retention.ms=1h ", "upload first"
		typed            = "brokers=9 disk=1TB throughput=3MB/s replicas=3 partitions=18 retention=8d --with "
	)
	checkExports(t, map[string]exportCase{
		"young records are awaited":          {cluster + "disk=4TB retention=30d" + balance + "retention=9d", "change the topics.*--execute", waits},
		"a config export awaits them":        {"racks=1 uneven oldest.record=3d disk=4TB retention=30d" + balance + "retention=9d", "retention.ms=", "Reassign after"},
		"old records are awaited":            {cluster + "disk=4TB retention=30d" + balance + "retention=2d", waits + ".*--execute", ""},
		"the way back overfills a disk":      {cluster + "disk=1TB" + balance + "retention=4d", "--execute.*configs that have waited.*" + ends, ""},
		"it may, on disks of unknown size":   {cluster + balance + "retention=4d", ends, ""},
		"large disks keep the way back":      {cluster + "disk=4TB" + balance + "retention=4d", "configs that have waited", ends},
		"so does a config that needs no GB":  {cluster + balance + "max.message.bytes=2MB", "configs that have waited", ends},
		"brokers leave before the uploads":   {typed + tiers + "brokers=3", "a disk is full.*" + tiersOnly, ""},
		"the moves start before the uploads": {cluster + "1:/a:disk=390GB 1:/b:disk=10GB disk=1100GB --with " + tiers + "brokers=2", tiersOnly, ""},
		"enough brokers need no order":       {typed + tiers + "brokers=8", "remote.storage.enable=true", tiersOnly},
		"uploads do not help":                {typed + "remote.storage.enable=true local.retention.ms=7d brokers=3", "a disk is full", tiersOnly},
	})
}

func TestGuardsAScanNamesARunningMove(t *testing.T) {
	t.Parallel()
	for _, size := range []units.Bytes{150 * units.GiB, 205 * units.GiB} { // the second is above the usage limit
		screen := func(edit func(*movingCluster)) (status, text string) {
			c := newMovingCluster(4, 1, 1, func() units.Bytes { return 1000 * units.GiB })
			c.add("orders", map[string]string{"retention.ms": "604800000"}, size, slices.Repeat([][]int32{{101, 102}}, 4))
			edit(c)
			a := ask(t, load("throughput=1kB/s", c.file()), answer.Scan{})
			var out strings.Builder
			require.NoError(t, a.Write(&out, answer.Text))
			return a.Brief().Status, strings.Join(strings.Fields(out.String()), " ")
		}
		status, resting := screen(func(*movingCluster) {})
		assert.Contains(t, resting, "placement=balanced")
		assert.NotContains(t, resting, "in progress")

		during, moving := screen(func(c *movingCluster) {
			p := &c.Topics[0].Partitions[1]
			p.Replicas, p.Adding, p.Removing = []int32{103, 102, 101}, []int32{103}, []int32{101}
			p.Logs = append(p.Logs, p.Logs[0])
			p.Logs[2].Broker, p.Logs[2].Bytes = 103, size-110*units.GiB
		})
		assert.Regexp(t, "orders-1 is in progress, with 110 GiB still to copy", moving)
		assert.NotRegexp(t, "placement=balanced|stall", moving)
		assert.Equal(t, status, during)
	}
}
