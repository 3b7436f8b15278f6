package answer_test

import (
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/memo"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/sizing"
)

func mixedPlan(question string) answer.Document {
	d := answer.Document{Question: question, Cluster: pairs("brokers=6 racks=3 disk=4TB survive=broker")}
	for i, settings := range []string{
		"topic.produce=30MB/s retention.ms=1d",
		"topic.produce=40kB/s retention.ms=90d skew=zipf",
		"topic.produce=1MB/s retention.bytes=20GB",
		"topic.produce=300kB/s cleanup.policy=compact record.keys=100000",
		"topic.produce=2MB/s remote.storage.enable=true local.retention.ms=1d retention.ms=60d",
	} {
		d.Topics = append(d.Topics, answer.DocumentRow{Name: "t" + strconv.Itoa(i), Settings: pairs("partitions=6 replication.factor=3 " + settings)})
	}
	return d
}

func TestAnEditedPlanHasTheAnswerOfAFreshLoad(t *testing.T) {
	ofTopic := pairs("topic.produce=700kB/s partitions=40 replication.factor=2 retention.ms=200d segment.ms=1d produce.daily=50,150 skew=even")
	ofCluster := pairs("brokers=9 disk=1TB racks=2 log.dirs=2 horizon=100d kafka.version=3.9 record.value=100 log.retention.check.interval.ms=1h")
	check := func(r require.TestingT, question string, row int, edit core.Pair) {
		d := mixedPlan("disk")
		d.Topics = append(d.Topics, answer.DocumentRow{Name: "measured", Settings: pairs("partitions=6 replication.factor=3 topic.size=900GB retention.ms=3d")})
		everything := func() (string, *answer.Plan) {
			s := answer.LoadDocument(d, answer.Input{})
			a := ask(t, s, s.Question())
			var text strings.Builder
			require.NoError(r, a.Write(&text, answer.JSON))
			return text.String(), a.Plan()
		}
		everything()
		d.Question = question
		settings := &d.Cluster
		if row >= 0 {
			settings = &d.Topics[row].Settings
		}
		*settings = settings.With(edit.Key, edit.Value)
		edited, editedPlan := everything()
		memo.ClearAll()
		fresh, freshPlan := everything()
		assert.Equal(r, fresh, edited)
		assert.Equal(r, freshPlan, editedPlan)
	}
	const measuredRow = 5
	for _, edit := range pairs("topic.size=300GB segment.ms=1h") { // the caches of an inferred throughput have keys of their own
		check(t, "fit", measuredRow, edit)
	}
	testseed.CheckFew(t, 2, func(r *rapid.T) {
		question, edits := rapid.SampledFrom([]string{"disk", "fit", "brokers"}).Draw(r, "question"), ofCluster
		row := rapid.IntRange(-2, measuredRow).Draw(r, "row")
		if row >= 0 {
			edits = ofTopic
		}
		check(r, question, row, rapid.SampledFrom(edits).Draw(r, "edit"))
	})
}

func TestAnswerOnlyLeavesOutWhatDecidesNothing(t *testing.T) {
	t.Parallel()
	for question, qs := range map[string][2]answer.Question{
		"disk": {answer.Size{For: sizing.Disk, AnswerOnly: true}, answer.Size{For: sizing.Disk}},
		"fit":  {answer.Cluster{AnswerOnly: true}, answer.Cluster{}},
	} {
		s := answer.LoadDocument(mixedPlan(question), answer.Input{})
		first, whole := ask(t, s, qs[0]), ask(t, s, qs[1])
		assert.Equal(t, whole.Brief().Headline, first.Brief().Headline)
		assert.Equal(t, whole.Plan().Breakdown, first.Plan().Breakdown)
		for i, c := range first.Plan().Cases {
			assert.Equal(t, c.Kind == sizing.RackLost || c.Kind == sizing.TrafficDoubled, c.Pending, c.Kind)
			assert.NotNil(t, whole.Plan().Cases[i].Disks, c.Kind)
		}
	}
}

func TestDoubledThroughputIsThePlanAtFactorTwo(t *testing.T) {
	t.Parallel()
	sized := func(settings string) *sizing.Result {
		return ask(t, load(settings+" partitions=48 replication.factor=3 retention.ms=3d brokers=9"), answer.Size{Seeds: 2}).Detail.(*sizing.Result)
	}
	doubled := sized("topic.produce=60MB/s").Failures[2]
	assert.Equal(t, sized("topic.produce=120MB/s").FullestBrokerBytes, *doubled.Bytes)
	assert.InEpsilon(t, 18*3_600_000, int64(*doubled.FullAfter), 0.01, "from 80 % to 100 % is a quarter of the retention time")
	assert.NotNil(t, sized("topic.produce=60777kB/s skew=zipf produce.growth=4% horizon=365d").Failures[2].Bytes, "its shares have no exact rate")
}

// BenchmarkMemoryOfEdits reports the live heap after edits that each add logs and layouts.
func BenchmarkMemoryOfEdits(b *testing.B) {
	for b.Loop() {
		d := mixedPlan("disk")
		for n := 1; n <= 1000; n++ {
			d.Topics[1].Settings = d.Topics[1].Settings.With("topic.produce", strconv.Itoa(40+n)+"kB/s").With("partitions", strconv.Itoa(6+n%50))
			_, err := answer.Ask(b.Context(), answer.LoadDocument(d, answer.Input{}), answer.Size{For: sizing.Disk, AnswerOnly: true})
			require.NoError(b, err)
			if n%250 == 0 {
				var stats runtime.MemStats
				runtime.GC()
				runtime.ReadMemStats(&stats)
				b.ReportMetric(float64(stats.HeapAlloc/1e6), "MB-after-"+strconv.Itoa(n))
			}
		}
	}
}
