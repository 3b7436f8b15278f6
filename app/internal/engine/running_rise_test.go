package engine_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func runningOf(t *testing.T, text []byte, whatIfs string) *view.Running {
	p := open(t, store.ExampleCluster)
	p.Running.Open([]view.File{{Name: "broker.txt", Data: text}})
	r := p.Running.Request()
	r.Settings = link.WordPairs(whatIfs)
	return p.Use(view.RunningPanel, r).Data
}

func TestAWhatIfNamesTheRiseAfterItsDrop(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile("../../../calc/internal/load/observe/testdata/collected/first-running.txt")
	require.NoError(t, err)
	assert.Contains(t, plain(runningOf(t, text, "orders:retention.ms=2d").Headline), "to about 75 %, but rises again to 86 %")

	// The usage before the next retention check is no rise. Today's large segments stay until they expire, which is one.
	assert.Contains(t, plain(runningOf(t, text, "retention.ms=2d segment.ms=1h").Headline), "from 83 % to about 75 %, but rises again to 80 %")
	staysLow := plain(runningOf(t, text, "retention.ms=1h segment.ms=10min").Headline)
	assert.Contains(t, staysLow, "drops from 83 %")
	assert.NotContains(t, staysLow, "rises")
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

func TestAWhatIfNamesThePeakThatItsPlanHas(t *testing.T) {
	t.Parallel()
	for _, retention := range []string{"12h", "1d", "36h"} {
		whatIfs := view.Pairs{{Key: "orders:retention.ms", Value: retention}, {Key: "clicks:retention.ms", Value: retention}}
		planned := planOfSample(t, whatIfs...)
		peak := plain(view.Plain(planned.Use(view.PlanPanel, planned.Plan.Request()).Data.Cases[0].Figure))
		r := openRunning(t, sampleScan)
		request := r.Running.Request()
		request.Settings = whatIfs
		assert.Contains(t, plain(r.Use(view.RunningPanel, request).Data.Headline), peak, retention)
	}
}

func TestAnOldScanHasOneHeadlineAndOneSizeOutsideTheReplicas(t *testing.T) {
	t.Parallel()
	p := openRunning(t, sampleScan)
	for hours, isOld := range map[int]bool{5: false, 9 * 24: true} {
		request := editedRequest(p.Running.Request(), hoursLater(hours, ""))
		request.Options = request.Options.With(view.RunningDirs, "1")
		v := p.Use(view.RunningPanel, request).Data
		const cause = "150 MiB is not in replicas"
		assert.Equal(t, !isOld, strings.Contains(plain(v.Headline), cause), plain(v.Headline))
		assert.Contains(t, plain(v.Headline)+plain(v.Summary), cause)
		assert.Regexp(t, `^Not in replicas 150 MiB, plus 4 MiB of reserved blocks`, spaced(v.Legend[0].Label))
	}
}
