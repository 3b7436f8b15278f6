package core

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

// inputOf reads key=value pairs separated by spaces. A | in a value stands for a space.
func inputOf(pairs string) Input {
	var in Input
	for pair := range strings.FieldsSeq(pairs) {
		key, value, _ := strings.Cut(pair, "=")
		_ = in.Set(key, strings.ReplaceAll(value, "|", " "))
	}
	return in
}

func scenarioFrom(t *testing.T, pairs string) Scenario {
	t.Helper()
	s, err := NewScenario(inputOf(pairs))
	require.NoError(t, err, pairs)
	return s
}

func TestSettingsThatAreRejectedTogether(t *testing.T) {
	t.Parallel()
	const tiered = "remote.storage.enable=true "
	for pairs, key := range map[string]string{
		tiered + "remote.log.copy.disable=true local.retention.ms=1h":                             "local.retention.ms",
		tiered + "remote.log.copy.disable=true local.retention.bytes=1GiB":                        "local.retention.bytes",
		tiered + "kafka.version=4.4 retention.ms=1h remote.copy.lag.ms=2h":                        "remote.copy.lag.ms",
		tiered + "kafka.version=4.4 local.retention.bytes=1GiB remote.copy.lag.bytes=2GiB":        "remote.copy.lag.bytes",
		tiered + "remote.log.storage.system.enable=false":                                         "remote.storage.enable",
		"remote.log.storage.system.enable=true log.retention.bytes=1 log.local.retention.bytes=2": "log.local.retention.bytes",
		"remote.log.storage.system.enable=true log.local.retention.ms=8d retention.ms=30d":        "log.local.retention.ms",
		"kafka.version=4.3.1 max.decompressed.message.bytes=1MiB":                                 "max.decompressed.message.bytes",
		"log.retention.hours=0 retention.ms=1h":                                                   "log.retention.hours",
	} {
		_, err := NewScenario(inputOf(pairs))
		require.Len(t, Problems(err), 1, pairs)
		assert.Equal(t, key, Problems(err)[0].Key, pairs)
		require.Len(t, Problems(ValidateTopic(inputOf(pairs))), 1, pairs)
	}
	for pairs, key := range map[string]string{
		tiered + "steps=1d|remote.storage.enable=false":                   "steps",
		tiered + "kafka.version=3.8 steps=1d|remote.storage.enable=false": "steps",
		"brokers=2 replication.factor=3":                                  "brokers",
		"produce=1MB/s topic.produce=1MB/s":                               "topic.produce",
		"partitions=3 skew=weights|1|2":                                   "skew",
		"record.tombstones=0.05":                                          "record.tombstones",
		"record.tombstones=101%":                                          "record.tombstones",
		"record.keys=0":                                                   "record.keys",
		"record.keys.distribution=normal":                                 "record.keys.distribution",
	} {
		_, err := NewScenario(inputOf(pairs))
		require.Len(t, Problems(err), 1, pairs)
		assert.Equal(t, key, Problems(err)[0].Key, pairs)
		assert.NotEmpty(t, Problems(err)[0].WayOut(), pairs)
	}
}

func TestSettingsThatKafkaAccepts(t *testing.T) {
	t.Parallel()
	for _, pairs := range []string{
		"remote.storage.enable=true remote.log.copy.disable=true local.retention.ms=7d",
		"remote.storage.enable=true steps=1d|remote.storage.enable=false|remote.log.delete.on.disable=true",
		"log.local.retention.ms=8d",
		"kafka.version=3.6 cleanup.policy=",
		"kafka.version=4.2.2 max.decompressed.message.bytes=1MiB",
		"kafka.version=4.3 max.decompressed.message.bytes=1MiB",
		"log.retention.hours=0 log.retention.minutes=10",
		"compression.ratio=1.158",
		"compression.ratio=0.3141592653589793 produce=1234.5678901234567/s min.cleanable.dirty.ratio=0.30000000000000004",
	} {
		scenarioFrom(t, pairs)
		assert.NoError(t, ValidateTopic(inputOf(pairs)), pairs)
	}
}

func TestAutomaticHorizon(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		pairs    string
		min, max units.Millis
		settles  bool
	}{
		{"", 30 * units.Day, 30 * units.Day, true},
		{"produce=1B/s", 30 * units.Day, 30 * units.Day, true},
		{"retention.ms=90d horizon=30d", 30 * units.Day, 30 * units.Day, true},
		{"retention.ms=90d", 91 * units.Day, 101 * units.Day, true},
		{"retention.ms=-1 retention.bytes=100GiB produce=1GiB/d", 102 * units.Day, 114 * units.Day, true},
		{"produce=1kB/s segment.ms=60d retention.ms=20d", 44 * units.Day, 50 * units.Day, true}, // a segment fills in 12.4 days
		{"steps=40d|retention.ms=1d", 41 * units.Day, 45 * units.Day, true},
		{"steps=20d|retention.ms=60d", 80 * units.Day, 90 * units.Day, true},
		{"produce.series=0:1MB/s,25d:2MB/s", 32 * units.Day, 36 * units.Day, true},
		{"retention.ms=-1 produce.stop=50d", 50 * units.Day, 56 * units.Day, true},
		{"remote.storage.enable=true local.retention.ms=1d retention.ms=1y", 365 * units.Day, 403 * units.Day, true},
		{"retention.ms=-1", 30 * units.Day, 30 * units.Day, false},
		{"retention.ms=-1 disk=10TiB", 122 * units.Day, 135 * units.Day, false}, // full after 121.4 days
		{"produce.growth=5%", 30 * units.Day, 30 * units.Day, false},
		{"steps=1d|hold-high-watermark", 30 * units.Day, 30 * units.Day, false},
	} {
		s := scenarioFrom(t, c.pairs)
		assert.True(t, c.min <= s.Horizon() && s.Horizon() <= c.max, "%s: %s", c.pairs, s.Horizon())
		_, settles := s.SteadyHorizon()
		assert.Equal(t, c.settles, settles, c.pairs)
	}
}

// A steady state beyond the limits of the simulation is reported, not refused and not hidden.
func TestHorizonBeyondTheLimits(t *testing.T) {
	t.Parallel()
	s := scenarioFrom(t, "retention.ms=10y produce=100MiB/s")
	needed, _ := s.SteadyHorizon()
	assert.Greater(t, needed, s.Horizon())
	assert.Contains(t, assumedKeys(s), "horizon")
}

func assumedKeys(s Scenario) []string {
	keys := []string{}
	for _, a := range s.Assumed() {
		keys = append(keys, a.Key)
	}
	return keys
}

func TestAssumed(t *testing.T) {
	t.Parallel()
	const shape = " partitions=6 default.replication.factor=3"
	for pairs, want := range map[string][]string{
		"":                                      {"produce", "partitions", "replication.factor"},
		"topic.produce=1MB/s" + shape:           {},
		"produce=100/s" + shape:                 {"record.value"},
		"produce=1MB/s disk=1PB" + shape:        {"brokers"},
		"produce=0 disk=1GiB brokers=3" + shape: {"disk.sparse.files"},
		"produce=1MB/s retention.ms=-1" + shape: {"horizon"},
	} {
		assert.Equal(t, want, assumedKeys(scenarioFrom(t, pairs)), pairs)
	}

	var in Input
	in.MarkUnknown("retention.ms", "The listing does not show it.")
	assert.Equal(t, []Assumption{{"retention.ms", "7d", "The listing does not show it."}}, in.Assumed())
	require.NoError(t, in.Set("log.retention.hours", "72"))
	assert.Empty(t, in.Assumed())
}

func TestFullestDisk(t *testing.T) {
	t.Parallel()
	const topic = "produce=1MB/s retention.ms=1d record.key=8 partitions=10 replication.factor=3 disk=1PB horizon=3d "
	one := Run(scenarioFrom(t, topic)).Timeline.Peak()
	for pairs, want := range map[string]units.Bytes{
		"":                                  10 * one.Allocated.Bytes,
		"brokers=3":                         10 * one.Allocated.Bytes,
		"brokers=4":                         8 * one.Allocated.Bytes,
		"brokers=100":                       3 * one.Allocated.Bytes, // followers are on the brokers after the leader's
		"brokers=6 disk.sparse.files=false": 6 * one.Apparent.Bytes,
	} {
		assert.Equal(t, want, Run(scenarioFrom(t, topic+pairs)).Disk.Most.Bytes, pairs)
	}
}

func TestSkew(t *testing.T) {
	t.Parallel()
	const day = 86_400e6 // bytes at 1 MB/s
	a := Run(scenarioFrom(t, "topic.produce=10MB/s partitions=4 skew=weights|1|6|2|1 retention.ms=1d segment.bytes=64MiB brokers=2 disk=600GB horizon=3d"))
	assert.Equal(t, units.RateOf(6e6, units.Second), a.Scenario.Rate())
	assert.Equal(t, units.RateOf(10e6, units.Second), a.Scenario.TopicRate())
	assert.InEpsilon(t, 6*day, int64(a.Timeline.Peak().Log.Bytes), 0.01)
	assert.InEpsilon(t, 10*day, int64(a.AllPartitions.Log.Bytes), 0.01)
	assert.InEpsilon(t, 8*day, int64(a.Disk.Most.Bytes), 0.01, "the two hottest partitions")
	assert.InEpsilon(t, 600e9/8e6*1000, int64(a.Disk.Full.At), 0.01)
}

func TestBatchStats(t *testing.T) {
	t.Parallel()
	const small = "record.value=100 " // 109 bytes in a batch
	for pairs, want := range map[string][2]float64{
		small + "produce=50/s":                                                     {1, 170},
		small + "produce=50/s partitions=24":                                       {7, 109 + 61.0/7},
		small + "produce=50/s partitions=24 record.key=0":                          {1, 170},
		small + "produce=100/s producer.arrivals=poisson":                          {1.5, 109 + 61/1.5},
		small + "produce=14967B/s producer.arrivals=poisson":                       {1.5, 109 + 61/1.5},
		small + "produce=1/min transaction.interval.ms=100":                        {1, 170 + 78},
		small + "produce=100/s transaction.interval.ms=100":                        {1, 170 + 7.8},
		small + "produce=100/s transaction.interval.ms=100 producers=5":            {1, 170 + 39},
		small + "produce=100/s transaction.interval.ms=100 linger.ms=1s":           {10, 109 + 6.1 + 7.8},
		small + "produce=17780B/s transaction.interval.ms=100":                     {1, 170 + 7.8},
		small + "produce=1/s record.tombstones=50%":                                {1, (170 + 68) / 2},
		small + "produce=1/s transaction.interval.ms=1s producer.arrivals=poisson": {1.005, 169.7 + 78*0.6321}, // 1 − 1/e of the transactions write
	} {
		got := scenarioFrom(t, pairs).Batch()
		assert.InEpsilon(t, want[0]*1000, got.MilliRecords, 0.005, pairs)
		assert.InEpsilon(t, want[1]*1000, got.MilliBytesPerRecord, 0.005, pairs)
	}
}

func TestSettingsWithoutEffectAreNamed(t *testing.T) {
	for _, c := range []struct {
		key   string
		named bool
		given []string
	}{
		{"local.retention.ms", true, []string{"local.retention.ms", "1h"}},
		{"local.retention.ms", false, []string{"local.retention.ms", "-2"}},
		{"local.retention.ms", false, []string{"local.retention.ms", "1h", "steps", "1d remote.storage.enable=true"}},
		{"log.local.retention.ms", false, []string{"log.local.retention.ms", "1h"}},
		{"remote.upload.rate", true, []string{"remote.upload.rate", "1kB/s", "remote.storage.enable", "true", "steps", "1d copy-every 30s"}},
		{"remote.upload.rate", false, []string{"remote.upload.rate", "9MB/s", "remote.storage.enable", "true"}},
		{"record.keys", true, []string{"record.keys", "5"}},
		{"record.keys.distribution", true, []string{"record.keys.distribution", "zipf"}},
		{"record.keys", false, []string{"record.keys", "5", "cleanup.policy", "compact"}},
		{"compression.ratio", true, []string{"compression.ratio", "0.25"}},
		{"compression.ratio", false, []string{"compression.ratio", "0.25", "produce", "100/s"}},
		{"compression.ratio", false, []string{"compression.ratio", "0.25", "record.keys", "5", "cleanup.policy", "compact"}},
	} {
		named := slices.ContainsFunc(scenario(t, c.given...).NotFollowed(), func(n NotFollowed) bool { return n.Key == c.key })
		assert.Equal(t, c.named, named, "%v", c.given)
	}
}

func TestTransactionsNeedIdempotence(t *testing.T) {
	_, err := NewScenario(given(t, "transaction.interval.ms", "100", "enable.idempotence", "false"))
	require.Len(t, Problems(err), 1)
	assert.Equal(t, "enable.idempotence", Problems(err)[0].Key)
	assert.True(t, scenario(t, "transaction.interval.ms", "100", "kafka.version", "2.8").work.idempotent)
}
