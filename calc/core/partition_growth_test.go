package core

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// A peak decides a verdict, and the highest size so far decides a date.
func TestAColderPartitionHasTheSizesOfItsFullSimulation(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(5, 6))
	one := func(values ...string) string { return " " + values[random.IntN(len(values))] }
	var shortened, whole int
	for _, policy := range []string{
		"compact record.keys=10000", "compact record.keys=3000000", "compact record.keys=100000000", "compact,delete retention.ms=6h record.keys=10000",
		"compact,delete retention.ms=30d record.keys=100000", "compact,delete retention.ms=6h record.keys=1000000000",
	} {
		settings := fmt.Sprintf("topic.produce=%dMB/s partitions=%d skew=zipf:0.5 horizon=%dd", 15+random.IntN(10), 60+random.IntN(60), 300+random.IntN(200))
		settings += one("produce.growth=4%", "produce.growth=8%")
		settings += " cleanup.policy=" + policy
		settings += one("", "", "produce.daily=50,100,150,100", "produce.weekly=120,120,120,120,120,50,50")
		settings += one("", "", "segment.ms=1h", "segment.bytes=512MiB", "min.compaction.lag.ms=2h")
		s := scenario(t, strings.FieldsFunc(settings, func(r rune) bool { return r == ' ' || r == '=' })...)
		_, classes := s.classes()
		fast, full := s.colderLogs(classes, sim.Survey(s.Plan(), nil).AtPeak(), nil), colderLogs{scenario: &s}
		for _, c := range []class{classes[1], classes[2+random.IntN(len(classes)-3)], classes[len(classes)-1]} {
			got, want := fast.survey(c.scale, nil, nil), full.survey(c.scale, nil, nil)
			if got.Counts().Rolls < want.Counts().Rolls {
				shortened++
			} else if fast.forerunner != nil {
				whole++
			}
			assert.InEpsilon(t, int64(want.Peak().Allocated.Bytes), int64(got.Peak().Allocated.Bytes), 0.006, settings)
			for day := 30 * units.Day; day < s.horizon; day += 10 * units.Day {
				const shift = 8 * units.Day // a weekly pattern is followed in whole weeks
				assert.GreaterOrEqual(t, highestUntil(got, day), highestUntil(want, day-shift)*99/100, "%s: %s", settings, day)
				assert.LessOrEqual(t, highestUntil(got, day-shift), highestUntil(want, day)*101/100, "%s: %s", settings, day)
			}
		}
	}
	assert.Positive(t, shortened)
	assert.Positive(t, whole)
}

func highestUntil(t *sim.Timeline, until units.Millis) (highest units.Bytes) {
	for _, b := range t.Envelope() {
		if b.From < until {
			highest = max(highest, b.Allocated.High)
		}
	}
	return highest
}

func TestOnlyAnEvenlyGrowingTopicHasAForerunner(t *testing.T) {
	t.Parallel()
	topic := strings.Fields("topic.produce 40MB/s partitions 48 skew zipf:0.5 horizon 365d cleanup.policy compact record.keys 10000 produce.growth 8%")
	for _, other := range [][]string{
		{"produce.growth", "0.1%"}, {"produce.growth", "-8%"}, {"produce.stop", "200d"}, {"steps", "200d segment.ms=1h"}, {"backlog", "10GB"},
		{"cleanup.policy", "delete"}, {"partitions", "2"},
	} {
		s := scenario(t, slices.Concat(topic, other)...)
		_, classes := s.classes()
		assert.Nil(t, s.colderLogs(classes, sim.Usage{}, nil).forerunner, other)
	}
	s := scenario(t, topic...)
	_, classes := s.classes()
	assert.NotNil(t, s.colderLogs(classes, sim.Usage{}, nil).forerunner)
}
