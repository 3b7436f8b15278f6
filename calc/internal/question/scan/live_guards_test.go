package scan_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/units"
)

// during adds a rate for a period that began at an age.
func (w writes) during(start, lasts units.Millis, rate float64) writes {
	return w.since(start, rate).since(start-lasts, -rate)
}

// every adds a batch in each period. The latest began at an age.
func (w writes) every(period, latest, lasts units.Millis, rate float64) writes {
	return func(age units.Millis) float64 {
		if age >= latest-lasts && (age-latest+lasts)%period < lasts {
			return w(age) + rate
		}
		return w(age)
	}
}

// scannedTopic is a topic of some age, with the look-ups of a live scan.
type scannedTopic struct {
	age, retention units.Millis
	writes
}

// on returns a broker whose disk has some free space. Each further partition is on a further broker.
func (s scannedTopic) on(free float64, others ...writes) *cluster {
	const step = 5 * units.Second
	c := newCluster(1+len(others), 1, 0)
	t := snapshot.Topic{Name: "orders", PartitionCount: int32(len(c.Brokers)), Config: map[string]string{
		"retention.ms": fmt.Sprint(int64(s.retention)), "segment.bytes": fmt.Sprint(64 << 20),
	}}
	span, interval := min(s.age, s.retention), 3*hour
	for span/interval < 24 {
		interval /= 2
	}
	ages := []units.Millis{span}
	for age := interval; age < span; age += interval {
		ages = append(ages, age)
	}
	for age := hour; age < span; age += day {
		ages = append(ages, age)
	}
	slices.Sort(ages)
	for id, rate := range append([]writes{s.writes}, others...) {
		newer := make([]float64, span/step+1) // the records since each age
		for i := range len(newer) - 1 {
			newer[i+1] = newer[i] + rate(units.Millis(i)*step)*float64(step/units.Second)/recordBytes
		}
		var start units.Offset
		if s.age > span {
			start = 1e9
		}
		offsetAt := func(age units.Millis) units.Offset { return start + units.Offset(newer[span/step]-newer[age/step]) }
		broker := c.Brokers[id].ID
		p := snapshot.Partition{ID: int32(id), Leader: &broker, Replicas: []int32{broker}, ISR: []int32{broker}}
		for _, age := range []units.Millis{2 * step, step, 0} {
			end := offsetAt(age)
			p.Readings = append(p.Readings, snapshot.Reading{At: now - age, Start: start, End: end, Stable: end, Bytes: units.Bytes(end-start) * recordBytes})
		}
		for _, age := range slices.Backward(slices.Compact(ages)) {
			found := age / step
			for found > 0 && newer[found-1] == newer[found] { // the next record follows a pause
				found--
			}
			p.Lookups = append(p.Lookups, snapshot.Lookup{Time: now - age, Offset: offsetAt(age), Timestamp: max(now-age, now-found*step)})
		}
		p.Lookups[0].Time = 0
		p.Newest = &snapshot.Record{Offset: offsetAt(0) - 1, Timestamp: now}
		p.Logs = []snapshot.Log{{Broker: broker, Bytes: p.Readings[2].Bytes}}
		t.Partitions, c.capacity = append(t.Partitions, p), max(c.capacity, p.Logs[0].Bytes+units.Bytes(free))
	}
	c.Topics = append(c.Topics, t)
	return c
}

// kept returns the most bytes that the topic keeps, if its past repeats.
func (s scannedTopic) kept() (size float64) {
	span := min(s.age, s.retention)
	for age := units.Millis(0); age < span; age += 5 * units.Second {
		size += 5 * s.writes(age)
	}
	return size * float64(s.retention) / float64(span)
}

func minutes(random *rand.Rand, least, most int) units.Millis {
	return units.Millis(least+random.IntN(most-least+1)) * units.Minute
}

// histories draws the past of a topic that is not in a batch now. Its usual throughput is 10 kB/s.
var histories = map[string]func(*rand.Rand) scannedTopic{
	"steady":   func(*rand.Rand) scannedTopic { return scannedTopic{30 * day, 7 * day, evenly(1e4)} },
	"restless": func(r *rand.Rand) scannedTopic { return scannedTopic{30 * day, 7 * day, restless(r, 1e4)} },
	"a batch yesterday": func(r *rand.Rand) scannedTopic {
		start := minutes(r, 28*60, 40*60)
		return scannedTopic{start + minutes(r, 0, 600), 7 * day, evenly(1e4).during(start, minutes(r, 2, 30), 5e6)}
	},
	"a batch today": func(r *rand.Rand) scannedTopic {
		return scannedTopic{30 * day, 3 * day, evenly(1e4).during(minutes(r, 60, 20*60), minutes(r, 2, 30), 5e6)}
	},
	"a nightly batch": func(r *rand.Rand) scannedTopic {
		return scannedTopic{30 * day, 7 * day, evenly(1e4).every(day, minutes(r, 6*60, 20*60), minutes(r, 10, 120), 1e6)}
	},
	"nothing but a nightly batch": func(r *rand.Rand) scannedTopic {
		return scannedTopic{30 * day, 7 * day, evenly(0).every(day, minutes(r, 6*60, 20*60), minutes(r, 10, 120), 1e6)}
	},
	"a young topic": func(r *rand.Rand) scannedTopic { return scannedTopic{minutes(r, 70, 600), 7 * day, evenly(1e4)} },
	"a young topic with a batch": func(r *rand.Rand) scannedTopic {
		age := minutes(r, 5*60, 20*60)
		return scannedTopic{age, 2 * day, evenly(1e4).during(age/2, minutes(r, 1, 10), 5e6)}
	},
}

func TestGuardsALiveScanSeesAFloodWhateverTheHistory(t *testing.T) {
	t.Parallel()
	for name, draw := range histories {
		for seed := range uint64(testsize.Pick(3, 40)) {
			random := rand.New(rand.NewPCG(seed, 5))
			topic := draw(random)
			var others []writes
			if seed%3 == 2 { // the flood reaches only one partition
				others = []writes{topic.writes, topic.writes}
			}
			free := topic.kept() * (0.75 + random.Float64()/2)
			if topic.age < topic.retention {
				free *= 8 // under a day of history, the forecast repeats the busiest quarter
			}
			if topic.writes(0) > 0 { // a silent log has other look-ups
				_, screen, r := topic.on(free, others...).lead(t)
				assert.False(t, r.AtRisk, "%s, seed %d, without a flood: %s", name, seed, screen)
			}

			left := minutes(random, 5, 50)
			flood := free / float64(left/units.Second)
			topic.writes = topic.since(minutes(random, 1, 4)+left/3, flood)
			_, screen, r := topic.on(free, others...).lead(t)
			what := fmt.Sprintf("%s, seed %d, %d min left: %s", name, seed, left/units.Minute, screen)
			if d := r.LogDirs[0]; assert.True(t, r.AtRisk, what) {
				assert.EqualValues(t, 1, *d.Broker, what)
				assert.InDelta(t, 0.8, float64(*d.FullIn.Earliest)/float64(left), 0.4, what)
				assert.Contains(t, screen, "orders", what)
				if *d.VolumePeakHigh < units.Bytes(flood*float64(topic.retention/units.Second)/2) {
					assert.NotContains(t, oneLine(screen), "traffic stays", "that disk is too small for it: %s", what)
				}
			}
		}
	}
}

// In its first minute, a flood may still be smaller than a batch that recurs.
func TestGuardsAFloodThatHasJustBegunGetsNoAllClear(t *testing.T) {
	t.Parallel()
	for name, draw := range histories {
		for seed := range uint64(testsize.Pick(2, 20)) {
			random := rand.New(rand.NewPCG(seed, 6))
			topic := draw(random)
			free := 2 * topic.kept()
			topic.writes = topic.since(15*units.Second, free/float64(minutes(random, 5, 50)/units.Second))
			_, screen, r := topic.on(free).lead(t)
			assert.NotEqual(t, scan.Fits, r.LogDirs[0].Verdict, "%s, seed %d: %s", name, seed, screen)
		}
	}
}

func TestGuardsASlowerFloodAfterABatchAlarmsOrIsNoticed(t *testing.T) {
	t.Parallel()
	past := evenly(1e4).during(30*hour, 5*units.Minute, 5e6)
	for flood, alarms := range map[float64]bool{5e6: true, 5e5: false} {
		const left = 10 * hour
		_, screen, r := scannedTopic{31 * hour, 7 * day, past.since(30*units.Minute, flood)}.on(flood * float64(left/units.Second)).lead(t)
		d := r.LogDirs[0]
		if alarms && assert.True(t, r.AtRisk, screen) {
			assert.InEpsilon(t, int64(left), int64(*d.FullIn.Earliest), 0.2, screen)
		} else if !alarms && !r.AtRisk && assert.NotNil(t, d.EarlyNotice, screen) {
			assert.InEpsilon(t, int64(left), int64(d.EarlyNotice.FullIn), 0.2, screen)
		}
	}
}

func TestGuardsABatchThatRecursIsNoFloodUntilItOverruns(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(12, 200)) {
		random := rand.New(rand.NewPCG(seed, 7))
		period := []units.Millis{day, day, day, 8 * hour, hour}[random.IntN(5)]
		lasts := max(period/units.Millis(12*math.Pow(20, random.Float64()))/units.Minute, 1) * units.Minute
		elapsed := max(units.Millis(random.Float64()*float64(lasts))/(5*units.Second)*5*units.Second, 15*units.Second)
		late := minutes(random, -30, 30) * (period / day)
		base, rate := evenly(float64(random.IntN(2))*1e4), 5e6
		earlier := base.every(period, period+elapsed+late, lasts, rate)
		topic := scannedTopic{30 * day, []units.Millis{day, 3 * day, 7 * day}[random.IntN(3)], earlier.since(elapsed, rate)}
		if topic.retention == day && elapsed+late > lasts-units.Minute {
			topic.retention = 2 * day // otherwise the log has nothing left of the previous batch
		}
		batch := rate * float64(lasts/units.Second)
		free := 0.6*topic.kept() + 2*batch
		_, screen, r := topic.on(free).lead(t)
		what := fmt.Sprintf("seed %d, %d s of %d s, every %d h, kept for %d d", seed, elapsed/units.Second, lasts/units.Second, period/hour, topic.retention/day)
		assert.False(t, r.AtRisk, "%s: %s", what, screen)
		if fillsSoon := 0.8*rate*3600 > free; fillsSoon {
			assert.Equal(t, scan.Unknown, r.LogDirs[0].Verdict, "%s: %s", what, screen)
			assert.Regexp(t, `usual batches.*scan again`, oneLine(screen), what)
		} else if rate*3600 < free && topic.retention > day {
			assert.Equal(t, scan.Fits, r.LogDirs[0].Verdict, "%s: %s", what, screen)
		}

		if period == day && topic.retention > day && lasts < hour {
			topic.writes = earlier.since(2*lasts, rate)
			_, screen, r = topic.on(rate * 1800).lead(t)
			assert.True(t, r.AtRisk, "%s, if it goes on: %s", what, screen)
		}
	}
}
