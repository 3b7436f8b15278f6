package card

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

const (
	shortMetadata  = "&rlmm.config.remote.log.metadata.topic.retention.ms=1d"
	metadataPolicy = "__remote_log_metadata:cleanup.policy"
)

// tieredPlayers returns the player of a tiered topic, and one that draws from the whole metadata check.
func tieredPlayers(t *testing.T, settings string) (quick, whole *Player) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	all := link.Decode("produce=20kB/s&remote.storage.enable=true&retention.ms=20d&local.retention.ms=1d" + settings)
	s, topic := answer.Load(answer.Input{Settings: all}), answer.Load(answer.Input{Settings: all.Without(metadataPolicy)})
	simulated, err := answer.Ask(ctx, topic, answer.Partition{})
	require.NoError(t, err)
	check, err := answer.Ask(ctx, s, answer.Metadata{})
	require.NoError(t, err)
	quick, whole = NewPlayer(ctx, s, simulated.Detail.(*core.Answer), ""), NewPlayer(ctx, s, simulated.Detail.(*core.Answer), "")
	whole.today.Metadata = check.Detail.(*core.MetadataFinding)
	return quick, whole
}

func TestATieredPictureIsThatOfTheWholeCheck(t *testing.T) {
	for settings, isSkipped := range map[string]bool{
		"": true, "&restart.all=15d": true,
		shortMetadata: false, shortMetadata + "&restart.all=15d": false,
		"&log.retention.bytes=1TB": false, "&" + metadataPolicy + "=compact": false,
	} {
		t.Run(settings, func(t *testing.T) {
			quick, whole := tieredPlayers(t, settings)
			drawn, _ := quick.DrawnSurroundings()
			assert.Equal(t, isSkipped, drawn.Events == 0)
			finding, _ := quick.Surroundings()
			assert.Equal(t, whole.today.Metadata, finding)
			assert.Equal(t, []any{finding.Verdict, finding.Covered, finding.From}, []any{drawn.Verdict, drawn.Covered, drawn.From})

			assertSamePictures(t, whole, quick)
			for _, tried := range []string{"", shortMetadata} {
				quickTrial, wholeTrial := tieredPlayers(t, tried)
				quick.Compare(quickTrial)
				whole.Compare(wholeTrial)
				assertSamePictures(t, whole, quick)
			}
		})
	}
}

func assertSamePictures(t *testing.T, want, got *Player) {
	assert.Equal(t, want.Track(false).History, got.Track(false).History)
	assert.Equal(t, want.Track(false).Marks, got.Track(false).Marks)
	for _, at := range []units.Millis{-1, 3 * units.Day, 16 * units.Day, 25 * units.Day} {
		cue := Cue{At: at, Widths: []int{600}}
		frame := got.Frame(cue)
		require.NotEmpty(t, frame.Row)
		assert.Equal(t, want.Frame(cue), frame)
	}
}
