package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

func TestASeriesOfTheWholeTopicAnswersLikeItsShare(t *testing.T) {
	t.Parallel()
	const topic = "partitions=12&replication.factor=3&brokers=3&retention.ms=1d"
	for _, q := range []answer.Question{answer.Partition{}, answer.Size{}, answer.Cluster{}, answer.Service{ID: "amazon-msk"}} {
		briefWith := func(series string) answer.Brief {
			settings := link.Decode(topic).With("produce.series", series)
			if _, solves := q.(answer.Size); !solves {
				settings = settings.With("disk", "2TB")
			}
			a, err := answer.Ask(t.Context(), answer.Load(answer.Input{Settings: settings}), q)
			require.NoError(t, err)
			return a.Brief()
		}
		whole, share := briefWith("topic,0:12MB/s,12h:24MB/s,1d:repeat 1d"), briefWith("0:1MB/s,12h:2MB/s,1d:repeat 1d")
		assert.Equal(t, share.Headline, whole.Headline, "%T", q)
		assert.Equal(t, share.Bars, whole.Bars, "%T", q)
	}
}
