package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
)

const (
	uploadQuota = "remote.log.manager.copy.max.bytes.per.second"
	// Each partition writes a sixteenth of a quota of 100 kB/s.
	tieredTopic = "topic.produce=400kB/s partitions=64 remote.storage.enable=true retention.ms=6h local.retention.ms=1h segment.bytes=1MiB "
	withQuota   = tieredTopic + uploadQuota + "=100kB "
)

func TestEveryQuestionKnowsTheUploadQuotaOfABroker(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for name, askWith := range map[string]func(settings string) *answer.Answer{
		"simulate": func(settings string) *answer.Answer { return ask(t, load(settings+" disk=200GB"), answer.Partition{}) },
		"cluster":  func(settings string) *answer.Answer { return ask(t, load(settings+" disk=200GB"), answer.Cluster{}) },
		"size":     func(settings string) *answer.Answer { return ask(t, load(settings), answer.Size{}) },
		"check": func(settings string) *answer.Answer {
			return ask(t, load(settings+" disk=200GB"), answer.Service{ID: "apache-kafka"})
		},
		"compare": func(settings string) *answer.Answer {
			s := load(tieredTopic + "brokers=2 disk=200GB")
			return ask(t, s, answer.Compare{With: s.With(nil, pairs(settings)...)})
		},
	} {
		a := askWith(withQuota + "brokers=2")
		b := a.Brief()
		assert.Equal(t, answer.Fails, a.Status, name)
		assert.Equal(t, "fails", b.Status, name)
		assert.Contains(t, b.Headline, "a broker leads 200 kB/s, but its upload quota allows 100 kB/s", name)
		require.Len(t, b.Fixes, 1, name)
		assert.Equal(t, "ok", askWith(tieredTopic+"brokers=2 "+b.Fixes[0].Settings[0]).Brief().Status, name)
		assert.Equal(t, "ok", askWith(withQuota+"brokers=4").Brief().Status, name)
	}
}

func TestWhatDecidesWhetherUploadsKeepUp(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	small := strings.Replace(withQuota, "topic.produce=400kB/s partitions=64", "partitions=1", 1)
	for settings, want := range map[string]string{
		withQuota + "brokers=4 replication.factor=3":                                                                            "ok", // followers upload nothing
		withQuota + "brokers=4 replication.factor=3 survive=broker":                                                             "tight",
		withQuota + "brokers=5 produce.daily=50,150":                                                                            "tight",
		withQuota + "brokers=1 horizon=1d":                                                                                      "tight",
		withQuota + "brokers=4 topic.size=1500MB oldest.record=1h":                                                              "ok", // stored data is no throughput
		withQuota + "brokers=1 segment.bytes=8MiB":                                                                              "ok",
		withQuota + "brokers=1 segment.bytes=8MiB segment.ms=2min":                                                              "fails",
		small + "brokers=1 a:topic.produce=60kB/s b:topic.produce=60kB/s":                                                       "fails",
		small + "brokers=1 a:topic.produce=60kB/s b:topic.produce=30kB/s":                                                       "ok",
		small + "brokers=2 a:topic.produce=60kB/s b:topic.produce=60kB/s":                                                       "fails", // Kafka often gives both to one leader
		small + "brokers=1 a:topic.produce=60kB/s b:topic.produce=60kB/s b:remote.storage.enable=false b:local.retention.ms=-2": "ok",
	} {
		assert.Equal(t, want, ask(t, load(settings+" disk=200GB"), answer.Cluster{}).Brief().Status, settings)
	}
}

func TestTheFirstReplicaOfAnAssignmentUploads(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for assignment, want := range map[string]string{"[[1,2],[2,1]]": "ok", "[[2,1],[2,1]]": "fails"} {
		description := fmt.Sprintf(`{"format":"partsize-cluster/1","brokers":[{"count":2,"log.dirs":"/d","size":"200GB"}],
			"topics":[{"name":"t","partitions":2,"produce":"150kB/s","assignment":%s}]}`, assignment)
		s := load("remote.storage.enable=true retention.ms=6h local.retention.ms=1h segment.bytes=1MiB "+uploadQuota+"=100kB", description)
		assert.Equal(t, want, ask(t, s, answer.Cluster{}).Brief().Status, assignment)
	}
}

func TestAChangeOfTheUploadQuotaFails(t *testing.T) {
	t.Parallel()
	side := func(quota int) []inventory.Source {
		return []inventory.Source{
			{Name: "server.properties", Data: fmt.Appendf(nil, "node.id=1\n%s=%d\n", uploadQuota, quota)},
			{Name: "orders.yaml", Data: []byte(manifest("orders", "partitions: 64, replicas: 1"))},
		}
	}
	const topic = tieredTopic + "brokers=2 disk=200GB"
	lowered := ask(t, loadAny(topic), answer.Diff{Before: side(500_000), After: side(100_000)})
	assert.Equal(t, answer.Fails, lowered.Status)
	assert.Contains(t, lowered.Brief().Headline, "upload quota")

	raised := ask(t, loadAny(topic), answer.Diff{Before: side(50_000), After: side(100_000)})
	assert.Equal(t, answer.OK, raised.Status, "the change does no harm")
	assert.Regexp(t, "upload quota.* does not cause that", strings.Join(raised.Brief().Findings, " "))

	enough := ask(t, loadAny(topic), answer.Diff{Before: side(100_000), After: side(500_000)})
	assert.Equal(t, answer.OK, enough.Status)
	assert.NotContains(t, written(t, enough, answer.Text), "fall behind")
}

func TestNoFixHasSegmentsThatTheQuotaDelays(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const settings = "topic.produce=8MB/s partitions=32 remote.storage.enable=true retention.ms=6h local.retention.ms=1min " +
		"log.retention.check.interval.ms=10s file.delete.delay.ms=1s brokers=1 disk=5GB "
	smallerSegments := func(settings string) (found bool) {
		b := ask(t, load(settings), answer.Partition{}).Brief()
		require.NotEmpty(t, b.Fixes)
		for _, fix := range b.Fixes {
			with := strings.Join(fix.Settings, " ")
			assert.Equal(t, answer.OK, ask(t, load(settings+" "+with), answer.Partition{}).Status, with)
			found = found || strings.Contains(with, "segment.")
		}
		return found
	}
	assert.True(t, smallerSegments(settings))
	assert.False(t, smallerSegments(settings+uploadQuota+"=1MB"))
}
