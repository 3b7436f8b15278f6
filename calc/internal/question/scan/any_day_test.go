package scan_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"sort"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// The times of this file are local, and count from a Monday.
const (
	firstMonday = units.Millis(1_788_134_400_000) // 2026-08-31 00:00
	thirdMonday = 21 * day
	lastDay     = 42 * day
)

// cycle is the relative throughput at a time.
type cycle func(at units.Millis) float64

// cycleOf has a daily cycle with some depth and the hour of its peak, and a share of that traffic on Saturday and Sunday.
func cycleOf(depth, peak, weekend float64) cycle {
	return func(at units.Millis) float64 {
		rate := 1 + depth*math.Cos(2*math.Pi*(float64(at)/float64(hour)-peak)/24)
		if at/day%7 >= 5 {
			return rate * weekend
		}
		return rate
	}
}

// cyclicTopic has equal partitions, whose segments of 1 GiB roll at different times.
type cyclicTopic struct {
	name      string
	retention units.Millis
	totals    []float64 // the segments that a partition has received before each hour
	phases    []float64 // where the first segment of each partition ends
}

// drawCyclic returns a topic whose partitions fill some segments on a working day.
func drawCyclic(random *rand.Rand, name string, retention units.Millis, partitions int, segments float64, c cycle) cyclicTopic {
	t := cyclicTopic{name: name, retention: retention, totals: []float64{0}}
	for at := hour / 2; at < lastDay; at += hour {
		t.totals = append(t.totals, t.totals[len(t.totals)-1]+segments/24*c(at)*math.Exp(0.04*random.NormFloat64()))
	}
	for range partitions {
		t.phases = append(t.phases, random.Float64())
	}
	return t
}

func (t cyclicTopic) written(at units.Millis) float64 {
	i := at / hour
	return t.totals[i] + (t.totals[i+1]-t.totals[i])*float64(at%hour)/float64(hour)
}

func (t cyclicTopic) timeOf(total float64) units.Millis {
	i := sort.SearchFloat64s(t.totals, total) - 1
	return units.Millis(float64(hour) * (float64(i) + (total-t.totals[i])/(t.totals[i+1]-t.totals[i])))
}

// start returns where the log of a partition begins at a time.
func (t cyclicTopic) start(phase float64, at units.Millis) float64 {
	return math.Floor(t.written(at-t.retention)-phase) + phase
}

// sizeAt returns the bytes of some topics at a time.
func sizeAt(topics []cyclicTopic, at units.Millis) (size float64) {
	for _, t := range topics {
		for _, phase := range t.phases {
			size += (t.written(at) - t.start(phase, at)) * float64(GiB)
		}
	}
	return size
}

// peakAfter returns their highest size in the eight days after a time.
func peakAfter(topics []cyclicTopic, from units.Millis) (peak float64) {
	for at := from; at < from+8*day; at += hour / 2 {
		peak = max(peak, sizeAt(topics, at))
	}
	return peak
}

// listedAt returns the listing of one broker at a time, in a zone that is some hours ahead of UTC.
func listedAt(topics []cyclicTopic, at units.Millis, zone int32, capacity float64) *cluster {
	utc := func(local units.Millis) units.Millis { return firstMonday + local - units.Millis(zone)*hour }
	c := listedCluster(1)
	c.capacity, c.TakenAt, c.Brokers[0].UTCOffset = units.Bytes(capacity), utc(at), new(zone*60)
	for _, t := range topics {
		topic := snapshot.Topic{Name: t.name, PartitionCount: int32(len(t.phases)), Config: map[string]string{
			"cleanup.policy": "delete", "retention.ms": fmt.Sprint(int64(t.retention)), "retention.bytes": "-1", "segment.bytes": fmt.Sprint(int64(GiB)),
		}}
		for id, phase := range t.phases {
			log := snapshot.Log{Broker: 1, ListedAt: utc(at), Assigned: utc(0)}
			for base, end := t.start(phase, at), t.written(at); base < end; base++ {
				to := min(base+1, end)
				size := units.Bytes((to - base) * float64(GiB))
				log.Bytes += size
				log.Segments = append(log.Segments, snapshot.Segment{
					Base: units.Offset(base * float64(GiB) / recordBytes), Bytes: size, Modified: utc(min(t.timeOf(to), at)),
				})
			}
			log.LaterBytes = new(log.Bytes + units.Bytes((t.written(at+10*units.Second)-t.written(at))*float64(GiB)))
			topic.Partitions = append(topic.Partitions, snapshot.Partition{ID: int32(id), Replicas: []int32{1}, ISR: []int32{1}, Logs: []snapshot.Log{log}})
		}
		c.Topics = append(c.Topics, topic)
	}
	return c
}

// logUniform draws a number of which each order of magnitude is equally likely.
func logUniform(random *rand.Rand, low, high float64) float64 {
	return low * math.Pow(high/low, random.Float64())
}

// A topic keeps one to five days, and may have one beside it that keeps a week or two. Working days have up to three times the traffic
// of the weekend.
func TestGuardsAListingIsRightOnAnyDay(t *testing.T) {
	t.Parallel()
	var healthy, alarms, onWeekends, unknownOnWeekends, unknown int
	for seed := range uint64(testsize.Pick(70, 700)) {
		random := rand.New(rand.NewPCG(seed, 3))
		ratio := min(max(0.5+3*random.Float64(), 1), 3)
		c := cycleOf(0.6*random.Float64(), 11+6*random.Float64(), 1/ratio)
		days, segments := []units.Millis{1, 1, 1, 2, 2, 3, 5}[random.IntN(7)], logUniform(random, 3, 60)
		topics := []cyclicTopic{drawCyclic(random, "clicks", days*day, 1+random.IntN(4), segments, c)}
		long := 0.0
		if random.IntN(3) > 0 {
			long = logUniform(random, 0.3, 6)
			topics = append(topics, drawCyclic(random, "audit", units.Millis(7+7*random.IntN(2))*day, 1, long, c))
		}
		at, zone := thirdMonday+units.Millis(seed%7)*day+units.Millis(random.Int64N(int64(day))), int32(random.IntN(21)-9)
		peak := peakAfter(topics, at)
		about := fmt.Sprintf("seed %d, %s, %d d of %.1f segments beside %.1f, working days × %.1f",
			seed, time.UnixMilli(int64(firstMonday+at)).UTC().Format("Mon 15:04"), days, segments, long, ratio)

		if capacity := peak / 1.15; sizeAt(topics, at) < capacity {
			b := listedAt(topics, at, zone, capacity).brief(t, answer.Scan{})
			assert.NotEqual(t, "ok", b.Status, "%s: %s", about, b.Headline)
		}

		b := listedAt(topics, at, zone, peak/(0.6+0.15*random.Float64())).brief(t, answer.Scan{})
		healthy++
		if b.Status == "fails" {
			alarms++
			t.Logf("%s: %s. %s", about, b.Headline, b.Cause)
		}
		isWeekend := seed%7 >= 5
		if isWeekend {
			onWeekends++
		}
		if b.Status == "unknown" && isWeekend {
			unknownOnWeekends++
		} else if b.Status == "unknown" {
			unknown++
		}
	}
	t.Logf("of %d healthy disks, %d raise an alarm; unknown are %d of %d on weekends, and %d of the others", healthy, alarms, unknownOnWeekends, onWeekends, unknown)
	assert.LessOrEqual(t, alarms*100, healthy*5)
}

func TestAWeekendThatNoLogExplainsIsUnknownAndNoAlarm(t *testing.T) {
	t.Parallel()
	const sunday, wednesday = thirdMonday + 6*day + 20*hour, thirdMonday + 2*day + 20*hour
	random, level := rand.New(rand.NewPCG(1, 4)), cycleOf(0.2, 14, 1)
	clicks := drawCyclic(random, "clicks", day, 2, 30, level)
	scanned := func(at units.Millis, zone int32, share float64, topics ...cyclicTopic) answer.Brief {
		return listedAt(topics, at, zone, peakAfter(topics, at)/share).brief(t, answer.Scan{})
	}
	for _, zone := range []int32{-11, 0, 13} {
		b := scanned(sunday, zone, 0.4, clicks)
		assert.Equal(t, "unknown", b.Status, zone)
		assert.Contains(t, b.Headline, "may fill up on working days", zone)
		assert.Contains(t, b.Cause, "Scan again on a working day", zone)

		b = scanned(sunday, zone, 0.3, clicks)
		assert.Equal(t, "ok", b.Status, "three times the traffic fits in zone %d", zone)
		assert.Contains(t, b.Headline, "Sunday", zone)
		assert.NotContains(t, b.Headline, "Monday", zone)

		assert.Equal(t, "ok", scanned(wednesday, zone, 0.7, clicks).Status, zone)
		assert.Equal(t, "ok", scanned(sunday, zone, 0.7, drawCyclic(random, "clicks", 3*day, 2, 30, level)).Status, "it shows Friday")
		for _, segments := range []float64{1, 8} {
			audit := drawCyclic(random, "audit", 7*day, 1, segments, level)
			assert.Equal(t, "ok", scanned(sunday, zone, 0.7, clicks, audit).Status, "%v segments a day show a level week", segments)
		}
	}
}

// The log keeps one day, and so spans a little less. The flood began 1 to 12 hours ago, and goes on.
func TestGuardsAFloodIsNoDailyCycle(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(40, 400)) {
		random := rand.New(rand.NewPCG(seed, 5))
		at, age := thirdMonday+2*day+units.Millis(random.IntN(48))*hour, units.Millis(logUniform(random, 1, 13))*hour
		usual, factor := cycleOf(0.6*random.Float64(), 11+6*random.Float64(), 1), logUniform(random, 4, 30)
		flooded := func(t units.Millis) float64 {
			if t > at-age {
				return factor * usual(t)
			}
			return usual(t)
		}
		segments := logUniform(random, 8, 60)
		topics := []cyclicTopic{drawCyclic(random, "clicks", day, 1+random.IntN(4), segments, flooded)}
		capacity := min(sizeAt(topics, at)/(0.5+0.25*random.Float64()), peakAfter(topics, at)/1.15)
		b := listedAt(topics, at, 0, capacity).brief(t, answer.Scan{})
		// As in a longer log, the first hour of a rise may only give the early notice.
		hasNotice := age == hour && strings.Contains(b.Cause, "If the rise of clicks lasts")
		assert.True(t, b.Status != "ok" || hasNotice, "seed %d, %.0f segments, × %.1f for %s: %s. %s", seed, segments, factor, age, b.Headline, b.Cause)
	}
}

// The disk peaks at 60 %. In the afternoon, the last hours are far above the night before them.
func TestADailyCycleIsNoRiseAtAnyHour(t *testing.T) {
	t.Parallel()
	topics := []cyclicTopic{drawCyclic(rand.New(rand.NewPCG(1, 6)), "clicks", day, 2, 50, cycleOf(0.6, 13, 1))}
	for at := thirdMonday + 2*day; at < thirdMonday+3*day; at += hour {
		b := listedAt(topics, at, 0, peakAfter(topics, at)/0.6).brief(t, answer.Scan{})
		assert.Equal(t, "ok", b.Status, "%s: %s. %s", at%day, b.Headline, b.Cause)
	}
}
