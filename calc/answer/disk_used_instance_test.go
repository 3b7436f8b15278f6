package answer_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/provider"
)

func TestTheUsedSpaceOfAnInstanceIsItsTotal(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(7, 1))
	for _, brokers := range []string{"", "brokers=3", "brokers=6"} {
		size, percent := 1000*(2+random.IntN(8)), 10+random.IntN(40)
		instance, total := fmt.Sprintf("disk=%dGB %s", size, brokers), fmt.Sprintf("%dGB", size*percent/100)
		want := checkAt(t, "apsaramq", instance+" topic.size="+total).Fullest
		for _, used := range []string{fmt.Sprintf("%d%%", percent), total} {
			settings := instance + " disk.used=" + used
			for _, a := range []*answer.Answer{checkAt(t, "apsaramq", settings), askOnService(t, "apsaramq", settings, answer.Service{ID: "apsaramq"})} {
				assert.InEpsilon(t, float64(want.Peak), float64(a.Fullest.Peak), 0.005, settings)
				assert.Equal(t, want.Size, a.Fullest.Size, settings)
			}
		}
	}
}

func TestAUsedSpaceShowsNoReservation(t *testing.T) {
	t.Parallel()
	for _, instance := range []string{"storage=2TB", "brokers=3 disk=2TB"} {
		settings := instance + " disk.used=70%"
		check := checkAt(t, "ibm", settings)
		assert.Empty(t, check.Instance.Request.Topics, settings)
		assert.Equal(t, provider.Unknown, decidingVerdict(check).Effect, settings)
		tooFew := checkAt(t, "ibm", settings+" retention.bytes=50GiB partitions=12").Brief()
		assert.Equal(t, "unknown", tooFew.Status, settings)
		assert.Contains(t, tooFew.Headline, "the other topics", settings)
		for _, a := range []*answer.Answer{check, askOnService(t, "ibm", settings, answer.Size{})} {
			b := a.Brief()
			assert.Equal(t, "unknown", b.Status, settings)
			require.NotEmpty(t, b.Gaps, settings)
			assert.Equal(t, "retention.bytes=SIZE partitions=N", b.Gaps[0].Next, settings)
		}
		assert.Equal(t, "ok", checkAt(t, "ibm", settings+" retention.bytes=50GiB partitions=27").Brief().Status, settings)
	}
}
