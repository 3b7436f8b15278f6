package answer_test

import (
	"context"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
)

// spread has a question for each calculation that uses all cores.
func spread(t *testing.T) map[string]struct {
	answer.Input
	answer.Question
} {
	const topic = "topic.produce=20MB/s partitions=6 replication.factor=2 brokers=3 skew=zipf produce.daily=50,150 horizon=5d "
	input := func(settings string, files []inventory.Source) answer.Input {
		return answer.Input{Settings: pairs(settings), Files: files}
	}
	snapshot := sourcesOf(t, steadySnapshot)
	return map[string]struct {
		answer.Input
		answer.Question
	}{
		"simulate": {input(topic+"retention.ms=1d disk=2TB", nil), answer.Partition{}},
		"size":     {input(topic+"disk=2TB", nil), answer.Size{}},
		"cluster":  {input("brokers=6 disk=1TB", distinctTopics(40)), answer.Cluster{}},
		"services": {input("brokers=6 disk=1TB", distinctTopics(40)), answer.Service{ID: "all"}}, // they exhaust the table's budget
		"scan":     {input("", snapshot), answer.Scan{}},
		"snapshot": {input("", snapshot), answer.Cluster{}},
	}
}

func TestAnswersAreTheSameOnAnyNumberOfCores(t *testing.T) {
	testsize.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for name, c := range spread(t) {
		var outputs []string
		for _, cores := range []int{1, 5} {
			runtime.GOMAXPROCS(cores)
			memo.ClearAll() // or the second run would use the results of the first
			outputs = append(outputs, written(t, ask(t, answer.Load(c.Input), c.Question), answer.JSON))
		}
		assert.Equal(t, outputs[0], outputs[1], name)
	}
}

// In make test-race, this also shows that Progress is never called twice at once.
func TestEveryNumberOfCoresCanBeCanceled(t *testing.T) {
	testsize.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for name, c := range spread(t) {
		for _, cores := range []int{1, 5} {
			runtime.GOMAXPROCS(cores)
			memo.ClearAll() // or the second run would use the results of the first
			ctx, cancel := context.WithCancel(t.Context())
			calls := 0
			c.Progress = func(int64, int64) {
				if calls++; calls == 2 {
					cancel()
				}
			}
			_, err := answer.Ask(ctx, answer.Load(c.Input), c.Question)
			cancel()
			assert.ErrorIs(t, err, context.Canceled, name)
			assert.Less(t, calls, 50, name)
		}
	}
}

func TestFirstScreenAloneHasTheSameBrief(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	s := scenarioOf("topic.produce=15MB/s partitions=4 replication.factor=1 brokers=2 disk=100GB skew=zipf produce.growth=5% segment.bytes=100MiB horizon=30d")
	whole, first := ask(t, s, answer.Size{}), ask(t, s, answer.Size{FirstScreen: true})
	require.Equal(t, whole.Brief(), first.Brief())
	assert.Contains(t, whole.Summary, "(placement=balanced), the answer is")
	assert.NotContains(t, first.Summary, "placement=balanced")

	s = scenarioOf("brokers=6 disk=1TB", distinctTopics(160)...)
	whole, first = ask(t, s, answer.Service{ID: "all"}), ask(t, s, answer.Service{ID: "all", FirstScreen: true})
	assert.Equal(t, whole.Brief(), first.Brief())
	assert.NotEqual(t, whole.Detail, first.Detail)
}
