package engine

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// keepScanForecast leaves a cluster that fills up with the headline and the chart of its scan, until something is tried. They have
// the range of dates that the measured traffic allows, of which a plan follows only the middle.
func (j *job) keepScanForecast(v *view.PlanAnswer, p *planned) {
	if !j.mayKeepScanForecast() || p.target != "" || v.Course != nil || v.Level != view.Error {
		return
	}
	defer func(r view.Request) { j.Request = r }(j.Request)
	j.Settings, j.Options = j.settingsOfScan(), j.Options.Only(view.RunningNow).With(view.RunningDirs, "1")
	scan := j.running(answer.Scan{})
	if scan.Level != view.Error || scan.Chart.Height == 0 {
		return
	}
	v.Headline = scan.Headline
	if scan.Summary != nil && p.answer.Brief().Cause != "" && len(v.Causes) > 0 { // it continues that headline
		v.Causes[0] = scan.Summary
	}
	scan.Chart.Legend = slices.Concat(scan.Legend, scan.Chart.Legend)
	v.Course = &view.Course{Label: "Forecast", Scanned: &scan.Chart}
	if s, invalid := j.scanned(answer.Scan{}); invalid == nil {
		s.raiseDiskFix(v.Fixes)
	}
}

// settingsOfScan returns the settings that a plan has taken from a scan.
func (j *job) settingsOfScan() view.Pairs { return j.Plan.Cluster.Only("horizon", view.DiskGrowth) }

// mayKeepScanForecast reports whether the plan was made from a scan, and has not been edited.
func (j *job) mayKeepScanForecast() bool {
	ofScan := j.settingsOfScan()
	isEdited := len(j.Plan.Cluster) > len(ofScan) || slices.ContainsFunc(j.Plan.Topics, func(r view.Row) bool { return len(r.Settings) > 0 })
	return ofScan.Get("horizon") != "" && len(j.Plan.Today) > 0 && !isEdited
}

// raiseDiskFix gives the fix with larger disks the size that the scan advises, which holds for the whole range of its headline.
func (s *scanned) raiseDiskFix(fixes []view.Action) {
	size := answer.ScanDiskSize(s.result)
	for i := range fixes {
		fix := &fixes[i]
		fields := link.Decode(fix.Value)
		if planned, err := units.ParseBytes(fields.Get("disk")); err != nil || len(fields) > 1 || planned >= size {
			continue
		}
		fix.Figure = s.size(size)
		fix.Label = fmt.Sprintf("Disks of %s", fix.Figure)
		fix.Value = link.Encode(fields.With("disk", sizeSetting(fix.Figure)))
		fix.Effect = fmt.Sprintf("for %s only, at the upper end of the measured throughput", view.Horizon(s.result.Horizon))
	}
}
