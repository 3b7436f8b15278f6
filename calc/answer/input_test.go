package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// loadAny is [load] for files of any format.
func loadAny(settings string, files ...string) *answer.Scenario {
	return answer.Load(inputOf(settings, files))
}

func inputOf(settings string, files []string) answer.Input {
	in := answer.Input{Settings: pairs(settings), Read: formats.ReadFiles}
	for i, text := range files {
		in.Files = append(in.Files, inventory.Source{Name: fmt.Sprint("file", i+1), Data: []byte(text)})
	}
	return in
}

func loadLink(t *testing.T, fragment string) *answer.Scenario {
	state, problems := link.Parse(fragment)
	require.Empty(t, problems)
	return answer.LoadLink(state.Pairs(), state.Options, nil)
}

func peakOf(t *testing.T, s *answer.Scenario, q answer.Question) float64 {
	return float64(ask(t, s, q).Fullest.Peak)
}

func TestNumberOfLogDirsIsACount(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=1MB/s retention.ms=1d partitions=10 replication.factor=3 brokers=4 "
	for name, q := range questions {
		assert.Equal(t, ask(t, load(topic+"log.dirs=/a,/b,/c "+diskFor(name)), q).Fullest, ask(t, load(topic+"log.dirs=3 "+diskFor(name)), q).Fullest, name)
	}
	_, err := answer.Ask(t.Context(), load(topic+"log.dirs=0"), answer.Cluster{})
	assert.ErrorContains(t, err, "log.dirs=0: is not a valid count")
}

func TestCordonedLogDirGetsNoReplicas(t *testing.T) {
	t.Parallel()
	const topic, broker = "brokers=3 topic.produce=1500kB/s partitions=12 replication.factor=3 retention.ms=1d ", "log.dirs=/d1,/d2\nlog.retention.hours=24\n"
	for name, q := range questions {
		for _, more := range []string{"", " placement=balanced"} {
			settings := topic + diskFor(name) + more
			assert.InEpsilon(t, 2*peakOf(t, load(settings, broker), q), peakOf(t, load(settings, broker+"cordoned.log.dirs=/d2\n"), q), 0.01, name+more)
		}
	}
	a := ask(t, load(topic+"disk=200GB", broker+"cordoned.log.dirs=/d2\n"), answer.Cluster{})
	assert.Equal(t, answer.Fails, a.Status)
	assert.Empty(t, a.Detail.(*fleet.Result).Moves, "Kafka refuses a move to a cordoned log directory")
	assert.Empty(t, a.Warnings)

	old := ask(t, load(topic+"disk=200GB kafka.version=4.2", broker+"cordoned.log.dirs=/d2\n"), answer.Cluster{})
	assert.Equal(t, answer.OK, old.Status, "the setting is from Kafka 4.3")
	assert.Contains(t, strings.Join(old.Warnings, " "), "cordoned.log.dirs")
}

func TestLogDirsOfAFileShareTheDiskOfAListing(t *testing.T) {
	t.Parallel()
	const du, settings = "50G\t/d1/kafka/web-0\n40G\t/d1/kafka/app-0\n", "disk=200GiB oldest.record=5d log.retention.hours=168"
	want := ask(t, loadAny(settings+" log.dirs=/d1/kafka,/d2/kafka", du), answer.Cluster{})
	assert.Equal(t, 100*units.GiB, want.Fullest.Size)
	assert.Equal(t, want.Fullest, ask(t, loadAny(settings, du, "log.dirs=/d1/kafka,/d2/kafka\n"), answer.Cluster{}).Fullest)
}

func TestInternalTopicsHaveTheirOwnConfigs(t *testing.T) {
	t.Parallel()
	for name, compacted := range map[string]bool{"__consumer_offsets": true, "__transaction_state": true, "__share_group_state": false, "__remote_log_metadata": false} {
		log := ask(t, loadAny("log.retention.hours=1", "6G\t/data/"+name+"-0\n"), answer.Partition{}).Detail.(*core.Answer).Scenario.Log()
		assert.Equal(t, compacted, log.Compact && !log.Delete, name)
		assert.True(t, compacted || log.RetentionMs < 0, name)
	}
}

func TestSizeKeepsRoomForInternalTopicsBesideATypedSize(t *testing.T) {
	t.Parallel()
	const topic = " partitions=6 replication.factor=2 brokers=3 retention.ms=1d"
	disk := func(volume string) int64 {
		return int64(*ask(t, load(volume+topic), answer.Size{}).Detail.(*sizing.Result).DiskBytes)
	}
	assert.InEpsilon(t, disk("topic.produce=190kB/s"), disk("topic.size=39GB"), 0.02)
}

func TestEveryQuestionAssumesTheSameBrokers(t *testing.T) {
	t.Parallel()
	for _, more := range []string{"", " replication.factor=2", " racks=2", " replication.factor=4"} {
		settings := "partitions=12 disk=40TB produce=100kB/s retention.ms=1d" + more
		fragment := strings.ReplaceAll(settings, " ", "&")
		state, _ := link.Parse(fragment + "&c-source=scenario")
		want := peakOf(t, load(settings), answer.Cluster{})
		for name, got := range map[string]float64{
			"simulate": peakOf(t, load(settings), answer.Partition{}), "check": peakOf(t, load(settings), answer.Service{ID: "apache-kafka"}),
			"Sizing": peakOf(t, loadLink(t, fragment), answer.Size{}), "Cluster": peakOf(t, answer.LoadCluster(state.Pairs(), state.Options, answer.Input{}).Scenario, answer.Cluster{}),
		} {
			assert.Equal(t, want, got, name+more)
		}
	}
}

func TestTriedRetentionKeepsTheThroughputOfASize(t *testing.T) {
	t.Parallel()
	const topic = "topic.size=2.4TB partitions=12 replication.factor=3 brokers=3 "
	const described = `{"format":"partsize-cluster/1","topics":[{"name":"t","partitions":12,"replication.factor":3,"settings":{"topic.size":"2.4TB","retention.ms":"7d"}}]}`
	const listed = "Topic: t\tPartitionCount: 12\tReplicationFactor: 3\tConfigs: retention.ms=604800000\n"
	for name, q := range questions {
		peak := func(settings string, files ...string) float64 {
			return peakOf(t, load(settings+" "+diskFor(name), files...), q)
		}
		today := peak(topic + "retention.ms=7d")
		assert.Equal(t, today, peak(topic+"retention.ms=7d measured.retention.ms=7d"), name)
		assert.InEpsilon(t, today, peak(topic+"retention.ms=14d"), 0.01, "%s: without it, 14 d explain the size", name)
		assert.InEpsilon(t, 2*today, peak(topic+"retention.ms=14d measured.retention.ms=7d"), 0.02, name)
		assert.InEpsilon(t, today/2, peak(topic+"retention.ms=84h measured.retention.ms=7d"), 0.03, name)
		assert.InEpsilon(t, 2*today, peak("brokers=3 retention.ms=14d", described), 0.02, "%s: a file has both", name)
		assert.InEpsilon(t, 2*today, peak("brokers=3 retention.ms=14d topic.size=2.4TB", listed), 0.02, "%s: a file has the retention", name)
	}

	fragment := strings.ReplaceAll(topic, " ", "&") + "measured.retention.ms=7d&retention.ms="
	assert.InEpsilon(t, 2*peakOf(t, loadLink(t, fragment+"7d"), answer.Size{}), peakOf(t, loadLink(t, fragment+"14d"), answer.Size{}), 0.02)
	solved := ask(t, loadLink(t, fragment+"1d&disk=2TB&for=retention"), answer.Size{}).Detail.(*sizing.Result)
	assert.InEpsilon(t, int64(14*units.Day), int64(*solved.RetentionMs), 0.02)

	const tiered = topic + "remote.storage.enable=true retention.ms=30d measured.retention.ms=1d local.retention.ms="
	assert.InEpsilon(t, 2*peakOf(t, load(tiered+"1d"), answer.Size{}), peakOf(t, load(tiered+"2d"), answer.Size{}), 0.03)
}

func TestLinkOfMeasuredFilesKeepsTheThroughput(t *testing.T) {
	t.Parallel()
	l, err := loadAny("", "Topic: t\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=86400000\n", "80G\t/data/t-0\n").Link()
	require.NoError(t, err)
	assert.Equal(t, link.Pairs{{Key: "partition.size", Value: "80GiB"}, {Key: "measured.retention.ms", Value: "1d"}},
		l.Topics[0].Settings.Only("partition.size", "measured.retention.ms", "topic.produce"))
}
