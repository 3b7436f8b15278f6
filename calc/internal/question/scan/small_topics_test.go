package scan_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// oneSegment is a topic with one partition on broker 1, whose only segment is active.
type oneSegment struct {
	size             units.Bytes
	base             int64
	created, written time.Duration // before the run of the script
	config           string
}

// addTo adds the topic to the outputs of collect.sh for a healthy cluster.
func (s oneSegment) addTo(files []inventory.Source) (with []inventory.Source) {
	date := func(ago time.Duration) string {
		return scriptTime.Add(-healthyRun(1).ago-ago).Format(time.DateTime) + ".104729537 +0000"
	}
	listing := fmt.Sprintf("/srv/kafka/data/tiny-0:\ntotal %d\n-rw-r--r-- 1 kafka kafka %d %s %020d.log\n-rw-r--r-- 1 kafka kafka 43 %s partition.metadata\n\n",
		int64(s.size/units.KiB), int64(s.size), date(s.written), s.base, date(s.created))
	described := fmt.Sprintf("Topic: tiny\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: %s\n\tTopic: tiny\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n", s.config)
	configs := "All configs for topic tiny are:\n"
	key, _, _ := strings.Cut(s.config, "=")
	for setting := range strings.FieldsSeq(printedDefaults + " retention.ms=604800000 segment.bytes=1073741824") {
		if !strings.HasPrefix(setting, key+"=") {
			configs += fmt.Sprintf("  %s sensitive=false synonyms={}\n", setting)
		}
	}
	configs += fmt.Sprintf("  %s sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:%[1]s}\n", s.config)
	const sizes = `{"broker":1,"logDirs":[{"partitions":[`
	for i, f := range files {
		text := string(f.Data)
		if i == 0 {
			text = strings.Replace(text, "# From ", listing+"# From ", 1)
			text = strings.Replace(text, "drwxr-xr-x", fmt.Sprintf("drwxr-xr-x 1 kafka kafka 4096 %s tiny-0\ndrwxr-xr-x", date(s.written)), 1)
		}
		text = strings.Replace(text, "\nAll configs for", described+"\n"+configs+"All configs for", 1)
		text = strings.Replace(text, sizes, sizes+fmt.Sprintf(`{"partition":"tiny-0","size":%d,"offsetLag":0,"isFuture":false},`, int64(s.size)), 1)
		with = append(with, pastedText(f.Name, text))
	}
	return with
}

func TestGuardsATinyTopicKeepsTheStatus(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	forSteadyClusters(t, func(t *testing.T, c steadyCluster, random *rand.Rand) {
		files := c.healthyFiles()
		require.Equal(t, "ok", judge(t, files).status)
		// Up to a hundred-thousandth of the disk, which is 1 MB of 100 GB.
		_, used := c.on(1)
		for _, config := range []string{"retention.ms=3600000", "retention.ms=172800000", "retention.ms=-1", "cleanup.policy=compact", "retention.bytes=1073741824"} {
			for _, base := range []int64{0, 1 + random.Int64N(1e6)} {
				tiny := oneSegment{
					size: 100 + units.Bytes(random.Int64N(int64(used/50_000))), base: base, config: config,
					created: time.Duration(1+random.IntN(300)) * day, written: []time.Duration{0, time.Second, 20 * time.Minute}[random.IntN(3)],
				}
				got := judge(t, tiny.addTo(files))
				require.Len(t, got.Topics, c.topics+1)
				assert.Equal(t, "ok", got.status, "%+v: %s", tiny, got.text)
			}
		}
	})
}

func TestGuardsASingleSegmentThatMayBeNewWithholdsOK(t *testing.T) {
	t.Parallel()
	c := steadyCluster{brokers: 1, topics: 2, partitions: 10, replicas: 1, segments: 6} // about 11 GiB are free
	for want, topic := range map[string]oneSegment{
		"fails":   {size: 200 * units.MiB, created: 3 * time.Minute},
		"unknown": {size: 200 * units.MiB, created: 1000 * time.Hour}, // its first record can be minutes old
		"ok":      {size: 200 * units.MiB, created: 1000 * time.Hour, base: 5000},
	} {
		topic.config = "retention.ms=172800000"
		got := judge(t, topic.addTo(c.healthyFiles()))
		assert.Equal(t, want, got.status, got.text)
	}
}
