package scan_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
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

func isAtRisk(r *scan.Result) bool { return r.AtRisk }

// pages reports whether the alert of a scheduled scan fires.
func pages(r *scan.Result) bool { return r.AtRisk || r.LogDirs[0].Verdict == scan.Unknown }

func isAtRiskOrNoticed(r *scan.Result) bool { return r.AtRisk || r.LogDirs[0].EarlyNotice != nil }

// keepsAlarm scans a disk at each age of a flood. From the first alarm on, each result must pass a test. It reports whether there was an alarm.
func keepsAlarm(t *testing.T, what string, holds func(*scan.Result) bool, scanAt func(age units.Millis) *cluster) bool {
	var first units.Millis
	for _, age := range floodAges() {
		_, screen, r := scanAt(age * units.Minute).lead(t)
		if r.AtRisk && first == 0 {
			first = age
		}
		if first > 0 && !assert.True(t, holds(r), "%s: an alarm after %d min, and none after %d min: %s", what, first, age, screen) {
			break
		}
	}
	return first > 0
}

// drawFlood returns a flood's rate, and the free space at each of its ages. It fills the disk within some share of the retention.
func drawFlood(random *rand.Rand, rate float64, retention units.Millis) (flood float64, free func(age units.Millis) float64) {
	flood = rate * logUniform(random, 0.8, 1.25)
	left := units.Millis(logUniform(random, float64(4*hour), float64(retention*9/10)))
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
		assert.True(t, keepsAlarm(t, what, isAtRisk, func(age units.Millis) *cluster {
			return scannedTopic{30 * day, retention, evenly(1e4).since(age, flood)}.on(flood * float64((left-age)/units.Second))
		}), what)
	}
}

// A scan has no memory. As time passes, the usual traffic can begin to look restless, or an old batch can enter the hours that are
// compared. The alarm may then become an early notice, but never because the flood itself has lasted longer.
func TestGuardsAnAlarmStaysWhateverCameBeforeItsFlood(t *testing.T) {
	t.Parallel()
	for name, draw := range histories {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for seed := range uint64(testsize.Pick(1, 2)) {
				for _, factor := range []float64{4, 20, 300, 3000} {
					random := rand.New(rand.NewPCG(seed, uint64(factor)))
					past := draw(random)
					flood, free := drawFlood(random, 1e4*factor, past.retention)
					if _, _, quiet := past.on(free(3 * hour)).lead(t); quiet.AtRisk {
						continue // that alarm has another cause
					}
					what := fmt.Sprintf("%s, seed %d, %.0f B/s", name, seed, flood)
					keepsAlarm(t, what+", the same past", isAtRisk, func(age units.Millis) *cluster {
						return scannedTopic{past.age + 3*hour, past.retention, past.later(3*hour).since(age, flood)}.on(free(age))
					})
					keepsAlarm(t, what+", as time passes", isAtRiskOrNoticed, func(age units.Millis) *cluster {
						return scannedTopic{past.age + age, past.retention, past.later(age).since(age, flood)}.on(free(age))
					})
				}
			}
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
	assert.True(t, slices.Contains(alarms, true))
}
