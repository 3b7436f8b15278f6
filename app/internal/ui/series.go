package ui

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
)

// SeriesLine is a measured throughput in a form.
type SeriesLine struct {
	*view.Series        // nil draws nothing
	Title        string // says which one it is, if a topic may have two
	Field        string // that its button clears; "" for no button
	IsExempt     bool   // from the growth that the plan has for all topics
}

// Draw draws the series in one line.
func (l SeriesLine) Draw() any {
	if l.Series == nil {
		return nil
	}
	figures := view.Sprintf("%s on average and %s at the peak, over %s", view.Strong(l.Mean), l.Peak, l.Period)
	if !l.IsWhole {
		figures = view.Sprintf("%s per partition on average and %s at the peak, over %s", view.Strong(l.Mean), l.Peak, l.Period)
	}
	if l.IsExempt {
		figures = append(figures, view.Plain(", without growth")...) //text:yes
	}
	remove := Button(".bare", view.Action{Label: "Remove", Act: ActInput, Key: l.Field}, "aria-label", "Remove the series")
	return El("p.series", SeriesCurve(l.Series), El("span", If(l.Title != "", l.Title+": "), figures), When(l.Field != "", remove))
}

// SeriesCurve draws the shape of a series, as large as the style sheet says.
//
//text:no
func SeriesCurve(s *view.Series) Node {
	var path strings.Builder
	for step, percent := range s.Curve {
		fmt.Fprintf(&path, "V%dH%d", 100-percent, step+1)
	}
	return Shape("svg.series-curve", Attrs{"viewBox", fmt.Sprintf("0 0 %d 100", len(s.Curve)), "preserveAspectRatio", "none", "aria-hidden", "true"},
		Shape("path", Attrs{"d", "M0 100" + path.String() + "V100Z"}))
}
