package engine

import (
	"slices"
	"time"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

// This file gives the age of a scan to whatever is made from it.

func (j *job) now() units.Millis { return units.Millis(j.number(view.RunningNow)) }

// scannedAt returns the Unix time of the scan among the request's files. It is 0 without one, and for the example, which is never old.
func (j *job) scannedAt() (at units.Millis) {
	if len(j.Files) > 0 && j.now() > 0 {
		_, scenario := j.observed(nil)
		_, at = scenario.Scanned()
	}
	return at
}

// oldScan returns the warning about that scan if it is old, or "". The answer may be nil.
func (j *job) oldScan(a *answer.Answer) string {
	if j.scannedAt() == 0 {
		return ""
	}
	return j.scans.loaded.OldScan(j.now(), a)
}

// nameStart replaces "Today" in the charts of a plan whose scan or figures are old.
func (j *job) nameStart(plan *answer.Plan) {
	switch entered := view.DayIn(j.Plan.Cluster.Get(view.DayKey)); {
	case plan == nil:
	case j.oldScan(nil) != "":
		plan.Start = shortDay(j.scannedAt())
	case j.scannedAt() == 0 && !entered.IsZero() && entered.Before(view.DayIn(j.Options.Get(view.TodayOption))):
		plan.Start = shortDay(units.Millis(entered.UnixMilli()))
	}
}

// addScanAge puts the warning about an old scan before the other notices of a plan.
func (j *job) addScanAge(v *view.PlanAnswer, a *answer.Answer) {
	if v.Course != nil && v.Course.Scanned != nil { // the scan's own headline has the dates
		a = nil
	}
	if warning := j.oldScan(a); warning != "" {
		v.Notices = slices.Insert(v.Notices, 0, view.Noticef(view.Warning, "%s", warning))
	}
}

// shortDay returns the day of a Unix time in UTC, without its year.
func shortDay(at units.Millis) string { return time.UnixMilli(int64(at)).UTC().Format("2\u00a0Jan") } //text:no
