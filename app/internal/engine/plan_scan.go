package engine

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

// keepScanForecast leaves a cluster that fills up with the headline and the chart of its scan, until something is tried. They have
// the range of dates that the measured traffic allows, of which a plan follows only the middle.
func (j *job) keepScanForecast(v *view.Plan, p *planned) {
	period := j.Plan.Cluster.Only("horizon")
	isEdited := len(j.Plan.Cluster) > len(period) || slices.ContainsFunc(j.Plan.Topics, func(r view.Row) bool { return len(r.Settings) > 0 })
	if len(period) == 0 || len(j.Plan.Today) == 0 || isEdited || p.target != "" || v.Course != nil || v.Level != view.Error {
		return
	}
	defer func(r view.Request) { j.Request = r }(j.Request)
	j.Settings, j.Options = period, view.Pairs{{Key: view.RunningDirs, Value: "1"}}
	scan := j.running(answer.Scan{})
	if scan.Level != view.Error || scan.Chart.Height == 0 {
		return
	}
	v.Headline = scan.Headline
	if scan.Summary != nil && p.Brief().Cause != "" && len(v.Causes) > 0 { // it continues that headline
		v.Causes[0] = scan.Summary
	}
	scan.Chart.Legend = slices.Concat(scan.Legend, scan.Chart.Legend)
	v.Course = &view.Course{Label: "Forecast", Scanned: &scan.Chart}
}
