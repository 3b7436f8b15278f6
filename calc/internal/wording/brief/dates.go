package brief

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// Date is when something happens to a disk.
type Date struct {
	IsKnown bool
	At      units.Millis // may be Never
}

// On returns a known date.
func On(at units.Millis) Date { return Date{IsKnown: true, At: at} }

// OnlyIfReached returns the date, but leaves it open if it is Never.
func (d Date) OnlyIfReached() Date {
	if d.At == units.Never {
		return Date{}
	}
	return d
}

// Dates are when the first disk reaches its ceiling in normal operation, and when it exceeds the usage limit.
type Dates struct{ Full, AboveLimit Date }

// LeadingDates returns the dates that belong to the headline. They say Never only if the status agrees.
func (b *Brief) LeadingDates() Dates {
	if slices.ContainsFunc(b.Gaps[:b.Deciding], func(g gap.Gap) bool { return g.MayExcuse }) {
		return Dates{}
	}
	dates, leader := b.Dates, b.entries[b.leader]
	if b.Deciding > 0 {
		leader = b.holder()
	}
	if leader.Dates != nil {
		dates = *leader.Dates
	}
	if b.Status != OK {
		dates.AboveLimit = dates.AboveLimit.OnlyIfReached()
	}
	if b.Status != OK && b.Status != Tight {
		dates.Full = dates.Full.OnlyIfReached()
	}
	if dates.Full.IsKnown && dates.AboveLimit.At > dates.Full.At { // two methods may round the same interval differently
		dates.AboveLimit = dates.Full
	}
	return dates
}
