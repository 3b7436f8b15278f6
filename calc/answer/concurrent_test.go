package answer_test

import (
	"bytes"
	"runtime"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// The test in this file does what a server does. make test-race runs it with the race detector.

// request is an input with the questions about it.
type request struct {
	input     answer.Input
	questions func(*answer.Scenario) []answer.Question
}

// requests cover every question, and every cache of the process. Most disks fill up, so that fixes are searched too.
func requests(t *testing.T) map[string]request {
	input := func(settings string, files ...inventory.Source) answer.Input {
		return answer.Input{Settings: pairs(settings), Files: files, Read: formats.ReadFiles}
	}
	these := func(questions ...answer.Question) func(*answer.Scenario) []answer.Question {
		return func(*answer.Scenario) []answer.Question { return questions }
	}
	ofOneTopic := func(s *answer.Scenario) []answer.Question {
		return []answer.Question{
			answer.Partition{}, answer.Cluster{}, answer.Service{ID: "all"}, answer.Metadata{},
			answer.Compare{With: s.With(nil, pairs("retention.ms=12h")...)},
		}
	}
	manifest := func(retention string) inventory.Source {
		return inventory.Source{Name: "orders.yaml", Data: []byte("apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: orders}\n" +
			"spec: {partitions: 6, replicas: 2, config: {retention.ms: " + retention + "}}\n")}
	}
	const topic = "partitions=6 replication.factor=2 brokers=4 retention.ms=1d horizon=3d "
	return map[string]request{
		"a skewed topic":  {input(topic + "topic.produce=20MB/s skew=zipf segment.bytes=32MiB"), these(answer.Partition{}, answer.Size{})},
		"a series":        {input(topic + "produce.series=0:1MB/s,1d:4MB/s"), these(answer.Partition{}, answer.Size{})},
		"a measured size": {input(topic + "topic.size=900GB disk=250GB"), ofOneTopic},
		"a manifest":      {input("topic.produce=5MB/s brokers=3 disk=200GB", manifest("86400000")), ofOneTopic},
		"many topics":     {input("brokers=3 disk=20GB horizon=8d", distinctTopics(6)...), these(answer.Cluster{}, answer.Service{ID: "amazon-msk"})},
		"a plan":          {input("brokers=4 survive=broker horizon=8d", distinctTopics(6)...), these(answer.Size{})},
		"a changed plan": {input("", inventory.Source{Name: "plan.json", Data: changeOfOrders("", "topic.produce=2MB/s retention.ms=12d").Encode()}),
			these(answer.Cluster{}, answer.Size{For: "disk"})},
		"a remembered today": {answer.Input{Files: []inventory.Source{{Name: "plan.json", Data: changeOfOrders("", "retention.ms=12d").Encode()}}, ReadOnlyInventory: true},
			these(answer.Cluster{}, answer.Size{For: "disk"})},
		"a pull request": {input("topic.produce=5MB/s brokers=3 disk=500GB"),
			these(answer.Diff{Before: []inventory.Source{manifest("86400000")}, After: []inventory.Source{manifest("604800000")}})},
		"a snapshot": {input("", sourcesOf(t, "../../docs/examples/snapshot.json")...),
			these(answer.Scan{Remedy: true}, answer.Scan{Free: 200 * units.GiB}, answer.Cluster{}, answer.Size{For: "disk"})},
		"a stopped broker": {input("", sourcesOf(t, "../../docs/examples/stopped.json", "../../docs/examples/broker-1.txt")...),
			these(answer.Scan{}, answer.Scan{Free: 100 * units.MiB})},
	}
}

// outputsOf returns an answer in both formats. Any goroutine may call it.
func outputsOf(t *testing.T, s *answer.Scenario, q answer.Question) string {
	a, err := answer.Ask(t.Context(), s, q)
	if !assert.NoError(t, err, "%T", q) {
		return ""
	}
	var b bytes.Buffer
	assert.NoError(t, a.Write(&b, answer.Text))
	assert.NoError(t, a.Write(&b, answer.JSON))
	return b.String()
}

func TestConcurrentQuestionsGetTheAnswersOfASingleOne(t *testing.T) {
	testsize.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	for name, r := range requests(t) {
		t.Run(name, func(t *testing.T) {
			var alone []string
			for i := range r.questions(answer.Load(r.input)) {
				memo.ClearAll()
				s := answer.Load(r.input)
				alone = append(alone, outputsOf(t, s, r.questions(s)[i]))
			}
			shared := sync.OnceValue(func() *answer.Scenario { return answer.Load(r.input) })
			for kind, load := range map[string]func() *answer.Scenario{
				"shared": shared, "separate": func() *answer.Scenario { return answer.Load(r.input) },
			} {
				memo.ClearAll()
				var all sync.WaitGroup
				for n := range 2 * len(alone) { // each question twice, so that both need the same entries of the caches
					all.Go(func() {
						s := load()
						q := r.questions(s)[n/2]
						assert.Equal(t, alone[n/2], outputsOf(t, s, q), "%T on %s scenarios", q, kind)
					})
				}
				all.Wait()
			}
		})
	}
}
