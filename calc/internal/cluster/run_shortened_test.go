package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestShortenedKeepsThePeakOfAShrinkingTopic(t *testing.T) {
	t.Parallel()
	const shrinking = `{"name":"a","produce":"100kB/s","settings":{"retention.ms":"1d","segment.ms":"1h","produce.growth":"-50%/month"}}`
	for _, more := range []string{"", `,{"name":"b","produce":"1kB/s","settings":{"retention.ms":"1d","segment.ms":"1h","produce.growth":"1%/month"}}`} {
		d := decode(t, describe(shrinking+more, ""))
		d.Horizon *= 9
		r, err := Run(Shortened(d), nil)
		require.NoError(t, err)
		assert.InEpsilon(t, 9e9, peak(r), 0.05, more)
	}
}
