package scan_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/question/scan"
)

// Each test here has an input of which the forecast must not drop or guess a part.

func TestBrokersWithDifferentDefaultsAreForecastWithTheLongest(t *testing.T) {
	t.Parallel()
	for longer := range 2 {
		c := newCluster(2, 1, TiB).add(topic{name: "orders", replicas: 2, rate: 500_000, age: 6 * day, young: true, history: true})
		c.TopicDefaults = map[string]string{"retention.ms": "604800000"}
		c.Brokers[longer].Config = map[string]string{"log.retention.minutes": "43200"}
		r := c.scan(t)
		assert.Equal(t, 30*day, *r.Topics[0].RetentionMs)
		assert.Equal(t, scan.Fills, r.LogDirs[0].Verdict)
	}
}
