package scan_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/units"
)

// floodAges returns the minutes since the start of a flood at which it is scanned.
func floodAges() []units.Millis {
	var all []units.Millis
	for age := units.Millis(5); age <= 180; age += 5 {
		all = append(all, age)
	}
	return testsize.Pick([]units.Millis{5, 15, 30, 45, 60, 90, 180}, all)
}

// later returns the writes as a scan sees them after some time.
func (w writes) later(elapsed units.Millis) writes {
	return func(age units.Millis) float64 { return w(max(age-elapsed, 0)) }
}

// alarmTest judges the result at an age of a flood, whose first alarm was at an earlier age.
type alarmTest func(r *scan.Result, first, age units.Millis) bool

func isAtRisk(r *scan.Result, _, _ units.Millis) bool { return r.AtRisk }

// pages reports whether the alert of a scheduled scan fires.
func pages(r *scan.Result, _, _ units.Millis) bool {
	return r.AtRisk || r.LogDirs[0].Verdict == scan.Unknown
}

// keepsAlarm scans a disk at each age of a flood. From the first alarm on, each result must pass a test. It reports whether there was an alarm.
func keepsAlarm(t *testing.T, what string, holds alarmTest, scanAt func(age units.Millis) *cluster) bool {
	var first units.Millis
	for _, age := range floodAges() {
		_, screen, r := scanAt(age * units.Minute).lead(t)
		if r.AtRisk && first == 0 {
			first = age
		}
		if first > 0 && !assert.True(t, holds(r, first*units.Minute, age*units.Minute),
			"%s: an alarm after %d min, and none after %d min: %s", what, first, age, screen) {
			break
		}
	}
	return first > 0
}

// drawFlood returns a flood's rate, and the free space at each of its ages. It fills the disk within most of a period.
func drawFlood(random *rand.Rand, rate float64, period units.Millis) (flood float64, free func(age units.Millis) float64) {
	flood = rate * logUniform(random, 0.8, 1.25)
	left := units.Millis(logUniform(random, float64(4*hour), float64(period*9/10)))
	return flood, func(age units.Millis) float64 { return flood * float64((left-age)/units.Second) }
}

// On a disk that holds over half of what the retention keeps of a flood, an average that is half its rate gives an all-clear.
func TestGuardsAnAlarmStaysWhileItsFloodLasts(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(3, 9)) {
		random := rand.New(rand.NewPCG(seed, 8))
		retention, flood := []units.Millis{3 * day, 2 * day, 7 * day}[seed%3], 1e4*logUniform(random, 4, 300)
		left := units.Millis((0.7 + random.Float64()/5) * float64(retention))
		what := fmt.Sprintf("seed %d, %.0f B/s, kept for %d d", seed, flood, retention/day)
		fullAfter := func(left units.Millis) func(units.Millis) *cluster {
			return func(age units.Millis) *cluster {
				return scannedTopic{30 * day, retention, evenly(1e4).since(age, flood)}.on(flood * float64((left-age)/units.Second))
			}
		}
		assert.True(t, keepsAlarm(t, what, isAtRisk, fullAfter(left)), what)
		assert.False(t, keepsAlarm(t, what, isAtRisk, fullAfter(3*retention/2)), "%s, on a disk that holds it", what)
	}
}

// batchBytes returns the bytes that a topic has received in the last day at over ten times its usual throughput.
func (s scannedTopic) batchBytes() (bytes float64) {
	for age := units.Millis(0); age < min(s.age, day); age += units.Minute {
		if rate := s.writes(age); rate > 1e5 {
			bytes += 60 * rate
		}
	}
	return bytes
}

// A batch just before a flood looks like its beginning, until the two fall into different cells. A scan has no memory, so an alarm may
// then become an early notice, but only while the flood has added less than twice that batch, and if a younger one has no alarm either.
// Package traffic has the exception for small floods in noisy traffic, which needs many more draws.
func TestGuardsAnAlarmStaysWhateverCameBeforeItsFlood(t *testing.T) {
	t.Parallel()
	pasts := maps.Clone(histories)
	pasts["a short restless log"] = func(r *rand.Rand) scannedTopic {
		return scannedTopic{30 * day, units.Millis(3+r.IntN(2)) * day, restless(r, 1e4)}
	}
	for name, draw := range pasts {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var alarms []bool
			for seed := range uint64(testsize.Pick(1, 2)) {
				for _, factor := range []float64{4, 20, 300, 3000} {
					random := rand.New(rand.NewPCG(seed, uint64(factor)))
					past := draw(random)
					period := past.retention
					if factor == 3000 { // so that each history has an alarm
						period = day
					}
					flood, free := drawFlood(random, 1e4*factor, period)
					if _, _, quiet := past.on(free(3 * hour)).lead(t); quiet.AtRisk {
						continue // that alarm has another cause
					}
					after := func(elapsed, age units.Millis) *cluster {
						return scannedTopic{past.age + elapsed, past.retention, past.later(elapsed).since(age, flood)}.on(free(age))
					}
					staysOrIsNoticed := func(r *scan.Result, first, age units.Millis) bool {
						if r.AtRisk {
							return true
						}
						_, _, younger := after(age, first).lead(t)
						isSmall := flood*float64(age/units.Second) < 2*past.batchBytes()
						return isSmall && r.LogDirs[0].EarlyNotice != nil && !younger.AtRisk
					}
					what := fmt.Sprintf("%s, seed %d, %.0f B/s", name, seed, flood)
					alarms = append(alarms,
						keepsAlarm(t, what+", the same past", isAtRisk, func(age units.Millis) *cluster { return after(3*hour, age) }),
						keepsAlarm(t, what+", as time passes", staysOrIsNoticed, func(age units.Millis) *cluster { return after(age, age) }))
				}
			}
			assert.Contains(t, alarms, true)
		})
	}
}

func TestGuardsAnAlarmStaysWhileAListedFloodLasts(t *testing.T) {
	t.Parallel()
	const usual = 1e5
	var alarms []bool
	for seed := range uint64(testsize.Pick(2, 4)) {
		for _, factor := range []float64{4, 20, 300} {
			random := rand.New(rand.NewPCG(seed, uint64(factor)))
			past := []writes{evenly(usual), restless(random, usual)}[seed%2]
			flood, free := drawFlood(random, usual*factor, 7*day)
			alarms = append(alarms, keepsAlarm(t, fmt.Sprintf("seed %d, %.0f B/s", seed, flood), pages, func(age units.Millis) *cluster {
				c := listedCluster(1).addListed("orders", 10*units.Second, past.later(age).since(age, flood))
				c.capacity = c.Topics[0].Partitions[0].Logs[0].Bytes + units.Bytes(free(age))
				return c
			}))
		}
	}
	assert.Contains(t, alarms, true)
}
