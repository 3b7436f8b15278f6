// Package curveview draws the usage of one disk over time on a card.
package curveview

import (
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// Drawing returns the chart of a change as the drawing of a card.
func Drawing(o chart.Outlook) func(width, height float64) (svg string, used float64) {
	still := *usage.CourseOf(o.Change)
	still.IsStill = true
	o.Change = usage.ChangeOf(&still, o.Change.Today)
	return func(width, height float64) (string, float64) {
		sized := o
		sized.Width, sized.Height = width, height
		return sized.Chart().Plot, height
	}
}
