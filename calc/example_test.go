package calc_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
)

func TestValidSettingsAreNotRefusedForTheExample(t *testing.T) {
	for settings, example := range map[string]string{
		"retention.ms=1d":                         "1MiB/s",
		"retention.ms=1d oldest.record=6d":        "1MiB/s",
		"kafka.version=2.8 segment.bytes=1000":    "32B/s",
		"kafka.version=3.9 segment.bytes=16384":   "32B/s",
		"segment.ms=1 segment.index.bytes=100000": "32B/s",
		"kafka.version=2.8 cleanup.policy=compact segment.ms=30000 segment.bytes=1000 delete.retention.ms=100": "1B/s",
	} {
		var in calc.Input
		for setting := range strings.FieldsSeq(settings) {
			key, value, _ := strings.Cut(setting, "=")
			require.NoError(t, in.Set(key, value))
		}
		s, err := calc.NewScenario(in)
		require.NoError(t, err, settings)
		assert.False(t, s.Input().HasThroughput(), settings)
		assert.Equal(t, "produce="+example, s.Assumed()[0].Key+"="+s.Assumed()[0].Value, settings)
	}
}

func TestOnlyTheExampleThroughputIsLowered(t *testing.T) {
	for settings, refusal := range map[string]string{
		"kafka.version=3.9 segment.bytes=16384":                        "above the simulation limit",
		"segment.ms=5":                                                 "above the simulation limit",
		"segment.index.bytes=12":                                       "above the simulation limit",
		"log.retention.check.interval.ms=1":                            "above the simulation limit",
		"produce.growth=10% horizon=100y":                              "above the maximum of 1 TiB/s",
		"cleanup.policy=compact record.keys=10000000000 horizon=3650d": "log.cleaner.dedupe.buffer.size",
		"cleanup.policy=compact record.keys=1000000 log.cleaner.dedupe.buffer.size=1kB": "log.cleaner.dedupe.buffer.size",
	} {
		var in calc.Input
		for setting := range strings.FieldsSeq(settings) {
			key, value, _ := strings.Cut(setting, "=")
			require.NoError(t, in.Set(key, value))
		}
		s, err := calc.NewScenario(in)
		require.NoError(t, err, settings)
		example := s.Assumed()[0]
		assert.Equal(t, "produce", example.Key, settings)
		assert.NotEqual(t, "1MiB/s", example.Value, settings)

		require.NoError(t, in.Set("produce", "1MiB/s"))
		_, err = calc.NewScenario(in)
		assert.ErrorContains(t, err, refusal, settings)
	}
}
