package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

func TestTheAutomaticHorizonReachesALatePeak(t *testing.T) {
	t.Parallel()
	for _, settings := range [][]string{
		{"cleanup.policy=compact", "record.keys=30000000", "produce=100kB/s", "retention.ms=20d", "steps=40d cleanup.policy=delete"},
		{"produce=100B/s", "retention.ms=1d", "segment.ms=30d", "steps=100d retention.ms=55d segment.ms=1d"},
		{"produce=50B/s", "record.value=50", "timestamps=fixed", "cleanup.policy=compact", "record.keys=100"},
		{"produce=50B/s", "record.value=50", "timestamps=fixed", "retention.ms=-1", "retention.bytes=1MB"},
	} {
		peak := func(more ...string) float64 {
			in := answer.InputOf(append(append(more, "brokers=1", "disk=1TB"), settings...)...)
			return float64(ask(t, answer.Load(in), answer.Cluster{AnswerOnly: true}).Fullest.Peak)
		}
		assert.InEpsilon(t, peak("horizon=2y"), peak(), 0.02, "%s", settings)
	}
}
