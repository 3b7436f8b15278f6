package answer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

func checkAt(t *testing.T, service, settings string, files ...inventory.Source) *answer.Answer {
	t.Helper()
	return ask(t, answer.Load(answer.Input{Files: files, Read: formats.ReadFiles, Settings: pairs(settings)}), answer.Service{ID: service})
}

// shownFixes returns the fixes of the first screen as they are entered.
func shownFixes(a *answer.Answer) (all []string) {
	for _, f := range a.Brief().Fixes {
		all = append(all, strings.Join(f.Settings, " "))
	}
	return all
}

func decidingVerdict(a *answer.Answer) provider.Verdict {
	return provider.Decide(a.Detail.([]provider.Verdict))
}

func TestNoFixOfAServiceCutsAProtectedTopic(t *testing.T) {
	t.Parallel()
	for service, settings := range map[string]string{
		"confluent-cloud":   "NAME:topic.produce=20MB/s NAME:partitions=12 NAME:retention.ms=-1",
		"ibm-event-streams": "NAME:retention.bytes=200GB NAME:partitions=12 storage=2TB",
		"azure-event-hubs":  "NAME:retention.ms=-1 NAME:partitions=2",
		"aiven":             "NAME:topic.produce=1MB/s NAME:partitions=3 NAME:retention.ms=3d disk=100GB brokers=3",
		"apsaramq":          "NAME:topic.produce=1MB/s NAME:partitions=3 NAME:retention.ms=6d disk=1500GB",
	} {
		for name, isCut := range map[string]bool{"orders": true, "app-x-repartition": false, "_audit": false} {
			v := decidingVerdict(checkAt(t, service, strings.ReplaceAll(settings, "NAME", name)))
			require.True(t, v.Breach(), "%s: %s", service, v.Sentence)
			assert.Equal(t, isCut, slices.ContainsFunc(v.Fixes, func(f provider.Fix) bool { return f.Loses }), "%s on %s: %v", name, service, v.Fixes)
		}
	}
}

func TestEachPrintedFixOfAServiceWorks(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ service, settings, want string }{
		{"aiven", "orders:topic.produce=1MB/s orders:retention.bytes=500GB orders:partitions=3 disk=400GB brokers=3", "orders:retention.bytes="},
		{"strimzi", "topic.produce=10MB/s partitions=12 replication.factor=3 disk=1TB volumes=4 brokers=3", "disk=1.9TB"},
		{"ibm", "retention.bytes=-1 partitions=12 storage=2TB", "retention.bytes=143GB"},
		{"ibm", "retention.bytes=-1 partitions=12", "retention.bytes=865GB storage=12TB"},
		{"ibm", "a:retention.bytes=-1 b:retention.bytes=5TB partitions=12 storage=2TB", "a:retention.bytes=71.6GB b:retention.bytes=71.6GB"},
		{"msk", "topic.produce=100kB/s partitions=3 retention.ms=-1 overhead=100% disk=1TB brokers=3", "retention.bytes=98"},
		{"msk", "a:topic.produce=10MB/s a:partitions=6 b:topic.produce=10B/s b:retention.ms=-1 disk=4TB brokers=3", "a:retention.ms="},
		{"msk", "a:topic.produce=10B/s b:topic.produce=1MB/s retention.ms=-1 disk=4TB brokers=3", "b:retention.bytes="},
	} {
		fixes := shownFixes(checkAt(t, c.service, c.settings))
		assert.Contains(t, strings.Join(fixes, "\n"), c.want, c.settings)
		for _, fix := range fixes {
			after := decidingVerdict(checkAt(t, c.service, c.settings+" "+fix))
			assert.False(t, after.Breach(), "%s with %s: %s", c.settings, fix, after.Sentence)
		}
	}
}

func TestACutOfTheUnnamedTopicSparesTheOthers(t *testing.T) {
	t.Parallel()
	const settings = "topic.produce=10MB/s audit:topic.produce=1MB/s logs:topic.produce=1kB/s "
	files := append(csvOf("Topic,Partitions,retention.ms", "audit,3,30d", "logs,2,1d"),
		inventory.Source{Name: "topic.properties", Data: []byte("retention.ms=604800000\nsegment.bytes=104857600\n")})
	const cut = "retention.bytes=2.38TB audit:retention.bytes=-1 logs:retention.bytes=-1"
	assert.Equal(t, []string{"plan=standard", cut}, shownFixes(checkAt(t, "confluent-cloud", settings, files...)))
	assert.False(t, decidingVerdict(checkAt(t, "confluent-cloud", settings+cut, files...)).Breach())
}

func TestARejectionNamesTheAssumptionThatCausesIt(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, c := range []struct{ service, settings, assumed, fix string }{
		{"confluent-cloud", "topic.produce=5MB/s retention.ms=30d", "plan=basic", "plan=standard"},
		{"event-hubs", "topic.produce=2MB/s retention.ms=3d", "units=1", "units=2"},
		{"event-hubs", "topic.produce=4.1MB/s record.value=2kB", "units=1", "units=5"}, // 3 are enough for the records
		{"msk", "topic.produce=30MB/s", "brokers=3", "brokers=6 partitions=6 disk=16TiB"},
		{"msk", "topic.produce=30MB/s partitions=12 disk=10TB", "brokers=3", "brokers=9"},
	} {
		a := checkAt(t, c.service, c.settings)
		if c.service == "msk" { // the question is whether the disks fit
			assert.True(t, strings.HasPrefix(a.Brief().Headline, "Assuming "+c.assumed+", "), a.Brief().Headline)
		} else {
			assert.Contains(t, a.Brief().Headline, "the topics need "+c.fix)
			assert.True(t, strings.HasPrefix(a.Brief().Cause, "Assuming "+c.assumed+", "), a.Brief().Cause)
		}
		assert.Equal(t, answer.Fails, a.Status)
		assert.Equal(t, c.fix, shownFixes(a)[0])
		assert.False(t, decidingVerdict(checkAt(t, c.service, c.settings+" "+c.fix)).Breach(), c.fix)
		specified := checkAt(t, c.service, c.settings+" "+c.assumed).Brief()
		assert.NotContains(t, specified.Headline+specified.Cause, "Assuming "+c.assumed)
	}
}

func TestALimitOnRecordsListsTheAssumedRecordSize(t *testing.T) {
	t.Parallel()
	for settings, listed := range map[string]bool{"topic.produce=2MB/s": true, "topic.produce=2MB/s record.value=4kB": false, "topic.produce=2MB/s plan=premium": false} {
		assumed := checkAt(t, "event-hubs", settings).Assumed
		assert.Equal(t, listed, slices.ContainsFunc(assumed, func(a core.Assumption) bool { return a.Key == "record.value" }), settings)
	}
}

func TestInternalTopicsUseTheDisksOfAService(t *testing.T) {
	t.Parallel()
	const header, orders = "topic,partitions,replicas,retention,throughput,size,cleanup.policy", "orders,12,3,1d,2MB/s,,delete"
	for _, c := range []struct {
		service, settings, internal string
		adds                        units.Bytes
	}{
		{"msk", "brokers=3 disk=1TB", "__consumer_offsets,50,3,,,2.7TB,compact", 900e9},
		{"aiven", "brokers=3 disk=1TB", "__transaction_state,50,3,,,600GB,compact", 200e9},
		{"apache-kafka", "brokers=3 disk=1TB", "__remote_log_metadata,3,3,1d,5MB/s,,delete", 436e9},
		{"apsaramq", "disk=9TB", "__consumer_offsets,50,3,,,2.7TB,compact", 2700e9},
	} {
		without, with := checkAt(t, c.service, c.settings, csvOf(header, orders)...), checkAt(t, c.service, c.settings, csvOf(header, orders, c.internal)...)
		assert.InEpsilon(t, float64(c.adds), float64(with.Fullest.Peak-without.Fullest.Peak), 0.02, c.service)
	}
}

func TestTheDiskOfAnInstanceFollowsGrowthAndOverhead(t *testing.T) {
	t.Parallel()
	peak := func(settings string) float64 {
		return float64(checkAt(t, "apsaramq", "partitions=3 retention.ms=3d disk=100TB "+settings).Fullest.Peak)
	}
	// After 365 days, the throughput has grown by a factor of 3.19.
	assert.InEpsilon(t, peak("topic.produce=3.19MB/s"), peak("topic.produce=1MB/s produce.growth=10%"), 0.02)
	assert.InEpsilon(t, 1.5*peak("topic.produce=1MB/s"), peak("topic.produce=1MB/s overhead=50%"), 0.001)
}

func TestWhatFillsTheDiskOfAService(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, c := range []struct {
		settings string
		effect   provider.Effect
		says     string
	}{
		{"disk=1TB topic.size=2.9TB topic.produce=1kB/s retention.ms=-1", provider.Blocked, "is full after about 38"},
		{"disk=1TB topic.produce=100kB/s retention.ms=-1 overhead=100%", provider.Blocked, "is full after about 57 d"},
		{"disk=1TB topic.size=6TB cleanup.policy=compact", provider.Blocked, "2.00 TB of 1 TB"},
		{"disk=1TB topic.size=1TB cleanup.policy=compact", provider.Unknown, "cannot be calculated"},
		{"disk=16TB topic.produce=150MB/s retention.ms=1h produce.growth=5%", provider.Slowed, "must write 259 MiB/s"},
	} {
		v := decidingVerdict(checkAt(t, "msk", "brokers=3 partitions=3 replication.factor=3 "+c.settings))
		assert.Equal(t, c.effect, v.Effect, c.settings)
		assert.Contains(t, v.Sentence, c.says)
	}
}

func TestTheFixesOfAServiceUseTheUsageLimitOnce(t *testing.T) {
	t.Parallel()
	const settings = "brokers=3 partitions=12 max.disk.usage=50% "
	assert.Empty(t, checkAt(t, "msk", settings+"topic.produce=1MB/s retention.ms=-1 disk=1TB").Brief().Unused)
	disks := slices.DeleteFunc(shownFixes(checkAt(t, "msk", settings+"topic.produce=10MB/s disk=10TB")), func(fix string) bool { return !strings.HasPrefix(fix, "disk=") })
	assert.Equal(t, []string{"disk=11311GiB"}, disks)
}

// Amazon MSK's minimum of 3 days is for retention.ms. At 1 MB/s, 160 GB last for 44 hours.
func TestALocalRetentionMayBeBelowTheMinimumOfAService(t *testing.T) {
	t.Parallel()
	in := answer.Input{Service: "msk", Settings: pairs("remote.storage.enable=true retention.ms=5d topic.produce=1MB/s partitions=3 brokers=3 disk=200GB max.disk.usage=80%")}
	r := ask(t, answer.Load(in), answer.Size{For: sizing.Retention}).Detail.(*sizing.Result)
	require.True(t, r.Fits, r.Sentence)
	assert.InEpsilon(t, float64(44*units.Hour), float64(*r.RetentionMs), 0.02)
}
