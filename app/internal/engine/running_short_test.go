package engine_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestTheUsualSourceOfAThroughputIsNamedOnce(t *testing.T) {
	t.Parallel()
	p := openRunning(t)
	p.whatIf("clicks:topic.produce", "1MB/s")
	v := scanned(p, view.RunningPanel)
	assert.Contains(t, v.TopicsNote, "from offsets")
	for _, topic := range v.Topics {
		assert.NotEqual(t, "from offsets", topic.Source, topic.Name)
		assert.Equal(t, topic.Name == "clicks", topic.Source == "from your input", topic.Name)
	}
}

func TestThePeakOfAnUncheckedBrokerDoesNotSqueezeAMeasuredDisk(t *testing.T) {
	t.Parallel()
	const df = "$ echo node.id=1\nnode.id=1\n$ df -B1\nFilesystem 1B-blocks Used Available Use% Mounted on\n" +
		"/dev/sdb 1073741824000 536870912000 536870912000 50% /data1\n"
	onBoth := strings.NewReplacer("ReplicationFactor: 1", "ReplicationFactor: 2", "Replicas: 1\tIsr: 1", "Replicas: 1,2\tIsr: 1,2").Replace(dayOfOrders)
	p := withSizes(t, [][]int64{{500 << 30}, {400 << 30}}, view.File{Name: "df.txt", Data: []byte(df)},
		view.File{Name: "topics.txt", Data: []byte(onBoth)})
	p.whatIf("orders:topic.produce", "100MB/s")
	v := scanned(p, view.RunningPanel)
	require.Len(t, v.Dirs, 2)
	require.Regexp(t, `Peak [\d.]+.TiB`, v.Dirs[1].Bar.Summary)
	room := regexp.MustCompile(`class='room' x='[^']*' width='([\d.]+)%'`).FindStringSubmatch(v.Dirs[0].Bar.Plot)
	require.NotNil(t, room)
	width, err := strconv.ParseFloat(room[1], 64)
	require.NoError(t, err)
	assert.InDelta(t, 100, width, 0.01)
	assert.Regexp(t, `^1.?000.GiB$`, v.Dirs[0].Capacity.Text, "it is in the unit of what is used")
	assert.Equal(t, v.Dirs[0].Capacity.Text, v.AssumedDisk)
}

func TestLargeCausesFollowTheHeadline(t *testing.T) {
	t.Parallel()
	for file, cause := range map[string]string{"two-causes-backup.txt": "backup.tar.gz", "full-disk-names-topic.txt": "load-test"} {
		v := scanned(openRunning(t, checkFiles+file), view.RunningPanel)
		require.NotEmpty(t, v.LargeCauses, file)
		assert.Contains(t, plain(v.LargeCauses[0]), cause)
		assert.NotContains(t, v.Remarks, v.LargeCauses[0], file)
	}
}
