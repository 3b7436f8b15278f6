package effect

import (
	"maps"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
)

func TestOfInputsIsOfTheirConfigs(t *testing.T) {
	settings := pairs(`retention.ms=1d retention.ms=86400000 retention.ms=-1 retention.ms=soon log.retention.hours=24 log.retention.hours=1
		retention.bytes=1GiB log.retention.bytes=1073741824 cleanup.policy=compact cleanup.policy=delete,compact cleanup.policy=compact,delete
		cleanup.policy= remote.storage.enable=true remote.storage.enable=FALSE local.retention.ms=30d kafka.version=3.9 kafka.version=3.9.0
		segment.ms=1h min.insync.replicas=2 partitions=3 produce=1MB/s log.cleaner.enable=false`)
	random := rand.New(rand.NewPCG(1, 2))
	with := func(in core.Input, most int) core.Input {
		for range random.IntN(most + 1) {
			p := settings[random.IntN(len(settings))]
			_ = in.Set(p.Target(), p.Value) // some are invalid on purpose
		}
		return in
	}
	same, lossy := 0, 0
	for range 1000 {
		before := with(core.Input{}, 4)
		after := with(before, 2)
		want := Of(ConfigOf(before), ConfigOf(after))
		require.Equal(t, want, OfInputs(before, after), "%v, then %v", before, after)
		if maps.Equal(ConfigOf(before), ConfigOf(after)) {
			same++
		} else if want.Loss != NoLoss {
			lossy++
		}
	}
	require.Greater(t, min(same, lossy), 100)
}
