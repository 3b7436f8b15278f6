package brief

import (
	"time"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file says how old a scan is, for whatever is made from it.

// Day returns the day of a Unix time in UTC, such as "13 Oct 2026".
func Day(at units.Millis) string { return time.UnixMilli(int64(at)).UTC().Format("2 Jan 2006") } //text:no

// ScanAge is when a cluster was scanned, and when the answer is read. Both are Unix times, or 0 if they are unknown.
type ScanAge struct {
	At, Now units.Millis
	Full    Date // the first full disk that the answer names, from At
}

// IsOld reports whether the scan is over a day old.
func (a ScanAge) IsOld() bool { return a.At > 0 && a.Now-a.At > units.Day }

// Phrase returns the warning about an old scan, or none.
func (a ScanAge) Phrase(w Words) Phrase {
	if !a.IsOld() {
		return Phrase{}
	}
	age := w.Say("this data is over a day old, and all times count from %s", Day(a.At))
	if full := intmath.Add(a.At, a.Full.At); a.Full.IsKnown && full < a.Now {
		age = w.Say("%s. The date of the full disk, %s, has passed", age, Day(full))
	}
	return w.Say("%s. Scan again before you run a command", age)
}

// FirstFull returns the earliest date of a full disk that the answer names, with or without its change.
func (b *Brief) FirstFull() Date {
	first := b.LeadingDates().Full.OnlyIfReached()
	if b.Change != nil && b.Change.Deadline != nil && (!first.IsKnown || b.Change.Deadline.At < first.At) {
		return On(b.Change.Deadline.At)
	}
	return first
}

// runsOut returns the range of dates of a scan whose disk fills up, or "".
func (r *report) runsOut() string {
	o := r.RunsOut
	if o.Earliest == nil || r.dayAfter(0) == "" {
		return ""
	}
	w, from := r.brief.Words(), r.dayAfter(*o.Earliest)
	when := w.Say("the space may run out on %s or later", from)
	if o.Latest != nil && r.dayAfter(*o.Latest) == from {
		when = w.Say("the space runs out on %s", from)
	} else if o.Latest != nil {
		when = w.Say("the space runs out between %s and %s", from, r.dayAfter(*o.Latest))
	}
	if age := r.Age.Now - r.Age.At; o.Latest != nil && *o.Latest < age {
		when = w.Say("%s. That time has passed", when)
	} else if *o.Earliest < age {
		when = w.Say("%s. The earliest time has passed", when)
	}
	return strong(r.say(when))
}
