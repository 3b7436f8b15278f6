package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// This file reads the dates in the settings in, restore and horizon. They count from the day of today's figures, so that a stored plan has
// the same answer whenever it is opened.

const horizonKey = "horizon"

var (
	onlyDigits = regexp.MustCompile(`^\s*\d[\d,_]*(\.\d*)?\s*$`)
	// anyDate matches the spellings of a date with a year.
	anyDate = regexp.MustCompile(`(?i)^\s*(\d{4}[-/.]\d\d?([-/.]\d\d?.*)?|\d\d?[-/.]\d\d?[-/.]\d{2,4}|.*\b(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec).*)\s*$`)
	// bareDate matches one without separators, which is a number of milliseconds too.
	bareDate = regexp.MustCompile(`^\s*20\d\d(0[1-9]|1[0-2])[0-3]\d\s*$`)
)

// Calendar returns from when the times of the input count, and whether they are shown as dates.
func (in *Input) Calendar() calendar.Calendar {
	c := calendar.Calendar{Origin: in.scannedAt(), Today: calendar.Parse(in.Day), HasDate: in.typedDates() != nil}
	if c.Origin.IsZero() {
		c.Origin = calendar.Parse(cmp.Or(in.DayOfFigures, in.Day))
	}
	c.HasDate = c.HasDate || in.starts != nil && in.starts.after > 0 && (in.daysSinceScan() > 0 || c.Age() > 0 && !in.ignoresToday) // its times no longer look as they were typed
	return c
}

// daysSinceScan returns the whole days from a scan until the day on which the times were typed, or 0. A block has the same answer every day.
func (in *Input) daysSinceScan() units.Millis {
	if in.ignoresToday {
		return 0
	}
	return calendar.Calendar{Origin: in.scannedAt(), Today: calendar.Parse(cmp.Or(in.DayOfFigures, in.Day))}.Age()
}

// LoadDate returns the date on which a later load starts, or "" unless the times of the input are shown as dates.
func (in *Input) LoadDate() string {
	starts, _ := in.LoadStarts()
	if c := in.Calendar(); c.HasDate && starts > 0 {
		return c.DayAfter(starts)
	}
	return ""
}

// ScheduledOnDates reports whether the start of a load, and the end of a cut, were typed as dates.
func (c *Change) ScheduledOnDates() (starts, ends bool) {
	return c.starts != nil && !c.starts.date.IsZero(), !c.restore.date.IsZero()
}

// scannedAt returns the zero time without a scan.
func (in *Input) scannedAt() (none calendar.Day) {
	if in.Inventory == nil {
		return none
	}
	if c := cluster.Observed(in.Inventory); c != nil && c.TakenAt != 0 {
		return calendar.At(c.TakenAt)
	}
	return none
}

// typedDates returns the settings that were typed as a date.
func (in *Input) typedDates() (settings conf.Edits) {
	add := func(key string, day calendar.Day) {
		if !day.IsZero() {
			settings = append(settings, conf.Edit{Key: key, Value: calendar.Text(day)})
		}
	}
	if in.starts != nil {
		add(cluster.InKey, in.starts.date)
	}
	add(cluster.RestoreKey, in.restore.date)
	add(horizonKey, in.horizonDate)
	return settings
}

// Schedule returns the start of a load and the end of a cut as they were typed: a date stays a date.
func (c *Change) Schedule() (settings conf.Edits) {
	if c.starts != nil {
		settings = append(settings, conf.Edit{Key: cluster.InKey, Value: c.starts.text()})
	}
	if c.restore.ends() {
		settings = append(settings, conf.Edit{Key: cluster.RestoreKey, Value: c.restore.text()})
	}
	return settings
}

// HorizonDate returns the horizon if it was typed as a date, or "". The settings have the time until then.
func (in *Input) HorizonDate() string { return calendar.Text(in.horizonDate) }

// withoutDayOfFigures notes [planfile.DayKey], and returns the plan without it. An argument with the usage of the disks is of today.
func (r *reader) withoutDayOfFigures(d planfile.Document) planfile.Document {
	day := strings.TrimSpace(d.Cluster.Get(planfile.DayKey))
	if day == "" {
		return d
	}
	if calendar.Parse(day).IsZero() {
		problem := invalid(conf.Edit{Key: planfile.DayKey, Value: day}, "is not a date", "use the day on which today's figures were entered, as YYYY-MM-DD")
		r.in.reject(problem)
	} else if r.in.DayOfFigures == "" {
		r.in.DayOfFigures = day
	}
	if r.in.Day != "" && !r.in.ignoresToday && valueOf(r.in.Settings, UsedKey) != "" {
		r.in.DayOfFigures = r.in.Day
	}
	d.Cluster = d.Cluster.Without(planfile.DayKey)
	return d
}

// rejectPlainNumber returns the problem of a typed time without a unit, or nil. It would be milliseconds, but is meant as days or as a date.
func rejectPlainNumber(p conf.Edit) *units.FieldError {
	if !onlyDigits.MatchString(p.Value) || strings.Trim(p.Value, "0 ") == "" {
		return nil
	}
	return invalid(p, "is a number without a unit", "use a time such as 6d, or a date as YYYY-MM-DD")
}

// isHorizon reports whether a key is one of the names of the horizon.
func isHorizon(key string) bool {
	r, _ := notation.Read(key, "1d")
	return r.Key == horizonKey
}

// isDatedHorizon reports whether a setting is a horizon that is meant as a date, in any spelling.
func (r *reader) isDatedHorizon(p conf.Edit) bool {
	mayBeDate := strings.ContainsAny(p.Value, "0123456789") && len(p.Value) >= len("1.1.27") // most values need no further test
	return mayBeDate && p.Topic == "" && isHorizon(p.Key) && (anyDate.MatchString(p.Value) || !r.in.keepsMeaning && bareDate.MatchString(p.Value))
}

// withHorizonInDays turns the date of a horizon into the time until then.
func (r *reader) withHorizonInDays(settings conf.Edits) conf.Edits {
	for i, p := range slices.Backward(settings) {
		if !p.SetsUnnamed(conf.Horizon) || !r.isDatedHorizon(p) {
			continue
		}
		date := calendar.Parse(p.Value)
		problem := invalid(p, "is not a valid date", "use YYYY-MM-DD, or a time such as 1y")
		if !date.IsZero() {
			problem = r.in.checkDate(p)
		}
		days := r.in.Calendar().Until(date)
		if problem == nil && days <= 0 {
			problem = invalid(p, "leaves no time to plan for", "use a later date")
		}
		if settings = slices.Clone(settings); problem != nil {
			r.in.reject(problem)
			settings = slices.Delete(settings, i, i+1)
		} else {
			settings[i].Value, r.in.horizonDate = inDays(days), date
		}
	}
	return settings
}

// forgetHorizonDate drops the date if a change or a question has replaced the horizon.
func (in *Input) forgetHorizonDate() {
	if !in.horizonDate.IsZero() && valueOf(in.Settings, horizonKey) != inDays(in.Calendar().Until(in.horizonDate)) {
		in.horizonDate = calendar.Day{}
	}
}

func inDays(t units.Millis) string { return fmt.Sprintf("%dd", int64(t/units.Day)) } //text:no

// checkDate returns the problem that any setting with a date can have, or nil. Stored input still opens after its date.
func (in *Input) checkDate(p conf.Edit) *units.FieldError {
	c, date := in.Calendar(), calendar.Parse(p.Value)
	switch {
	case in.ignoresToday && in.DayOfFigures == "":
		return invalid(p, "is a date, so the block would have another answer every day", "use a time such as 45d")
	case c.Origin.IsZero():
		return invalid(p, "cannot be counted from today", "use a time such as 45d")
	case date.Before(c.Today) && (!in.keepsMeaning && in.DayOfFigures == "" || c.Until(date) < 0):
		return invalid(p, "has passed", "use a later date, or a time such as 45d")
	case c.Today.IsZero() && c.Until(date) < 0: // in another time zone, that day may be tomorrow
		return invalid(p, fmt.Sprintf("is before the day of today's figures, %s", c.DayAfter(0)), "use a later date, or a time such as 45d")
	}
	return nil
}

// scheduleProblems returns the problems of the dates in [Change.Schedule].
func (in *Input) scheduleProblems() (problems []*units.FieldError) {
	for _, p := range in.typedDates() {
		if p.SetsUnnamed(conf.Horizon) {
			continue
		}
		c := in.Calendar()
		starts, _ := in.LoadStarts()
		switch problem, days := in.checkDate(p), c.Until(calendar.Parse(p.Value)); {
		case problem != nil:
			problems = append(problems, problem)
		case problems != nil: // the restore counts from the start
		case p.Key == cluster.InKey && days > usage.LongestFill:
			problems = append(problems, invalid(p, "is not a date within the next 10 years", "use an earlier date"))
		case p.Key == cluster.RestoreKey && days <= starts:
			problems = append(problems, invalid(p, fmt.Sprintf("is not after the cut, which starts on %s", c.DayAfter(starts)), "use a later date, or auto"))
		case p.Key == cluster.RestoreKey && days-starts > cluster.PlannedTime:
			problems = append(problems, invalid(p, fmt.Sprintf("is over 1 year after the cut, which starts on %s", c.DayAfter(starts)), "use an earlier date, or auto"))
		}
	}
	return problems
}

// warnOfAge says how old the figures of a stored plan are, and which of its dates have passed. A scan has its own warning about its age.
func (r *reader) warnOfAge() {
	c := r.in.Calendar()
	if r.in.ignoresToday || c.Age() == 0 {
		return
	}
	if r.in.scannedAt().IsZero() {
		r.in.warn("today's figures are %s old, and all times count from %s; enter the current ones before you act", format.SpellOut(format.Duration(c.Age())), c.DayAfter(0))
	}
	for _, p := range r.in.typedDates() {
		switch {
		case !calendar.Parse(p.Value).Before(c.Today) || r.in.checkDate(p) != nil:
		case p.Key == cluster.InKey:
			r.in.warn("the start of the load, %s, has passed", p.Value)
		case p.Key == cluster.RestoreKey:
			r.in.warn("the day of the restore, %s, has passed", p.Value)
		default:
			r.in.warn("the end of the time to plan for, %s, has passed", p.Value)
		}
	}
}
