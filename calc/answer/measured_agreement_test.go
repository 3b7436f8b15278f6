package answer_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
)

// everyBroker puts a replica of each of 12 partitions on every broker, so that a broker stores a third of topic.size.
const everyBroker = "partitions=12 replication.factor=3 brokers=3 "

func textOf(t *testing.T, s *answer.Scenario, q answer.Question) string {
	return written(t, ask(t, s, q), answer.Text)
}

func TestAllQuestionsStartFromTheSameMeasuredSize(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]float64{
		"oldest.record=2d retention.ms=7d":                                                      2e12 / 3 * 7 / 2,
		"oldest.record=3d retention.ms=3d topic.produce=10MB/s":                                 10e6 * 3 * 86400,
		"oldest.record=6h remote.storage.enable=true local.retention.ms=1d retention.ms=2d":     2e12 / 3 * 4,
		"retention.ms=12h produce.series=0:1MB/s,1h:3MB/s,2h:2MB/s,3h:2500kB/s horizon=2d":      12 * 2.5e6 * 43200,
		"retention.ms=3d topic.produce=5MB/s replication.factor=3 segment.bytes=512MiB racks=3": 5e6 * 3 * 86400,
	} {
		s := scenarioOf(everyBroker + "topic.size=2TB disk=1TB " + settings)
		partition, cluster := ask(t, s, answer.Partition{}), ask(t, s, answer.Cluster{})
		for _, a := range []*answer.Answer{partition, cluster, ask(t, s, answer.Service{ID: "apache-kafka"})} {
			assert.InEpsilon(t, want, float64(a.Fullest.Peak), 0.03, "%T %s", a.Detail, settings)
		}
		full, dir := partition.Detail.(*core.Answer).Disk.Full.At, cluster.Detail.(*fleet.Result).Dirs[0]
		last := len(fleet.Levels) - 1
		assert.GreaterOrEqual(t, full+full/100, dir.Crosses[last], settings)
		assert.LessOrEqual(t, full-full/100, dir.Surely[last], settings)
	}
}

func TestATopicWithoutAThroughputCountsAtItsMeasuredSize(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{"cleanup.policy=compact", "cleanup.policy=compact,delete retention.ms=3d", "retention.ms=-1"} {
		s := scenarioOf(everyBroker + "topic.size=2TB disk=1TB " + settings)
		a := ask(t, s, answer.Cluster{})
		assert.InEpsilon(t, 2e12/3, float64(a.Fullest.Peak), 0.01, settings)
		assert.Equal(t, answer.InputNeeded, a.Status, settings)
		assert.Contains(t, textOf(t, s, answer.Partition{}), "67 % 667 GB", settings)
	}
}

func TestAMeasuredSizeAboveTheDiskIsFullFromTheStart(t *testing.T) {
	t.Parallel()
	for _, retention := range []string{"3d", "-1"} {
		s := scenarioOf(everyBroker + "topic.size=4TB disk=1TB retention.ms=" + retention)
		assert.Equal(t, answer.Fails, ask(t, s, answer.Cluster{}).Status)
		assert.Contains(t, textOf(t, s, answer.Cluster{}), "broker 1 is full from the start")
		assert.Regexp(t, `full from the start|133 % \(1.33 TB`, textOf(t, s, answer.Partition{}))
	}
	_, err := answer.Ask(context.Background(), scenarioOf("disk=100GB", measuredCluster("a retention.ms=86400000 60")...), answer.Cluster{})
	assert.ErrorContains(t, err, "contains 120 GB of records, which exceeds its size of 100 GB", "a file shows this very disk")
}

func TestALowerRetentionStillGivesTodaysUsage(t *testing.T) {
	t.Parallel()
	s := scenarioOf(everyBroker + "topic.size=2TB disk=1TB retention.ms=3d")
	const today = "the fullest disk needs 67 % (667 GB of 1 TB) until Kafka has deleted the older data"
	assert.NotContains(t, textOf(t, s, answer.Partition{}), "until Kafka")
	lower := s.With(nil, pairs("retention.ms=1d")...)
	assert.Contains(t, textOf(t, lower, answer.Partition{}), today)
	assert.Contains(t, written(t, ask(t, s, answer.Compare{With: lower}), answer.Text), today)

	text := written(t, ask(t, s, answer.Compare{With: s.With(nil, pairs("replication.factor=2")...)}), answer.Text)
	assert.Contains(t, text, "Changed settings Baseline Changed replication.factor 3 2 Figures")
	assert.Contains(t, written(t, ask(t, s, answer.Partition{}), answer.Text), "Oldest readable record up to 3 d 1 h")
}

func TestNoThroughputFitsIfOnlySizeLimitsAboveTheDiskApply(t *testing.T) {
	t.Parallel()
	for _, retention := range []string{"-1", "9223372036854775807"} {
		s := scenarioOf(everyBroker + "disk=1TB retention.bytes=100GB retention.ms=" + retention)
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
			assert.Zero(t, throughputsOf(t, ask(t, s, q)).Highest, "%T", q)
			assert.Contains(t, textOf(t, s, q), "The data does not fit: the size limits")
		}
		assert.Contains(t, textOf(t, scenarioOf(everyBroker+"disk=1TB retention.ms="+retention), answer.Partition{}), "so the disk fills up")
	}
	a := ask(t, scenarioOf(everyBroker+"disk=1TB retention.bytes=100GB retention.ms=-1"), answer.Size{})
	assert.Equal(t, answer.Fails, a.Status)
	assert.Contains(t, a.Summary, "any throughput reaches the size limits")
}

func TestSizingFollowsTheStepsOfADescription(t *testing.T) {
	t.Parallel()
	described := func(steps string) *answer.Scenario {
		return scenarioOf("", inventory.Source{Name: "c.json", Data: []byte(`{"format":"partsize-cluster/1",
			"brokers":[{"count":6,"log.dirs":"/d","size":"2TB"}],"steps":[` + steps + `],
			"topics":[{"name":"a","partitions":12,"replication.factor":3,"produce":"10MB/s","settings":{"retention.ms":"3d"}}]}`)})
	}
	s := described(`{"at":"10d","traffic":2},{"at":"20d","settings":{"retention.ms":"4d"}}`)
	a := ask(t, s, answer.Size{For: sizing.Disk})
	assert.InEpsilon(t, 20e6*4*86400/2, float64(a.Fullest.Peak), 0.01)
	assert.InEpsilon(t, float64(ask(t, s, answer.Cluster{}).Fullest.Peak), float64(a.Fullest.Peak), 0.001)
	failures := a.Detail.(*sizing.Result).Failures
	assert.InEpsilon(t, 2*float64(a.Fullest.Peak), float64(*failures[len(failures)-1].Bytes), 0.01, "doubled")
	retention := ask(t, s, answer.Size{For: sizing.Retention}).Detail.(*sizing.Result).RetentionMs
	assert.InEpsilon(t, 1.6e12/10e6*1000, float64(*retention), 0.02)

	for _, q := range []answer.Question{answer.Partition{}, answer.Size{For: sizing.Disk}} {
		assert.Contains(t, textOf(t, described(`{"at":"10d","lose_broker":2}`), q), "that change brokers")
	}
}

func TestARepeatingSeriesIsNotStillGrowing(t *testing.T) {
	t.Parallel()
	const series = everyBroker + "horizon=40h produce.series=0:1MB/s,5h:2MB/s,10h:1MB/s,15h:2MB/s,20h:1MB/s,25h:2MB/s,30h:1MB/s,39h:2MB/s "
	assert.NotContains(t, textOf(t, scenarioOf(series+"retention.ms=4h"), answer.Cluster{}), "still growing")
	assert.Contains(t, textOf(t, scenarioOf(series+"retention.ms=4d"), answer.Cluster{}), "still growing")
}

func TestTheFirstLinesNameWhatAFigureRestsOn(t *testing.T) {
	t.Parallel()
	files := measuredCluster("a retention.ms=86400000 43")
	for _, c := range []struct {
		settings string
		files    []inventory.Source
		question answer.Question
		want     string
	}{
		{everyBroker + "topic.size=2TB disk=2TB", nil, answer.Size{}, "if today's retention is Kafka's default"},
		{everyBroker + "disk=1TB", nil, answer.Partition{}, "A topic with retention.ms=7d"},
		{everyBroker + "disk=1TB", nil, answer.Cluster{}, "fill the disks, assuming retention.ms=7d"},
		{everyBroker + "topic.size=1TB topic.produce=10MB/s retention.ms=3d", nil, answer.Size{}, "less than the throughput explains"},
		{everyBroker + "topic.produce=1MB/s retention.ms=-1 disk=1TB", nil, answer.Cluster{}, "Disk usage is still growing after"},
		{everyBroker + "remote.storage.enable=true local.retention.bytes=100GB", nil, answer.Size{}, "local.retention.bytes is a limit"},
		{everyBroker + "topic.size=2TB retention.ms=-1 steps=1h:retention.ms=1d", nil, answer.Partition{}, "does not give the throughput"},
		{"disk=1TB cluster.produce=100kB/s", files, answer.Cluster{}, "explains only 10 % of topic a"},
		{"disk=1TB cluster.produce=3MB/s", measuredCluster("a retention.ms=86400000 43", "b retention.ms=-1 5"), answer.Cluster{},
			"MB/s of the total throughput is written to topic b"},
	} {
		settings := pairs(c.settings)
		for i := range settings {
			settings[i].Value = strings.Replace(settings[i].Value, ":", " ", 1)
		}
		assert.Contains(t, textOf(t, answer.Load(answer.Input{Settings: settings, Files: c.files}), c.question), c.want, c.settings)
	}
}

func TestAnExampleIsNotComparedWithARealThroughput(t *testing.T) {
	t.Parallel()
	s := scenarioOf(everyBroker + "retention.ms=3d disk=1TB")
	text := written(t, ask(t, s, answer.Compare{With: s.With(nil, pairs("topic.produce=1MB/s")...)}), answer.Text)
	assert.NotContains(t, text, "falls by")
	assert.Contains(t, text, "One partition 22.8 GB at its peak")
}

func TestAnImpossibleSizeIsNamed(t *testing.T) {
	t.Parallel()
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
		_, err := answer.Ask(context.Background(), scenarioOf(everyBroker+"topic.size=900PB retention.ms=3d"), q)
		require.ErrorContains(t, err, "topic.size=900PB: implies a throughput above")
		assert.NotContains(t, err.Error(), "topic.produce")
	}
}

func TestTopicSizeCountsTheDefaultReplicasOfAService(t *testing.T) {
	t.Parallel()
	s := scenarioOf("partitions=3 brokers=3 disk=100GB topic.size=270GB")
	for _, id := range []string{"apache-kafka", "amazon-msk", "aiven"} {
		assert.InEpsilon(t, 90e9, float64(ask(t, s, answer.Service{ID: id}).Fullest.Peak), 0.03, id)
	}
	_, err := answer.Ask(context.Background(), s, answer.Service{ID: "all"})
	assert.ErrorContains(t, err, "set replication.factor")
}
