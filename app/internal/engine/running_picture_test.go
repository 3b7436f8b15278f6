package engine_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

// dayOfOrders is the output of kafka-topics.sh for one partition on broker 1.
const dayOfOrders = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=86400000\n" +
	"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"

// withSizes returns a page with the output of kafka-log-dirs.sh. Each disk of each broker has one replica of the topic orders.
func withSizes(t *testing.T, brokers [][]int64, more ...view.File) *page {
	var listed []any
	for id, sizes := range brokers {
		var dirs []any
		for disk, size := range sizes {
			replica := map[string]any{"partition": fmt.Sprint("orders-", disk), "size": size, "offsetLag": 0, "isFuture": false}
			dirs = append(dirs, map[string]any{"logDir": fmt.Sprint("/data", disk+1), "error": nil, "partitions": []any{replica}})
		}
		listed = append(listed, map[string]any{"broker": id + 1, "logDirs": dirs})
	}
	data, err := json.Marshal(map[string]any{"version": 1, "brokers": listed})
	require.NoError(t, err)
	p := open(t, "#v=1&view=running")
	p.Running.Open(append(more, view.File{Name: "log-dirs.txt", Data: data}))
	return p
}

func TestDisksOfABrokerStandTogether(t *testing.T) {
	t.Parallel()
	var labels []string
	for _, d := range scanned(openRunning(t), view.SizesPanel).Dirs {
		labels = append(labels, fmt.Sprint(d.Label, " ", d.NextBroker))
	}
	assert.Equal(t, []string{"Broker 2 /data/a false", "Broker 2 /data/b false", "Broker 1 /data/a true", "Broker 1 /data/b false",
		"Broker 3 /data/a true", "Broker 3 /data/b false"}, labels)
}

func TestPictureHidesNoneOfTheFullestDisks(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range 20 {
		count, disks := 1+random.IntN(5), 1+random.IntN(12)
		brokers, bySize := make([][]int64, count), make([]string, count*disks)
		for i, rank := range random.Perm(count * disks) {
			brokers[i/disks] = append(brokers[i/disks], int64(100-rank)<<30)
			bySize[rank] = fmt.Sprintf("/data%d on broker %d", i%disks+1, i/disks+1)
		}
		v := scanned(withSizes(t, brokers), view.SizesPanel)
		var labels []string
		var order [][2]int // the broker and the disk of each bar
		for _, d := range v.Dirs {
			var at [2]int
			_, err := fmt.Sscanf(d.Name, "/data%d on broker %d", &at[1], &at[0])
			require.NoError(t, err)
			if last := len(order) - 1; slices.ContainsFunc(order, func(other [2]int) bool { return other[0] == at[0] }) {
				assert.True(t, order[last][0] == at[0] && order[last][1] < at[1], "%s follows %v", d.Name, labels)
			}
			assert.Equal(t, disks > 1, strings.Contains(d.Label, "/data"), "a path tells the disks of a broker apart")
			labels, order = append(labels, d.Name), append(order, at)
		}
		assert.Subset(t, labels, bySize[:min(len(bySize), 6)])
		assert.Equal(t, strings.Fields(bySize[0])[3], strings.Fields(labels[0])[3], "the worst broker is first")
		assert.Equal(t, len(bySize), len(labels)+v.MoreDirs)
	}
}

func TestByteTicksAreRound(t *testing.T) {
	t.Parallel()
	topics := view.File{Name: "topics.txt", Data: []byte(dayOfOrders)}
	tick := regexp.MustCompile(`>([\d.]+)\x{a0}\w+<`)
	for size := int64(5 << 30); size < 3<<40; size = size * 9 / 5 {
		ticks := tick.FindAllStringSubmatch(scanned(withSizes(t, [][]int64{{size}}, topics), view.RunningPanel).Chart.Labels, -1)
		require.True(t, 2 <= len(ticks) && len(ticks) <= 4, size)
		assert.Regexp(t, `^(0\.5|[125]0*)$`, ticks[0][1])
		step, _ := strconv.ParseFloat(ticks[0][1], 64)
		assert.Equal(t, fmt.Sprint(step*float64(len(ticks))), ticks[len(ticks)-1][1])
	}
}

func TestOnlyDfHasOnlyVolumes(t *testing.T) {
	t.Parallel()
	v := scanned(openRunning(t, checkFiles+"df-and-du-a.txt"), view.RunningPanel)
	assert.True(t, v.OnlyVolumes)
	assert.Empty(t, v.Legend)
	assert.Contains(t, v.Dirs[0].Bar.Summary, "Used")

	p := openRunning(t, checkFiles+"df-and-du-a.txt", checkFiles+"df-and-du-a.du.txt")
	p.engine.ReadAll = readAll
	assert.False(t, scanned(p, view.RunningPanel).OnlyVolumes)
}
