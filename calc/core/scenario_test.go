package core

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// TestBadInput has the mistakes that an error must name and show a way out of: what is given, and the start of each
// problem, in order.
func TestBadInput(t *testing.T) {
	const v39 = "kafka.version=3.9 "
	for _, c := range []struct{ input, want string }{
		{"retention.ms=-2", "retention.ms=-2: is below the minimum of -1 (-1 means no limit); use -1"},
		{"retention.ms=", `retention.ms="": is empty; remove it to use the default of 7d, or specify a duration`},
		{"retention.ms=1.5", "retention.ms=1.5: has no unit"},
		{"retention.ms=7sek", "retention.ms=7sek: sek is not a unit of time; use 7sec"},
		{"retention.ms=9223372036854775808", "retention.ms=9223372036854775808: is too large"},
		{"segment.bytes=1.5", "segment.bytes=1.5: has no unit; add a unit"},
		{"segment.bytes=1,024", "segment.bytes=1,024: is below 1048576 (1MiB)"},
		{"partitions=1e9", "partitions=1e9: is above the maximum of 1000000"},
		{"retention.bytes=many", "retention.bytes=many: starts with many instead of a number; specify a size, such as 1GiB"},
		{"preallocate=maybe", "preallocate=maybe: is neither true nor false; specify true or false, such as false"},
		{"retention.ms=soon", "retention.ms=soon: starts with soon instead of a number; specify a duration, such as 7d"},
		{"segment.bytes=2147483648", "segment.bytes=2147483648: is above 2147483647, the maximum of a 32-bit setting; use 2147483647"},
		{"segment.bytes=2GiB", "segment.bytes=2GiB: is above 2147483647"},
		{"segment.bytes=1048575", "segment.bytes=1048575: is below 1048576 (1MiB), the minimum since Kafka 4.1; use 1MiB"},
		{"segment.bytes=-1", "segment.bytes=-1: is negative; use 1MiB"},
		{v39 + "segment.bytes=13", "segment.bytes=13: is below the minimum of 14; use 2MiB, because 14 results in about"},
		{"kafka.version=4.0 log.segment.bytes=100000", "log.segment.bytes=100000: is below 1048576 (1MiB), the minimum since Kafka 4.0; use 1MiB"},
		{"kafka.version=4.1 log.segment.bytes=100000", "log.segment.bytes=100000: is below 1048576 (1MiB), the minimum since Kafka 4.0; use 1MiB"},
		{"segment.index.bytes=4", "segment.index.bytes=4: is below the 12 bytes of one time index entry, so Kafka cannot create the log; use a value such as 4KiB"},
		{"segment.index.bytes=11", "segment.index.bytes=11: is below the 12 bytes"},
		{"log.index.size.max.bytes=8", "log.index.size.max.bytes=8: is below the 12 bytes"},
		{"index.interval.bytes=-1", "index.interval.bytes=-1: is negative; use 0"},
		{"log.retention.ms=0", "log.retention.ms=0: is 0, but a broker requires -1 or at least 1; use 1"},
		{"log.retention.hours=0", "log.retention.hours=0: is 0"},
		{"log.retention.hours=2147483648", "log.retention.hours=2147483648: is above 2147483647"},
		{"log.retention.hours=90min", "log.retention.hours=90min: is not a whole number of hours, as Kafka requires; use 2"},
		{"log.roll.hours=0", "log.roll.hours=0: is below the minimum of 1; use 1"},
		{"segment.ms=0", "segment.ms=0: is below the minimum of 1; use a value such as "},
		{"cleanup.policy=delet", "cleanup.policy=delet: is not a valid value; the valid values are delete, compact; use delete"},
		{"preallocate=yes", "preallocate=yes: is neither true nor false; use true"},
		{"message.timestamp.type=createtim", "message.timestamp.type=createtim: is not a valid value; the valid values are CreateTime, LogAppendTime; use CreateTime"},
		{"kafka.version=5.0", "kafka.version=5.0: is newer than 4.4, the newest supported version; use 4.4"},
		{v39 + "message.timestamp.difference.max.ms=1h remote.copy.lag.ms=5", "remote.copy.lag.ms=5: does not exist in Kafka 3.9 (added in 4.4); remove it, or change kafka.version"},
		{"message.timestamp.difference.max.ms=1h", "message.timestamp.difference.max.ms=1h: does not exist in Kafka 4.3 (removed in 4.0); use message.timestamp.before.max.ms"},
		{"min.cleanable.dirty.ratio=1.5", "min.cleanable.dirty.ratio=1.5: is above"},

		{"record.value=2MiB", "record.value=2MiB: results in batches of 2097226 bytes, above max.message.bytes=1048588, which Kafka rejects (RecordTooLargeException)"},
		{"record.value=2MiB max.message.bytes=10MiB segment.bytes=1MiB", "record.value=2MiB: results in batches of 2097226 bytes, above segment.bytes=1048576, which Kafka rejects (RecordBatchTooLargeException)"},
		{"batch.records=2000", "batch.records=2000: results in batches of 2067997 bytes, above max.message.bytes=1048588, which Kafka rejects"},
		{"record.key=2147483647", "record.key=2147483647: makes a batch larger than Kafka's maximum of 2147483647 bytes"},
		{"batch.size=2MiB linger.ms=1h produce=100MiB/s", "batch.size=2MiB: results in batches of 2096949 bytes, above max.message.bytes=1048588, which Kafka rejects"},
		{"role=follower fetch.batches=1000 segment.bytes=1MiB linger.ms=1s", "fetch.batches=1000: results in fetches of 15556000 bytes, above segment.bytes=1048576, which Kafka rejects"},
		{"fetch.batches=10", "fetch.batches=10: applies only to a follower, since a leader appends one batch at a time"},
		{"timestamp.shift=+2h", "timestamp.shift=+2h: is above message.timestamp.after.max.ms=1h, so Kafka rejects the records"},
		{"timestamp.shift=-2h message.timestamp.before.max.ms=1h", "timestamp.shift=-2h: makes records older than"},
		{"timestamps=fixed message.timestamp.before.max.ms=1h", "timestamps=fixed: makes records older than"},
		{"timestamps=none timestamp.shift=1h", "timestamp.shift=1h: cannot be combined with timestamps=none"},
		{"backlog=1GiB backlog.age=2d message.timestamp.before.max.ms=1d", "backlog.age=2d: is above message.timestamp.before.max.ms=1d"},
		{"backlog=1GiB backlog.rate=0", "backlog.rate=0: is zero"},
		{"produce=1MiB/s burst.rate=5/s", "burst.rate=5/s: has a different unit than produce; specify it in bytes, such as 5MiB/s"},
		{"burst.rate=1MiB/s burst.for=2d", "burst.for=2d: is longer than burst.every=1d; set burst.every to the time from one burst to the next, such as burst.every=1y"},
		{"produce.start=2d produce.stop=1d", "produce.stop=1d: is not after produce.start=2d"},
		{"produce=1MiB", "produce=1MiB: has no time unit; use produce=1MiB/s per second, or produce=1MiB/d per day"},
		{"produce=2TiB/s", "produce=2TiB/s: is above the maximum of 1 TiB/s that can be simulated"},
		{"produce.daily=1,2,3,4,5,6,7", "produce.daily=1,2,3,4,5,6,7: has 7 percentages"},
		{"produce.daily=50,x", "produce.daily=50,x: entry 2, x, starts with x instead of a number"},
		{"produce.weekly=1,2", "produce.weekly=1,2: has 2 percentages"},
		{"produce.growth=10%|horizon=100y|produce=1MiB/s", "produce.growth=10%: raises the throughput above the maximum of 1 TiB/s within horizon=36500d"},
		{"produce.series=0:1MiB/s,1h:2MiB/s,1h:3MiB/s", "produce.series=0:1MiB/s,1h:2MiB/s,1h:3MiB/s: entry 3, 1h:3MiB/s, is not later than the previous entry at 1h; sort"},
		{"produce.series=0:1MiB/s,1h:2/s", "produce.series=0:1MiB/s,1h:2/s: entry 2, 1h:2/s, mixes bytes and records"},
		{"produce.series=0:0/s,1h:1MiB/s,2h:0/s,3h:2/s", "produce.series=0:0/s,1h:1MiB/s,2h:0/s,3h:2/s: entry 4, 3h:2/s, mixes bytes and records"},
		{"produce.series=1h", "produce.series=1h: entry 1, 1h, has no colon"},
		{"produce.series=0:1MiB/s|produce=2MiB/s", "produce=2MiB/s: cannot be combined with produce.series, which sets the throughput"},
		{"record.headers=8", "record.headers=8: entry 1, 8, has no colon"},
		{"compression.ratio=400%", "compression.ratio=400%: means that compression at least doubles the size"},
		{"horizon=101y", "horizon=101y: is above the maximum of 3153600000000 (36500d); use 36500d"},
		{"horizon=0", "horizon=0: is below the minimum of 1"},
		{"steps=5d", "steps=5d: entry 1, 5d, has a time but no change"},
		{"steps=5d|explode", "steps=5d explode: entry 1, 5d explode, contains the unknown action explode"},
		{"steps=5d|restart|1m|2m", "steps=5d restart 1m 2m: entry 1, 5d restart 1m 2m, has too many arguments after restart: 2m"},
		{"steps=5d|restrat", "steps=5d restrat: entry 1, 5d restrat, contains the unknown action restrat; use restart"},
		{"steps=5d|retention.ms=-5", "steps=5d retention.ms=-5: retention.ms=-5 is below the minimum of -1 (-1 means no limit); use -1"},
		{"steps=5d|retnetion.ms=5", "steps=5d retnetion.ms=5: retnetion.ms is not a known setting; did you mean retention.ms?"},
		{"steps=5d|log.retention.ms=5", "steps=5d log.retention.ms=5: log.retention.ms is a broker setting; use the topic setting retention.ms"},
		{"steps=5d|max.message.bytes=100", "batch"}, // see below
		{"remote.storage.enable=true local.retention.ms=8d", "local.retention.ms=8d: is above the default retention.ms=7d, which Kafka rejects; set retention.ms to"},
		{"remote.storage.enable=true retention.ms=7d local.retention.ms=8d", "local.retention.ms=8d: is above retention.ms=7d, which Kafka rejects; use 7d"},
		{"remote.storage.enable=true retention.ms=7d local.retention.ms=-1", "local.retention.ms=-1: is unlimited while retention.ms is 7d, which Kafka rejects; use -2"},
		{"remote.storage.enable=true retention.bytes=1GiB local.retention.bytes=2GiB", "local.retention.bytes=2GiB: is above retention.bytes=1GiB, which Kafka rejects; use 1GiB"},
		{"remote.storage.enable=true cleanup.policy=compact", "remote.storage.enable=true: Kafka does not support tiered storage for compacted topics"},
		{"min.compaction.lag.ms=2h max.compaction.lag.ms=1h", "min.compaction.lag.ms=2h: is above max.compaction.lag.ms, which Kafka rejects; use 1h"},

		{"log.retention.check.interval.ms=1 produce=1MiB/s", "log.retention.check.interval.ms=1: results in about 2590 million events within horizon=30d, above the simulation limit of 50 million"},
		{"segment.ms=1 produce=1000/s linger.ms=0 horizon=1y", "segment.ms=1: results in about "},
		{"burst.rate=1KiB/s burst.every=10 burst.for=5 horizon=1y", "burst.every=10: results in about "},
		{"retention.ms=-1 horizon=10y produce=100MiB/s segment.bytes=10MiB", "segment.bytes=10MiB: results in about "},
		{"retention.ms=-1 horizon=1y produce=100MiB/s segment.bytes=1GiB", "segment.bytes=1GiB: results in about 3.32 million segments at a time"},
		{"steps=1d|segment.bytes=1MiB horizon=1y produce=100MiB/s", "steps=1d segment.bytes=1MiB: with segment.bytes results in about "},
	} {
		in := Defaults()
		for pair := range strings.FieldsSeq(c.input) {
			for part := range strings.SplitSeq(pair, "|") { // a space in a value, or a further pair
				key, value, ok := strings.Cut(part, "=")
				if steps, given := in.Given("steps"); given && strings.HasPrefix(pair, "steps") {
					key, value = "steps", steps+" "+part
				} else if !ok {
					key, value = "steps", part
				}
				_ = in.Set(key, value)
			}
		}
		_, err := NewScenario(in)
		switch c.input {
		case "steps=5d|max.message.bytes=100":
			require.ErrorContains(t, err, "at 5d makes Kafka reject the records: ")
			continue
		}
		require.Error(t, err, c.input)
		problems := Problems(err)
		require.Len(t, problems, 1, "%s: %v", c.input, err)
		assert.True(t, strings.HasPrefix(problems[0].Error(), c.want), "%s:\ngot  %s\nwant %s", c.input, problems[0], c.want)
		assert.NotEmpty(t, problems[0].WayOut(), "%s has no way out: %s", c.input, problems[0])
	}
}

// Each wrong entry of a list is told, with the way out, and those that can be read are looked at with them.
func TestEveryEntryOfAList(t *testing.T) {
	for _, c := range []struct {
		key, text string
		want      []string // words of each problem
	}{
		{"steps", "1x retention.ms=1h; 5d boom; 6d retention.ms=2h; 7d restart 5q; 8d retension.ms=1h; 9d retention.ms=-7",
			[]string{"entry 1, 1x", "entry 2, 5d boom", "entry 4, 7d restart 5q", "8d retension.ms=1h: ", "9d retention.ms=-7: "}},
		{"produce.series", "0:1MiB/s,1x:2MiB/s,2h,1h:zzz,3h:5rec/s,0:1kB/s,4h:2MiB/s",
			[]string{"entry 2, 1x", "entry 3, 2h, has no colon", "entry 4, 1h:zzz", "entry 5, 3h:5rec/s, mixes", "entry 6, 0:1kB/s, is not later"}},
		{"produce.daily", "100,x,-1,99999999", []string{"entry 2, x", "entry 3, -1", "entry 4, 99999999, is above"}},
		{"record.headers", "8:16,x:1,3", []string{"entry 2, x:1", "entry 3, 3, has no colon"}},
		{"cleanup.policy", "delete,keep,compat", []string{"entry 2, keep", "entry 3, compat"}},
		{"steps", strings.Repeat("1x restart;", 500), append(slices.Repeat([]string{"1x restart"}, 20), "has 480 more invalid entries, starting at entry 21")},
	} {
		in := Defaults()
		require.Error(t, in.Set(c.key, c.text), c.text)
		_, err := NewScenario(in)
		problems := Problems(err)
		require.Len(t, problems, len(c.want), c.text)
		for i, p := range problems {
			assert.Contains(t, p.Problem, c.want[i])
			assert.Equal(t, c.key, p.Key)
			assert.Equal(t, c.text, p.Value, "nothing of it is lost")
			assert.NotEmpty(t, p.WayOut(), p.Problem)
		}
	}
	large := strings.Repeat("0:x         ,", 90_000)
	in := Defaults()
	require.Error(t, in.Set("produce.series", large))
	_, err := NewScenario(in)
	assert.Len(t, Problems(err), 2, "of a long text little is told")
}

// TestAllAtOnce checks that problems of several settings are all reported, in the order of the table.
func TestAllAtOnce(t *testing.T) {
	in := Defaults()
	set(&in, "segment.bytes", "5", "retention.ms", "-7", "produce", "fast", "log.retention.hours", "0", "record.value", "x", "steps", "1d restrat; 2d boom")
	_, err := NewScenario(in)
	var keys []string
	for _, p := range Problems(err) {
		keys = append(keys, p.Key)
	}
	assert.Equal(t, []string{"produce", "record.value", "retention.ms", "log.retention.hours", "segment.bytes", "steps", "steps"}, keys)
}

// TestLargestValues checks that the largest values that are allowed do not overflow, and that errors stay short.
func TestLargestValues(t *testing.T) {
	for _, pairs := range [][]string{
		{"retention.ms", longMax, "retention.bytes", longMax, "file.delete.delay.ms", longMax, "segment.ms", longMax},
		{"segment.bytes", "2147483647", "segment.index.bytes", "2147483647", "index.interval.bytes", "2147483647"},
		{"log.retention.check.interval.ms", longMax, "log.initial.task.delay.ms", longMax},
		{"horizon", "100y", "produce", "1KiB/s"}, {"linger.ms", longMax, "produce", "1TiB/s", "horizon", "1s"},
		{"produce", "1/365d", "horizon", "100y"}, {"burst.every", longMax, "burst.rate", "1MiB/s"}, {"backlog", "100TiB", "backlog.rate", "1TiB/s"},
		{"produce.growth", "-99.99%", "horizon", "100y"}, {"compression.ratio", "0.000000001", "horizon", "1h"}, {"produce.daily", "10000%", "produce.weekly", "10000%", "horizon", "1d"},
		{"producers", "10000"}, {"retention.bytes", "-9223372036854775808"}, {"produce.stop", longMax}, {"segment.jitter.ms", longMax},
	} {
		s := scenario(t, pairs...)
		for _, window := range []units.Millis{0, units.Day, math.MaxInt64} {
			assert.GreaterOrEqual(t, s.MostBytes(window), units.Bytes(0), "%v", pairs)
		}
		src := s.Plan().Steps
		for range 1000 {
			if _, ok := src.Next(); !ok {
				break
			}
		}
	}
	for key := range allKeys() {
		for _, text := range []string{longMax, "9223372036854775808", "-9223372036854775808", strings.Repeat("9", 1<<20), strings.Repeat("1,", 1<<20), strings.Repeat("x", 1<<20)} {
			in := Defaults()
			if err := in.Set(key, text); err != nil {
				assert.Less(t, len(err.Error()), 1000, key)
			}
			_, err := NewScenario(in)
			for _, p := range Problems(err) {
				assert.Less(t, len(p.Error()), 1000, key)
			}
		}
	}
}

func TestNotFollowed(t *testing.T) {
	s := scenario(t, "flush.ms", "1s", "compression.type", "zstd", "min.insync.replicas", "2", "log.cleaner.threads", "4",
		"retention.ms", "1d", "min.cleanable.dirty.ratio", "0.5")
	var keys []string
	for _, n := range s.NotFollowed() {
		keys = append(keys, n.Key)
		assert.NotEmpty(t, n.Why)
	}
	assert.Equal(t, []string{"compression.type", "flush.ms", "min.insync.replicas"}, keys)

	s = scenario(t, "horizon", "30d", "steps", "60d retention.ms=1h; 5d restart 1s")
	require.Len(t, s.NotFollowed(), 1)
	assert.Equal(t, "the change at 60d is after the end of the simulation, horizon=30d", s.NotFollowed()[0].Why)

	// Steps that copy do so where there is a remote store.
	s = scenario(t, "steps", "1h copied-to 5")
	require.Len(t, s.NotFollowed(), 1)
	assert.Equal(t, "copied-to and copy-every have no effect without remote.storage.enable=true", s.NotFollowed()[0].Why)
	s = scenario(t, "steps", "1h remote.storage.enable=true; 2h copied-to 5")
	assert.Empty(t, s.NotFollowed())

	s = scenario(t, "log.cleanup.policy", "delete", "cleanup.policy", "compact,delete")
	assert.Empty(t, s.NotFollowed(), "compaction is simulated")
}

// What is refused or accepted at the last millisecond, and many producers in a follower's fetches, must not make the model
// go call by call.
func TestCostIsPerSegment(t *testing.T) {
	for _, pairs := range [][]string{
		{"timestamps", "fixed", "message.timestamp.after.max.ms", "0"},
		{"timestamps", "fixed", "message.timestamp.before.max.ms", "36500d"},
		{"timestamp.shift", "1h", "retention.ms", "-1"},
		{"timestamps", "none", "role", "follower", "fetch.batches", "2", "producers", "1000"},
		{"kafka.version", "3.0", "role", "follower", "fetch.batches", "10", "index.interval.bytes", "1", "record.value", "1KiB"},
	} {
		s := scenario(t, append(pairs, "horizon", "100d", "produce", "1000/s", "linger.ms", "0", "record.value", "0")...)
		sim := sim.NewSimulation(s.Plan())
		steps := int64(0)
		for _, ok := sim.Next(); ok && steps <= 2*s.EventBound(); _, ok = sim.Next() {
			sim.Step()
			steps++
		}
		assert.LessOrEqual(t, steps, 2*s.EventBound(), "%v", pairs) // appends between events
	}
}

// TestEventsAreBounded checks the estimate of events against those that happen.
func TestEventsAreBounded(t *testing.T) {
	testsize.Slow(t)
	for _, pairs := range [][]string{
		{}, {"segment.bytes", "1MiB", "retention.ms", "1h"}, {"segment.ms", "1min"}, {"segment.index.bytes", "12KiB", "horizon", "3d"},
		{"burst.rate", "100MiB/s", "burst.for", "1min", "burst.every", "1h"}, {"produce.growth", "50%", "horizon", "300d"},
		{"produce.daily", "0,400", "retention.ms", "1h"}, {"backlog", "100GiB", "backlog.age", "30d", "segment.bytes", "10MiB"},
		{"segment.jitter.ms", "1h", "segment.ms", "1h"}, {"produce", "100/s", "linger.ms", "0", "segment.bytes", "1MiB"},
		{"retention.bytes", "10MiB", "retention.ms", "-1", "segment.bytes", "1MiB"},
		{"segment.index.bytes", "12", "produce", "1/s", "horizon", "3d", "retention.ms", "1d"},
		{"retention.ms", "1", "produce", "1/s", "log.retention.check.interval.ms", "2s", "file.delete.delay.ms", "1d", "horizon", "3d"},
		{"retention.bytes", "0", "log.retention.check.interval.ms", "10s", "file.delete.delay.ms", "1d", "horizon", "3d"},
		{"timestamps", "fixed", "retention.ms", "1h", "log.retention.check.interval.ms", "10s", "file.delete.delay.ms", "1d", "horizon", "3d"},
		{"timestamp.shift", "-2h", "retention.ms", "1h", "log.retention.check.interval.ms", "10s", "file.delete.delay.ms", "1d", "horizon", "3d"},
		{"cleanup.policy", "compact", "retention.bytes", "10MiB", "segment.bytes", "1MiB", "horizon", "1d"},
		{"retention.bytes", "1MiB", "steps", "1h hold-high-watermark", "horizon", "2d"},
		{"retention.bytes", "1MiB", "log.initial.task.delay.ms", "1d", "horizon", "2d"},
		{"compression.ratio", "1000:1", "record.value", "1", "horizon", "3d"},
		{"remote.storage.enable", "true", "produce", "50MiB/s", "remote.upload.rate", "10MiB/s", "segment.bytes", "100MiB", "local.retention.ms", "1h", "horizon", "2d"},
	} {
		s := scenario(t, pairs...)
		sim := sim.NewSimulation(s.Plan())
		events, segments := int64(0), int64(0)
		for _, ok := sim.Next(); ok; _, ok = sim.Next() {
			events += int64(len(sim.Step()))
			segments = max(segments, sim.Usage().OpenFiles)
		}
		assert.GreaterOrEqual(t, s.EventBound(), events, "%v", pairs)
		live := int64(2)
		for _, l := range s.eventLoad(&s.log) {
			live += l.live
		}
		assert.GreaterOrEqual(t, live, segments*9/10, "%v", pairs)
	}
}

// What is written instead of a setting that makes too much does for all limits at once: of events, which is told first, and
// of segments.
func TestNearestDoesForEveryLimit(t *testing.T) {
	for _, input := range []string{"segment.ms=5", "segment.ms=1 retention.ms=0 horizon=30d", "segment.index.bytes=12", "log.retention.check.interval.ms=1"} {
		in := Defaults()
		require.NoError(t, in.Set("produce", "1MiB/s")) // an example throughput would be lowered instead
		var key string
		for pair := range strings.FieldsSeq(input) {
			k, value, _ := strings.Cut(pair, "=")
			require.NoError(t, in.Set(k, value))
			if key == "" {
				key = k
			}
		}
		_, err := NewScenario(in)
		problems := Problems(err)
		require.Len(t, problems, 1, input)
		require.Equal(t, key, problems[0].Key)
		require.NotEmpty(t, problems[0].Nearest, "%s: %s", input, err)
		require.NoError(t, in.Set(key, problems[0].Nearest))
		_, err = NewScenario(in)
		assert.NoError(t, err, "%s, mended", input)
	}
}

// Where a shorter horizon is the way out, one is named that does.
func TestShorterHorizonDoes(t *testing.T) {
	for _, input := range []string{
		"produce=1GiB/s segment.bytes=1MiB retention.ms=-1", "produce=1GiB/s segment.ms=1 horizon=3650d", "log.retention.check.interval.ms=1",
		"produce=100MiB/s segment.index.bytes=1000 horizon=365d",
		"segment.ms=1 producer.id.expiration.check.interval.ms=1", "log.retention.check.interval.ms=10 produce=1GiB/s steps=1h,segment.bytes=1MiB",
	} {
		in := Defaults()
		require.NoError(t, in.Set("produce", "1MiB/s")) // an example throughput would be lowered instead
		for pair := range strings.FieldsSeq(input) {
			key, value, _ := strings.Cut(pair, "=")
			require.NoError(t, in.Set(key, strings.ReplaceAll(value, ",", " ")))
		}
		_, err := NewScenario(in)
		require.Error(t, err, input)
		_, shorter, found := strings.Cut(Problems(err)[0].Hint, "shorten the horizon to ")
		require.True(t, found, "%s: %s", input, err)
		shorter, _, _ = strings.Cut(shorter, ",")
		require.NoError(t, in.Set("horizon", shorter))
		_, err = NewScenario(in)
		assert.NoError(t, err, "%s within %s", input, shorter)
	}
}

// A backlog counts for what of it comes before the end: one without end is no more than its rate.
func TestBacklogBeyondTheHorizon(t *testing.T) {
	in := Defaults()
	require.NoError(t, in.Set("produce", "0/s"))
	require.NoError(t, in.Set("backlog", "9223372036854775807"))
	s, err := NewScenario(in)
	require.NoError(t, err)
	in = Defaults()
	require.NoError(t, in.Set("produce", "100MiB/s"))
	steady, err := NewScenario(in)
	require.NoError(t, err)
	backlog, _ := s.work.total()
	rate, _ := steady.work.total()
	assert.InEpsilon(t, rate, backlog, 0.001, "30 days of backlog.rate, 100 MiB/s")
}
