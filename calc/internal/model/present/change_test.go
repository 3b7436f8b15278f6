package present

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

func planOf(t *testing.T, settings string) sim.Plan {
	t.Helper()
	var pairs conf.Edits
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		pairs = append(pairs, conf.ReadEdit(key, value))
	}
	s, err := changed(core.Input{}, pairs...)
	require.NoError(t, err, settings)
	return s.Plan()
}

// The picture of a partition simulates one plan, with the change as a step. The disks of a comparison resume a remembered log, and may only
// outline it. Both must show the same sizes.
func TestAResumedLogEqualsOneWithTheChangeAsAStep(t *testing.T) {
	const tiered = "remote.storage.enable=true retention.ms=8d local.retention.ms="
	kinds := []string{
		"", "retention.bytes=1GB", "file.delete.delay.ms=5h", "topic.peak=80kB/s topic.peak.hours=4h", "burst.rate=90kB/s burst.every=8h burst.for=1h",
		"timestamp.shift=1h", "segment.bytes=1GiB segment.ms=30h", tiered + "20h", "cleanup.policy=compact record.keys=500000",
	}
	changes := []string{
		"", "produce=7kB/s", "produce=50kB/s", "produce.stop=1", "retention.ms=1d", "retention.ms=4d", "retention.bytes=500MB", "segment.ms=20min",
		"segment.bytes=300MB", "cleanup.policy=delete " + tiered + "6h",
	}
	const now = 7 * units.Day
	axis := usage.Axis{Horizon: 6*units.Day - 1, Span: 3 * units.Hour}
	random := rand.New(rand.NewPCG(1, 2))
	for range testsize.Pick(1, 5) {
		for _, kind := range kinds {
			for _, change := range changes {
				old := fmt.Sprintf("horizon=13d partitions=1 produce=%dkB/s retention.ms=%dh segment.bytes=%dMB %s ", 15+random.IntN(10), 30+random.IntN(30), 20+random.IntN(40), kind)
				before, after := planOf(t, old), planOf(t, old+change)

				whole := spliced(before, after, now)
				whole.Cleaner = before.Cleaner
				_, want := usage.Axis{Horizon: now + axis.Horizon, Span: axis.Span}.Series(sim.SurveyUntil(whole, nil, axis.Span, nil), true)

				after.Until = axis.Horizon
				_, got := axis.Series(sim.SurveyUntil(usage.PastOf(before).After(now).Continue(after), nil, axis.Span, nil), true)
				for i := 1; i < axis.Len(); i++ { // only the step shows the first retention check
					size := want.At(int(now/axis.Span) + i)
					require.InDelta(t, int64(size), int64(got.At(i)), float64(size/50+units.MiB), "%s--with %s, interval %d", old, change, i)
				}
			}
		}
	}
}
