package logview

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

func TestHistoryKeepsTheCornerOfADenseCurve(t *testing.T) {
	t.Parallel()
	h := &History{window: report.Window{To: 1000}, top: 700}
	var curve []point
	for at := range units.Millis(1001) {
		curve = append(curve, point{at, units.Bytes(min(at, 700))})
	}
	assert.Equal(t, from(0, plotHeight).to(701, h.y(700)).to(1000, h.y(700)), h.path(curve))
}
