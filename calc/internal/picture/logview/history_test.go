package logview

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/report"
)

func TestHistoryKeepsTheCornerOfADenseCurve(t *testing.T) {
	t.Parallel()
	h := &History{window: report.Window{To: 1000}, top: 700}
	var curve []point
	for at := range calc.Millis(1001) {
		curve = append(curve, point{at, calc.Bytes(min(at, 700))})
	}
	assert.Equal(t, from(0, plotHeight).to(701, h.y(700)).to(1000, h.y(700)), h.path(curve))
}
