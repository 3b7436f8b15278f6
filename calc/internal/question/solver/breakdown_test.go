package solver

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRoughDollars(t *testing.T) {
	for cents, want := range map[int64]string{
		0: "less than $1", 99: "less than $1", 149: "about $1", 77_11: "about $77", 99_60: "about $100", 345_00: "about $350", 16_656_62: "about $17,000",
	} {
		assert.Equal(t, want, roughDollars(cents))
	}
}

func TestASumNamesWhatLeavesDataOut(t *testing.T) {
	t.Parallel()
	const plan = "topic.produce=1MB/s retention.ms=30d partitions=6 replication.factor=3 brokers=3 "
	for settings, want := range map[string]string{
		"horizon=1d":                               "Short horizon",
		"horizon=1d retention.bytes=100TB":         "Short horizon",
		"horizon=1d produce.growth=1%":             "Short horizon",
		"horizon=1d cleanup.policy=compact,delete": "Short horizon",
		"retention.bytes=500GB skew=zipf":          "Size limit",
	} {
		in, q := Load(ask(Disk, plan+settings))
		r, err := SolveScenario(in, q, nil)
		require.NoError(t, err, settings)
		var labels []string
		for _, line := range r.Plan().Breakdown {
			if line.Sign == "-" {
				labels = append(labels, line.Label)
			}
		}
		assert.Equal(t, []string{want}, labels, settings)
	}
}
