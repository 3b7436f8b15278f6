package brief

import (
	"cmp"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the date of a changed cluster in the headline, and adds today's if there is room.

// FillsWithChange is a disk that reaches its ceiling with a change.
type FillsWithChange FillsUp

// Phrase returns words such as "with the change, Aiven blocks writes after 10 d".
func (f FillsWithChange) Phrase(w Words) Phrase { return w.Say("%s, %s", WithChange{}, FillsUp(f)) }

// newDate is such a date while a headline is shortened.
type newDate struct {
	FillsUp
	limit Part // if not nil, it is the date of the usage limit, which stands in place of FillsUp
	lead  dateLead
	needs Part // the reassignment that it rests on, or nil
}

// dateLead is the words that tell a date from today's, the longest first.
type dateLead uint8

const (
	withChangeAndGrowth dateLead = iota
	withChange
	afterAlert // the sentence before it is about the change
)

func (d newDate) Phrase(w Words) Phrase {
	fact := w.Join(" ", cmp.Or(d.limit, Part(d.FillsUp)), d.needs)
	return w.Say([...]string{withChangeAndGrowth: "with the change and this growth, %s", withChange: "with the change, %s", afterAlert: "then %s"}[d.lead], fact)
}

// Abridged leaves the growth to the question.
func (d newDate) Abridged() Part {
	if d.lead != withChangeAndGrowth {
		return nil
	}
	d.lead = withChange
	return d
}

// findNewDate makes the fact a [newDate] if it is the date of a changed cluster.
func (h *headline) findNewDate() {
	f := &h.finding
	switch fact := f.Fact.(type) {
	case ObservedGrowth:
		full := FillsUp{Disk: fact.Disk, FullAt: fact.fullAt()}
		switch {
		case !fact.IsChanged:
		case fact.hasOneDate:
			f.Fact = newDate{FillsUp: full}
		case h.leadsWithLoss && fact.IsTight && fact.Above.Beside(fact.Full) != nil: // the headline has no room for both dates
			f.Fact = newDate{limit: fact.passesLimit(h.Words, fact.Disk)}
			if fact.Full != units.Never {
				f.Then = FillsWithChange(full)
			}
		}
	case FillsWithChange:
		f.Fact = newDate{FillsUp: FillsUp(fact), lead: withChange}
	case FillsUp:
		if is[WithChange](f.When) {
			f.Fact, f.When = newDate{FillsUp: fact, lead: withChange}, nil
		}
	}
}

// keepsDate reports whether the fact must stay after the alerts: a [newDate] or the level that stands for one beside a loss, that of
// an [Event], and whatever rests on a pause of autoscaling.
func (h *headline) keepsDate() bool {
	fact := h.finding.Fact
	return restsOnPause(fact) || h.isEvent && fact != nil || h.leadsWithLoss && (is[newDate](fact) || is[GrownTo](fact) || is[Overdue](fact) || is[StillGrowing](fact))
}

// shortenBesideDate makes room for such a fact, and reports whether it could.
func (h *headline) shortenBesideDate() bool {
	date, isDate := h.finding.Fact.(newDate)
	growing, grows := h.finding.Fact.(StillGrowing)
	switch {
	case !h.keepsDate():
		return false
	case grows && growing.After == 0 && !is[DeletesRecords](h.alerts[0]): // the fact has the horizon
		h.moveBelow(h.alerts[0])
		h.moveBelow(h.Say("the usage is still growing"))
		h.alerts[0], h.finding.Fact = DeletesRecords{}, growing.Fact
	case isDate && date.lead != afterAlert && h.leadsWithLoss:
		date.lead = afterAlert
		h.finding.Fact = date
	case len(h.alerts) > 1:
		h.moveBelow(h.alerts[len(h.alerts)-1])
		h.alerts = h.alerts[:len(h.alerts)-1]
	case h.leadsWithLoss && !is[DeletesRecords](h.alerts[0]):
		h.moveBelow(h.alerts[0])
		h.alerts = []Part{DeletesRecords{}}
	default:
		return false
	}
	return true
}

// addOldDate continues a [newDate] with that of today's disks, which may be nil, if they differ and the headline still fits.
func (h *headline) addOldDate(old *Deadline) {
	date, isDate := h.finding.Fact.(newDate)
	if !isDate || old == nil || !old.isExact() || !date.isExact() || !usage.Differ(old.At, date.At) {
		return
	}
	if old.needsLongPause() != date.needsLongPause() { // one condition cannot stand for both
		return
	}
	both := date
	both.instead = format.Date(old.At)
	// Whole days need their unit only once.
	if was, now := strings.Fields(both.instead), strings.Fields(format.Date(date.At)); len(was) == 2 && len(now) == 2 && was[1] == now[1] && date.distant == "" {
		both.instead = was[0]
	}
	for ; both.lead < afterAlert || both.lead == afterAlert && h.leadsWithLoss; both.lead++ {
		h.finding.Fact = both
		if fits(h.text()) {
			return
		}
	}
	h.finding.Fact = date
}

func (f FullAt) isExact() bool { return f.At > 0 && !f.Within && !f.Now }

func (f FullAt) needsLongPause() bool { return f.Ceiling.Proviso == usage.IfLongPause }

// after returns words such as "after 44 d instead of 22".
func (f FullAt) after(w Words, date string) Phrase {
	when := w.Say("after %s", date)
	if f.during != "" {
		when = w.Say("%s", f.during)
	}
	if when = latestIf(w, f.IsLatest, when); f.instead != "" && f.during == "" {
		return w.Say("%s instead of %s", when, f.instead)
	}
	return when
}

// latestIf marks a date that leaves out some growth.
func latestIf(w Words, isLatest bool, when Phrase) Phrase {
	if isLatest {
		return w.Say("%s at the latest", when)
	}
	return when
}
