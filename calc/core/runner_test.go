package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

// The age that records reach before the first deletion counts, also if no other deletion follows.
func TestAgeWhenTrafficStops(t *testing.T) {
	for _, c := range []struct {
		want  units.Millis
		given []string
	}{
		{8 * units.Day, []string{"produce", "10kB/s", "produce.stop", "1d"}},
		{2*units.Day + units.Hour, []string{"produce.series", "0:1kB/s,1h:0/s", "retention.ms", "2d"}},
		{7 * units.Day, []string{"produce", "0/s", "backlog", "100MiB"}},
		{8 * units.Day, []string{"produce", "10kB/s", "produce.stop", "1d", "remote.storage.enable", "true"}},
		{8 * units.Day, []string{"produce", "10kB/s", "produce.stop", "1d", "cleanup.policy", "compact,delete"}},
	} {
		got := Run(scenario(t, c.given...)).Timeline.Ages().Readable.High
		assert.InDelta(t, int64(c.want), int64(got), float64(6*units.Minute), "%v", c.given)
	}
}
