package answer_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/fleet"
)

// The draws are added up without a whole result, so the one that is shown exists twice.
func TestTheShownPlacementIsOneOfTheDraws(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 4))
	for _, beside := range []string{"", "disk.used=60%", "disk.used=60% disk.growth=5GB/day", "growth=3%/month"} {
		for _, on := range []struct{ service, dirs string }{{"", ""}, {"", "log.dirs=2"}, {"amazon-msk", ""}} {
			settings := fmt.Sprintf("brokers=6 disk=4TB replicas=3 retention=2d %s %s a:partitions=%d a:topic.size=1500GB b:partitions=%d b:topic.size=500GB b:skew=zipf",
				beside, on.dirs, 3+2*random.IntN(8), 3+2*random.IntN(8))
			r := ask(t, loadOnService(on.service, settings), answer.Cluster{}).Detail.(*fleet.Result)
			require.Greater(t, len(r.Draws), 1, settings)
			require.Contains(t, r.Draws, r.Choices[0], settings)
		}
	}
}
