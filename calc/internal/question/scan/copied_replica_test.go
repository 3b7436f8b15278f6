package scan_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
)

// copiedLog is the only partition of a topic, which fills a segment of 1 GiB in each interval. Its ages count back from the listing.
type copiedLog struct {
	interval time.Duration
	born     time.Duration // the age of the topic
	kept     time.Duration // the retention so far
	config   string        // further configs; a retention.ms among them has just been set

	copied time.Duration // when broker 1 began to copy it; 0 if it has had it from the start
	speed  int           // of the copy, as a multiple of the writes
	isr    string        // the default is 1
	flood  time.Duration // for how long the writes have been 30 times as fast
}

const week = 7 * 24 * time.Hour

// output returns what collect.sh prints for broker 1, whose disk is half full.
func (l copiedLog) output() inventory.Source {
	var rows []string
	row := func(size int, age time.Duration, name string) {
		rows = append(rows, fmt.Sprintf("-rw-r--r-- 1 k k %d %s +0000 %s\n", size, scriptTime.Add(-age+123456).Format("2006-01-02 15:04:05.000000000"), name))
	}
	copiedAt := l.copied
	n := 0
	for age := l.born - l.interval; age > 0; n++ { // age is that of the last record in segment n
		listed := age
		if l.copied > 0 && age <= l.copied+l.kept {
			copiedAt -= l.interval / time.Duration(l.speed)
			listed = min(age, copiedAt)
		}
		if listed <= 0 { // the copy has not got further
			break
		} else if age <= l.kept {
			row(1<<30, listed, fmt.Sprintf("%020d.log", n<<20))
		}
		if age <= l.flood {
			age -= l.interval / 30
		} else {
			age -= l.interval
		}
	}
	used := len(rows) << 20
	row(1<<20, time.Second, fmt.Sprintf("%020d.log", n<<20))
	assigned := l.born
	if l.copied > 0 {
		assigned = l.copied
	}
	row(43, assigned, "partition.metadata")
	config := l.config
	if !strings.Contains(config, "retention.ms") {
		config += fmt.Sprint("retention.ms=", l.kept.Milliseconds())
	}
	replicas, isr := "1", "1"
	if l.isr != "" {
		replicas, isr = "1,2", l.isr
	}
	text := fmt.Sprintf("# partsize-collect/1\n== kafka-1\n# %s UTC\n", scriptTime.Format(time.DateTime)) +
		fmt.Sprintf("Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb %d %d %d 50%% /data\n", 2*used, used+1024, used-1024) +
		"node.id=1\n/data/kafka/:\ntotal 4\ndrwxr-xr-x 2 k k 4096 2026-10-13 11:00:00.123456789 +0000 orders-0\n\n" +
		fmt.Sprintf("/data/kafka/orders-0:\ntotal %d\n%s\n# From /etc/kafka/server.properties\nlog.dirs=/data/kafka\n\n", used+1024, strings.Join(rows, "")) +
		fmt.Sprintf("Topic: orders\tPartitionCount: 1\tReplicationFactor: %d\tConfigs: cleanup.policy=delete,%s\n", len(replicas)/2+1, config) +
		fmt.Sprintf("\tTopic: orders\tPartition: 0\tLeader: %s\tReplicas: %s\tIsr: %[1]s\n# partsize-collect end\n", isr, replicas)
	return inventory.Source{Name: "kafka-1.txt", Data: []byte(text)}
}

// verdict returns that of the disk, and the first screen.
func (l copiedLog) verdict(t *testing.T) (verdict, screen string) {
	a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: []inventory.Source{l.output()}}), answer.Scan{})
	require.NoError(t, err)
	return string(a.Detail.(*answer.ScanResult).LogDirs[0].Verdict), fmt.Sprintf("%+v\n%+v", l, a.Brief())
}

var alarms = []string{"fills", "may-fill"}

func TestGuardsACopyIsNotTrafficButAFloodIs(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(12, 200) {
		random := rand.New(rand.NewPCG(uint64(seed), 171))
		hours := func(from, to int) time.Duration {
			return time.Duration(from*60+random.IntN((to-from)*60)) * time.Minute
		}
		steady := copiedLog{interval: hours(1, 4), born: hours(400, 4000), kept: week, speed: 12 + random.IntN(300)}
		steady.copied = hours(36, 165)
		verdict, screen := steady.verdict(t)
		assert.Equal(t, "fits", verdict, screen)
		assert.NotContains(t, screen, "holds only")

		flooded := steady
		flooded.flood = hours(5, 10)
		verdict, screen = flooded.verdict(t)
		assert.Contains(t, alarms, verdict, screen)

		for _, raised := range []copiedLog{ // from one day to 30: on an old replica, on a young topic, and on an earlier copy
			{born: hours(800, 4000)}, {born: hours(30, 600)}, {born: hours(800, 4000), copied: hours(60, 600), speed: steady.speed},
		} {
			raised.interval, raised.kept, raised.config = steady.interval/2, 24*time.Hour, "retention.ms=2592000000"
			verdict, screen = raised.verdict(t)
			assert.Contains(t, alarms, verdict, screen)
		}
	}
}

// These outputs lack the sizes of kafka-log-dirs.sh, so nothing tells a copy from a flood.
func TestGuardsACopyWithoutAnEndGetsNoAllClear(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		copiedLog
		verdict, next string
	}{
		"it is still running":          {copiedLog{copied: time.Hour}, "unknown", "--bootstrap-server"},
		"it has only just ended":       {copiedLog{copied: 4 * time.Hour}, "unknown", "--bootstrap-server"},
		"a flood continues at its end": {copiedLog{copied: 6 * time.Hour, flood: 3 * time.Hour}, "unknown", "--bootstrap-server"},
		// Its writes have been steady for a day. Only the leader's output can show that it is still behind.
		"the replica is not in sync": {copiedLog{copied: 30 * time.Hour, isr: "2"}, "fits", "--script"},
	} {
		c.interval, c.born, c.kept, c.speed = time.Hour, 10*week, week, 45
		a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Files: []inventory.Source{c.output()}}), answer.Scan{})
		require.NoError(t, err)
		assert.EqualValues(t, c.verdict, a.Detail.(*answer.ScanResult).LogDirs[0].Verdict, name)
		require.Equal(t, answer.StatusUnknown, a.Brief().Status, "%s: %+v", name, a.Brief())
		assert.Contains(t, a.Brief().Gaps[0].Next, c.next, name)
	}
}

func TestGuardsAYoungLogThatIsNoCopyKeepsItsAlarm(t *testing.T) {
	t.Parallel()
	for name, l := range map[string]copiedLog{
		"it starts at offset 0": {born: 5 * time.Hour, kept: week},
		"a purge":               {born: 5 * time.Hour, kept: 3 * time.Hour, config: "retention.ms=604800000"},
	} {
		l.interval = 5 * time.Minute
		verdict, screen := l.verdict(t)
		assert.Contains(t, alarms, verdict, "%s: %s", name, screen)
	}
}
