package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// questionsAboutDisks are the questions that judge the disks of a plan.
var questionsAboutDisks = []answer.Question{answer.Cluster{AnswerOnly: true}, answer.Partition{}, answer.Service{ID: "apache-kafka"}}

// allText returns the sentences of a brief, with plain spaces.
func allText(b answer.Brief) string {
	return strings.Join(strings.Fields(b.Headline+" "+b.Cause+" "+strings.Join(b.Findings, " ")), " ")
}

func TestADefaultWithOneExceptionCounts(t *testing.T) {
	t.Parallel()
	const base = "throughput=2MB/s partitions=6 brokers=3 disk=500GB retention=1d replicas=1 "
	exceptions := [][2]string{
		{"retention=9d", "retention=1h"}, {"retention=-1", "retention=1d"}, {"retention=2d rf=3 retention=4d", "rf=1"},
		{"retention=9d retention.bytes=400GB", "retention.bytes=1GB"}, {"file.delete.delay.ms=9d", "file.delete.delay.ms=1min"},
		{"retention=9d", "cleanup.policy=compact debug:keys=1000"},
	}
	testseed.CheckFew(t, 6, func(t *rapid.T) {
		c := rapid.SampledFrom(exceptions).Draw(t, "settings")
		q := rapid.SampledFrom(questionsAboutDisks).Draw(t, "question")
		b := ask(t, load(base+c[0]+" debug:"+c[1]), q).Brief()
		assert.Equal(t, answer.StatusFails, b.Status, b.Headline)
		assert.Contains(t, allText(b), "as in NAME:")
	})
}

func TestADefaultThatOtherwiseCompleteTopicsOverrideIsUnused(t *testing.T) {
	t.Parallel()
	const disks = " brokers=3 disk=500GB"
	for key, s := range map[string]*answer.Scenario{
		"retention.ms":        load("retention=90d a:throughput=1MB/s a:retention=1d" + disks),
		"partitions":          load("partitions=9 a:throughput=1MB/s a:partitions=3 retention=1d" + disks),
		"log.retention.hours": load("log.retention.hours=999"+disks, "topic,throughput,retention,partitions,replicas\na,1MB/s,1d,3,3\n"),
	} {
		for _, q := range questionsAboutDisks {
			b := ask(t, s, q).Brief()
			assert.Equal(t, answer.StatusOK, b.Status, "%s %T", key, q)
			assert.Equal(t, []string{key}, b.Unused, "%T", q)
		}
	}
	same := ask(t, load("throughput=1MB/s retention=1d a:retention=24h"+disks), answer.Cluster{AnswerOnly: true}).Brief()
	assert.NotContains(t, same.Question, "2 topics")
	assert.Empty(t, same.Unused)
}

func TestTheMetadataOutlivesEveryTypedRetention(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 2, func(t *rapid.T) {
		shared, own := rapid.IntRange(1, 400).Draw(t, "shared"), rapid.IntRange(1, 400).Draw(t, "own")
		line := fmt.Sprintf(rapid.SampledFrom([]string{"retention=%dd", "log.retention.ms=%dd"}).Draw(t, "key"), shared)
		line += fmt.Sprintf(" audit:retention=%dd ", own) + rapid.SampledFrom([]string{"", "throughput=10kB/s", "audit:throughput=10kB/s"}).Draw(t, "load")
		line += rapid.SampledFrom([]string{"", " remote.storage.enable=true"}).Draw(t, "tiering")
		longest := units.Millis(max(shared, own)) * units.Day
		a := ask(t, load(line+" __remote_log_metadata:retention="+longest.Text()), answer.Metadata{})
		assert.Equal(t, answer.Fails, a.Status, line)
		assert.Greater(t, a.Detail.(*core.MetadataFinding).Least.Advised, longest, line)
	})
}

func TestAnExportCreatesOnlyNamedTopics(t *testing.T) {
	t.Parallel()
	o, err := answer.ExportTopics(t.Context(), load("retention=7d partitions=3 rf=3 debug:retention=1h"), nil, export.Format("kafka-topics"))
	require.NoError(t, err)
	assert.Equal(t, 1, strings.Count(o.Text, "--create"), o.Text)
	assert.Contains(t, strings.Join(o.Warnings, "\n"), "retention.ms applies to no exported topic")
}

const twoDescribedTopics = "Topic: payments\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=259200000\n" +
	"\tTopic: payments\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n" +
	"Topic: events\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=172800000\n" +
	"\tTopic: events\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"

func TestAComparisonSharesSettingsUnlessATopicIsSelected(t *testing.T) {
	t.Parallel()
	before := load("throughput=2MB/s", twoDescribedTopics)
	after := before.With(nil, pairs("payments:retention=7d")...)
	assert.InEpsilon(t, 2e6*9*86400, float64(ask(t, before, answer.Compare{With: after}).Fullest.Peak), 0.01)

	selected := answer.Load(answer.Input{Files: []inventory.Source{{Name: "topics.txt", Data: []byte(twoDescribedTopics)}}, Topic: "payments", Settings: pairs("throughput=2MB/s")})
	assert.Contains(t, allText(ask(t, selected, answer.Partition{}).Brief()), "leave out topic events")
}

func TestNamesCreateTopicsBesideABrokerConfig(t *testing.T) {
	t.Parallel()
	const config, topics = "log.retention.hours=48\nnum.partitions=6\n", "orders:throughput=5MB/s clicks:throughput=20MB/s"
	assert.InEpsilon(t, 25e6*2*86400, float64(ask(t, load(topics, config), answer.Cluster{AnswerOnly: true}).Fullest.Peak), 0.01)
	_, err := answer.Ask(t.Context(), load(topics, config, twoDescribedTopics), answer.Cluster{})
	assert.ErrorContains(t, err, "unknown topic")
}

func TestARetentionBesideAnAddedDirectoryIsNoTopic(t *testing.T) {
	t.Parallel()
	b := ask(t, load("log.dirs=/a,/b orders:throughput=1MB/s orders:partitions=12 retention=3d disk=4TB add_dir=/c:1TB"), answer.Cluster{}).Brief()
	assert.Equal(t, answer.StatusOK, b.Status)
	assert.Empty(t, b.Gaps)
}

func TestSizesInLogDirsCount(t *testing.T) {
	t.Parallel()
	const topic = " partitions=20 throughput=5MB/s retention=3d brokers=1" // 660 GB in each of two
	for dirs, want := range map[string]string{
		"log.dirs=/a:500GB,/b:2TB": answer.StatusFails, "log.dirs=/a:500GB,/b:2TB disk=4TB": answer.StatusFails,
		"log.dirs=/a,/b:3.5TB disk=4TB": answer.StatusFails, "log.dirs=/a/:1TB,/b:2TB": answer.StatusOK,
		"log.dirs=/a,/b:1TB disk=2TB": answer.StatusOK, "log.dirs=/a:500,/b:2000 disk=4TB": answer.StatusUnknown,
	} {
		for _, q := range questionsAboutDisks {
			assert.Equal(t, want, ask(t, load(dirs+topic), q).Brief().Status, "%s %T", dirs, q)
		}
	}
}

func TestAColumnWithAKnownKeyIsAskedFor(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ header, cell, typed string }{
		{"steps", "5d retention.ms=90d", "a:steps=5d retention.ms=2d"}, {"log.retention.check.interval.ms", "9d", "log.retention.check.interval.ms=1h"},
		{"remote.upload.rate", "1kB/s", "a:remote.upload.rate=9MB/s"}, {"survive", "broker", "survive=none"}, {"Racks", "3", "racks=3"},
	} {
		s := load("brokers=3 disk=1TB", fmt.Sprintf("topic,throughput,retention,partitions,replicas,%s\na,1MB/s,1d,3,2,%s\n", c.header, c.cell))
		key, value, _ := strings.Cut(c.typed, "=")
		b := ask(t, s, answer.Cluster{AnswerOnly: true}).Brief()
		require.Equal(t, answer.StatusUnknown, b.Status, c.header)
		assert.Equal(t, key, b.Gaps[0].Setting)
		assert.Equal(t, answer.StatusOK, ask(t, s.With(nil, core.Pair{Key: key, Value: value}), answer.Cluster{AnswerOnly: true}).Brief().Status, c.header)
	}
	results := "topic,throughput,retention,partitions,replicas,Disk (GB),log.cleaner.enable\na,1MB/s,1d,3,3,260,true\nb,2MB/s,1d,3,3,520,true\n"
	assert.Equal(t, answer.StatusOK, ask(t, load("brokers=3", results), answer.Size{AnswerOnly: true}).Brief().Status)
}

func TestAnAssignmentSetsTheReplicationFactor(t *testing.T) {
	t.Parallel()
	for _, contradiction := range []string{"", `"replication.factor": 1,`, `"replication.factor": 5,`} {
		s := load("", `{"format": "partsize-cluster/1", "brokers": [{"count": 3, "log.dirs": "/d", "size": "1TB"}],
			"topics": [{"name": "t", "produce": "2MB/s", `+contradiction+` "assignment": [[1, 2, 3], [2, 3, 1], [3, 1, 2]]}]}`)
		for _, q := range questionsAboutDisks {
			assert.InEpsilon(t, 2e6*7*86400, float64(ask(t, s, q).Fullest.Peak), 0.02, "%s %T", contradiction, q)
		}
	}
}
