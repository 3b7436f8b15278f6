package answer_test

import (
	"context"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
)

// askAll asks every question with more settings, and returns the errors by question.
func askAll(t *testing.T, more string) map[string]error {
	snapshot, err := os.ReadFile("../../docs/examples/snapshot.json")
	require.NoError(t, err)
	const topic = "topic.produce=1MB/s partitions=3 replication.factor=2 retention.ms=1d brokers=3 horizon=3d "
	described := []inventory.Source{{Name: "new.json", Data: []byte(`{"format":"partsize-cluster/1","topics":[{"name":"a"}]}`)}}
	planned, errs := load(topic+"disk=1TB "+more), map[string]error{}
	for name, c := range map[string]struct {
		s *answer.Scenario
		q answer.Question
	}{
		"simulate": {planned, answer.Partition{}}, "compare": {planned, answer.Compare{With: planned}}, "cluster": {planned, answer.Cluster{}},
		"check": {planned, answer.Service{ID: "apache-kafka"}}, "check all": {planned, answer.Service{ID: "all"}},
		"metadata": {planned, answer.Metadata{}}, "diff": {planned, answer.Diff{After: described}}, "size": {load(topic + more), answer.Size{}},
		"scan": {load(more, string(snapshot)), answer.Scan{SizesOnly: true}},
	} {
		_, errs[name] = answer.Ask(context.Background(), c.s, c.q)
	}
	return errs
}

func TestEveryQuestionAcceptsEverySetting(t *testing.T) {
	t.Parallel()
	for name, err := range askAll(t, "survive=broker max.disk.usage=70% disk.price=0.08 cluster.produce=5MB/s racks=3 log.dirs=/a,/b placement=balanced seed=3") {
		assert.NoError(t, err, name)
	}
}

func TestEveryQuestionRejectsAnInvalidGoal(t *testing.T) {
	t.Parallel()
	for name, err := range askAll(t, "survive=region disk.price=cheap") {
		assert.ErrorContains(t, err, "survive=region: is not a failure to survive", name)
		assert.ErrorContains(t, err, "disk.price=cheap: is not a valid price", name)
	}
}

func TestTotalThroughputOfOneTopicIsItsOwn(t *testing.T) {
	t.Parallel()
	const topic = " partitions=3 retention.ms=1d brokers=3 disk=1TB"
	assert.Equal(t, ask(t, load("topic.produce=2MB/s"+topic), answer.Cluster{}).Fullest, ask(t, load("cluster.produce=2MB/s"+topic), answer.Cluster{}).Fullest)
}

// A setting for all topics would not replace the topic's own.
func TestFixNamesTheOnlyTopicIfItsSettingsDo(t *testing.T) {
	t.Parallel()
	s := answer.Load(answer.Input{Topics: []string{"a"}, Settings: []core.Pair{
		{Key: "a:topic.produce", Value: "1MB/s"}, {Key: "a:retention.ms", Value: "7d"}, {Key: "a:partitions", Value: "1"}, {Key: "disk", Value: "300GB"},
	}})
	fixes := ask(t, s, answer.Cluster{}).Brief().Fixes
	assert.Regexp(t, `^a:retention\.ms=`, fixes[len(fixes)-1].Settings[0])
}
