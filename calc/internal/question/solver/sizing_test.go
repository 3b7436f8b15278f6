package solver

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario/servicetest"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// ask returns a request for settings that are separated by spaces.
func ask(target Target, settings string) Request {
	req := Request{For: target}
	for pair := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(pair, "=")
		req.Settings = append(req.Settings, conf.ReadEdit(key, value))
	}
	return req
}

func solve(t require.TestingT, req Request) *Result {
	r, err := Solve(req, nil)
	require.NoError(t, err)
	return r
}

func assumed(r *Result) map[string]string {
	all := map[string]string{}
	for _, a := range r.Assumed {
		all[a.Key] = a.Value
	}
	return all
}

const orders = "topic.produce=50MB/s partitions=24 replication.factor=3 "

func TestDiskAndFailures(t *testing.T) {
	t.Parallel()
	r := solve(t, ask("", orders+"brokers=6 racks=3 retention.ms=3d disk.price=0.08"))
	assert.Equal(t, Disk, r.SolvedFor)
	assert.Equal(t, "Each broker needs 8.14 TB", r.Headline)
	assert.EqualValues(t, 50e6*3*86400*3, r.RuleOfThumbBytes)
	assert.InEpsilon(t, 6.51e12, int64(r.FullestBrokerBytes), 0.001)
	assert.Equal(t, r.FullestBrokerBytes*5/4+1, *r.DiskBytes)
	assert.Equal(t, 6*r.FullestBrokerBytes, r.ClusterBytes)
	assert.Equal(t, map[string]string{"max.disk.usage": "80%", "survive": "none"}, assumed(r))

	broker, rack, traffic := r.Failures[0], r.Failures[1], r.Failures[2]
	assert.Equal(t, []Kind{BrokerLost, RackLost, TrafficDoubled}, []Kind{broker.Kind, rack.Kind, traffic.Kind})
	assert.Equal(t, 2*r.FullestBrokerBytes, *broker.Bytes, "the other broker of the rack receives every replica")
	assert.Equal(t, r.FullestBrokerBytes, *rack.UnmovedBytes)
	assert.True(t, broker.Full)
	assert.InEpsilon(t, int64(2*r.FullestBrokerBytes), int64(*traffic.Bytes), 0.01)
	// The free 1.63 TB fill at the additional 25 MB/s per broker.
	assert.InEpsilon(t, 1.63e12/25e6*1000, int64(*traffic.FullAfter), 0.02)

	cost, err := r.Cost.Total.Float64()
	require.NoError(t, err)
	assert.InDelta(t, 8.14e12/float64(units.GiB)*6*0.08, cost, 0.01, "the disks are bought at the printed size")
}

func TestSurviveIsCumulative(t *testing.T) {
	t.Parallel()
	for _, survive := range []string{"broker", "rack"} {
		r := solve(t, ask(Disk, orders+"brokers=6 racks=3 retention.ms=3d survive="+survive))
		assert.Equal(t, "Each broker needs 16.3 TB", r.Headline)
		assert.True(t, r.Failures[0].Limiting, survive)
		require.NotNil(t, r.Chart.FailureAt)
		assert.InEpsilon(t, int64(*r.Failures[0].Bytes), int64(slices.Max(r.Chart.Bytes)), 0.001)
		assert.InEpsilon(t, int64(r.FullestBrokerBytes), int64(slices.Max(r.Chart.Normal)), 0.001)
		assert.Equal(t, "failure", r.RuleOfThumb.Differences[0].Kind)

		// The description reproduces the limiting case.
		d, err := cluster.Decode([]byte(r.Description))
		require.NoError(t, err)
		assert.Equal(t, *r.Failures[0].Bytes, fullestBroker(t, d))
	}
	// With 7 or 8 brokers one rack still has two, so more brokers do not help until 9.
	assert.Equal(t, 9, *solve(t, ask(Brokers, orders+"disk=13TB racks=3 retention.ms=3d survive=broker")).Brokers)
}

func TestAvailabilityWarnings(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		orders + "brokers=6 racks=2 survive=rack min.insync.replicas=2": "min.insync.replicas=2",
		"topic.produce=1MB/s partitions=6 brokers=3 survive=broker":     "only replica",
	} {
		assert.Contains(t, strings.Join(solve(t, ask(Disk, settings)).Warnings, "\n"), want)
	}
	assert.Empty(t, solve(t, ask(Disk, orders+"brokers=6 racks=3 survive=rack min.insync.replicas=2")).Warnings)
}

// The guard must not delete data early, and must hold the disk when the throughput triples.
func TestRetentionGuard(t *testing.T) {
	t.Parallel()
	r := solve(t, ask("", orders+"brokers=6 disk=2TB"))
	require.Equal(t, Retention, r.SolvedFor)
	assert.InEpsilon(t, 50e6/24*float64(*r.RetentionMs)/1000, int64(*r.RetentionBytes), 0.001)
	tripled := solve(t, ask(Disk, fmt.Sprintf("%s topic.produce=150MB/s brokers=6 retention.ms=%d retention.bytes=%d", orders, *r.RetentionMs, *r.RetentionBytes)))
	assert.InEpsilon(t, int64(r.FullestBrokerBytes), int64(tripled.FullestBrokerBytes), 0.03)
}

func TestRetentionLimits(t *testing.T) {
	t.Parallel()
	retention := func(settings string) units.Millis { return *solve(t, ask(Retention, settings)).RetentionMs }
	assert.EqualValues(t, units.Unlimited, retention(orders+"brokers=3 disk=10TB retention.bytes=10GB"))
	assert.Equal(t, search.LongestRetention, retention("topic.produce=1kB/s brokers=1 disk=10TB"))
	assert.InEpsilon(t, 8e12/1e6*1000, int64(retention("topic.produce=1MB/s brokers=1 disk=10TB")), 0.01, "longer than 30 days")
	assert.InEpsilon(t, 8e12/1e6*1000, int64(retention("topic.produce=1MB/s brokers=1 disk=10TB horizon=10d")), 0.01, "longer than the horizon")
	assert.Equal(t, 2*units.Hour, retention(orders+"brokers=3 disk=10TB remote.storage.enable=true retention.ms=2h"), "local retention ends with retention.ms")
}

func TestTopicsKeepTheirOwnRetention(t *testing.T) {
	t.Parallel()
	req := ask(Retention, "brokers=1 disk=1TB max.disk.usage=100% audit:topic.produce=1MB/s audit:retention.ms=5d events:topic.produce=2MB/s")
	req.Topics = []string{"audit", "events"}
	r := solve(t, req)
	assert.InEpsilon(t, (1e12-1e6*5*86400)/2e6*1000, int64(*r.RetentionMs), 0.02)
	assert.Nil(t, r.Topics[0].Config)
	assert.EqualValues(t, *r.RetentionMs, r.Topics[1].Config["retention.ms"])
}

func TestKindsOfTopics(t *testing.T) {
	t.Parallel()
	const base = "topic.produce=5MB/s partitions=10 replication.factor=3 brokers=3 "
	week := 5e6 * 7 * 86400
	for settings, want := range map[string]float64{
		"retention.ms=365d":                                                5e6 * 365 * 86400,
		"retention.ms=-1 horizon=100d":                                     5e6 * 100 * 86400,
		"retention.ms=7d produce.growth=10% horizon=360d":                  week * 3.1,
		"retention.ms=7d topic.produce=5000/s record.value=990":            week * 1.01,
		"retention.ms=-1 retention.bytes=100GB":                            1.01e12,
		"retention.ms=-1 remote.storage.enable=true local.retention.ms=7d": week,
	} {
		assert.InEpsilon(t, want, int64(solve(t, ask(Disk, base+settings)).FullestBrokerBytes), 0.02, settings)
	}
	tiered := solve(t, ask(Disk, base+"retention.ms=90d remote.storage.enable=true local.retention.ms=1d"))
	assert.InEpsilon(t, 5e6*90*86400, int64(tiered.RemoteBytes), 0.01)
	assert.EqualValues(t, 5e6*86400*3, tiered.RuleOfThumbBytes)

	compacted := solve(t, ask(Disk, base+"cleanup.policy=compact record.keys=10000000 record.key=20 record.value=980"))
	live := 10 * 1e7 * 1000.0
	assert.Greater(t, float64(compacted.FullestBrokerBytes), live)
	assert.Less(t, float64(compacted.FullestBrokerBytes), 4*live)
}

func TestService(t *testing.T) {
	t.Parallel()
	at := func(service string, target Target, settings string) *Result {
		req := ask(target, settings)
		req.Service = service
		return solve(t, req)
	}
	msk := at("amazon-msk", Disk, orders+"brokers=6 retention.ms=3d")
	assert.True(t, msk.Fits, msk.Problems)
	assert.Zero(t, *msk.DiskBytes%units.GiB, "disks are sold in whole GiB")
	assert.Less(t, msk.FullestBrokerBytes, msk.LimitBytes)

	tooLarge := at("amazon-msk", Disk, orders+"brokers=3 retention.ms=7d")
	assert.False(t, tooLarge.Fits, "38 TB exceed 16 TiB per broker")
	assert.Nil(t, tooLarge.DiskBytes)
	assert.Contains(t, tooLarge.Fixes, Fix{"brokers", "9", "With brokers=9: 11,767 GiB per broker; existing topics need a reassignment."})

	open := at("huawei-dms", "", "topic.produce=5MB/s partitions=12 replication.factor=3 brokers=3 disk=1TB")
	assert.Equal(t, Retention, open.SolvedFor, "the service's default retention is not the user's choice")
	assert.True(t, open.Fits, open.Problems)

	ibm := at("ibm-event-streams", Disk, "topic.produce=5MB/s partitions=30 retention.ms=3d retention.bytes=100GiB")
	assert.EqualValues(t, 4e12, *ibm.StorageBytes, "30 × 101 GiB are reserved")
	assert.Contains(t, at("ibm-event-streams", Disk, "topic.produce=5MB/s retention.ms=3d").Headline, "retention.bytes=1.3TB")
	assert.Contains(t, at("ibm-event-streams", Disk, "topic.produce=5MB/s").Sentence, "retention.bytes=1GiB")
}

func TestNothingFits(t *testing.T) {
	t.Parallel()
	for _, req := range []Request{ask(Brokers, orders+"retention.ms=3d disk=500GB"), ask(Retention, "topic.produce=5MB/s partitions=24 brokers=1 disk=25GB")} {
		r := solve(t, req)
		assert.False(t, r.Fits)
		assert.True(t, r.Brokers == nil || r.RetentionMs == nil)
		require.Len(t, r.Problems, 1)
		require.Len(t, r.Fixes, 3)
		for _, fix := range r.Fixes {
			fixed := req
			fixed.Settings = append(slices.Clone(req.Settings), conf.ReadEdit(fix.Key, fix.Value))
			assert.True(t, solve(t, fixed).Fits, fix.Text)
		}
	}
}

func TestBadInput(t *testing.T) {
	t.Parallel()
	const valid = orders + "brokers=6 retention.ms=3d "
	for _, c := range []struct {
		target         Target
		settings, keys string
	}{
		{"", valid + "disk=2TB", "for"},
		{Disk, valid + "disk=2TB", "disk"},
		{Brokers, valid + "disk=2TB", "brokers"},
		{Retention, orders + "brokers=6 disk=2TB log.retention.hours=3", "log.retention.hours"},
		{Disk, orders + "retention.ms=3d", "brokers"},
		{Disk, orders + "retention.ms=3d", "brokers"},
		{"size", valid, "for"},
		{"", "partitions=3 brokers=3 retention.ms=1d", "topic.produce"},
		{"", valid + "topic.produce=0/s", "topic.produce"},
		{"", valid + "produce=1MB/s", "produce"},
		{"", valid + "brokers=2", "brokers"},
		{"", valid + "brokers=10001", "brokers"},
		{"", valid + "racks=7", "racks"},
		{"", valid + "survive=rack", "racks"},
		{"", "topic.produce=1MB/s retention.ms=1d brokers=1 survive=broker", "brokers"},
		{"", valid + "retention.ms=-1", "retention.ms"},
		{"", valid + "cleanup.policy=compact", "record.keys"},
		{Retention, orders + "brokers=3 disk=1TB cleanup.policy=compact record.keys=5", "cleanup.policy"},
		{"", valid + "cleanup.policy=compact remote.storage.enable=true", "remote.storage.enable"},
		{"", valid + "max.disk.usage=0", "max.disk.usage"},
		{"", valid + "max.disk.usage=1", "max.disk.usage"},
		{"", valid + "max.disk.usage=-5%", "max.disk.usage"},
		{"", valid + "max.disk.usage=101% survive=region disk.price=free segment.bytes=big", "max.disk.usage survive disk.price segment.bytes"},
		{"", valid + "max.disk.usag=70%", "max.disk.usag"},
		{"", valid + "plan=standard", "plan"},
	} {
		r, err := Solve(ask(c.target, c.settings), nil)
		require.Error(t, err, c.settings)
		var keys []string
		for _, p := range r.Problems {
			keys = append(keys, p.Key)
		}
		assert.Equal(t, c.keys, strings.Join(keys, " "), "%s: %v", c.settings, err)
	}
}

func TestIgnoreSolved(t *testing.T) {
	t.Parallel()
	all := map[Target]string{Disk: "disk=2TB", Brokers: "brokers=6", Retention: "retention.ms=1d"}
	for target, own := range all {
		others := strings.Replace("disk=2TB brokers=6 retention.ms=1d", own, "", 1)
		req := ask(target, orders+others+" "+own)
		req.IgnoreSolved = true
		assert.Equal(t, solve(t, ask(target, orders+others)).Headline, solve(t, req).Headline)
	}
}

func TestProgressAndCancel(t *testing.T) {
	t.Parallel()
	for _, req := range []Request{ask("", orders+"brokers=6 disk=2TB"), ask("", orders+"retention.ms=3d disk=500GB")} {
		req.Seeds = 2
		var seen []int
		_, err := Solve(req, func(percent int) bool { seen = append(seen, percent); return true })
		require.NoError(t, err)
		assert.True(t, slices.IsSorted(seen))
		seen = nil // the logs are remembered now, which saves calls
		_, err = Solve(req, func(percent int) bool { seen = append(seen, percent); return true })
		require.NoError(t, err)
		for _, stopAt := range []int{1, len(seen) / 2, len(seen)} {
			calls := 0
			_, err := Solve(req, func(int) bool { calls++; return calls < stopAt })
			assert.ErrorIs(t, err, cluster.ErrStopped)
			assert.Equal(t, stopAt, calls)
		}
	}
}

func TestResultSurvivesJSON(t *testing.T) {
	t.Parallel()
	r := solve(t, ask("", orders+"brokers=6 racks=3 disk=2TB survive=rack disk.price=0.1"))
	data, err := r.JSON()
	require.NoError(t, err)
	var read Result
	require.NoError(t, json.Unmarshal(data, &read))
	assert.Equal(t, r, &read)
	for line := range strings.Lines(string(r.Text())) {
		assert.LessOrEqual(t, len([]rune(line)), 81, line)
	}
}

// A partition, a service check, the cluster and the solver must see the same fullest broker.
func TestViewsAgree(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{
		orders + "brokers=6 retention.ms=3d disk=10TB",
		"topic.produce=200MB/s partitions=1036 replication.factor=3 brokers=259 disk=2TB",
		"topic.produce=9000/s record.value=100 partitions=12 replication.factor=2 brokers=4 retention.ms=60d disk=9TB",
		"produce=1MB/s partitions=9 replication.factor=3 brokers=3 retention.bytes=20GB disk=1TB",
	} {
		req := ask(Disk, settings)
		var in core.Input
		for _, p := range req.Settings {
			require.NoError(t, in.Set(p.Target(), p.Value))
		}
		scenario, err := core.NewScenario(in)
		require.NoError(t, err)
		partition := core.Run(scenario).Disk.Most.Bytes

		d, err := Describe(req)
		require.NoError(t, err)
		assert.Equal(t, partition, fullestBroker(t, d.Description), "cluster: %s", settings)

		req.IgnoreSolved = true
		assert.Equal(t, partition, solve(t, req).FullestBrokerBytes, "size: %s", settings)
		assert.Equal(t, partition, servicePeak(t, settings), "service: %s", settings)
	}
}

func fullestBroker(t require.TestingT, d *cluster.Description) (most units.Bytes) {
	r, err := cluster.RunWorst(d, -1, nil)
	require.NoError(t, err)
	for _, b := range r.Brokers {
		_, peak := b.Peak()
		most = max(most, peak)
	}
	return most
}

func servicePeak(t *testing.T, settings string) units.Bytes {
	service, err := provider.ServiceOf("apache-kafka")
	require.NoError(t, err)
	req, err := servicetest.Request(service, settings)
	require.NoError(t, err)
	usage, ok := req.DiskUsage()
	require.True(t, ok)
	return usage.Used
}

func TestServiceThatTiersEveryTopic(t *testing.T) {
	t.Parallel()
	req := ask(Disk, orders+"brokers=6 retention.ms=3d")
	req.Service = "google-managed-kafka"
	assert.Contains(t, solve(t, req).Headline, "stores")
	req = ask(Retention, orders+"brokers=6 disk=4TB")
	req.Service = "google-managed-kafka"
	_, err := Solve(req, nil)
	assert.ErrorContains(t, err, "only compacted topics can be sized")
}

func TestBrokersPerZone(t *testing.T) {
	t.Parallel()
	const question = "topic.produce=10MB/s partitions=12 replication.factor=3 retention.ms=1d "
	assert.EqualValues(t, 4, *solve(t, ask(Brokers, question+"disk=1000GiB")).Brokers)
	for settings, want := range map[string]int{"disk=1000GiB": 6, "disk=2000GiB": 3, "disk=2000GiB racks=2": 4} {
		req := ask(Brokers, question+settings)
		req.Service = "amazon-msk"
		assert.EqualValues(t, want, *solve(t, req).Brokers, settings)
	}
}

func TestUnevenLogDirectories(t *testing.T) {
	t.Parallel()
	req := ask(Retention, "topic.produce=4MB/s partitions=12 replication.factor=3")
	req.Files = []cluster.File{{Name: "c.json", Data: []byte(
		`{"format":"partsize-cluster/1","brokers":[{"count":3,"log.dirs":"/a,/b","size":["1TiB","100GiB"]}],"topics":[{"name":"t"}]}`)}}
	req.Settings = append(req.Settings, conf.Edit{Key: "max.disk.usage", Value: "80%"})
	// The small directory has 6 of the 12 replicas, each with a third of a MB/s and up to a segment past retention.
	assert.InEpsilon(t, (80*float64(units.GiB)/6-float64(units.GiB))*3/1000, int64(*solve(t, req).RetentionMs), 0.05)
}

func TestSuggestedPartitionsNeedFewBrokers(t *testing.T) {
	t.Parallel()
	r, err := Solve(ask(Brokers, "topic.produce=10MB/s partitions=12 replication.factor=3 disk=1TB retention.ms=30d"), nil)
	require.NoError(t, err)
	assert.Contains(t, r.Fixes, Fix{"partitions", "101", "With partitions=101: 101 brokers."}, "77.8 TB need at least 98 disks at 80 %")
}
