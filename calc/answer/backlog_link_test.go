package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

func TestALinkKeepsTheDefaultThroughputAfterABacklog(t *testing.T) {
	t.Parallel()
	const settings = "backlog=200GiB horizon=15d"
	peakOf := func(s *answer.Scenario) int64 {
		var result struct {
			Peak struct {
				LogBytes int64 `json:"log_bytes"`
			}
		}
		jsonOf(t, ask(t, s, answer.Partition{}), &result)
		return result.Peak.LogBytes
	}
	backlog, week := int64(200*units.GiB), int64(units.MiB)*7*24*3600
	assert.InEpsilon(t, backlog+week, peakOf(answer.LoadLink(pairs(settings), nil, nil)), 0.01)
	assert.InEpsilon(t, backlog, peakOf(load(settings)), 0.01, "in a command, nothing follows it")
}
