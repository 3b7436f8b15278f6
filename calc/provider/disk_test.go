package provider

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

const gb = units.Bytes(1_000_000_000)

// even is a topic with even traffic, in bytes a second for each partition.
func even(name string, partitions int64, rate units.ByteRate, settings ...string) Topic {
	t := Topic{Name: name, Partitions: partitions, Traffic: &Traffic{Mean: rate, Busiest: rate}}
	for i := 0; i < len(settings); i += 2 {
		if err := t.Set(settings[i], settings[i+1]); err != nil {
			panic(err)
		}
	}
	return t
}

// apsara returns an instance on which each record counts once, unless the options set copies.
func apsara(t *testing.T, options string, topics ...Topic) Request {
	t.Helper()
	r, err := Parse(&apsaraMQ, "copies=1 "+options)
	require.NoError(t, err)
	r.Topics = topics
	return r
}

func days(m units.Millis) float64 { return float64(m) / float64(units.Day) }

// From 83 % on one purge takes up to 10 % of each partition, in whole segments: 756 GB become 680.4 to 684 GB.
func TestLocalStoragePurges(t *testing.T) {
	t.Parallel()
	r := apsara(t, "plan=local-storage disk=900GB stored=31500MB", even("t", 24, 0, "segment.bytes", "1GB", "retention.ms", "168h"))
	d, err := PlayDisk(r, units.Hour)
	require.NoError(t, err)
	require.Len(t, d.Marks, 1)
	m := d.Marks[0]
	assert.Equal(t, Purge, m.Kind)
	assert.Equal(t, units.Millis(0), m.At)
	assert.Equal(t, int64(72), m.Segments, "three of each of 24 partitions")
	assert.GreaterOrEqual(t, m.Used, units.Bytes(680_400_000_000))
	assert.LessOrEqual(t, m.Used, 684*gb)
	assert.Equal(t, "76.0", percent(int64(m.Used), int64(d.Size)))
	// The source does not say how a tenth is rounded: both ends are told.
	assert.Equal(t, 72*gb, m.Freed)
	assert.Equal(t, units.Bytes(75_600_000_000), m.FreedMost, "a tenth of 756 GB")
	assert.Equal(t, units.Bytes(680_400_000_000), m.Used-(m.FreedMost-m.Freed))
	assert.Contains(t, strings.Join(d.Assumed, "\n"), "so 680 GB to 684 GB stay in use")
	// The cloud's thresholds are others, and are not mixed in.
	r = apsara(t, "plan=cloud-storage disk=900GB stored=31500MB", even("t", 24, 0, "segment.bytes", "1GB", "retention.ms", "168h"))
	d, err = PlayDisk(r, units.Hour)
	require.NoError(t, err)
	assert.Empty(t, d.Marks, "84 % is below 85, and nothing has expired")
}

// With 1 kB/s a segment of 1 GB takes 11.6 days to fill, so the oldest record gets fill + 72 h + the wait for
// 04:00. Kafka itself would expire the idle segment by time.
func TestLowRateKeepsExpired(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		segment     string
		least, most float64
	}{{"1GB", 14.57, 15.58}, {"1GiB", 15.4, 16.44}} {
		r := apsara(t, "disk=900GB", even("t", 1, 1000, "segment.bytes", c.segment))
		d, err := PlayDisk(r, 17*units.Day)
		require.NoError(t, err)
		require.NotEmpty(t, d.Marks)
		assert.Equal(t, Daily, d.Marks[0].Kind)
		age := d.Marks[0].At // of the record that came first
		assert.GreaterOrEqual(t, days(age), c.least)
		assert.LessOrEqual(t, days(age), c.most)
		assert.Equal(t, age-1, d.Kept[0].Most, "the first byte came within the first millisecond")

		// Why is it still there?
		why, err := d.Why("t", 1, 5*units.Day)
		require.NoError(t, err)
		assert.True(t, why.Still)
		assert.Contains(t, why.Because, "in the active segment")
		why, err = d.Why("t", 1, why.Closes+units.Hour)
		require.NoError(t, err)
		assert.Contains(t, why.Because, "With retention.ms=3d, the segment expires at")
		why, err = d.Why("t", 1, why.Expires+units.Minute)
		require.NoError(t, err)
		assert.Contains(t, why.Because, "It will be deleted at")
		assert.Equal(t, age, why.Gone)
		// The source does not say in which time zone 04:00 is: whichever it is, the record goes in this range, which is the case's.
		assert.InDelta(t, c.least, days(why.Between.Low), 0.03)
		assert.InDelta(t, c.most, days(why.Between.High), 0.03)
		assert.Contains(t, why.Because, "In any time zone, it is deleted between")
		assert.Equal(t, [3]int64{1, 0, 1}, [3]int64{why.Open, why.Closed, why.Eligible})
		assert.Equal(t, "At that time the topic has 1 active segment, 0 rolled segments within retention, and 1 expired segment awaiting cleanup.", why.Segments())
		utc := apsara(t, "disk=900GB time.zone=0", even("t", 1, 1000, "segment.bytes", c.segment))
		known, err := PlayDisk(utc, 17*units.Day)
		require.NoError(t, err)
		sure, err := known.Why("t", 1, why.Expires+units.Minute)
		require.NoError(t, err)
		assert.True(t, sure.Between.Empty(), "the zone is given")
		assert.NotContains(t, sure.Because, "In any time zone")
		why, err = d.Why("t", 1, age)
		require.NoError(t, err)
		assert.False(t, why.Still)
		assert.Contains(t, why.Because, "(daily cleanup)")
	}
}

// Below 75 % expired messages go once a day, at 04:00 in the zone.
func TestDailyAtFour(t *testing.T) {
	t.Parallel()
	for _, zone := range []string{"0", "8h", "-3h30min"} {
		r := apsara(t, "disk=10TB time.zone="+zone, even("t", 2, 5_000_000))
		d, err := PlayDisk(r, 10*units.Day)
		require.NoError(t, err)
		require.NotEmpty(t, d.Marks)
		shift, _ := r.option("time.zone")
		for _, m := range d.Marks {
			assert.Equal(t, Daily, m.Kind)
			assert.Equal(t, 4*units.Hour, (core.Epoch+units.Millis(shift)+m.At)%units.Day)
		}
		assert.Len(t, d.Marks, 7, "from the fourth day on")
		assert.GreaterOrEqual(t, d.Kept[0].Least, 72*units.Hour)
		assert.LessOrEqual(t, d.Kept[0].Most, 97*units.Hour)
		assert.Zero(t, d.Kept[0].Forced)
		assert.Zero(t, Decide(Check(r)).Error)
	}
}

// From 85 % on the oldest go, so readers get less than is configured: about what fits.
func TestForcedDeletes(t *testing.T) {
	t.Parallel()
	r := apsara(t, "disk=1000GB", even("a", 4, 1_000_000, "segment.bytes", "1GB"), even("b", 2, 2_000_000, "segment.bytes", "1GB"))
	d, err := PlayDisk(r, 6*units.Day)
	require.NoError(t, err)
	assert.Positive(t, d.Counts[Forced])
	assert.Zero(t, d.Counts[Protected])
	assert.LessOrEqual(t, d.Peak.Bytes, 851*gb)
	// 8 MB/s fill 850 GB in 29.5 h, and a segment of each partition is always open.
	for _, k := range d.Kept {
		assert.Positive(t, k.Forced)
		assert.Greater(t, k.Least, 27*units.Hour)
		assert.Less(t, k.Least, 30*units.Hour, k.Topic)
	}
	v := Decide(Check(r))
	assert.Equal(t, Lost, v.Effect)
	assert.Equal(t, "cloud", v.Rule)
	assert.Contains(t, v.Sentence, "are deleted early")
	require.NotEmpty(t, v.Fixes)
	assert.Equal(t, "disk", v.Fixes[0].Main.Target())
	require.NoError(t, r.Set(v.Fixes[0].Main.Target(), v.Fixes[0].Main.Value))
	assert.Equal(t, Accepted, Decide(Check(r)).Effect, "the disk that is offered is enough")
}

// Many open segments cannot be deleted: at 90 % writes are refused, for good.
func TestOpenSegmentsFillTheDisk(t *testing.T) {
	t.Parallel()
	r := apsara(t, "disk=100GB", even("t", 200, 100_000, "segment.bytes", "1GB"))
	d, err := PlayDisk(r, 5*units.Day)
	require.NoError(t, err)
	assert.Equal(t, int64(1), d.Counts[Protected])
	assert.Zero(t, d.Counts[Released])
	assert.Equal(t, 90*gb, d.Peak.Bytes)
	assert.Equal(t, Blocked, Decide(Check(r)).Effect)
	why, err := d.Why("t", units.Hour, 4*units.Day)
	require.NoError(t, err)
	assert.Contains(t, why.Because, "never fills up")
}

// Serverless deletes by time only, and needs no disk.
func TestServerless(t *testing.T) {
	t.Parallel()
	r := apsara(t, "plan=serverless", even("t", 10, 10_000_000))
	d, err := PlayDisk(r, 5*units.Day)
	require.NoError(t, err)
	assert.Zero(t, d.Counts[Forced]+d.Counts[Daily]+d.Counts[Purge]+d.Counts[Protected])
	assert.Positive(t, d.Counts[Expired])
	assert.Empty(t, d.Lines)
	assert.GreaterOrEqual(t, d.Kept[0].Least, 72*units.Hour)
	assert.Less(t, d.Kept[0].Least, 72*units.Hour+11*units.Minute)
}

func TestDiskErrors(t *testing.T) {
	t.Parallel()
	_, err := PlayDisk(apsara(t, "", even("t", 1, 1)), units.Day)
	assert.ErrorContains(t, err, "disk=")
	_, err = PlayDisk(apsara(t, "disk=1TB", Topic{Name: "t"}), units.Day)
	assert.ErrorContains(t, err, "write throughput of topic t is required")
	_, err = PlayDisk(Request{}, units.Day)
	assert.ErrorContains(t, err, "no known cleanup by disk usage")
	d, err := PlayDisk(apsara(t, "disk=1TB", even("t", 1, 1)), units.Day)
	require.NoError(t, err)
	assert.Len(t, d.Assumed, 4)
	_, err = d.Why("x", 0, 1)
	assert.ErrorContains(t, err, "unknown topic")
	_, err = d.Why("t", 2, 1)
	assert.ErrorContains(t, err, "must be between")
}

// slowDisk plays the cloud's rules second by second, each partition for itself: an obvious model that shares nothing with
// the fast one but the rules.
func slowDisk(disk int64, topics []Topic, segment, retention int64, until units.Millis) (peak int64, freed int64) {
	type part struct {
		rate, written, gone int64
		closed              []units.Millis
	}
	var parts []*part
	for _, t := range topics {
		for range t.Partitions {
			parts = append(parts, &part{rate: int64(t.Traffic.Mean)})
		}
	}
	used := func() (sum int64) {
		for _, p := range parts {
			sum += p.written - p.gone*segment
		}
		return sum
	}
	for at := units.Second; at < until; at += units.Second {
		for _, p := range parts {
			for p.written += p.rate; p.written/segment > int64(len(p.closed)); {
				p.closed = append(p.closed, at)
			}
		}
		peak = max(peak, used())
		if (core.Epoch+at)%units.Day == 4*units.Hour && used()*100 < disk*75 {
			for _, p := range parts {
				for p.gone < int64(len(p.closed)) && p.closed[p.gone]+units.Millis(retention) <= at {
					p.gone++
					freed += segment
				}
			}
		}
		for used()*100 >= disk*85 {
			var oldest *part
			for _, p := range parts {
				if p.gone < int64(len(p.closed)) && (oldest == nil || p.closed[p.gone] < oldest.closed[oldest.gone]) {
					oldest = p
				}
			}
			if oldest == nil {
				break
			}
			oldest.gone++
			freed += segment
		}
	}
	return peak, freed
}

func TestDiskAgreesWithASlowModel(t *testing.T) {
	t.Parallel()
	testsize.Slow(t)
	rapid.Check(t, func(t *rapid.T) {
		segment := rapid.Int64Range(20, 400).Draw(t, "segment, MB") * 1_000_000
		disk := rapid.Int64Range(20, 200).Draw(t, "disk, GB") * 1_000_000_000
		var topics []Topic
		for i := range rapid.IntRange(1, 3).Draw(t, "topics") {
			topics = append(topics, even(fmt.Sprint("t", i), rapid.Int64Range(1, 4).Draw(t, "partitions"),
				units.ByteRate(rapid.Int64Range(10, 400).Draw(t, "kB/s")*1000), "segment.bytes", fmt.Sprint(segment), "retention.ms", "24h"))
		}
		copies := rapid.Int64Range(1, 3).Draw(t, "copies") // the slow model has one, on its share of the disk
		r, err := Parse(&apsaraMQ, fmt.Sprintf("disk=%d copies=%d cleanup.period=1d", disk*copies, copies))
		if err != nil {
			t.Fatal(err)
		}
		r.Topics = topics
		until := units.Millis(rapid.Int64Range(30, 70).Draw(t, "hours")) * units.Hour
		d, err := PlayDisk(r, until)
		if err != nil {
			t.Fatal(err)
		}
		if d.Counts[Periodic] > 0 || d.Counts[Protected] > 0 {
			t.Skip("the slow model does not play these")
		}
		peak, freed := slowDisk(disk, topics, segment, int64(24*units.Hour), until)
		var fast int64
		for i := range d.topics {
			fast += d.topics[i].deleted * segment
		}
		assert.InDelta(t, peak, int64(d.Peak.Bytes)/copies, 10e6, "a second's worth")
		assert.InDelta(t, freed, fast, float64(2*segment))
	})
}

// The envelope holds every mark, and time goes on without a gap.
func TestEnvelope(t *testing.T) {
	t.Parallel()
	r := apsara(t, "disk=1000GB", even("a", 4, 1_000_000, "segment.bytes", "1GB"))
	d, err := PlayDisk(r, 9*units.Day)
	require.NoError(t, err)
	at := units.Millis(0)
	var peak units.Bytes
	for _, s := range d.Spans {
		assert.Equal(t, at, s.From)
		assert.LessOrEqual(t, s.Used.Low, s.Used.High)
		peak = max(peak, s.Used.High)
		at = s.To
	}
	assert.Equal(t, d.Until, at)
	assert.Equal(t, d.Peak.Bytes, peak)
	assert.LessOrEqual(t, len(d.Spans), diskBuckets)
	require.Len(t, d.Lines, 4)
	assert.Equal(t, 850*gb, d.Lines[2].Bytes)
}

// A curve of traffic comes through: what a topic was given is what arrived.
func TestCourseFollowsTraffic(t *testing.T) {
	t.Parallel()
	r, err := Parse(&apsaraMQ, "disk=2TB produce=1MB/s produce.daily=50,200,50,100 horizon=8d partitions=3")
	require.NoError(t, err)
	d, err := PlayDisk(r, r.Horizon())
	require.NoError(t, err)
	assert.Equal(t, 8*units.Day, r.Horizon())
	s, err := core.NewScenario(r.Topics[0].Config)
	require.NoError(t, err)
	arrived := s.Arrivals(units.Day)
	for i, b := range arrived {
		assert.InDelta(t, int64(b), d.topics[0].by(units.Millis(i)*units.Day), float64(b)/500+2e6)
	}
}

func BenchmarkThousandTopics(b *testing.B) {
	r := Request{Service: &apsaraMQ}
	_ = r.Set("disk", "50TB")
	for i := range 1000 {
		r.Topics = append(r.Topics, even(fmt.Sprint("t", i), 3, 50_000))
	}
	for b.Loop() {
		if _, err := PlayDisk(r, 30*units.Day); err != nil {
			b.Fatal(err)
		}
	}
}

// A tenth is rounded down to whole segments: of 29 GB two go, of 9 GB none.
func TestPurgeRoundsDown(t *testing.T) {
	t.Parallel()
	for stored, want := range map[string]int64{"29GB": 2, "30GB": 3, "9GB": 0, "10GB": 1} {
		// 84 % of the disk, whatever is stored.
		b, err := units.ParseBytes(stored)
		require.NoError(t, err)
		disk := b * 100 / 84
		r := apsara(t, fmt.Sprintf("plan=local-storage disk=%d stored=%s", disk, stored), even("t", 1, 0, "segment.bytes", "1GB", "retention.ms", "168h"))
		d, err := PlayDisk(r, units.Second)
		require.NoError(t, err)
		assert.Equal(t, want, d.topics[0].deleted, stored)
	}
}

// What is forced takes the oldest segments of all topics, and no more than is needed.
func TestForcedTakesTheOldest(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		var topics []Topic
		sum := int64(0)
		stored := rapid.Int64Range(1, 50).Draw(t, "stored, GB")
		for i := range rapid.IntRange(2, 6).Draw(t, "topics") {
			partitions := rapid.Int64Range(1, 5).Draw(t, "partitions")
			segment := rapid.Int64Range(100, 1500).Draw(t, "segment, MB") * 1_000_000
			sum += partitions * stored * 1e9
			topics = append(topics, even(fmt.Sprint("t", i), partitions, units.ByteRate(rapid.Int64Range(1, 3000).Draw(t, "kB/s")*1000),
				"segment.bytes", fmt.Sprint(segment), "retention.ms", "480h"))
		}
		disk := sum * 100 / rapid.Int64Range(70, 300).Draw(t, "percent")
		r, err := Parse(&apsaraMQ, fmt.Sprintf("disk=%d stored=%dGB", disk, stored))
		if err != nil && len(r.Problems()) == 0 {
			t.Fatal(err)
		}
		r.Topics = topics
		d, err := PlayDisk(r, 1)
		if err != nil {
			t.Fatal(err)
		}
		line := intmath.MulDivUp(disk, 85, 100)
		used, last, closed := int64(0), units.Millis(-1<<62), false
		var smallest int64 = 1 << 62
		for i := range d.topics {
			one := &d.topics[i]
			used += one.parts*one.by(0) - one.deleted*one.segment
			if one.deleted > 0 && d.Counts[Forced] > 0 {
				last = max(last, one.when((one.deleted+one.parts-1)/one.parts*one.segment))
				smallest = min(smallest, one.segment)
			}
		}
		for i := range d.topics {
			one := &d.topics[i]
			if one.deleted < one.closed(0) {
				closed = true
				if d.Counts[Forced] > 0 && one.newest() < last {
					t.Fatalf("%s has a segment of %d, and one of %d was deleted", one.name, one.newest(), last)
				}
			}
		}
		if used >= line && closed {
			t.Fatalf("%d of %d are in use, and there is more to delete", used, disk)
		}
		if d.Counts[Forced] > 0 && used < line && used+3*1_500_000_000 < line {
			t.Fatalf("%d are in use, far below %d", used, line)
		}
	})
}

// A thousand topics on a disk that is far too small: forced deletes all the time.
func BenchmarkThousandForced(b *testing.B) {
	r := Request{Service: &apsaraMQ}
	_ = r.Set("disk", "10TB")
	for i := range 1000 {
		r.Topics = append(r.Topics, even(fmt.Sprint("t", i), 3, units.ByteRate(40_000+20*i)))
	}
	for b.Loop() {
		if _, err := PlayDisk(r, 30*units.Day); err != nil {
			b.Fatal(err)
		}
	}
}

// Writes stop at 88 % of a local disk, and go on when messages expire; what was refused did not come.
func TestProtectedAndReleased(t *testing.T) {
	t.Parallel()
	r := apsara(t, "plan=local-storage disk=12GB", even("t", 2, 60_000, "segment.bytes", "1GB", "retention.ms", "24h"))
	d, err := PlayDisk(r, 10*units.Day)
	require.NoError(t, err)
	assert.Positive(t, d.Counts[Protected])
	assert.Positive(t, d.Counts[Released])
	assert.Zero(t, d.Counts[Purge], "a tenth of 5 GB is no whole segment")
	assert.LessOrEqual(t, d.Peak.Bytes, units.Bytes(10_560_000_000+120), "a millisecond more")
	refused := int64(0)
	for i, m := range d.Marks {
		if m.Kind == Released {
			refused += int64(m.At - d.Marks[i-2].At)
			assert.Equal(t, Protected, d.Marks[i-2].Kind, "protected, expired, released")
		}
	}
	came := d.topics[0].by(d.Until)
	assert.Less(t, came, int64(60_000*864_000))
	if last := d.Marks[len(d.Marks)-1]; last.Kind != Protected {
		assert.InDelta(t, 60*(864_000_000-refused), came, 1000)
	}
}

// A retention without a limit by time is told in words, not as -1 ms.
func TestEndlessRetentionOnADisk(t *testing.T) {
	t.Parallel()
	r := apsara(t, "disk=100GB", even("t", 1, 1_000_000, "segment.bytes", "1GB", "retention.ms", "-1"))
	v := Decide(Check(r))
	for _, v := range Check(r) {
		assert.NotContains(t, v.Sentence, "-1 ms")
	}
	assert.Equal(t, Refused, v.Effect, "480 h are the most")
}

// The disk that a check plays is the one that is drawn, and what ends early gives none.
func TestCheckAndPlay(t *testing.T) {
	t.Parallel()
	r := apsara(t, "disk=300GB", even("t", 2, 1_000_000))
	all, d, err := CheckAndPlay(r)
	require.NoError(t, err)
	assert.Equal(t, Check(r), all)
	alone, err := PlayDisk(r, r.Horizon())
	require.NoError(t, err)
	assert.Equal(t, alone, d)
	calls := 0
	r.Yield = func() bool { calls++; return true }
	_, again, err := CheckAndPlay(r)
	require.NoError(t, err)
	assert.Equal(t, alone, again)
	assert.Greater(t, calls, 5, "others may go first")
	r.Yield = func() bool { return false }
	_, none, err := CheckAndPlay(r)
	assert.Error(t, err)
	assert.Nil(t, none)
}

// A check that is not wanted any more gives something to decide by, wherever it ends.
func TestCheckEnds(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	text := ""
	for i := range 1000 {
		text += fmt.Sprintf("t%d 3 retention.bytes=5GiB\n", i)
	}
	topics, problems := ParseTopics(text)
	require.Empty(t, problems)
	for _, s := range Services() {
		for after := range 4 {
			r := Request{Service: s, Topics: topics}
			calls := 0
			r.Yield = func() bool { calls++; return calls <= after }
			assert.NotPanics(t, func() { Decide(Check(r)); Table(r) }, s.ID)
		}
	}
}
