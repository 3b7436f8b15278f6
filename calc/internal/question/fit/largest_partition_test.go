package fit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// A topic has four partitions, which keep 10 GB each. Only a limit that is harmless may be set without a warning of lost records.
func TestGuardsALimitIsHarmlessOnlyIfTheInputBoundsEveryPartition(t *testing.T) {
	t.Parallel()
	const each = 10_000_000_000
	set := func(key, value string) func(*changedSide) {
		return func(t *changedSide) { _ = t.input.Set(key, value) }
	}
	sized := func(edit func(*measured.Size)) func(*changedSide) {
		return func(t *changedSide) {
			t.size = &measured.Size{Bytes: 4 * each, Sizes: []units.Bytes{each, each, each, each}, IsListed: true}
			t.size.Rate, t.size.High = 1, 1
			edit(t.size)
		}
	}
	same := func(*changedSide) {}
	listed := sized(func(*measured.Size) {})
	evenTotal := func(t *changedSide) {
		sized(func(s *measured.Size) { s.IsListed, s.IsTotal = false, true })(t)
		t.isEven = true
	}
	overLimit := sized(func(s *measured.Size) { s.Limit = each })
	unexplained := sized(func(s *measured.Size) { s.High = measured.Unbounded })
	ofDisks := sized(func(s *measured.Size) { s.IsDiskUsage = true })
	skewed := func(t *changedSide) { t.mayBeSkewed = true }
	for name, c := range map[string]struct {
		before, after func(*changedSide)
		isHarmless    bool
	}{
		"even writes":                   {same, same, true},
		"listed sizes":                  {listed, listed, true},
		"a scheduled change":            {same, set("steps", "1d retention.bytes=30GB"), false},
		"an unknown skew":               {skewed, skewed, false},
		"a total that is called even":   {evenTotal, evenTotal, false},
		"a size above today's limit":    {overLimit, overLimit, false},
		"a size without a throughput":   {unexplained, unexplained, false},
		"a size only after the change":  {same, listed, false},
		"a usage without a disk's size": {ofDisks, ofDisks, false},
		"an unknown new retention": {same, func(t *changedSide) {
			t.input.Reset("retention.ms")
			t.input.MarkUnknown("retention.ms", "No file shows it.")
		}, false},
	} {
		today := link.Input(link.Pairs{{Key: "topic.produce", Value: "40GB/d"}, {Key: "partitions", Value: "4"}, {Key: "retention.ms", Value: "1d"}})
		before, after := changedSide{input: today}, changedSide{input: today}
		set("retention.bytes", "20GB")(&after)
		c.before(&before)
		c.after(&after)
		assert.Equal(t, c.isHarmless, limitJudge{}.judge(today, before, after).IsHarmless, name)
	}
}
