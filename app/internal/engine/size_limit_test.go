package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestASizeLimitAboveThePartitionsHasAThresholdOnThePage(t *testing.T) {
	t.Parallel()
	const cluster = `"format": "partsize-cluster/1", "question": "fit", "brokers": [{"count": 1, "size": "1TB"}],
		"topics": [{"name": "orders", "partitions": 1, "replication.factor": 1, "settings": {"topic.size": "200GB", "retention.ms": "5d"`
	for limit, loses := range map[string]bool{"100GB": true, "400GB": false} {
		b := newBrowserTab(t, newStorage(), "")
		b.openFile("{" + cluster + `, "retention.bytes": "` + limit + `"}}], "baseline": {` + cluster + "}}]}}")
		headline := plain(b.plan().Headline)
		assert.Contains(t, headline, "deletes records")
		assert.Equal(t, !loses, strings.Contains(headline, "deletes records if a partition exceeds 400 GB"), headline)

		p := open(t, "v=1&view=partition&topic.size=200GB&retention.ms=5d&partitions=1")
		p.Partition.SetTry("retention.bytes", limit)
		trial := get(p, view.LogPanel).Try
		assert.Equal(t, loses, trial.LosesData, limit)
		assert.Contains(t, trial.Caution, "deletes records")
		assert.Equal(t, !loses, strings.Contains(trial.Caution, "if a partition exceeds 400 GB"), trial.Caution)
	}
}
