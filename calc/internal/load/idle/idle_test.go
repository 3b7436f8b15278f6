package idle

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/load/scenario/scenariotest"
)

func TestASettingIsIdleIfNoTopicUsesIt(t *testing.T) {
	for settings, want := range map[string][]string{
		"throughput=1MB/s retention=1d":                                               nil,
		"throughput=1MB/s retention=1d cleanup.policy=compact":                        {"retention.ms"},
		"throughput=1MB/s min.compaction.lag.ms=1h":                                   {"min.compaction.lag.ms"},
		"retention=1d a:throughput=1MB/s a:cleanup.policy=compact b:throughput=1MB/s": nil,
	} {
		s := scenariotest.Load(settings)
		assert.ElementsMatch(t, want, Keys(s, s.Omissions(scenario.Plan{}), nil), settings)
	}
}
