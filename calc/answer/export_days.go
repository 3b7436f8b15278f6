package answer

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has what an export only knows on the day on which it is shown: the dates of a cut, and the age of its figures.

// figuresDay is when the figures of an export were entered or scanned.
type figuresDay struct {
	calendar.Calendar
	scanned units.Millis // 0 without a scan
}

func (s *Scenario) figuresDay() figuresDay {
	_, scanned := s.Scanned()
	return figuresDay{s.in.Input.Calendar(), scanned}
}

// isOld reports whether the figures may be over a day old. now may be the zero time. Those that were typed have no hour.
func (d figuresDay) isOld(now time.Time) bool {
	if d.scanned == 0 {
		return d.Age() > 0
	}
	return brief.ScanAge{At: d.scanned, Now: units.Millis(max(now.UnixMilli(), d.Today.UnixMilli()))}.IsOld()
}

// On completes an export for a moment, or for the day of its input if that is the zero time. A cut gets its dates, without which a step that
// has to wait needs its override. Commands from old figures become [Exported.Checked], and all others get their values as a comment.
func (e Exported) On(now time.Time) Exported {
	day := e.day
	day.Today = cmp.Or(calendar.Parse(calendar.Text(now)), day.Today)
	day.Origin = cmp.Or(day.Origin, day.Today)
	isOld := day.isOld(now)
	if isOld {
		e = e.Checked()
	}
	if e.cut != nil {
		e.addDays(day, isOld)
	}
	if !e.isScript {
		e.commentValues()
	}
	e.cut, e.commands = nil, nil
	return e
}

// addDays gives the steps of a script their days, or else starts the text with them.
func (e *Exported) addDays(day figuresDay, isOld bool) {
	days, age := e.cut.Days(day.Calendar), ""
	if isOld && day.scanned != 0 {
		age = fmt.Sprintf("The scan was %s old when this was exported. Scan and export again before you cut.", textfmt.Count(int(day.Age()/units.Day), "day", "days"))
	}
	dates := brief.Words{}.Sentences(brief.CutDays(days))
	if !e.isScript {
		e.headSentences(dates, age)
		return
	}
	script := *e.script
	script.Days, script.Notes = days, slices.Concat(script.Notes, []string{age})
	e.setScript(script)
	if brief.CutDays(days).HavePassed() {
		e.headSentences(dates)
	}
}
