package outcome_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// simulate runs settings of the form key=value, in which ~ stands for a space.
func simulate(t *testing.T, settings string) *outcome.Outcome {
	t.Helper()
	var in core.Input
	for field := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(field, "=")
		require.NoError(t, in.Set(key, strings.ReplaceAll(value, "~", " ")))
	}
	s, err := core.NewScenario(in)
	require.NoError(t, err)
	return outcome.Of(new(core.Run(s)), outcome.RunToEnd)
}

func TestBurstsGoOnAfterAPause(t *testing.T) {
	const bursts = "produce=0 burst.rate=100MB/s retention.ms=-1 disk=2TB horizon=45d burst.every="
	o := simulate(t, bursts+"30d")
	assert.Equal(t, outcome.GrowthNoRetention, o.Growth)
	at, _ := o.FullLater()
	assert.Equal(t, 150*units.Day, at/units.Day*units.Day)
	assert.Equal(t, outcome.GrowthEnds, simulate(t, bursts+"never").Growth)
}

func TestALogGrowsUntilALateStop(t *testing.T) {
	const late = "produce=1MB/s retention.ms=-1 horizon=1d segment.bytes=10MB produce.stop=5y disk="
	o := simulate(t, late+"864GB")
	assert.True(t, outcome.StillGrowing(o.Simulated))
	at, _ := o.FullLater()
	assert.InEpsilon(t, int64(10*units.Day), int64(at), 0.05)
	at, _ = simulate(t, late+"500TB").FullLater()
	assert.Equal(t, units.Never, at)
}

func TestLatencyLimitsUploads(t *testing.T) {
	const tiered = "produce=1MB/s remote.storage.enable=true local.retention.ms=1h segment.bytes=10MB horizon=1d remote.upload.latency="
	o := simulate(t, tiered+"20s")
	assert.Equal(t, outcome.GrowthSlowUpload, o.Growth)
	assert.Equal(t, "remote.upload.latency", outcome.UploadLimit(o.Simulated))
	assert.Equal(t, outcome.GrowthEnds, simulate(t, tiered+"5s").Growth)
}

func TestTheCauseOfAPeakBeforeAChange(t *testing.T) {
	for settings, want := range map[string]outcome.CauseKind{
		"remote.storage.enable=true retention.ms=30d local.retention.ms=7d steps=10d~local.retention.ms=1h": outcome.EarlierConfig,
		"retention.ms=1d steps=3d~retention.ms=7d;20d~retention.ms=1d":                                      outcome.EarlierConfig,
		"retention.ms=7d steps=10d~retention.ms=1d;20d~restart":                                             outcome.EarlierConfig,
		"remote.storage.enable=true local.retention.ms=2h steps=1d~remote-down~2d;5d~local.retention.ms=1h": outcome.RemoteOutage,
	} {
		assert.Equal(t, want, simulate(t, "produce=1MB/s "+settings).SizeCauses()[0].Kind, settings)
	}
}

func TestRemoteSegmentsOfAFixWithoutALimit(t *testing.T) {
	var tiered core.Input
	for _, p := range []conf.Edit{{Key: "remote.storage.enable", Value: "true"}, {Key: "produce", Value: "1kB/s"}, {Key: "segment.ms", Value: "1d"}} {
		require.NoError(t, tiered.Set(p.Target(), p.Value))
	}
	for key, want := range map[string]string{
		"retention.bytes": "170 remote segments instead of 7",
		"retention.ms":    "8800 remote segments within a year instead of 7",
	} {
		var segments outcome.RemoteSegments
		segments.Add(tiered, 1, conf.Edits{{Key: "segment.ms", Value: "1h"}, conf.ReadEdit(key, "-1")})
		assert.Equal(t, want, segments.Clause(), key)
	}
}
