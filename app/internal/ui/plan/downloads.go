package plan

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// downloads returns what [View.picture] draws, for the Export menu.
func (v *View) downloads() []ui.Picture {
	const overTime = "The fullest disk over time"
	a := v.answer
	switch {
	case a.Usage != nil:
		return []ui.Picture{{Title: a.Usage.Title, Chart: a.Usage.Chart}}
	case a.Limits != nil:
		return nil
	case v.showsCourse() && a.Course.Scanned != nil:
		return []ui.Picture{{Title: overTime, Chart: *a.Course.Scanned}}
	case v.showsCourse():
		return []ui.Picture{{Title: overTime, Chart: a.Course.Charts[len(a.Course.Charts)-1]}}
	}
	shown := v.selectedCase()
	picture := ui.Picture{Title: "Each disk", Chart: view.DisksChart(shown.Drawing, shown.Legend), Note: shown.Sentence.String() + " " + v.drawn().Placement.String()}
	if shown.Chart != nil {
		picture.Title, picture.Chart = overTime, *shown.Chart
	} else if shown.Pending || shown.Drawing == "" {
		return nil
	}
	if shown.ID != v.drawn().Cases[0].ID { // it is a failure
		picture.Title = fmt.Sprintf("%s: %s", picture.Title, shown.Label)
	}
	return []ui.Picture{picture}
}
