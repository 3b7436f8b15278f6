package plan

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

const actAverage, peakIncluded = "as-average", "topic.peak.included"

// dayNote says what the throughput of a topic with a daily peak means, because many people enter an average.
type dayNote struct {
	Text      view.Words
	AsAverage view.Action // without a label if it is not offered
}

func (v *View) dayOf(row int) (view.Day, bool) {
	topic := v.plan.Topics[row]
	throughput := cmp.Or(v.page.Store.Plan.Solved.Get(view.RowField(row, store.PerTopic)), topic.Settings.Get(store.PerTopic))
	return view.DayOf(throughput, cmp.Or(v.page.Store.Plan.Solved.Get(view.RowField(row, peak)), v.applied(topic, peak)), v.applied(topic, peakHours))
}

func (v *View) dayNote(row int) (n dayNote) {
	if v.applied(v.plan.Topics[row], peak) == "" {
		return n
	}
	day, ok := v.dayOf(row)
	if strings.EqualFold(v.applied(v.plan.Topics[row], peakIncluded), "true") {
		n.Text = view.Plain("The throughput is the daily average, including the peak.")
		if day.Rest != "" {
			n.Text = append(n.Text, view.Sprintf(" That leaves %s for the other %s.", view.Strong(day.Rest), day.OtherHours.String())...)
		}
		return n
	}
	if !ok {
		return dayNote{Text: view.Plain("With a daily peak, the throughput applies to the other hours. It is not the daily average.")}
	}
	n.Text = view.Sprintf("The daily average is %s, because %s applies to the other %s.", view.Strong(day.Average), day.OffPeak, day.OtherHours.String())
	isTyped := !v.page.Store.Plan.IsSolved(view.RowField(row, store.PerTopic))
	if day.Rest != "" && isTyped && v.page.Embed == nil {
		n.AsAverage = view.Action{Label: fmt.Sprintf("Use %s as the average", day.OffPeak), Act: actAverage, Value: ui.Int(row)}
	}
	return n
}

func (n dayNote) draw() any {
	return ui.When(n.Text != nil, ui.El("p.day-note", n.Text, " ", ui.When(n.AsAverage.Label != "", ui.Button(".bare", n.AsAverage))))
}

// useAsAverage declares a topic's throughput to be its daily average.
func (v *View) useAsAverage(row int) {
	v.page.Store.Plan.SetFields("", view.Pair{Key: view.RowField(row, peakIncluded), Value: "true"})
	v.page.Focus(fieldID(row, store.PerTopic))
}
