package answer_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

var questions = map[string]answer.Question{
	"simulate": answer.Partition{}, "cluster": answer.Cluster{}, "check": answer.Service{ID: "apache-kafka"}, "size": answer.Size{For: sizing.Disk},
}

func load(settings string, files ...string) *answer.Scenario {
	in := answer.Input{Settings: pairs(settings)}
	for i, text := range files {
		in.Files = append(in.Files, inventory.Source{Name: "file" + string(rune('1'+i)), Data: []byte(text)})
	}
	return answer.Load(in)
}

func jsonOf(t *testing.T, a *answer.Answer, into any) {
	var out strings.Builder
	require.NoError(t, a.Write(&out, answer.JSON))
	require.NoError(t, json.Unmarshal([]byte(out.String()), into))
}

const orders = "topic.produce=50MB/s partitions=24 replication.factor=3 brokers=6 retention.ms=3d "

func TestEveryQuestionUsesAnExistingAssignment(t *testing.T) {
	t.Parallel()
	const listing = "Topic: t\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: retention.ms=86400000\n" +
		"\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n\tTopic: t\tPartition: 1\tLeader: 1\tReplicas: 1\tIsr: 1\n" +
		"\tTopic: t\tPartition: 2\tLeader: 2\tReplicas: 2\tIsr: 2\n"
	for name, q := range questions {
		assert.InEpsilon(t, 2*864e9, int64(ask(t, load("produce=10MB/s "+diskFor(name), listing), q).Fullest.Peak), 0.02, name)
	}
}

// diskFor returns a large disk for the questions that do not solve for it.
func diskFor(question string) string {
	if question == "size" {
		return ""
	}
	return "disk=100TB"
}

func TestEveryQuestionReadsASeries(t *testing.T) {
	t.Parallel()
	const series = "time,bytes/s\n2026-01-01T00:00:00Z,12000000\n2026-01-02T00:00:00Z,24000000\n2026-01-03T00:00:00Z,24000000\n"
	for name, q := range questions {
		a := ask(t, answer.Load(answer.Input{
			Files: []inventory.Source{{Name: "traffic.csv", Data: []byte(series)}}, SeriesScope: "topic",
			Settings: pairs("partitions=6 replication.factor=2 brokers=3 retention.ms=1d skew=even " + diskFor(name)),
		}), q)
		assert.InEpsilon(t, 24e6*86400*2/3, int64(a.Fullest.Peak), 0.02, name)
	}
}

func TestEveryQuestionFollowsThePlacement(t *testing.T) {
	t.Parallel()
	// Kafka puts 3 of the 12 replicas on one broker, and a reassignment 2.
	const topic = "topic.produce=10MB/s partitions=4 replication.factor=3 brokers=6 "
	for name, q := range questions {
		kafka, balanced := ask(t, load(topic+diskFor(name)), q), ask(t, load(topic+"placement=balanced "+diskFor(name)), q)
		assert.Equal(t, kafka.Fullest.Peak/3*2, balanced.Fullest.Peak, name)
		assert.Regexp(t, "(?i)balanc", balanced.Brief().Headline, name)
		assert.NotRegexp(t, "^After balancing", kafka.Brief().Headline, name)
		assert.NotContains(t, written(t, ask(t, load(orders+diskFor(name)), q), answer.Text), "placement=", name)
	}
}

func TestDoubledThroughputHasOneFigure(t *testing.T) {
	t.Parallel()
	for _, topic := range []string{orders, orders + "skew=zipf ", orders + "produce.daily=50,150 log.dirs=/a,/b,/c,/d,/e "} {
		sized := ask(t, load(topic), answer.Size{}).Detail.(*sizing.Result)
		var simulated struct {
			Disk struct {
				Doubled struct {
					FullAfter units.Millis `json:"full_t_ms"`
				}
			}
		}
		jsonOf(t, ask(t, load(topic+"disk="+sized.DiskBytes.Text()), answer.Partition{}), &simulated)
		assert.InEpsilon(t, int64(*sized.Failures[2].FullAfter), int64(simulated.Disk.Doubled.FullAfter), 0.01, topic)
	}
}

func TestSizeNamesWhatDecidesIt(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"topic.produce=2MB/s partitions=300 replication.factor=3 brokers=3 disk=200GB":                      "of retention, but only with segment.ms=1h",
		"topic.produce=2MB/s partitions=300 replication.factor=3 brokers=3 retention.ms=6h":                 "With segment.ms=30min, it is",
		orders + "remote.storage.enable=true retention.ms=30d":                                              "With local.retention.ms=1d, the answer is 2.7",
		"topic.produce=1kB/s partitions=3 replication.factor=3 brokers=3 retention.ms=1d":                   "the metadata log can add 22.2 GB per broker",
		"topic.produce=50MB/s partitions=24 replication.factor=3 disk=4TB retention.ms=7d":                  "(placement=balanced), the answer is 36 brokers",
		"topic.produce=50MB/s partitions=24 replication.factor=3 brokers=6 disk=4TB retention.bytes=100GiB": "keeps 14 hours 18 minutes of data",
	} {
		assert.Contains(t, ask(t, load(settings), answer.Size{}).Summary, want, settings)
	}
}

func TestInvalidInputHasAllProblemsAndNoSecret(t *testing.T) {
	t.Parallel()
	for name, q := range questions {
		_, err := answer.Ask(context.Background(), load(orders+"racks=x placement=even segment.bytes=1 ssl.key.password=hunter2 ssl.key.password=hunter3"), q)
		var invalid *answer.Invalid
		require.ErrorAs(t, err, &invalid, name)
		out, err := invalid.JSON()
		require.NoError(t, err)
		for _, key := range []string{"racks", "placement", "segment.bytes", "ssl.key.password"} {
			assert.Contains(t, invalid.Error(), key, name)
		}
		assert.NotContains(t, invalid.Error()+string(out), "hunter", name)
	}
}

func TestAskStopsWithItsContext(t *testing.T) {
	t.Parallel()
	for name, q := range questions {
		ctx, cancel := context.WithCancel(context.Background())
		_, err := answer.Ask(ctx, answer.Load(answer.Input{Settings: pairs(orders), Progress: func(int64, int64) { cancel() }}), q)
		assert.ErrorIs(t, err, context.Canceled, name)
		cancel()
	}
}

func TestAllServicesListAnAssumedPartitionCount(t *testing.T) {
	t.Parallel()
	var keys []string
	for _, assumed := range ask(t, load("topic.produce=1kB/s retention.ms=1h brokers=3"), answer.Service{ID: "all"}).Assumed {
		keys = append(keys, assumed.Key)
	}
	assert.Contains(t, keys, "partitions")
}
