package engine_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func runningOf(t *testing.T, text []byte, whatIfs string) *view.Running {
	p := open(t, store.ExampleCluster)
	p.OpenRunning([]view.File{{Name: "broker.txt", Data: text}})
	r := p.RunningRequest()
	r.Settings = link.WordPairs(whatIfs)
	return p.Use(view.RunningPanel, r).Data
}

func TestAWhatIfNamesTheRiseAfterItsDrop(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../calc/internal/load/observe/testdata/collected/first-running.txt")
	require.NoError(t, err)
	assert.Contains(t, plain(runningOf(t, text, "orders:retention.ms=2d").Headline), "to about 75 %, but rises again to 86 %")

	// The usage before the next retention check is no rise.
	for _, whatIfs := range []string{"retention.ms=2d segment.ms=1h", "retention.ms=1h segment.ms=10min"} {
		staysLow := plain(runningOf(t, text, whatIfs).Headline)
		assert.Contains(t, staysLow, "drops from 83 %")
		assert.NotContains(t, staysLow, "rises")
	}
}

func TestARowNamesBothToolsOfItsOutput(t *testing.T) {
	t.Parallel()
	const topics = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[{"partition":"orders-0","size":5000000,"offsetLag":0,"isFuture":false}]}]}]}
Topic: orders	PartitionCount: 1	ReplicationFactor: 1	Configs:
	Topic: orders	Partition: 0	Leader: 1	Replicas: 1	Isr: 1
`
	const configs = "Dynamic configs for topic orders are:\n  retention.ms=86400000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=86400000}\n"
	assert.Equal(t, "1 topic", runningOf(t, []byte(topics), "").Outputs[1].Detail)
	assert.Equal(t, "1 topic, with the output of kafka-configs", runningOf(t, []byte(topics+configs), "").Outputs[1].Detail)
}
