package answer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// withSeries returns a scenario whose topic has some rates in MB/s, for six hours each. Without any, it has no series.
func withSeries(settings string, rates ...int64) *answer.Scenario {
	in := answer.Input{Settings: pairs(settings)}
	if rates != nil {
		series := &kafkaconf.Series{Unit: kafkaconf.BytesPerSecond}
		for i, rate := range rates {
			series.Pieces = append(series.Pieces, kafkaconf.Piece{At: units.Millis(i) * 6 * units.Hour, Length: 6 * units.Hour, Amount: rate * 1e6 * 6 * 3600})
		}
		in.Series, in.SeriesScope = &inventory.Series{Series: series, File: "series.csv"}, "topic"
	}
	return answer.Load(in)
}

func TestAnUntypedHorizonIsOKOnlyIfAYearIs(t *testing.T) {
	t.Parallel()
	futures := []string{
		"retention=1d", "retention=7d", "retention=45d", "retention=200d", "retention=-1", "retention=3d growth=12%/month",
		"retention=3d timestamp.shift=100d message.timestamp.after.max.ms=365d", "retention=2d produce.start=60d",
		"retention=2d file.delete.delay.ms=90d", "retention=2d log.retention.check.interval.ms=100d", "cleanup.policy=compact keys=900M message.size=1kB",
		"retention=-1 retention.bytes=2TB", "retention=300d remote.storage.enable=true local.retention=70d", "retention=2d burst.rate=90MB/s burst.start=100d",
	}
	testseed.CheckFew(t, 5, func(t *rapid.T) {
		plan := "partitions=3 replicas=2 brokers=3 " + rapid.SampledFrom(futures).Draw(t, "future")
		plan += " disk=" + rapid.SampledFrom([]string{"500GB", "2TB", "5TB", "20TB"}).Draw(t, "disk")
		var rates []int64
		if rapid.Bool().Draw(t, "has a series") && !strings.Contains(plan, "burst") && !strings.Contains(plan, "growth") && !strings.Contains(plan, "produce.") {
			rates = rapid.SliceOfN(rapid.Int64Range(0, 4), 2, 12).Draw(t, "rates")
		} else {
			plan += " throughput=1MB/s"
		}
		q := rapid.SampledFrom(questionsAboutDisks).Draw(t, "question")
		if year := ask(t, withSeries(plan+" horizon=365d", rates...), q).Brief(); year.Status != answer.StatusOK {
			assert.NotEqual(t, answer.StatusOK, ask(t, withSeries(plan, rates...), q).Brief().Status, "%s: %s", plan, year.Headline)
		}
	})
}

func TestASeriesOfATopicIsSpreadLikeItsThroughput(t *testing.T) {
	t.Parallel()
	for _, plan := range []string{"retention=6h replicas=3 brokers=6", "retention=6h replicas=2 brokers=5 log.dirs=2"} {
		for _, q := range []answer.Question{answer.Size{AnswerOnly: true}, answer.Cluster{AnswerOnly: true}} {
			want := ask(t, load(plan+" throughput=10MB/s"), q).Fullest.Peak
			assert.InEpsilon(t, float64(want), float64(ask(t, withSeries(plan, 10, 10, 10, 10, 10, 10), q).Fullest.Peak), 0.02, "%s %T", plan, q)
		}
	}
}

func TestSeveralDisksAreNotOneDisk(t *testing.T) {
	t.Parallel()
	const plan = "throughput=20MB/s retention=5d replicas=2 brokers=6 "
	for _, c := range []struct {
		settings, status string
		isOneVolume      bool
	}{
		{"partitions=6 disk=4x1TB", answer.StatusUnknown, true}, {"partitions=6 disk=1TB*4", answer.StatusUnknown, true},
		{"partitions=24 disk=4x1TB", answer.StatusOK, true}, {"partitions=6 disk=4TB", answer.StatusOK, false},
		{"partitions=6 disk=4x1TB volumes=4", answer.StatusFails, false}, {"partitions=24 disk=4x1TB volumes=4", answer.StatusOK, false},
		{"partitions=24 disk=4x1TB log.dirs=4", answer.StatusOK, false}, {"partitions=6 disk=2x1TB volumes=2 disk=4TB", answer.StatusOK, false},
	} {
		for _, q := range questionsAboutDisks {
			b := ask(t, load(plan+c.settings), q).Brief()
			assert.Equal(t, c.status, b.Status, "%s %T", c.settings, q)
			assert.Equal(t, c.isOneVolume, strings.Contains(allText(b), "disk=1TB volumes=4"), "%s %T", c.settings, q)
		}
	}
}

func TestASolutionIsTriedOnSeparateDisks(t *testing.T) {
	t.Parallel()
	const plan = "throughput=20MB/s replicas=2 disk=4x1TB "
	for settings, want := range map[string]string{
		"retention=5d":               "^On separate disks of 1TB, .* is full after 3 days",
		"brokers=6 partitions=6":     "^On separate disks of 1TB, the disks allow 2 days 18 hours",
		"retention=5d partitions=48": "^The cluster needs 6 brokers",
	} {
		assert.Regexp(t, want, allText(ask(t, load(plan+settings), answer.Size{AnswerOnly: true}).Brief()))
	}
}

func TestALinkKeepsAProductOfDisks(t *testing.T) {
	t.Parallel()
	settings := link.Pairs(pairs("topic.produce=20MB/s retention.ms=5d replication.factor=2 brokers=6 partitions=6 disk=4x1TB"))
	for options, want := range map[string]string{"": answer.StatusUnknown, "volumes=4": answer.StatusFails, "log.dirs=4": answer.StatusFails} {
		assert.Equal(t, want, ask(t, answer.LoadLink(settings, pairs(options), nil), answer.Partition{}).Brief().Status, options)
		form := answer.LoadCluster(settings, pairs(fmt.Sprintf("%s=%s %s", link.ClusterSource, link.FromScenario, options)), answer.Input{})
		assert.Equal(t, want, ask(t, form.Scenario, answer.Cluster{AnswerOnly: true}).Brief().Status, options)
	}
}

func TestASolutionMustLastThroughTheScheduledChanges(t *testing.T) {
	t.Parallel()
	for factor, want := range map[string]string{"3": answer.StatusUnknown, "0.5": answer.StatusOK} {
		steps := link.FormatSteps([]link.Step{{Kind: "traffic", Day: "10", Args: []string{"", factor}}})
		d := answer.Document{
			Question: "disk", Cluster: link.Pairs(pairs("brokers=3")).With(link.ClusterSteps, steps),
			Topics: []answer.DocumentRow{{Name: "orders", Settings: pairs("topic.produce=5MB/s retention.ms=2d replication.factor=3")}},
		}
		s := answer.LoadDocument(d, answer.Input{})
		assert.Equal(t, want, ask(t, s, s.Question()).Brief().Status, factor)
	}
}

func TestAMeasuredTotalSpeaksAgainstAPlan(t *testing.T) {
	t.Parallel()
	for rate, want := range map[int64]string{1e6: answer.StatusOK, 2e6: answer.StatusOK, 20e6: answer.StatusUnknown} {
		files := []inventory.Source{{Name: "topics.csv", Data: []byte("topic,throughput,retention,partitions,replicas\na,1MB/s,1d,3,3\n")}}
		inv := answer.Load(answer.Input{Files: files}).Inventory()
		inv.Rates = []inventory.Rate{{BytesPerSecond: rate}}
		s := answer.Load(answer.Input{Files: files, Inventory: inv, Settings: pairs("brokers=3 disk=1TB")})
		assert.Equal(t, want, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief().Status, rate)
	}
}

func TestAProductInAFileIsNotOneDisk(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const file = `{"format": "partsize-cluster/1", %s "brokers": [%s],
		"topics": [{"name": "a", "partitions": %d, "replication.factor": 2, "produce": "2.3MB/s", "settings": {"retention.ms": "7d"}}]}`
	for _, c := range []struct {
		brokers, settings string
		partitions        int
		status            string
		isOneVolume       bool
	}{
		{`{"count": 2, "log.dirs": "/a", "size": "4x1TB"}`, "", 1, answer.StatusUnknown, true},
		{`{"count": 2, "log.dirs": "/a", "size": "4x1TB"}`, "", 4, answer.StatusOK, true},
		{`{"count": 2, "log.dirs": "/a", "size": "4x1TB"}`, "disk=4TB", 1, answer.StatusOK, false},
		{`{"count": 2, "log.dirs": "/a", "size": "4TB"}`, "", 1, answer.StatusOK, false},
		{`{"count": 2, "log.dirs": "/a,/b", "size": "4x1TB"}`, "", 1, answer.StatusUnknown, true},
		{`{"count": 2, "log.dirs": "/a,/b,/c,/d", "size": "4x1TB"}`, "", 1, answer.StatusFails, false},
		{`{"log.dirs": "/a", "size": "4TB"}, {"log.dirs": "/a", "size": ["4x1TB"]}`, "", 1, answer.StatusUnknown, true},
	} {
		for _, question := range []string{"", `"question": "fit",`} {
			for _, q := range questionsAboutDisks {
				b := ask(t, load(c.settings, fmt.Sprintf(file, question, c.brokers, c.partitions)), q).Brief()
				assert.Equal(t, c.status, b.Status, "%v %s %T", c, question, q)
				assert.Equal(t, c.isOneVolume, strings.Contains(allText(b), "4x1TB counts as one volume"), "%v %s %T", c, question, q)
			}
		}
	}
}

func TestTheDiskFixOfAServiceReplacesTheSizesInLogDirs(t *testing.T) {
	t.Parallel()
	const plan = "log.dirs=/a:500GB,/b:600GB partitions=20 throughput=5MB/s retention=3d brokers=3 replicas=3 "
	for _, id := range []string{"strimzi", "apache-kafka"} { // Amazon MSK has one volume per broker
		fix := strings.Join(ask(t, load(plan), answer.Service{ID: id}).Brief().Fixes[0].Settings, " ")
		assert.Regexp(t, `^disk=.* log\.dirs=/a,/b$`, fix, id)
		fullest := ask(t, load(plan+fix), answer.Service{ID: id}).Fullest
		assert.InDelta(t, 0.8, float64(fullest.Peak)/float64(fullest.Size), 0.01, "%s %s", id, fix)
	}
}

func TestAnUnknownThroughputDoesNotExcuseTheOtherTopics(t *testing.T) {
	t.Parallel()
	const plan = "brokers=3 disk=2TB replicas=3 orders:partitions=4 orders:retention=8d ledger:partitions=3 ledger:retention=-1 ledger:topic.size=3GB "
	for rate, want := range map[string]string{"31MB/s": answer.StatusFails, "1MB/s": answer.StatusUnknown} {
		for _, q := range []answer.Question{answer.Cluster{AnswerOnly: true}, answer.Service{ID: "msk"}, answer.Service{ID: "strimzi"}} {
			assert.Equal(t, want, ask(t, load(plan+"orders:throughput="+rate), q).Brief().Status, "%s %v", rate, q)
		}
	}
}

func TestAProductBesideFewerVolumesMayBeAllDisks(t *testing.T) {
	t.Parallel()
	const plan = "throughput=20MB/s partitions=48 replicas=3 brokers=3 disk=8x1TB volumes=4 retention="
	assert.Equal(t, answer.StatusOK, ask(t, load(plan+"3d"), answer.Cluster{AnswerOnly: true}).Brief().Status)
	b := ask(t, load(plan+"6d"), answer.Cluster{AnswerOnly: true}).Brief()
	assert.Equal(t, answer.StatusUnknown, b.Status)
	assert.Contains(t, allText(b), "disk=1TB volumes=8")
}

func TestSeparateDisksNameAnAssumedPartitionCount(t *testing.T) {
	t.Parallel()
	const plan = "throughput=20MB/s replicas=3 retention=3d brokers=3 disk=8x1TB"
	assert.Contains(t, allText(ask(t, load(plan), answer.Cluster{AnswerOnly: true}).Brief()), "with the assumed number of partitions")
	assert.NotContains(t, allText(ask(t, load(plan+" partitions=1"), answer.Cluster{AnswerOnly: true}).Brief()), "assumed number")
}

func TestAnExportDividesASolvedDiskAmongTheVolumes(t *testing.T) {
	t.Parallel()
	const file = `{"format": "partsize-cluster/1", "brokers": [{"id": 1, "count": 3, "log.dirs": "/a,/b"}], "settings": {"retention.ms": "2d"}, "topics": [
		{"name": "a", "produce": "20MB/s", "partitions": 3, "replication.factor": 2}, {"name": "b", "produce": "1MB/s", "partitions": 8, "replication.factor": 2}]}`
	warnings := func(settings string) string {
		s := load("placement=balanced racks=1 "+settings, file)
		e, err := answer.ExportTopics(t.Context(), s, ask(t, s, answer.Size{}), export.Strimzi)
		require.NoError(t, err)
		return strings.Join(e.Warnings, " ")
	}
	assert.Regexp(t, `can reach 1\d\d`, warnings("volumes=2"))
	assert.Equal(t, warnings(""), warnings("volumes=2"))
}

func TestAServiceAsksOnlyForTheThroughputThatIsMissing(t *testing.T) {
	t.Parallel()
	const table = "Topic,Partitions,Replicas,Size,Retention\norders,12,3,1.2 TB,7d\nledger,6,3,300 GB,infinite\n"
	assert.Regexp(t, `ledger:\S+=RATE`, fmt.Sprint(ask(t, load("disk=2TB", table), answer.Service{ID: "msk"}).Brief().Gaps))
}

func TestTwoGuessesAreTriedTogether(t *testing.T) {
	t.Parallel()
	// The topic needs 60 GB, or 605 GB at the specified total. Only that does not fit on one of four separate disks.
	const plan = "partitions=1 replicas=1 brokers=1 retention=7d throughput=100kB/s "
	for settings, want := range map[string]string{
		"disk=4x300GB cluster.produce=1MB/s": answer.StatusUnknown, "disk=4x300GB": answer.StatusOK,
		"disk=4x1TB cluster.produce=1MB/s": answer.StatusOK, "disk=1200GB cluster.produce=1MB/s": answer.StatusOK,
	} {
		assert.Equal(t, want, ask(t, load(plan+settings), answer.Cluster{AnswerOnly: true}).Brief().Status, settings)
	}
}

func TestRunningTopicsReceiveTheRestOfASpecifiedTotal(t *testing.T) {
	t.Parallel()
	running := []inventory.Source{
		{Name: "topics.txt", Data: []byte("Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=604800000\n" +
			"\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n")},
		{Name: "log-dirs.txt", Data: []byte(`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[` +
			`{"partition":"orders-0","size":200000000000,"offsetLag":0,"isFuture":false}]}]}]}`)},
		{Name: "new.json", Data: []byte(`{"format": "partsize-cluster/1", "topics": [` +
			`{"name": "new", "partitions": 1, "replication.factor": 1, "produce": "2MB/s", "settings": {"retention.ms": "1h"}}]}`)},
	}
	for _, rate := range []string{"330kB/s", "330records/s"} {
		for total, want := range map[string]string{"3MB/s": answer.StatusOK, "4MB/s": answer.StatusUnknown} {
			settings := pairs("disk=1TB record.value=1000 orders:throughput=" + rate + " cluster.produce=" + total)
			s := answer.Load(answer.Input{Files: running, Settings: settings})
			assert.Equal(t, want, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief().Status, "%s of %s", rate, total)
		}
	}
	series := &kafkaconf.Series{Unit: kafkaconf.BytesPerSecond, Pieces: []kafkaconf.Piece{{Length: units.Day, Amount: 86400e6}}}
	for total, want := range map[string]string{"1.3MB/s": answer.StatusOK, "20MB/s": answer.StatusUnknown} {
		s := answer.Load(answer.Input{
			Files: running[:2], Settings: pairs("disk=1TB horizon=30d cluster.produce=" + total),
			Series: &inventory.Series{Series: series, File: "series.csv"}, SeriesScope: "topic",
		})
		assert.Equal(t, want, ask(t, s, answer.Cluster{AnswerOnly: true}).Brief().Status, "a series of %s", total)
	}
}
