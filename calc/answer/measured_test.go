package answer_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func scenarioOf(settings string, files ...inventory.Source) *answer.Scenario {
	return answer.Load(answer.Input{Settings: pairs(settings), Files: files})
}

// written returns an answer in a format, with plain spaces and without line breaks.
func written(t *testing.T, a *answer.Answer, format answer.Format) string {
	var b bytes.Buffer
	require.NoError(t, a.Write(&b, format))
	return strings.Join(strings.Fields(b.String()), " ")
}

type throughputJSON struct {
	Inferred []struct {
		Topic, Source string
		Rate          float64 `json:"produce_bytes_per_second"`
		Low           float64
		High          *float64
	}
	Highest  float64  `json:"highest_produce_bytes_per_second"`
	Solved   float64  `json:"topic_produce_bytes_per_second"`
	Factor   float64  `json:"throughput_factor"`
	Unknown  []string `json:"unknown_throughput"`
	Findings []struct {
		ID, Text string
		Try      []core.Pair
	}
	Measured struct {
		Bytes  int64
		Within int64 `json:"within_retention_bytes"`
		Past   int64 `json:"past_retention_bytes"`
	}
}

func throughputsOf(t *testing.T, a *answer.Answer) (out throughputJSON) {
	require.NoError(t, json.Unmarshal([]byte(written(t, a, answer.JSON)), &out))
	return out
}

// measuredCluster returns the output of Kafka's tools for topics with two partitions on both of two brokers. A topic is
// "name config gigabytes-per-replica".
func measuredCluster(topics ...string) []inventory.Source {
	var described, logs []string
	for _, topic := range topics {
		f := strings.Fields(topic)
		described = append(described, fmt.Sprintf("Topic: %s\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: %s", f[0], f[1]))
		for p := range 2 {
			described = append(described, fmt.Sprintf("\tTopic: %s\tPartition: %d\tLeader: 1\tReplicas: 1,2\tIsr: 1,2", f[0], p))
			logs = append(logs, fmt.Sprintf(`{"partition":"%s-%d","size":%s000000000,"offsetLag":0,"isFuture":false}`, f[0], p, f[2]))
		}
	}
	dirs := `"logDirs":[{"logDir":"/data","error":null,"partitions":[` + strings.Join(logs, ",") + "]}]"
	return []inventory.Source{
		{Name: "topics.txt", Data: []byte(strings.Join(described, "\n"))},
		{Name: "dirs.txt", Data: []byte(`{"version":1,"brokers":[{"broker":1,` + dirs + `},{"broker":2,` + dirs + "}]}")},
	}
}

func TestNothingIsPredictedWithoutAThroughput(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const predictions = `(?i)full after \d|is not full|not full \(|fills up (after|within)|no log directory fills|(?-i:Fix: )disk=\d|peaks at \d+ %|nearly full`
	for _, settings := range []string{
		"retention.ms=6h", "retention.ms=-1", "retention.bytes=100GiB", "retention.bytes=1GiB retention.ms=-1", "cleanup.policy=compact",
		"cleanup.policy=compact record.keys=100000", "remote.storage.enable=true local.retention.ms=1h", "retention.ms=-1 topic.size=30GB",
		"retention.bytes=1GiB partition.size=1500MiB",
	} {
		for _, disk := range []string{"60GiB", "20TB"} {
			settings := settings + " partitions=10 replication.factor=3 brokers=3 disk=" + disk
			s := scenarioOf(settings)
			for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Compare{With: s.With(nil, pairs("segment.ms=1h")...)}} {
				assert.NotRegexp(t, predictions, written(t, ask(t, s, q), answer.Text), "%T %s", q, settings)
			}
			assert.Equal(t, answer.InputNeeded, ask(t, s, answer.Partition{}).Status, settings)
			state, _ := link.Parse("v=1&" + strings.ReplaceAll(settings, " ", "&"))
			c, err := card.New(card.Source{State: state, View: card.Partition})
			require.NoError(t, err)
			assert.Equal(t, strings.Contains(c.Headline.String(), "The data does not fit: the size limits"), c.Status == chart.Error, settings)
			assert.NotRegexp(t, predictions, strings.ReplaceAll(c.Headline.String()+c.Summary.String(), "\u00a0", " "), settings)
		}
	}
}

func TestTheHighestThroughputFitsAndAgrees(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, settings := range []string{
		"partitions=10 replication.factor=3 brokers=3 disk=60GiB retention.ms=6h",
		"partitions=8 replication.factor=3 brokers=6 disk=7900GB retention.ms=3d log.dirs=/a,/b",
		"partitions=7 replication.factor=2 brokers=4 racks=3 disk=1TB retention.ms=1d skew=zipf",
	} {
		s := scenarioOf(settings)
		highest := throughputsOf(t, ask(t, s, answer.Partition{})).Highest
		assert.InEpsilon(t, highest, throughputsOf(t, ask(t, s, answer.Cluster{})).Highest, 0.012, settings)
		assert.InEpsilon(t, highest, throughputsOf(t, ask(t, scenarioOf(settings+" max.disk.usage=100%"), answer.Size{})).Solved, 0.012, settings)
		for factor, want := range map[float64]answer.Status{1: answer.OK, 1.02: answer.Fails} {
			with := s.With(nil, pairs(fmt.Sprintf("topic.produce=%.0fB/s", highest*factor))...)
			assert.Equal(t, want, ask(t, with, answer.Partition{}).Status, settings)
			assert.Equal(t, want, ask(t, with, answer.Cluster{}).Status, settings)
		}
	}
}

func TestSeveralTopicsGrowByOneFactor(t *testing.T) {
	t.Parallel()
	s := scenarioOf("disk=2TB", measuredCluster("orders retention.ms=604800000 300", "clicks retention.ms=86400000 100")...)
	a := ask(t, s, answer.Size{For: "throughput"})
	assert.InEpsilon(t, 2, throughputsOf(t, a).Factor, 0.015, "800 GB may grow to 80 % of 2 TB")
	assert.Contains(t, a.Summary, "times the throughput of every topic")
}

func TestAllQuestionsUseTheSizeLimit(t *testing.T) {
	t.Parallel()
	const settings = "partitions=8 replication.factor=3 brokers=6 retention.bytes=100GiB"
	want := 5 * (101*units.GiB + 20*units.MiB) // Kafka puts five replicas on one broker
	s := scenarioOf(settings + " disk=500GiB")
	assert.Equal(t, want, ask(t, scenarioOf(settings), answer.Size{}).Fullest.Peak)
	assert.Equal(t, want, ask(t, s, answer.Service{ID: "apache-kafka"}).Fullest.Peak)
	assert.Equal(t, want, ask(t, s, answer.Partition{}).Fullest.Peak)
	cluster := ask(t, s, answer.Cluster{})
	assert.Equal(t, want, cluster.Fullest.Peak)
	assert.Equal(t, answer.Fails, cluster.Status)

	finding := throughputsOf(t, ask(t, s, answer.Partition{})).Findings[0]
	assert.Equal(t, "size-limit-per-partition", finding.ID)
	assert.Equal(t, answer.OK, ask(t, s.With(nil, finding.Try...), answer.Cluster{}).Status)
}

func TestAllQuestionsInferTheSameThroughput(t *testing.T) {
	t.Parallel()
	const settings = "topic.size=9TB partitions=12 replication.factor=3 brokers=6 retention.ms=1d"
	size := ask(t, scenarioOf(settings), answer.Size{})
	s := scenarioOf(settings + " disk=2TB")
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Service{ID: "apache-kafka"}} {
		a := ask(t, s, q)
		assert.InEpsilon(t, int64(size.Fullest.Peak), int64(a.Fullest.Peak), 0.002, "%T", q)
		if _, service := q.(answer.Service); !service {
			assert.Equal(t, throughputsOf(t, size).Inferred, throughputsOf(t, a).Inferred, "%T", q)
		}
	}
	parts := throughputsOf(t, ask(t, s, answer.Partition{})).Measured
	assert.Equal(t, int64(9e12), parts.Within+parts.Past)
	assert.Less(t, parts.Past, int64(36*2*units.GiB))
}

// A size was measured with the old settings, so a change must not be explained by another throughput.
func TestAChangeKeepsTheInferredThroughput(t *testing.T) {
	t.Parallel()
	files := measuredCluster("orders retention.ms=86400000 100")
	typed, filed := scenarioOf("topic.size=400GB partitions=2 replication.factor=2 brokers=2 retention.ms=1d"), scenarioOf("", files...)
	overlay := inventory.Source{Name: "new.txt", Data: []byte("Topic: orders\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: retention.ms=259200000")}
	for name, s := range map[string]*answer.Scenario{
		"typed":            typed.With(nil, pairs("retention.ms=3d")...),
		"more partitions":  typed.With(nil, pairs("retention.ms=3d partitions=4")...),
		"file and setting": scenarioOf("retention.ms=3d", files...),
		"two files":        filed.With([]inventory.Source{overlay}),
	} {
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
			assert.InEpsilon(t, 600e9, float64(ask(t, s, q).Fullest.Peak), 0.015, "%s, %T", name, q)
		}
	}
	assert.InEpsilon(t, 100e9, float64(ask(t, typed.With(nil, pairs("retention.ms=12h")...), answer.Partition{}).Fullest.Peak), 0.03)
	assert.Contains(t, ask(t, scenarioOf("topic.size=400GB partitions=2 replication.factor=2 brokers=2 retention.ms=1d disk=1TB"),
		answer.Size{For: "retention"}).Summary, "4 d")

	slow := scenarioOf("topic.size=39GB partitions=3 replication.factor=3 retention.ms=1d")
	before := throughputsOf(t, ask(t, slow, answer.Partition{}))
	assert.Contains(t, before.Findings[0].Try, core.Pair{Key: "topic.produce", Value: "132kB/s"})
}

func TestTheTimeToFullCountsFromTheMeasuredSize(t *testing.T) {
	t.Parallel()
	// 60 GB in 10 h leaves 40 GB, which last 6 h 40 min.
	s := scenarioOf("partition.size=60GB oldest.record=10h retention.ms=-1 brokers=1 disk=100GB")
	full := ask(t, s, answer.Partition{}).Detail.(*core.Answer).Disk.Full.At
	assert.InDelta(t, int64(400*units.Minute), int64(full), float64(5*units.Minute))
	assert.Contains(t, ask(t, s, answer.Cluster{}).Summary, "full after 6 h")

	lowered := ask(t, scenarioOf("partition.size=700GB retention.ms=7d").With(nil, core.Pair{Key: "steps", Value: "1h retention.ms=1d"}), answer.Partition{})
	assert.Regexp(t, `frees (59|60)\d\sGB`, strings.ReplaceAll(lowered.Summary, "\u00a0", " "))
}

func TestAnUnknownThroughputIsNamed(t *testing.T) {
	t.Parallel()
	files := measuredCluster("orders retention.ms=604800000 300", "ledger retention.ms=-1 100", "users cleanup.policy=compact 10")
	a := ask(t, scenarioOf("disk=1TB", files...), answer.Cluster{})
	assert.Equal(t, answer.InputNeeded, a.Status)
	assert.Equal(t, []string{"ledger", "users"}, throughputsOf(t, a).Unknown)
	assert.Contains(t, a.Summary, "ledger")
	assert.Contains(t, written(t, a, answer.Text), "ledger:oldest.record")
	assert.Regexp(t, "needs at least", ask(t, scenarioOf("", files...), answer.Size{}).Summary)

	settled := ask(t, scenarioOf("disk=1TB ledger:oldest.record=20d users:topic.produce=0", files...), answer.Cluster{})
	assert.Regexp(t, `full after 17 d`, settled.Summary, "ledger grows by 10 GB a day, and about 175 GB are free")

	alone := ask(t, scenarioOf("disk=1TB", files[1]), answer.Cluster{})
	assert.Empty(t, throughputsOf(t, alone).Inferred, "Kafka's default retention is no evidence")
	assert.Contains(t, written(t, alone, answer.Text), "no file shows its retention")
}

func TestATotalIsSharedByThroughput(t *testing.T) {
	t.Parallel()
	// orders takes 1 MB/s and clicks 2.3 MB/s, although orders is three times as large.
	known := []string{"orders retention.ms=604800000 303", "clicks retention.ms=86400000 100"}
	doubled := ask(t, scenarioOf("cluster.produce=6.6MB/s", measuredCluster(known...)...), answer.Cluster{})
	assert.InEpsilon(t, 2*806e9, float64(doubled.Fullest.Peak), 0.015)

	// The rest goes to the topic whose size says nothing.
	rest := ask(t, scenarioOf("cluster.produce=4.3MB/s horizon=10d", measuredCluster(append(known, "ledger retention.ms=-1 50")...)...), answer.Cluster{})
	assert.InEpsilon(t, 806e9+100e9+864e9, float64(rest.Fullest.Peak), 0.02)
}

func TestASizeThatTheSettingsDoNotExplain(t *testing.T) {
	t.Parallel()
	const topic = " partitions=3 replication.factor=3 retention.ms=1d"
	for _, c := range []struct{ settings, id, firstCause string }{
		{"topic.size=9TB topic.produce=1MB/s", "size-above-expected", "higher retention"},
		{"topic.size=400GB topic.produce=1MB/s", "size-above-expected", "throughput is about"},
		{"partition.size=87GB topic.produce=1MB/s", "size-above-expected", "counts all replicas"},
		{"partition.size=50GB retention.bytes=10GiB", "size-above-expected", "higher retention"},
		{"partition.size=50GB topic.produce=1MB/s cleanup.policy=compact record.keys=1000", "size-above-expected", "cleaner has stopped"},
		{"topic.size=50GB topic.produce=1MB/s", "size-below-expected", "still filling"},
		{"topic.size=9TB oldest.record=30d", "oldest-record-unexplained", "higher retention"},
	} {
		a := ask(t, scenarioOf(c.settings+topic), answer.Partition{})
		var text string
		for _, f := range throughputsOf(t, a).Findings {
			if f.ID == c.id {
				text = f.Text
			}
		}
		assert.Regexp(t, `(\(1\)|Most likely) [^(]*`+c.firstCause, text, c.settings)
		if c.id != "size-below-expected" {
			assert.Contains(t, written(t, a, answer.Text), " explain", c.settings)
			assert.Contains(t, textOf(t, scenarioOf(c.settings+topic+" brokers=3"), answer.Cluster{}), "than the settings explain", c.settings)
		}
	}
	assert.Contains(t, textOf(t, scenarioOf("topic.size=265GB topic.produce=1MB/s"+topic), answer.Partition{}), "agrees with the throughput")
}

func TestInvalidSizes(t *testing.T) {
	t.Parallel()
	for settings, key := range map[string]string{
		"topic.size=0": "topic.size", "partition.size=-5GB": "partition.size", "topic.size=1GB oldest.record=-5min": "oldest.record",
		"topic.size=1GB partition.size=1GB": "partition.size",
		"topic.size=1GB backlog=1GB":        "backlog",
	} {
		for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Size{For: "disk"}, answer.Service{ID: "apache-kafka"}} {
			_, err := answer.Ask(context.Background(), scenarioOf(settings+" brokers=3"), q)
			assert.ErrorContains(t, err, key+"=", "%T %s", q, settings)
		}
	}
	_, err := answer.Ask(context.Background(), scenarioOf("partition.size=1PB retention.ms=-1 segment.bytes=8MiB"), answer.Partition{})
	assert.ErrorContains(t, err, "above the simulation limit")
}

func TestSizeJudgesAMeasuredTopicIfNothingIsOpen(t *testing.T) {
	t.Parallel()
	const topic = "topic.size=900GB oldest.record=2d retention.ms=14d partitions=6 replication.factor=3 brokers=3 "
	for disk, want := range map[string]string{"disk=1TB": "fails", "disk=2.4TB": "tight", "disk=3TB": "ok"} {
		sized := ask(t, load(topic+disk), answer.Size{}).Brief()
		assert.Equal(t, want, sized.Status, sized.Headline)
		assert.Equal(t, want, ask(t, load(topic+disk), answer.Cluster{}).Brief().Status, disk)
	}
}
