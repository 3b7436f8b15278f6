package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

func askOnService(t *testing.T, service, settings string, q answer.Question) *answer.Answer {
	t.Helper()
	return ask(t, answer.Load(answer.Input{Service: service, Settings: pairs(settings)}), q)
}

func sizeOnService(t *testing.T, service, settings string) (*answer.Answer, *sizing.Result) {
	t.Helper()
	a := askOnService(t, service, settings, answer.Size{FirstScreen: true})
	return a, a.Detail.(*sizing.Result)
}

func TestTheSizeAtAServiceLeadsWithWhatTheTopicsNeed(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ service, settings, headline, fix string }{
		{"ibm", "topic.produce=5MB/s retention.ms=7d partitions=12", "needs 4 TB", "retention.bytes=252GB"},
		{"ibm", "topic.produce=10MB/s retention.ms=7d", "needs 8 TB", "partitions=3 retention.bytes=2.02TB"}, // the maximum is 2 TiB
		{"ibm", "a:topic.produce=5MB/s b:topic.produce=1kB/s retention.ms=7d partitions=12", "needs 4 TB", "a:retention.bytes=252GB"},
		{"ibm", "topic.produce=5kB/s retention.ms=7d partitions=12", "needs 2 TB", ""},
		{"confluent", "topic.produce=5MB/s retention.ms=7d partitions=6", "stores 3.03 TB, or 9.09 TB with replicas", ""},
		{"confluent", "topic.produce=10MB/s retention.ms=7d", "stores 6.06 TB", "plan=standard"},
		{"oci", "topic.produce=10MB/s retention.ms=7d", "stores 6.07 TB", "partitions=10"},
	} {
		a, _ := sizeOnService(t, c.service, c.settings)
		assert.Equal(t, "ok", a.Brief().Status, c.settings)
		assert.Contains(t, a.Brief().Headline, c.headline)
		assert.Equal(t, c.fix, strings.Join(shownFixes(a), "; "), c.settings)
		for setting := range strings.FieldsSeq(c.fix) {
			assert.Contains(t, a.Brief().Headline, setting)
		}
	}
	limited, _ := sizeOnService(t, "ibm", "topic.produce=5MB/s retention.ms=7d partitions=12 retention.bytes=1GiB")
	assert.Contains(t, limited.Brief().Headline, "needs 2 TB", "a typed limit stays")
	assert.Equal(t, []string{"retention.bytes=253GB"}, shownFixes(limited))
}

func TestTheCheckAcceptsAnOrderWithWhatItNeeds(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range 5 {
		topic := fmt.Sprintf("topic.produce=%dMB/s retention.ms=%dh partitions=%d", 1+random.IntN(12), 24+random.IntN(120), 6+random.IntN(24))
		a, r := sizeOnService(t, "ibm", topic)
		require.True(t, r.Fits, topic)
		order := topic + " storage=" + r.StorageBytes.ShortText()
		withNeeds := checkAt(t, "ibm", order+" "+shownFixes(a)[0]).Brief()
		assert.Equal(t, "ok", withNeeds.Status, order)
		assert.NotContains(t, withNeeds.Headline, "records stay for")

		withDefault := checkAt(t, "ibm", order).Brief()
		assert.Equal(t, "unknown", withDefault.Status, order)
		assert.Contains(t, withDefault.Headline, "records stay for")
	}
}

func TestACompactedTopicOnIBMGetsItsReservation(t *testing.T) {
	t.Parallel()
	const topic = "cleanup.policy=compact partitions=12 topic.produce=100kB/s "
	for settings, status := range map[string]string{
		"":                                      "unknown", // unique keys fill 2 TB in eight months
		"retention.bytes=40GB":                  "unknown",
		"record.keys=1000":                      "ok",
		"record.keys=1000 retention.bytes=40GB": "tight",
	} {
		a := checkAt(t, "ibm", topic+"storage=2TB "+settings)
		assert.Equal(t, status, a.Brief().Status, settings)
		assert.Contains(t, a.Brief().Headline, "the topics reserve 1 % (12.9 GB of 2 TB)")
		assert.NotRegexp(t, "unknown|ignores", a.Brief().Headline)
		assert.Equal(t, status != "unknown", a.Reservation().Topics[0].Used > 0, "the usage is known only with the keys: %s", settings)
	}
	for settings, status := range map[string]string{"": "unknown", "record.keys=1000": "ok"} {
		a, _ := sizeOnService(t, "ibm", topic+settings)
		assert.Equal(t, status, a.Brief().Status, settings)
		assert.Contains(t, a.Brief().Headline, "needs 2 TB")
	}
}

func TestTheDefaultRetentionOfAServiceIsNoMistakeOnACompactedTopic(t *testing.T) {
	t.Parallel()
	const topic = "cleanup.policy=compact topic.produce=10kB/s record.keys=1000"
	for _, service := range []string{"aliyun", "event-hubs", "huawei-dms", "tencent-ckafka"} {
		assert.Regexp(t, "peaks at|^Peak disk usage", askOnService(t, service, topic, answer.Partition{}).Brief().Headline, service)
	}
	assert.Contains(t, askOnService(t, "huawei-dms", topic+" retention.ms=3d", answer.Partition{}).Brief().Headline, "Retention does not apply")
}

func TestKafkasAdviceIsLeftOutWhereNoKafkaRuns(t *testing.T) {
	t.Parallel()
	const quiet = "topic.produce=1kB/s retention.ms=1d"
	assert.Empty(t, shownFixes(askOnService(t, "oci", quiet, answer.Partition{})))
	assert.Contains(t, strings.Join(shownFixes(askOnService(t, "msk", quiet, answer.Partition{})), " "), "segment.ms")

	const manySegments = "topic.produce=10MB/s retention.ms=7d partitions=1 segment.bytes=128MiB disk=15TB"
	text := func(service string) string {
		b := checkAt(t, service, manySegments).Brief()
		return b.Cause + strings.Join(b.Findings, " ")
	}
	assert.NotContains(t, text("redpanda"), "memory maps")
	assert.Contains(t, text("msk"), "memory maps")
}

func TestGoogleDecidesWhatStaysOnItsDisks(t *testing.T) {
	t.Parallel()
	for _, disk := range []string{"", " disk=1TB"} {
		assert.Contains(t, checkAt(t, "gcp", "topic.produce=1MB/s"+disk).Brief().Headline, "decides how much data stays on local disk")
	}
	assert.NotContains(t, checkAt(t, "gcp", "topic.produce=1MB/s cleanup.policy=compact record.keys=1000").Brief().Headline, "decides how much")
}

func TestTheDefaultsOfAServiceFollowItsBrokers(t *testing.T) {
	t.Parallel()
	for brokers, replicas := range map[string]int{"2": 2, "3": 3} {
		_, r := sizeOnService(t, "msk", "topic.produce=1MB/s retention.ms=3d partitions=4 brokers="+brokers)
		assert.Equal(t, replicas, r.Topics[0].Replication)
	}
	for brokers, disk := range map[string]units.Bytes{"3": 400 * units.GiB, "6": 200 * units.GiB} { // 100 GiB for each vCPU of the cluster
		_, r := sizeOnService(t, "gcp", "cleanup.policy=compact record.keys=1000 topic.produce=100kB/s vcpus=12 brokers="+brokers)
		assert.Equal(t, disk, *r.DiskBytes)
	}
}

func TestTheDiskOfAnInstanceIsTheOneThatItsCheckProposes(t *testing.T) {
	t.Parallel()
	for _, topic := range []string{"retention.ms=72h partitions=12", "retention.ms=10d partitions=1"} { // three copies count, or one
		topic += " topic.produce=2MB/s"
		_, r := sizeOnService(t, "apsaramq", topic)
		proposed, err := units.ParseBytes(strings.TrimPrefix(shownFixes(checkAt(t, "apsaramq", topic+" disk=900GB"))[0], "disk="))
		require.NoError(t, err)
		assert.InEpsilon(t, int64(proposed), int64(*r.StorageBytes), 0.004, topic)
	}
}

func TestWhatTheCheckOfAServiceMustNotAccept(t *testing.T) {
	t.Parallel()
	const measured = "topic.size=7TB oldest.record=1d partitions=12 retention.ms=3d horizon=1d "
	const writes = "topic.produce=100MB/s retention.ms=1h partitions=6 brokers=3 disk=1TB "
	for _, c := range []struct{ service, fails, passes string }{
		{"apsaramq", measured + "disk=16TB", measured + "disk=24TB"},
		{"hdinsight", "partitions=1 was:volumes=2 volumes=4", "partitions=1 was:volumes=2 volumes=2"},
		{"msk", writes + "broker.size=kafka.m5.large", writes + "broker.size=kafka.m5.xlarge"},
	} {
		assert.Equal(t, answer.Fails, checkAt(t, c.service, c.fails).Status, c.fails)
		assert.NotEqual(t, answer.Fails, checkAt(t, c.service, c.passes).Status, c.passes)
	}
}

func TestAStepThatBlocksDeletionFillsAnInstance(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=1MB/s partitions=3 retention.ms=1d disk=1TB horizon=20d"
	blocked := append(pairs(topic), core.Pair{Key: "steps", Value: "3d hold-high-watermark"})
	assert.Equal(t, answer.Fails, ask(t, answer.Load(answer.Input{Settings: blocked}), answer.Service{ID: "apsaramq"}).Status)
	assert.Equal(t, answer.OK, checkAt(t, "apsaramq", topic).Status)
}

func TestALogThatNeverRollsByTimeShowsNoRawDuration(t *testing.T) {
	t.Parallel()
	var screen strings.Builder
	a := askOnService(t, "apsaramq", "retention.ms=7d partition.size=0.5GB", answer.Partition{})
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	assert.Contains(t, screen.String(), "rolls only")
	assert.NotRegexp(t, `\d{6,} ?d`, screen.String())
}
