package logview

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

const (
	nineSegments = "produce=50kB/s&retention.ms=2d"
	metadataKey  = "rlmm.config.remote.log.metadata.topic.retention.ms"
)

func tried(t require.TestingT, today, change string) *Stage {
	changed := link.Encode(link.Override(link.Decode(today), link.Decode(change)))
	return NewStage(topicOf(t, today), topicOf(t, changed), func() bool { return true })
}

func TestTryOpensOnItsEffect(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		today, change string
		days          float64 // after the change
		total         string
	}{
		{nineSegments, "segment.bytes=100MiB", 2, "8.69 GB in 83 segments"},
		{nineSegments, "retention.ms=60d", 60, "260 GB in 24"},
		{quiet, "segment.ms=6h", 1, "in 5 segments"},
		{many, "segment.bytes=512MiB", 7, "in 1419 segments"},
		{tiered, "segment.bytes=100MiB", 30, "remote"},
		{tiered, "local.retention.ms=1d", 31, "remote"},
		{compacted, "segment.bytes=64MiB", .23, "in 16 segments"},
	} {
		s := tried(t, c.today, c.change)
		assert.Equal(t, s.EffectAt, s.Opening(), c)
		assert.InEpsilon(t, c.days, float64(s.EffectAt-s.ChangedAt)/float64(units.Day), .1, c)
		assert.Greater(t, s.Span(false), s.EffectAt, c)
		assert.Contains(t, plain(s.TryTotal(s.Try.Row(s.Opening()))), c.total, c)
	}
}

func TestTryStaysAtTheChange(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ today, change, ahead string }{
		{nineSegments, "retention.ms=1d", ""},
		{nineSegments, "retention.ms=-1", ""},
		{nineSegments, "replication.factor=2", ""},
		{nineSegments + "&horizon=3d", "segment.bytes=100MiB", ""},
		{nineSegments + "&partition.size=9GB&oldest.record=2d", "segment.bytes=100MiB", "83 segments in 2 d"},
		{nineSegments + "&partition.size=9GB&oldest.record=2d", "retention.ms=60d", "242 segments in 60 d 4 h"},
	} {
		s := tried(t, c.today, c.change)
		assert.Equal(t, s.ChangedAt, s.Opening(), c)
		row := s.Today.Row(s.Opening())
		assert.Equal(t, open(t, c.today).Row(s.Opening()).Usage, row.Usage, c)
		assert.Equal(t, c.ahead, strings.ReplaceAll(s.Ahead(row), "\u00a0", " "), c)
	}
}

// Both logs are equal at the change, and Try loses its last old segment exactly at the effect.
func TestTryHasNoOldSegmentAtItsEffect(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		today := fmt.Sprintf("produce=%dkB/s&retention.ms=%dh", rapid.IntRange(1, 100).Draw(t, "rate"), rapid.IntRange(1, 900).Draw(t, "retention"))
		s := tried(t, today, fmt.Sprintf("segment.bytes=%dMiB", rapid.IntRange(100, 400).Draw(t, "segment")))
		require.Equal(t, s.Today.Row(s.ChangedAt).Usage.Log, s.Try.Row(s.ChangedAt).Usage.Log)
		_, _, end, _ := s.Today.seek(s.ChangedAt).Offsets()
		require.GreaterOrEqual(t, s.Try.Row(s.Opening()).Local.Files[0].Base, end)
		require.Less(t, s.Try.Row(s.Opening() - 1).Local.Files[0].Base, end)
		require.Equal(t, s.Opening(), s.Today.Row(s.Opening()).At)
	})
}

func TestNoChangeRestoresLostMetadata(t *testing.T) {
	t.Parallel()
	for _, change := range []string{metadataKey + "=40d", metadataKey + "=40d&segment.bytes=200MiB", metadataKey + "=20d"} {
		s := tried(t, atRisk+"&horizon=120d", change)
		lost := s.Today.Row(s.Opening()).Remote.Count(AtRisk)
		assert.Positive(t, lost, change)
		assert.Equal(t, lost, s.Try.Row(s.Opening()).Remote.Count(AtRisk), change)
		assert.Less(t, s.Try.Row(s.Opening()+5*units.Day).Remote.Count(AtRisk), lost, change)
	}
}

func TestLostMetadataStaysLostBesideScheduledChanges(t *testing.T) {
	t.Parallel()
	outage := "&steps=" + core.WithOutage("", 0, sim.Outage{From: 2 * units.Day, To: 3 * units.Day})
	for today, isLost := range map[string]bool{atRisk: true, tiered + "&" + metadataKey + "=100d": false} {
		s := tried(t, today+outage, metadataKey+"=200d")
		lost := s.Today.Row(s.Opening()).Remote.Count(AtRisk)
		assert.Equal(t, isLost, lost > 0, today)
		assert.Equal(t, lost, s.Try.Row(s.Opening()).Remote.Count(AtRisk), today)
	}
}

func TestTryDrawsTheLocalDiskIfItChanges(t *testing.T) {
	t.Parallel()
	for change, isDrawn := range map[string]bool{"local.retention.ms=1d": true, metadataKey + "=40d": false} {
		s := tried(t, atRisk, change)
		s.Resize(800, 0)
		picture := s.DrawTry(s.Try.Row(s.Opening()), s.Today.Row(s.Opening()))
		assert.Equal(t, isDrawn, strings.Contains(picture.SVG, "Local disk"), change)
	}
}

func TestTryShowsTheRiskThatItAdds(t *testing.T) {
	t.Parallel()
	for change, isAtRisk := range map[string]bool{"retention.ms=200d": true, metadataKey + "=7d": true, "retention.ms=50d": false} {
		s := tried(t, tiered+"&"+metadataKey+"=100d", change)
		row := s.Today.Row(s.Opening())
		assert.Zero(t, row.Remote.Count(AtRisk), change)
		assert.Equal(t, isAtRisk, s.Try.Row(row.At).Remote.Count(AtRisk) > 0, change)
	}
}
