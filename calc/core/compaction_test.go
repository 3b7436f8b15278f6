package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

// The worst case of a log that is cleaned holds for what Kafka 4.3.1 had on disk in recordings 15a to 15g, and is not far
// above it: 1 record of 1000 B each 100 ms, ten in a batch.
func TestCompactedBoundHoldsForRecordings(t *testing.T) {
	for _, c := range []struct {
		name   string
		keys   string
		most   units.Bytes // of .log files, deleted ones counted, at any of the recorded instants
		given  []string
		factor units.Bytes // by which the bound may be above it
	}{
		{"15a, 200 keys in turn", "200", 2_066_662, nil, 2},
		{"15b, 20 keys often and 5000 rarely", "5020", 15_734_648, nil, 2},
		{"15c, nothing younger than 10 min is cleaned", "200", 8_021_104, []string{"min.compaction.lag.ms", "10min"}, 2},
		{"15f, all is cleaned after 5 min", "200", 3_621_774, []string{"segment.bytes", "16MiB", "max.compaction.lag.ms", "5min"}, 3},
		{"15g, cleaned when a tenth is dirty", "5020", 11_406_935, []string{"min.cleanable.dirty.ratio", "0.1"}, 2},
	} {
		s := scenario(t, append([]string{
			"cleanup.policy", "compact", "segment.bytes", "1MiB", "produce", "10/s", "batch.records", "10", "record.key", "8", "record.value", "1000",
			"record.keys", c.keys, "horizon", "1d",
		}, c.given...)...)
		b := CompactedOf(s)
		require.True(t, b.OK, c.name)
		assert.GreaterOrEqual(t, b.OnDisk, c.most, c.name)
		assert.LessOrEqual(t, b.OnDisk, c.most*c.factor, c.name)
		sum := units.Bytes(0)
		for _, term := range b.Terms {
			sum += term.Bytes
		}
		assert.Equal(t, b.OnDisk, sum, c.name)
	}
}

// Each part by hand: 1000 keys of 61 + 1 + 1 + 1 + 1 + (1 + 8) + (2 + 1000) + 1 and its own length of 2.
func TestCompactedBoundByHand(t *testing.T) {
	given := []string{"cleanup.policy", "compact", "produce", "1MiB/s", "batch.records", "1", "record.key", "8", "record.value", "1000", "record.keys", "1000",
		"segment.bytes", "100MiB", "min.compaction.lag.ms", "1h"}
	b := CompactedOf(scenario(t, given...))
	require.True(t, b.OK)
	const live = 1000*(61+2+1+1+1+1+8+2+1000+1) + 2*61
	want := []units.Bytes{live, live, 3600 << 20, 200 << 20, 75 << 20, live}
	require.Len(t, b.Terms, len(want))
	for i, term := range b.Terms {
		assert.InDelta(t, int64(want[i]), int64(term.Bytes), 3000, term.Formula) // a batch more or less
	}
	assert.Contains(t, b.Terms[1].Formula, "min.cleanable.dirty.ratio = 0.5")
	assert.Less(t, b.Log, b.OnDisk)

	// ρ/(1−ρ): three times the clean part at 0.75.
	b = CompactedOf(scenario(t, append(given, "min.cleanable.dirty.ratio", "0.75")...))
	assert.Equal(t, int64(b.Terms[0].Bytes)*3, int64(b.Terms[1].Bytes))
}

func TestNoCompactedBound(t *testing.T) {
	for _, c := range []struct {
		why   string
		given []string
	}{
		{"", nil},
		{"record.keys", []string{"cleanup.policy", "compact"}},
		{"log.cleaner.enable", []string{"cleanup.policy", "compact", "record.keys", "9", "log.cleaner.enable", "false"}},
		{"scheduled changes", []string{"cleanup.policy", "compact", "record.keys", "9", "steps", "1d segment.bytes=512MiB"}},
		{"never exceeds", []string{"cleanup.policy", "compact", "record.keys", "9", "min.cleanable.dirty.ratio", "1"}},
	} {
		b := CompactedOf(scenario(t, c.given...))
		assert.False(t, b.OK, "%v", c.given)
		assert.Contains(t, b.Why, c.why)
	}
	// The most that can be given stays countable.
	b := CompactedOf(scenario(t, "cleanup.policy", "compact", "record.keys", "1000000000000", "record.value", "1MB", "max.message.bytes", "2MB",
		"min.cleanable.dirty.ratio", "0.999999999", "min.compaction.lag.ms", "9223372036854775806"))
	assert.True(t, b.OK)
	assert.Positive(t, b.OnDisk)
}

func TestBadCompactionInput(t *testing.T) {
	for _, c := range []struct {
		key   string
		given []string
	}{
		{"record.keys", []string{"record.keys", "0"}},
		{"record.keys", []string{"record.keys", "-5"}},
		{"record.keys", []string{"record.keys", "1000000000001"}},
		{"min.cleanable.dirty.ratio", []string{"min.cleanable.dirty.ratio", "1.5"}},
		{"min.cleanable.dirty.ratio", []string{"min.cleanable.dirty.ratio", "-0.1"}},
		{"log.cleaner.min.cleanable.ratio", []string{"log.cleaner.min.cleanable.ratio", "2"}},
		{"min.compaction.lag.ms", []string{"min.compaction.lag.ms", "2h", "max.compaction.lag.ms", "1h"}},
		{"steps", []string{"max.compaction.lag.ms", "1h", "steps", "1d min.compaction.lag.ms=2h"}},
		{"remote.storage.enable", []string{"remote.storage.enable", "true"}},
		{"record.key", []string{"record.key", "null"}},
		{"record.key", []string{"record.key", "null", "cleanup.policy", "delete", "steps", "1d cleanup.policy=compact"}},
		{"log.cleaner.dedupe.buffer.size", []string{"log.cleaner.dedupe.buffer.size", "47"}},
		{"log.cleaner.io.buffer.load.factor", []string{"log.cleaner.io.buffer.load.factor", "0"}},
		// Too many cleanings to simulate.
		{"log.cleaner.dedupe.buffer.size", []string{"log.cleaner.dedupe.buffer.size", "1kB", "record.keys", "1000000", "produce", "1MiB/s"}},
		{"log.cleaner.dedupe.buffer.size", []string{"record.keys", "10000000000", "horizon", "3650d", "produce", "1MiB/s"}},
	} {
		var in Input
		for given := append([]string{"cleanup.policy", "compact"}, c.given...); len(given) > 0; given = given[2:] {
			_ = in.Set(given[0], given[1]) // NewScenario reports what is wrong
		}
		_, err := NewScenario(in)
		if problems := Problems(err); assert.Len(t, problems, 1, "%v", c.given) {
			assert.Equal(t, c.key, problems[0].Key)
			assert.NotEmpty(t, problems[0].WayOut(), "%v", c.given)
			t.Log(err)
		}
	}
}

func TestUniqueKeysAreAnAssumption(t *testing.T) {
	assumed := func(given ...string) (keys []string) {
		for _, a := range scenario(t, given...).Assumed() {
			keys = append(keys, a.Key)
		}
		return keys
	}
	assert.Contains(t, assumed("cleanup.policy", "compact"), "record.keys")
	assert.Contains(t, assumed("steps", "1d cleanup.policy=compact,delete", "record.keys.distribution", "zipf"), "record.keys")
	assert.NotContains(t, assumed(), "record.keys")
	assert.NotContains(t, assumed("cleanup.policy", "compact", "record.keys.distribution", "unique"), "record.keys")
	assert.Subset(t, assumed("cleanup.policy", "compact", "record.keys", "9"), []string{"record.keys.distribution", "record.key", "record.value"})
}

// With compact,delete, retention limits the log whatever its keys are.
func TestCompactedBoundByRetention(t *testing.T) {
	b := CompactedOf(scenario(t, "cleanup.policy", "compact,delete", "produce", "100kB/s", "retention.ms", "2d"))
	assert.Equal(t, "retention.ms", b.Limit)
	assert.InEpsilon(t, int64(172_800*100_000+units.GiB), int64(b.Log), 0.001)
	assert.Equal(t, "retention.bytes", CompactedOf(scenario(t, "cleanup.policy", "compact,delete", "retention.bytes", "5GiB")).Limit)
}
