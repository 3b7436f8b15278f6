package existing

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/load/scenario/scenariotest"
)

func TestOnlyAConfigOfTheOtherDataChangesUndescribedTopics(t *testing.T) {
	const running = "brokers=6 disk=2TB disk.used=60% replicas=3 retention=7d orders:topic.size=1TB"
	for _, c := range []struct {
		today, change string
		want          bool
	}{
		{running, "retention=3d", true},
		{running, "orders:retention=3d", false},
		{running, "disk=4TB", false},
		{"throughput=1MB/s retention=7d", "retention=3d", false},
	} {
		assert.Equal(t, c.want, ChangesUndescribed(scenariotest.Load(c.today).With(nil, scenariotest.Edits(c.change))), c)
	}
}
