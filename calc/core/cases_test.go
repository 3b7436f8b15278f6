package core

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// The public reports of testdata/cases whose class is roll, retention, index or delete-delay: each is a test with the right
// value, taken from the report's "asserts"; [TestEveryCase] sees that none of these numbers is left out. Settings are
// given as the report gives them, by their keys.
//
// NOT EXPRESSED, and why:
//
//   - apsara-purge whole: a purge that a managed service starts when its disk is 83 % full. The model has no disk that fills.
//   - ibm-example ibm_formula_bytes: a vendor's formula, not a simulation; the model has no such rule.
//   - redpanda-segment-granularity, apsara-no-time-roll: Redpanda's and ApsaraMQ's own engines. What the reports say of Kafka's rule is
//     simulated, the second with one check per day.
//   - sentry-recreated-container: a broker's check interval changes with a restart there; here it is the new one from the start.
//   - half-hour-segments: a limit of 128 MiB for 1000 partitions of a 128 GB disk, which is no more than a division.
//   - compacted-with-size-limit with compact,delete: Kafka's cleaner applies retention there, and is not simulated.
//     The model deletes nothing, and says so.
var notExpressed = map[string][]string{
	"apsara-purge":              {"after_purge_GB_range"},
	"compacted-with-size-limit": {"if_compact_delete_max_per_partition"},
	"ibm-example":               {"ibm_formula_bytes"},
}

// report is a case.
type report struct {
	t       *testing.T
	ID      string
	Class   string
	Asserts map[string]json.RawMessage
	used    map[string]bool
}

func openReport(t *testing.T, id string) *report {
	data, err := os.ReadFile(filepath.Join("../testdata", "cases", id+".json"))
	require.NoError(t, err)
	r := &report{t: t, used: map[string]bool{}}
	require.NoError(t, json.Unmarshal(data, r))
	return r
}

// number is a number that the report asserts.
func (r *report) number(key string) float64 {
	var n float64
	require.Contains(r.t, r.Asserts, key)
	require.NoError(r.t, json.Unmarshal(r.Asserts[key], &n))
	r.used[key] = true
	return n
}

func (r *report) bytes(key string) units.Bytes { return units.Bytes(r.number(key)) }

// between are two numbers that the report asserts.
func (r *report) between(key string) (low, high float64) {
	var pair [2]float64
	require.Contains(r.t, r.Asserts, key)
	require.NoError(r.t, json.Unmarshal(r.Asserts[key], &pair))
	r.used[key] = true
	return pair[0], pair[1]
}

// steady is traffic of so many bytes a second in batches of a size.
func steady(perSecond int64, batch units.Bytes) sim.Append {
	a := sized(times(1<<40, 0), batch)
	a.IntervalNum, a.IntervalDen = int64(batch)*1000, perSecond
	return a
}

// play plays steps with settings given by key and value.
func (r *report) play(until units.Millis, settings string, steps ...sim.Step) *sim.Timeline {
	p := r.plan(until, settings, steps...)
	line := sim.RunPlan(p, sim.Regular{From: 0, Period: 1, OK: true}, nil)
	require.NoError(r.t, line.Err())
	return line
}

func (r *report) plan(until units.Millis, settings string, steps ...sim.Step) sim.Plan {
	given := []string{"produce", "0/s"} // the steps are the traffic
	for field := range strings.FieldsSeq(settings) {
		key, value, ok := strings.Cut(field, "=")
		require.True(r.t, ok, field)
		given = append(given, key, value)
	}
	list := sim.StepList(steps)
	s := scenarioOf(r.t, given...)
	return sim.Plan{Log: s.Log(), Broker: s.Broker(), Version: s.Version(), Epoch: 1_700_000_000_000, Until: until, Steps: &list}
}

// reaches is when the log first has so many bytes.
func reaches(line *sim.Timeline, bytes units.Bytes) units.Millis {
	lo, hi := units.Millis(0), line.Until()
	for _, b := range line.Envelope() {
		if b.Log.High >= bytes {
			lo, hi = b.From, b.To
			break
		}
	}
	for lo < hi {
		if mid := lo + (hi-lo)/2; line.At(mid).Usage().Log >= bytes {
			hi = mid
		} else {
			lo = mid + 1
		}
	}
	return lo
}

// within asserts low ≤ x ≤ high.
func within[T ~int64](t *testing.T, low, x, high T, what string) {
	t.Helper()
	assert.True(t, low <= x && x <= high, "%s: %d is not within %d and %d", what, int64(x), int64(low), int64(high))
}

var cases = map[string]func(t *testing.T, r *report){
	"canary-small-segments":           strimziCanary,
	"canary-record-ages":              strimziCanaryAges,
	"newest-record-counts":            newestRecordCounts,
	"low-rate-hour-of-retention":      lowRateHour,
	"book-example":                    bookExample,
	"ibm-example":                     ibmExample,
	"sentry-recreated-container":      sentryRecreated,
	"sentry-limit-per-partition":      sentryPartition,
	"bitnami-limit-equals-segment":    bitnamiEqual,
	"equal-limit-deletes-one-segment": equalDeletesOne,
	"limit-below-segment":             defaultSegment,
	"retention-hours-minus-one":       hoursMinusOne,
	"eleven-days-on-disk":             elevenDays,
	"small-volume-without-limit":      devCluster,
	"redpanda-segment-granularity":    twelveGigabytes,
	"seconds-as-milliseconds":         secondsAsMillis,
	"apsara-purge":                    func(*testing.T, *report) {},
	"apsara-no-time-roll":             noTimeRoll,
	"preallocated-indexes":            emptyPartitions,
	"throughput-times-retention":      naiveProduct,
	"half-hour-segments":              halfHourSegments,
	"repartition-topic":               repartition,
	"many-small-topics":               manyTopics,
	"segment-size-changed":            segmentBytesChanged,
	"deletion-in-broker-log":          brokerLog,
	// Of other classes, with numbers that one log tells.
	"active-offsets-segments":   activeOffsets,
	"compacted-with-size-limit": compactedWithALimit,
	"segment-bounds":            segmentBounds,
	"largest-segments":          largestSegments,
	"three-days-per-node":       threeDays,
	"ignored-variables":         intendedSettings,
}

func TestCases(t *testing.T) {
	for id, play := range cases {
		t.Run(id, func(t *testing.T) {
			r := openReport(t, id)
			play(t, r)
			for _, key := range notExpressed[id] {
				r.used[key] = true
			}
			for key := range r.Asserts {
				assert.True(t, r.used[key], "%s asserts %s, which is not tested", id, key)
			}
		})
	}
}

// Every case of the classes of the local log has a test.
func TestEveryCase(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("../testdata", "cases", "*.json"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	found := 0
	for _, file := range files {
		id := strings.TrimSuffix(filepath.Base(file), ".json")
		switch openReport(t, id).Class {
		case "roll", "retention", "index", "delete-delay":
			found++
			assert.Contains(t, cases, id)
		}
	}
	assert.GreaterOrEqual(t, found, 25)
}

// Strimzi's canary: one-record batches into a 16 KiB segment, each file of the author's listing.
func strimziCanary(t *testing.T, r *report) {
	canary := one(0)
	canary.Count, canary.IntervalNum, canary.Timestamp = 112, 5000, sim.Timestamp{}
	for id := 1; len(canary.Cycle) < 112; id += 3 {
		digits := units.Bytes(1)
		for x := id; x > 9; x /= 10 {
			digits++
		}
		canary.Cycle = append(canary.Cycle, 147+digits)
	}
	line := r.play(10*units.Minute, "internal.segment.bytes=16384 retention.ms=600000 index.interval.bytes=4096 segment.index.bytes=10485760",
		at(0, canary))
	dir := line.At(10 * units.Minute).Directory()
	require.Len(t, dir.Segments, 2)
	assert.Equal(t, sim.Files{Base: 0, Log: r.bytes("seg0.log"), Index: r.bytes("seg0.index"), TimeIndex: r.bytes("seg0.timeindex"), TxnIndex: -1, Snapshot: -1}, dir.Segments[0])
	assert.Equal(t, sim.Files{Base: units.Offset(r.number("seg1.base")), Log: 450, Index: r.bytes("active.index.apparent"), TimeIndex: r.bytes("active.timeindex.apparent"),
		TxnIndex: -1, Snapshot: 10}, dir.Segments[1])
	assert.Equal(t, units.Bytes(8), dir.LeaderEpochCheckpoint)
}

// Its records are readable for up to 24 minutes and on disk for up to 25: all phases of segment and check come up.
func strimziCanaryAges(t *testing.T, r *report) {
	line := r.play(10*units.Day, "internal.segment.bytes=16384 retention.ms=600000 log.retention.check.interval.ms=300000 "+
		"file.delete.delay.ms=60000", at(0, steadyEvery(5*units.Second, 150)))
	ages := line.Ages()
	// Strictly later than 1140 s, in steps of 5 s.
	assert.Equal(t, sim.Range[units.Millis]{Low: units.Millis(r.number("min_record_age_at_delete_s")+5) * units.Second,
		High: units.Millis(r.number("max_record_age_at_delete_s")) * units.Second}, ages.AtDeletion)
	assert.Equal(t, units.Millis(r.number("max_record_age_on_disk_s"))*units.Second, ages.AtRemoval.High)
	assert.LessOrEqual(t, line.Counts().OpenFiles, int64(4))
}

// steadyEvery is a batch at every interval.
func steadyEvery(every units.Millis, batch units.Bytes) sim.Append {
	a := sized(times(1<<40, every), batch)
	return a
}

// Records at 10:00 and 10:50, one hour: the segment goes after 11:50 by its newest record.
func newestRecordCounts(t *testing.T, r *report) {
	const ten, ten50 = units.Millis(0), 50 * units.Minute
	for phase, want := range map[units.Millis]units.Millis{
		0: ten50 + units.Hour + 5*units.Minute, 1: ten50 + units.Hour + 1, 10 * units.Minute: ten50 + units.Hour + 5*units.Minute, 299_999: ten50 + units.Hour + 299_999,
	} {
		settings := "log.retention.hours=1 log.retention.check.interval.ms=300000 file.delete.delay.ms=60000 log.initial.task.delay.ms=" +
			(phase % (5 * units.Minute)).Text()
		line := r.play(3*units.Hour, settings, at(ten, one(ten)), at(ten50, one(ten50)))
		var deleted, removed units.Millis
		for e := range line.Events(0, 3*units.Hour) {
			switch e.Kind {
			case sim.Delete:
				deleted = e.At
			case sim.Remove:
				removed = e.At
			}
		}
		assert.Equal(t, want, deleted, "phase %d", phase)
		within(t, ten50+units.Hour+1, deleted, ten50+units.Hour+5*units.Minute, "deleted")
		assert.Equal(t, deleted+units.Minute, removed)
	}
}

// One hour of retention with default segments at 1 kB/s: a week of data, 169 times the nominal amount.
func lowRateHour(t *testing.T, r *report) {
	line := r.play(30*units.Day, "retention.ms=3600000 segment.ms=604800000 segment.bytes=1073741824", at(0, steady(1000, 10_000)))
	peak := line.Peak().Log.Bytes
	assert.InEpsilon(t, r.number("peak_bytes_approx"), float64(peak), r.number("tolerance"))
	assert.Equal(t, int64(169), int64(float64(peak)/r.number("naive_bytes")+0.5))
	assert.Equal(t, sim.Tally{{Reason: "segment.ms", Count: 4}}, line.Counts().RollsBy)
	band, ok := line.Band()
	require.True(t, ok)
	within(t, 3_600_000, band.Log.Low, 3_900_000+10_000, "left after a deletion")
}

// 100 MB a day, 1 GB segments, 7 days: 14 days of data, and 17 only when segments do not roll by time.
func bookExample(t *testing.T, r *report) {
	traffic := at(0, steadyEvery(864*units.Second, 1_000_000))
	line := r.play(60*units.Day, "log.segment.bytes=1073741824 log.retention.ms=604800000", traffic)
	assert.InEpsilon(t, r.number("peak_default_roll"), float64(line.Peak().Log.Bytes), r.number("tolerance"))
	line = r.play(60*units.Day, "log.segment.bytes=1000000000 log.retention.ms=604800000 log.roll.hours=24000", traffic)
	assert.InEpsilon(t, r.number("peak_no_time_roll_1e9_segment"), float64(line.Peak().Log.Bytes), r.number("tolerance"))
}

// IBM's worked example: 3 kB/s for 7 days swings between 1.81 and 2.89 GB, "just over 3 GB" with everything.
func ibmExample(t *testing.T, r *report) {
	line := r.play(60*units.Day, "retention.ms=604800000 segment.bytes=1073741824 segment.index.bytes=10485760 "+
		"log.retention.check.interval.ms=300000 log.segment.delete.delay.ms=60000", at(0, steady(3000, 30_000)))
	band, ok := line.Band()
	require.True(t, ok)
	assert.InEpsilon(t, r.number("trough"), float64(band.Log.Low), r.number("tolerance"))
	assert.InEpsilon(t, r.number("peak"), float64(band.Log.High), r.number("tolerance"))
	assert.Less(t, line.Peak().Apparent.Bytes, units.Bytes(2_920_000_000))
}

// From 24 hours to 1 hour and 1 GiB, with smaller segments: each partition falls to 1 GiB and less than a segment more.
func sentryRecreated(t *testing.T, r *report) {
	p := r.plan(2*units.Day, "log.retention.hours=24 log.retention.bytes=-1 log.segment.bytes=1073741824 "+
		"log.retention.check.interval.ms=20000 log.segment.delete.delay.ms=1000", at(0, steady(500_000, 50_000)))
	after := r.plan(0, "log.retention.hours=1 log.retention.bytes=1073741824 log.segment.bytes=107374182 log.segment.delete.delay.ms=1000").Log
	*p.Steps.(*sim.StepList) = append(*p.Steps.(*sim.StepList), at(units.Day, sim.Configure{Log: after}))
	line := sim.RunPlan(p, sim.Regular{}, nil)
	assert.Greater(t, line.At(units.Day-1).Usage().Log, 40*units.GiB)
	assert.Less(t, line.At(units.Day+units.Minute).Usage().Log, 3*units.GiB, "up to 1 GiB and its largest old segment")
	var least, most units.Bytes = 1 << 62, 0
	for _, b := range line.Envelope() {
		if b.From > 26*units.Hour {
			least, most = min(least, b.Log.Low), max(most, b.Log.High)
		}
	}
	within(t, units.GiB, least, units.GiB+50_000*2, "least")
	within(t, r.bytes("steady_upper_per_partition_excl_inflow")-50_000, most,
		r.bytes("steady_upper_per_partition_excl_inflow")+20*500_000, "most")
	var first sim.Event
	for e := range line.Events(units.Day, units.Day+units.Second) {
		first = e
		break
	}
	assert.Equal(t, []any{sim.Roll, sim.Reason("segment.bytes")}, []any{first.Kind, first.Reason}, "the next append rolls the large segment")
}

// retention.bytes is of a partition: 25 to 26 GiB and what comes between two checks.
func sentryPartition(t *testing.T, r *report) {
	line := r.play(3*units.Day, "log.retention.hours=168 log.retention.bytes=26843545600 log.segment.bytes=1073741824 "+
		"log.retention.check.interval.ms=300000 log.segment.delete.delay.ms=60000", at(0, steady(1_000_000, 100_000)))
	band, ok := line.Band()
	require.True(t, ok)
	within(t, r.bytes("partition_min"), band.Log.Low, r.bytes("partition_min")+units.GiB, "least")
	within(t, r.bytes("partition_max_excl_inflow"), band.Log.High, r.bytes("partition_max_excl_inflow")+300*1_000_000, "most")
}

// Retention and segment of 1 GiB each: up to 2 GiB; three such partitions fit 8 GiB.
func bitnamiEqual(t *testing.T, r *report) {
	line := r.play(units.Day, "log.retention.bytes=1073741824 log.segment.bytes=1073741824 log.retention.hours=1",
		at(0, steady(1_000_000, 100_000)))
	peak := line.Peak().Log.Bytes
	within(t, r.bytes("partition_peak"), peak, r.bytes("partition_peak")+300*1_000_000, "peak")
	assert.Equal(t, units.Bytes(r.number("partitions_that_fit_8GiB")), 8*units.GiB/peak)
}

// They do not delete everything at once: one segment goes at 2 GiB, 1 GiB stays.
func equalDeletesOne(t *testing.T, r *report) {
	line := r.play(30*units.Day, "log.retention.bytes=1073741824 log.segment.bytes=1073741824 log.retention.hours=168 "+
		"log.retention.check.interval.ms=300000", at(0, steady(10_000, 10_000)))
	band, ok := line.Band()
	require.True(t, ok)
	within(t, r.bytes("min_after_delete"), band.Log.Low, r.bytes("min_after_delete")+3_000_000, "least")
	within(t, r.bytes("max"), band.Log.High, r.bytes("max")+3_000_000, "most")
}

// A limit of 50 MB with default segments: nothing goes before the first segment is full and the limit is left.
func defaultSegment(t *testing.T, r *report) {
	line := r.play(2*units.Day, "log.retention.bytes=50000000 log.retention.hours=1", at(0, steady(100_000, 100_000)))
	within(t, r.bytes("peak_excl_inflow"), line.Peak().Log.Bytes, r.bytes("peak_excl_inflow")+300*100_000, "peak")
	first := line.Counts().FirstDeletion
	within(t, r.bytes("peak_excl_inflow"), line.At(first-1).Usage().Log, r.bytes("peak_excl_inflow")+300*100_000, "at the first deletion")
	within(t, 50_000_000, line.At(first).Usage().Log, 80_000_000+200_000, "after it")
	assert.Equal(t, sim.Tally{{Reason: sim.BySize, Count: line.Counts().Deletions}}, line.Counts().DeletionsBy)
}

// log.retention.hours=-1 is no limit of time; the first segment goes when 1 GiB of disk is long full.
func hoursMinusOne(t *testing.T, r *report) {
	line := r.play(30*units.Day, "log.retention.bytes=112197632 log.retention.hours=-1", at(0, steady(2000, 20_000)))
	first := line.Counts().FirstDeletion
	within(t, r.bytes("first_delete_total"), line.At(first-1).Usage().Log, r.bytes("first_delete_total")+300*2000+20_000, "at the first deletion")
	assert.JSONEq(t, `"disk_full_before_first_delete"`, string(r.Asserts["verdict"]))
	r.used["verdict"] = true
	assert.Less(t, reaches(line, units.GiB), first)
	assert.Zero(t, line.Counts().DeletionsBy.Of(sim.ByTime))
}

// Files of 11 days with 7 days of retention are right at a rate that fills a segment in four; up to 14 days are.
func elevenDays(t *testing.T, r *report) {
	settings := "log.retention.hours=168 log.segment.bytes=1073741824 log.retention.check.interval.ms=300000"
	day := func(m units.Millis) float64 { return float64(m) / float64(units.Day) }
	ages := r.play(120*units.Day, settings, at(0, steady(3107, 31_070))).Ages()
	assert.InDelta(t, 11, day(ages.AtDeletion.High), 0.01)
	ages = r.play(200*units.Day, settings, at(0, steady(1000, 10_000))).Ages()
	assert.LessOrEqual(t, day(ages.AtDeletion.High), r.number("max_age_days_default_roll"))
	assert.InDelta(t, r.number("max_age_days_default_roll"), day(ages.AtDeletion.High), 0.004)
}

// Nothing goes before 7 days: any rate above 1 GiB in 7 days fills a disk of 1 GiB.
func devCluster(t *testing.T, r *report) {
	limit := int64(r.number("fill_rate_limit_Bps_1GiB_7d"))
	for rate, days := range map[int64]float64{limit + 1: 7, 3551: 3.5, 17_753 / 5: 3.5} {
		line := r.play(9*units.Day, "log.initial.task.delay.ms=30000", at(0, steady(rate, 1000)))
		full := reaches(line, units.GiB)
		assert.InDelta(t, days, float64(full)/float64(units.Day), 0.01)
		assert.Less(t, full, line.Counts().FirstDeletion)
		assert.Greater(t, line.Counts().FirstDeletion, 7*units.Day)
	}
	line := r.play(7*units.Day, "log.initial.task.delay.ms=30000", at(0, steady(limit, 1000)))
	assert.LessOrEqual(t, line.At(7*units.Day-1).Usage().Log, units.GiB, "a rate of just the limit does not")
}

// 12 GB, 1 GiB segments: between 12 and 13.07 GB and what comes between two checks.
func twelveGigabytes(t *testing.T, r *report) {
	line := r.play(2*units.Day, "retention.bytes=12000000000 retention.ms=-1", at(0, steady(1_000_000, 100_000)))
	band, ok := line.Band()
	require.True(t, ok)
	within(t, r.bytes("min"), band.Log.Low, r.bytes("min")+100_000_000, "least")
	within(t, r.bytes("max_excl_inflow")-100_000_000, band.Log.High, r.bytes("max_excl_inflow")+300*1_000_000, "most")
}

// Timestamps in seconds are of January 1970: everything goes at the next check.
func secondsAsMillis(t *testing.T, r *report) {
	p := r.plan(units.Day, "log.retention.hours=168 log.segment.bytes=1073741824 message.timestamp.type=CreateTime",
		at(0, steady(1000, 1000)))
	p.Epoch = 1_495_843_200_000
	run := (*p.Steps.(*sim.StepList))[0].Do.(sim.Append)
	run.Timestamp = sim.Timestamp{Kind: sim.FixedTimestamp, From: 1_495_843_200 - p.Epoch}
	p.Steps = &sim.StepList{at(0, run)}
	line := sim.RunPlan(p, sim.Regular{}, nil)
	assert.Equal(t, units.Millis(r.number("max_lifetime_s"))*units.Second, line.Ages().AtRemoval.High)
	assert.Equal(t, units.Bytes(300_000), line.Peak().Log.Bytes)
	assert.Equal(t, sim.Tally{{Reason: sim.ByRetention, Count: 288}}, line.Counts().RollsBy, "one at each check")
}

// Segments that roll by size alone, deletions once a day: at 1 kB/s records become 14.6 to 15.6 days old.
func noTimeRoll(t *testing.T, r *report) {
	low, high := r.between("oldest_age_days_1e9")
	line := r.play(700*units.Day, "retention.ms=259200000 segment.bytes=1000000000 segment.ms=9223372036854775807 "+
		"log.initial.task.delay.ms=14400000 log.retention.check.interval.ms=86400000", at(0, steady(1000, 10_000)))
	ages := line.Ages().AtDeletion
	within(t, units.Millis(low*float64(units.Day)), ages.Low, units.Millis((low+0.1)*float64(units.Day)), "youngest")
	within(t, units.Millis((high-0.1)*float64(units.Day)), ages.High, units.Millis(high*float64(units.Day)), "oldest")
}

// Three records take 20 MiB of file lengths and a few blocks.
func emptyPartitions(t *testing.T, r *report) {
	line := r.play(units.Minute, "segment.index.bytes=10485760", at(0, sized(times(3, 0), 112)))
	end := line.At(units.Minute)
	dir := end.Directory()
	assert.Equal(t, []sim.Files{{Base: 0, Log: 336, Index: 10_485_760, TimeIndex: 10_485_756, TxnIndex: -1, Snapshot: -1}}, dir.Segments)
	assert.Equal(t, []units.Bytes{8, 43}, []units.Bytes{dir.LeaderEpochCheckpoint, dir.PartitionMetadata})
	assert.Equal(t, r.bytes("apparent_per_replica"), end.Usage().Apparent)
	assert.Equal(t, r.bytes("apparent_3000"), 3000*end.Usage().Apparent)
	assert.Equal(t, units.Bytes(3*4096), end.Usage().Allocated)
	small := r.play(units.Minute, "log.index.size.max.bytes=102400", at(0, sized(times(3, 0), 112))).At(units.Minute).Usage()
	within(t, 200_000, small.Apparent, 210_000, "with small indexes")
}

// Rate times retention is what is there at least; with 5 minutes between checks more than twice as much at most.
func naiveProduct(t *testing.T, r *report) {
	for _, c := range []struct {
		key       string
		retention units.Millis
		least     float64
	}{{"bytes_5min", 5 * units.Minute, 2}, {"bytes_6h", 6 * units.Hour, 1}} {
		line := r.play(c.retention+2*units.Hour, "retention.ms="+c.retention.Text(), at(0, steady(39_000*1941, 1941*390)))
		band, ok := line.Band()
		require.True(t, ok)
		naive := r.bytes(c.key)
		assert.Equal(t, naive, units.Bytes(3*39_000*1941)*units.Bytes(c.retention/units.Second), "rate, retention and three replicas")
		within(t, naive, 3*band.Log.Low, naive+naive/5, "least")
		assert.Greater(t, float64(3*line.Peak().Log.Bytes), c.least*float64(naive))
	}
}

// segment.ms of 30 minutes, retention of 5: records become 35 to 40 minutes old.
func halfHourSegments(t *testing.T, r *report) {
	line := r.play(10*units.Day, "retention.ms=300000 segment.ms=1800000 segment.bytes=1073741824", at(0, steadyEvery(units.Second, 50_000)))
	low, high := r.between("oldest_age_s")
	ages := line.Ages().AtDeletion
	within(t, units.Millis(low)*units.Second, ages.Low, units.Millis(low)*units.Second+2*units.Second, "youngest")
	within(t, units.Millis(high)*units.Second-2*units.Second, ages.High, units.Millis(high)*units.Second, "oldest")
	within(t, r.bytes("peak_excl_deleted")-150_000, line.Peak().Log.Bytes, r.bytes("peak_excl_deleted"), "peak")
	assert.Greater(t, line.Peak().Allocated.Bytes, line.Peak().Log.Bytes+60*50_000-500_000, "with the files that wait")
}

// A repartition topic that nobody purges grows for ever; purged every 30 s it stays below 383 MB.
func repartition(t *testing.T, r *report) {
	settings := "cleanup.policy=delete segment.bytes=52428800 retention.ms=-1 retention.bytes=-1"
	traffic := at(0, steady(1_000_000, 10_000))
	line := r.play(units.Day, settings, traffic)
	assert.Equal(t, r.bytes("no_purge_bytes_per_day"), line.At(units.Day-1).Usage().Log)
	steps := []sim.Step{traffic}
	for s := 30 * units.Second; s <= units.Day; s += 30 * units.Second {
		steps = append(steps, at(s, sim.DeleteRecords{Before: units.Offset(s / units.Second * 100)}))
	}
	line = r.play(units.Day, settings, steps...)
	within(t, r.bytes("with_purge_max_excl_deleted")-60_000_000, line.Peak().Log.Bytes, r.bytes("with_purge_max_excl_deleted"), "peak")
	assert.Equal(t, sim.Tally{{Reason: sim.ByLogStart, Count: line.Counts().Deletions}}, line.Counts().DeletionsBy)
}

// 400 tiny topics map 20 MiB of indexes each, deleted ones too for a minute.
func manyTopics(t *testing.T, r *report) {
	line := r.play(5*units.Minute, "log.index.size.max.bytes=10485760 file.delete.delay.ms=60000", at(0, times(50, 0)), at(units.Minute, sim.DeleteTopic{}))
	u := line.At(units.Second).Usage()
	assert.Equal(t, r.bytes("apparent_400"), 400*u.Indexes)
	assert.Equal(t, int64(2), u.MemoryMaps)
	assert.InEpsilon(t, 1<<32, float64(200*u.Indexes), 0.03, "200 of them fill 32 bits of address space")
	assert.Equal(t, u, line.At(2*units.Minute-1).Usage(), "a deleted topic's files stay a minute")
	assert.Equal(t, sim.Usage{}, line.At(2*units.Minute).Usage())
}

// A larger segment.bytes raises the peak by the difference, one segment later; a smaller one lowers it when the last large
// segment has gone.
func segmentBytesChanged(t *testing.T, r *report) {
	const second, third = 6 * units.Hour, 12 * units.Hour
	settings := "log.retention.bytes=1073741824 log.retention.hours=168 log.retention.check.interval.ms=1000 log.segment.bytes="
	p := r.plan(18*units.Hour, settings+"104857600", at(0, steady(1_000_000, 100_000)))
	small, large := p.Log, r.plan(0, settings+"1073741824").Log
	*p.Steps.(*sim.StepList) = append(*p.Steps.(*sim.StepList), at(second, sim.Configure{Log: large}), at(third, sim.Configure{Log: small}))
	line := sim.RunPlan(p, sim.Regular{}, nil)
	most := func(from, to units.Millis) (most units.Bytes) {
		for _, b := range line.Envelope() {
			if b.From >= from && b.To <= to {
				most = max(most, b.Log.High)
			}
		}
		return most
	}
	// Between two checks comes 1 MB, and a batch may not fit the segment.
	before, after := r.bytes("peak_before_excl_inflow"), r.bytes("peak_after_excl_inflow")
	within(t, before-100_000, most(0, second), before+1_100_000, "before")
	within(t, after-100_000, most(second, third), after+1_100_000, "after")
	assert.Greater(t, reachesAfter(line, second, after-units.MiB), second+900*units.Second, "a large segment has to fill first")
	within(t, before-100_000, most(third+units.Hour, 18*units.Hour), before+1_100_000, "small again")
	rolled := false
	for e := range line.Events(third, third+units.Second) {
		rolled = rolled || e.Kind == sim.Roll
	}
	assert.True(t, rolled, "a smaller size rolls at the next append")
}

// reachesAfter is the end of the first part of the envelope after a time in which the log has so many bytes.
func reachesAfter(line *sim.Timeline, from units.Millis, bytes units.Bytes) units.Millis {
	for _, b := range line.Envelope() {
		if b.From >= from && b.Log.High >= bytes {
			return b.To
		}
	}
	return units.Never
}

// One hour by a broker's log: a segment of 404,864 bytes goes at the first check after its largest timestamp and an hour,
// whatever its file's time is.
func brokerLog(t *testing.T, r *report) {
	const largest, modified = 1751540465313, 1751540470432
	eligible, latest := units.Millis(r.number("eligible_at_ms")), units.Millis(r.number("latest_delete_at_ms"))
	require.Equal(t, units.Millis(largest)+units.Hour, eligible)
	for phase, want := range map[units.Millis]units.Millis{
		0: latest, 1: eligible + 1, 123_687: 1751544189000, 5119: eligible + 5119, 299_999: latest - 1,
	} {
		p := r.plan(2*units.Hour, "retention.ms=3600000", at(modified-largest, sized(one(0), 404_864)))
		p.Epoch = largest
		p.Broker.InitialTaskDelay = (units.Hour + phase) % (5 * units.Minute)
		for e := range sim.RunPlan(p, sim.Regular{}, nil).Events(0, 2*units.Hour) {
			if e.Kind == sim.Delete {
				assert.Equal(t, want, p.Epoch+e.At, "observed 2025-07-03 12:03:09 with a phase of 123.7 s")
				within(t, eligible+1, p.Epoch+e.At, latest, "deleted")
			}
		}
	}
}

// Only closed segments are cleaned: the active ones of 50 partitions of __consumer_offsets are more than a volume of 2 GiB.
func activeOffsets(t *testing.T, r *report) {
	line := r.play(units.Day, "cleanup.policy=compact segment.bytes=104857600", at(0, steady(10_240, 1024)))
	assert.Equal(t, r.bytes("bound_active_only"), 50*line.At(units.Day).Directory().Segments[0].Log)
}

// retention.bytes counts only where the policy has delete.
func compactedWithALimit(t *testing.T, r *report) {
	line := r.play(units.Day, "cleanup.policy=compact segment.bytes=268435456 retention.bytes=1610612736", at(0, steady(100_000, 100_000)))
	r.used["bounded"] = true
	assert.JSONEq(t, "false", string(r.Asserts["bounded"]))
	assert.Zero(t, line.Counts().Deletions)
}

// The bounds of a segment's size. In 4.0 the least holds for the broker's key; the topic's has it from 4.1 on.
func segmentBounds(t *testing.T, r *report) {
	takes := func(version string, size units.Bytes) bool {
		in := Defaults()
		require.NoError(t, in.Set("kafka.version", version))
		require.NoError(t, in.Set("produce", "0/s"))
		_ = in.Set("log.segment.bytes", size.Text()) // what is wrong is kept, and told below
		_, err := NewScenario(in)
		return err == nil
	}
	least, most := r.bytes("4.0_min_segment_bytes"), r.bytes("max_segment_bytes")
	assert.True(t, takes("3.9", least-1))
	assert.False(t, takes("4.0", least-1))
	assert.True(t, takes("4.0", least))
	assert.True(t, takes("4.0", most))
	assert.False(t, takes("4.0", most+1))
}

// 10 TB, which come in 20,000 s, in the largest segments there are.
func largestSegments(t *testing.T, r *report) {
	segments := r.play(20_000*units.Second, "segment.bytes=2147483647", at(0, steady(500_000_000, 100_000))).Counts().Segments
	assert.EqualValues(t, r.number("segments"), segments)
	assert.InDelta(t, r.number("roll_s"), 20_000/float64(segments), 0.001)
}

// Three days of 75 MB/s, and at most a segment and what comes between two checks on top.
func threeDays(t *testing.T, r *report) {
	line, kept := r.play(4*units.Day, "retention.ms=3d", at(0, steady(75_000_000, 250_000))), r.bytes("three_days_bytes")
	within(t, kept, line.Peak().Log.Bytes, kept+units.GiB+300*75_000_000, "peak")
}

// What the settings that a container ignored would have kept.
func intendedSettings(t *testing.T, r *report) {
	line := r.play(2*units.Day, "log.retention.hours=24 log.retention.bytes=536870912 log.segment.bytes=107374182", at(0, steady(23_100, 23_100)))
	within(t, r.bytes("intended_max"), line.Peak().Log.Bytes, r.bytes("intended_max")+300*23_100, "peak")
}
