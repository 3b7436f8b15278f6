package report

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

// From any time, so many events on or back are those that the timeline lists.
func TestEventFrom(t *testing.T) {
	a, _ := run(t, "produce=3MiB/s", "retention.ms=2h", "horizon=1d")
	var all []units.Millis
	for e := range a.Timeline.Events(0, a.Timeline.Until()) {
		all = append(all, e.At)
	}
	all = slices.Compact(all)
	require.Greater(t, len(all), 500)
	look := NewLook(a.Timeline)
	for _, i := range []int{0, 1, 300, 17, len(all) - 2, len(all) - 1} {
		for _, n := range []int{-200, -2, -1, 0, 1, 2, 200} {
			assert.Equal(t, all[max(0, min(i+n, len(all)-1))], EventFrom(a, look, all[i], n, nil), "%d from event %d", n, i)
		}
	}
	assert.Equal(t, all[300], EventFrom(a, look, all[300]+1, -1, nil))
	assert.Equal(t, all[300], EventFrom(a, look, all[300]-1, 1, nil))
}

// A scenario in which nothing is deleted at most of its checks has few events and many steps: what is far in it is known to be far.
func TestChecksThatDeleteNothingAreCounted(t *testing.T) {
	a, _ := run(t, "horizon=10y", "produce=10KiB/s", "retention.bytes=50GiB")
	look := NewLook(a.Timeline)
	whole := Window{0, a.Timeline.Until()}
	assert.Less(t, a.Timeline.Counts().Events, int64(10_000), "so that the test proves something")
	// A check every 5 min makes 288 steps a day, and as many for what comes between; two count as an event.
	assert.InEpsilon(t, 3650*288, look.effort(whole), 0.1)
	assert.True(t, look.tooMany(whole))

	b, _ := run(t)
	look = NewLook(b.Timeline)
	assert.InEpsilon(t, b.Timeline.Counts().Events, look.effort(Window{0, b.Timeline.Until()}), 0.3, "all goes evenly")
}
