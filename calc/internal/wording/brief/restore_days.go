package brief

import (
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file has the calendar dates of a cut that ends, for the screen, the report and the script.

func wholeDaysUp(t units.Millis) units.Millis { return (t + units.Day - 1) / units.Day * units.Day }

// delay returns the whole days by which the times move, because the day of the cut has passed. A load that starts on a date stays.
func (r Restore) delay(c calendar.Calendar) units.Millis {
	if r.StartsOnDate {
		return 0
	}
	return max(c.Age()-r.CutAt/units.Day*units.Day, 0)
}

// firstDay returns the time until the first day that is late enough for the restore at every hour. The simulation starts the cut and the load at
// midnight, but they may start almost a day later. A typed date only moves if it is not safe then.
func (r Restore) firstDay(c calendar.Calendar) units.Millis {
	after := func(t units.Millis) units.Millis { return wholeDaysUp(t+r.delay(c)) + units.Day }
	switch safe := max(r.Safe, r.Lowest); {
	case !r.EndsOnDate:
		return after(max(r.Planned, safe))
	case r.LoadEnds == 0 || r.Outcome == RestoreNeedless: // the hour of the cut decides nothing
		return max(r.Planned, wholeDaysUp(safe), after(r.CutAt))
	default:
		return max(r.Planned, after(max(safe, r.CutAt)))
	}
}

// Days returns the dates of the steps. It has none without an origin, and unless a cut is to end. From the day of the restore, a cut would
// delete records again.
func (r Restore) Days(c calendar.Calendar) (days advice.CutDays) {
	if c.Origin.IsZero() || r.Planned == 0 {
		return days
	}
	if r.HasNoDay() {
		return advice.CutDays{Cut: c.DayAfter(c.Age())}
	}
	first := r.firstDay(c)
	days.Cut, days.LastCut = c.DayAfter(max(r.CutAt+r.delay(c), c.Age())), c.DayAfter(first-units.Day)
	switch {
	case r.Outcome != RestoreNever:
		days.Restore = c.DayAfter(first)
	case r.Lowest > 0:
		days.Lowest = c.DayAfter(first)
	}
	if r.LoadEnds > 0 && r.Safe >= r.LoadEnds && r.Outcome != RestoreNeedless { // the load may end at any hour of that day
		days.LoadEnds = c.DayAfter(first - units.Day - wholeDaysUp(r.Safe-r.LoadEnds))
	}
	return days
}

// CutDays words the result of [Restore.Days].
type CutDays advice.CutDays

// HavePassed reports whether it is too late for the cut.
func (d CutDays) HavePassed() bool { return d.LastCut != "" && d.Cut > d.LastCut }

// Phrase returns words such as "cut on 2027-02-22. Restore on 2027-02-28 or later". They are empty without dates.
func (d CutDays) Phrase(w Words) Phrase {
	switch {
	case d.Cut == "":
		return Phrase{}
	case d.HavePassed() && d.Restore == "":
		return w.Say("the days for this cut have passed")
	case d.HavePassed():
		return w.Say("the days for this cut have passed. If it is still in place, restore the old retention")
	case d.Lowest != "":
		return w.Say("cut on %s. Do not restore before %s", d.Cut, d.Lowest)
	case d.Restore == "":
		return w.Say("cut on %s", d.Cut)
	case d.LoadEnds == "":
		return w.Say("cut on %s. Restore on %s or later", d.Cut, d.Restore)
	}
	return w.Say("cut on %s. Restore on %s or later, if the load has ended by %s", d.Cut, d.Restore, d.LoadEnds)
}

// DateOf returns the date of a stage, or "" without an origin. A restore has the day of its step, and no later stage precedes that. A restore that is
// too early keeps the day that was simulated.
func (e *Event) DateOf(s usage.Stage, c calendar.Calendar) string {
	if restore := e.Stages.Of(usage.StageRestore); restore != nil && s.At >= restore.At && e.hasDayOfRestore() {
		if !e.Restore.EndsOnDate {
			s.At += e.Restore.delay(c)
		}
		return c.DayAfter(max(s.At, e.Restore.firstDay(c)))
	}
	return c.DayAfter(s.At)
}

// hasDayOfRestore reports whether the stage of the restore is a step of a script.
func (e *Event) hasDayOfRestore() bool {
	r := e.Restore
	return r != nil && r.Planned > 0 && !r.IsStep && !r.IsTooEarly() && r.Outcome != RestoreNever
}
