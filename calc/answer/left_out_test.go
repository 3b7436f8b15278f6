package answer_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
)

func TestAnExportNamesTheCountsOfOtherTopics(t *testing.T) {
	t.Parallel()
	for setting, named := range map[string]bool{"b:partitions=12": true, "b:replication.factor=3": true, "b:partitions=3": false} {
		in := inputOf("retention.ms=2d "+setting, []string{ordersKeptFor(3, 1, "") + manifest("b", "partitions: 3, replicas: 1")})
		in.Topic = "orders"
		o, err := answer.Export(context.Background(), answer.Change{After: answer.Load(in)}, export.Strimzi)
		require.NoError(t, err)
		assert.Equal(t, named, strings.Contains(strings.Join(o.Warnings, " "), "this export is for orders: b:"), setting)
	}
}

func TestAnExportNamesTheStepsOfADescription(t *testing.T) {
	t.Parallel()
	for step, named := range map[string]bool{`"settings":{"retention.ms":"3d"}`: true, `"traffic":2`: false} {
		s := loadAny("", `{"format":"partsize-cluster/1","topics":[{"name":"a","produce":"1kB/s"}],"steps":[{"at":"1d",`+step+`}]}`)
		e, err := answer.ExportTopics(context.Background(), s, nil, answer.KafkaTopics)
		require.NoError(t, err)
		assert.Equal(t, named, slices.Contains(e.Warnings, "The plan's scheduled changes are not included."), step)
		assert.Equal(t, named, e.Incomplete, step)
	}
}

func TestABrokerConfigThatAnotherOverridesIsUnused(t *testing.T) {
	t.Parallel()
	topic := manifest("a", "partitions: 3, replicas: 3")
	for file, unused := range map[string]bool{"log.retention.ms=3600000": true, "log.retention.hours=1": false} {
		s := loadAny("topic.produce=1kB/s brokers=3 disk=1TB log.retention.hours=48", topic, "node.id=1\n"+file+"\n")
		for _, q := range []answer.Question{answer.Cluster{}, answer.Partition{}} {
			assert.Equal(t, unused, slices.Contains(ask(t, s, q).Brief().Unused, "log.retention.hours"), "%s in %T", file, q)
		}
	}
}

func TestTheSpecifiedTotalCountsWithoutMeasuredSizes(t *testing.T) {
	t.Parallel()
	for total, want := range map[string]string{"5MB/s": "ok", "50MB/s": "unknown"} {
		s := loadAny("brokers=3 disk=1TB orders:topic.produce=1MB/s cluster.produce="+total, ordersKeptFor(3, 1, ""))
		assert.Equal(t, want, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief().Status, total)
	}
}
