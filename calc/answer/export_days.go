package answer

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file gives the export of a cut its calendar dates.

// datedCut is the times of a cut, and the day from which they count.
type datedCut struct {
	brief.Restore
	calendar.Calendar
	scanned                  units.Millis // 0 without a scan
	startsOnDate, endsOnDate bool         // the user has typed a date for the load, and for the restore
}

func (s *Scenario) datedCut(r brief.Restore) *datedCut {
	isDate := func(key string) bool { return !calendar.Parse(link.Pairs(s.in.Input.Schedule()).Get(key)).IsZero() }
	c := datedCut{Restore: r, Calendar: s.in.Input.Calendar(), startsOnDate: isDate(cluster.InKey), endsOnDate: isDate(cluster.RestoreKey)}
	_, c.scanned = s.Scanned()
	return &c
}

// On starts a text that cuts and restores a retention with their dates, and lets each step of a script check its day. day is today, or the
// zero time for that of the input. Without a date, a step that has to wait needs its override.
func (e Exported) On(day time.Time) Exported {
	if e.cut == nil {
		return e
	}
	c := *e.cut
	e.cut = nil
	c.Today = cmp.Or(calendar.Parse(calendar.Text(day)), c.Today)
	if c.Origin = cmp.Or(c.Origin, c.Today); c.Origin.IsZero() {
		return e
	}
	age := c.ageOfScan()
	c.startNoEarlierThanToday()
	steps, comment := c.daysOfSteps(), brief.Words{}.Sentences(c.Days(c.Origin))
	if c.Planned > 0 && steps.LastCut != "" && steps.LastCut < calendar.Text(c.Today) {
		comment = "The days for this cut have passed. If it is still in place, restore the old retention."
		if c.Outcome == brief.RestoreNever {
			comment = "The days for this cut have passed."
		}
	}
	if e.script != nil {
		dated := *e.script
		dated.Days = steps
		e.Text = strings.Replace(e.Text, e.script.Text(), dated.Text(), 1)
	}
	if comment = textfmt.Sentences(comment, age); comment != "" {
		e.Text = fleet.Wrap(comment, "# ", "# ") + e.Text
	}
	return e
}

// ageOfScan returns "" unless the figures are from an old scan.
func (c datedCut) ageOfScan() string {
	if !(brief.ScanAge{At: c.scanned, Now: units.Millis(c.Today.UnixMilli())}).IsOld() {
		return ""
	}
	return fmt.Sprintf("The scan was %s old when this was exported. Scan and export again before you cut.", textfmt.Count(int(c.Age()/units.Day), "day", "days"))
}

// startNoEarlierThanToday moves a cut whose day has passed to today. All later times move with it, except for those that a typed date fixes.
func (c *datedCut) startNoEarlierThanToday() {
	late := c.Until(c.Today) - c.Until(calendar.Parse(c.DayAfter(c.CutAt)))
	switch {
	case c.Today.IsZero() || late <= 0:
	case c.startsOnDate:
		c.CutAt += late
		if c.LoadEnds < c.CutAt {
			c.LoadEnds = 0
		}
	default:
		c.Origin = c.Origin.AddDate(0, 0, int(late/units.Day))
		if c.endsOnDate {
			c.Planned = max(c.Planned-late, c.CutAt+units.Day)
		}
	}
}

// daysOfSteps returns the dates on which the steps of a script may run. From the day of the restore, a cut would delete records again.
func (c datedCut) daysOfSteps() advice.CutDays {
	days := advice.CutDays{Cut: c.DayAfter(c.CutAt)}
	at := max(c.Planned, c.Safe, c.Lowest)
	restore := (at + units.Day - 1) / units.Day * units.Day
	lastCut := restore - units.Day
	if at-c.CutAt < 2*units.Day && at != restore { // the day depends on the hour of the cut, so both steps allow either
		restore, lastCut = lastCut, restore
	}
	if days.LastCut = c.DayAfter(lastCut); c.Outcome != brief.RestoreNever {
		days.Restore = c.DayAfter(max(restore, c.CutAt))
	}
	return days
}
