package limit

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

func TestKeptAtPeakIsTheLowestAgeOfTheSimulation(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, daily := range []string{"100", "20,60,220,100", "50,50,50,50,50,350", "150,50"} {
		for range 3 {
			average := units.Millis(2+random.IntN(40)) * units.Hour
			size := units.Bytes(average) * 1000
			var in core.Input
			for key, value := range map[string]string{
				"produce": "1MB/s", "produce.daily": daily, "retention.bytes": fmt.Sprint(int64(size)), "segment.bytes": "20MB", "horizon": "8d",
			} {
				require.NoError(t, in.Set(key, value))
			}
			s, err := core.NewScenario(in)
			require.NoError(t, err)
			assert.InEpsilon(t, int64(core.Run(s).Timeline.Ages().Readable.Low), int64(KeptAtPeak(s, size, average)), 0.03, "%s %s", daily, size)
		}
	}
}
