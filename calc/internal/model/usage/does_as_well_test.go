package usage

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/goal"
)

func TestAPeakThatPassesTheLimitDoesNotDoAsWell(t *testing.T) {
	t.Parallel()
	c := &Cluster{UsageLimit: goal.LimitAt(80)}
	assert.True(t, c.DoesAsWell(705, 700, 1000))
	assert.False(t, c.DoesAsWell(710, 700, 1000), "it is over 1 % worse")
	assert.False(t, c.DoesAsWell(805, 799, 1000), "only the best one stays below the limit")
	assert.True(t, c.DoesAsWell(905, 900, 1000), "neither does")
	assert.True(t, (&Cluster{}).DoesAsWell(805, 799, 1000), "the limit is unknown")
}
