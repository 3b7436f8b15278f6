package remedy_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
)

// ask answers a question about some settings, of which the last of each key counts, and about a file, which may be "".
func ask(t *testing.T, q answer.Question, file string, settings ...string) *answer.Answer {
	last := map[string]string{}
	for _, setting := range settings {
		key, _, _ := strings.Cut(setting, "=")
		last[key] = setting
	}
	in := answer.InputOf(slices.Sorted(maps.Values(last))...)
	if file != "" {
		in.Files = []inventory.Source{{Name: "topics.txt", Data: []byte(file)}}
	}
	a, err := answer.Ask(t.Context(), answer.Load(in), q)
	require.NoError(t, err, settings)
	return a
}

func fixesOf(a *answer.Answer) (all []string) {
	for _, fix := range a.Brief().Fixes {
		all = append(all, strings.Join(fix.Settings, " "))
	}
	return all
}

func topicOf(a *answer.Answer) *why.Topic {
	return fit.OfAnswer(a.Detail.(*core.Answer), outcome.RunToEnd).Why()
}

func TestEveryPrintedFixRemovesItsFinding(t *testing.T) {
	t.Parallel()
	choices := [][]string{
		{"topic.produce=30kB/s", "topic.produce=500kB/s", "topic.produce=4MB/s"},
		{"retention.ms=1h", "retention.ms=1d", "retention.ms=3d", "retention.bytes=200MB", "retention.bytes=20GB"},
		{"", "", "", "segment.ms=10min", "log.retention.check.interval.ms=6h", "file.delete.delay.ms=3h", "timestamp.shift=-4d", "produce.daily=20,180",
			"cleanup.policy=compact record.keys=500000", "remote.storage.enable=true"},
		{"partitions=3 replication.factor=2 brokers=3", "partitions=8 replication.factor=3 brokers=4 survive=broker", "partitions=4 replication.factor=1 brokers=2 skew=zipf"},
		{"disk=2GB", "disk=10GB", "disk=60GB"},
	}
	draws, applied := 20, 0
	if !testsize.Full() {
		draws = 3
		choices = append(choices, []string{"horizon=4d"})
	}
	random := rand.New(rand.NewPCG(57, 5))
	for range draws {
		var settings []string
		for _, alternatives := range choices {
			settings = append(settings, strings.Fields(alternatives[random.IntN(len(alternatives))])...)
		}
		alone := ask(t, answer.Partition{}, "", settings...)
		for _, fix := range alone.Brief().Fixes {
			applied++
			// Without its verdict on the disks, the topic would have no answer.
			topic := topicOf(alone)
			topic.Verdict.Fact = brief.Text("verdict")
			target := why.Ask(why.Given{Topic: topic}).ToFix()
			after := ask(t, answer.Partition{}, "", slices.Concat(settings, fix.Settings)...)
			assert.Equal(t, "ok", after.Brief().Status, "%v with %v", settings, fix.Settings)
			for _, f := range topicOf(after).Findings() {
				assert.NotEqual(t, target.ID, f.ID, "%v with %v", settings, fix.Settings)
			}
		}
		for _, fix := range ask(t, answer.Cluster{}, "", settings...).Brief().Fixes {
			applied++
			after := ask(t, answer.Cluster{}, "", slices.Concat(settings, fix.Settings)...)
			assert.Equal(t, "ok", after.Brief().Status, "cluster %v with %v", settings, fix.Settings)
		}
	}
	assert.GreaterOrEqual(t, applied, draws)
}

func TestATopicAndItsClusterGetTheSameFixes(t *testing.T) {
	t.Parallel()
	const tieredSkewed = "remote.storage.enable=true local.retention.ms=19h skew=zipf partitions=13 "
	for limit, changed := range map[string]string{
		"retention.ms=2d": "retention.ms=",
		"retention.ms=5d topic.produce=9MB/s partitions=12 brokers=4 disk=3732GB survive=broker": "retention.ms=",

		"retention.ms=2d produce.growth=30% horizon=20d":                                                                          "disk=",
		tieredSkewed + "topic.produce=37kB/s retention.ms=200h brokers=5 max.disk.usage=65% disk=7037MB":                          "segment.bytes=",
		tieredSkewed + "topic.produce=410kB/s retention.ms=29h replication.factor=2 brokers=7 log.dirs=2 disk=12785MB horizon=5d": "local.retention.ms=",

		"retention.bytes=15GB": "retention.bytes=",
		"remote.storage.enable=true retention.ms=3d local.retention.ms=2d": "local.retention.ms=",
		"retention.ms=6h file.delete.delay.ms=2d":                          "file.delete.delay.ms=",
	} {
		settings := strings.Fields("topic.produce=500kB/s partitions=6 replication.factor=3 brokers=3 disk=60GB " + limit)
		fixes := fixesOf(ask(t, answer.Partition{}, "", settings...))
		assert.True(t, slices.ContainsFunc(fixes, func(fix string) bool { return strings.HasPrefix(fix, changed) }), "%s: %v", limit, fixes)
		assert.Equal(t, fixes, fixesOf(ask(t, answer.Cluster{}, "", settings...)), limit)
	}
}

func TestARepartitionTopicGetsNoRetentionAdvice(t *testing.T) {
	t.Parallel()
	for name, advised := range map[string]bool{"shop-orders": true, "shop-by-user-repartition": false} {
		for _, retention := range []string{"-1", "604800000"} {
			file := "Topic: " + name + "\tPartitionCount: 3\tReplicationFactor: 1\tConfigs: retention.ms=" + retention + "\n"
			for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
				fixes := strings.Join(fixesOf(ask(t, q, file, "topic.produce=200kB/s", "brokers=1", "disk=40GB")), " ")
				assert.Equal(t, advised, strings.Contains(fixes, "retention.ms") || strings.Contains(fixes, "retention.bytes"), "%T %s: %s", q, file, fixes)
			}
		}
	}
}
