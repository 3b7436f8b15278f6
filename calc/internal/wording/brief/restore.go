package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

// Restore says when a retention that is shortened beside a load may return. Restored any earlier, it keeps the records of the load.
type Restore struct {
	// LoadStarts is the time from today until the load starts. Lasts and After count from that start: until the load ends, and until its
	// last records have expired.
	LoadStarts, Lasts, After units.Millis
	// Level is the fullest disk once the old retention has filled up again. Its Size is 0 if that is not known.
	Level Amount
	Fits  bool // Level is known, and within the limit
}

// IsTooFull reports whether the old retention is known not to fit. After must not be shown then.
func (r Restore) IsTooFull() bool { return !r.Fits && r.Level.Size > 0 }

// Phrase returns words such as "restore the old retention no earlier than 8 days after the load starts, when its records have expired".
func (r Restore) Phrase(w Words) Phrase {
	if r.IsTooFull() {
		return w.Say("the old retention does not fit after the load either: a disk would reach %s", format.Share(r.Level.Bytes, r.Level.Size))
	}
	when := w.Say("restore the old retention no earlier than %s after the load starts, when its records have expired", format.SpellOut(format.RoundedUp(r.After)))
	if r.After == r.Lasts { // no retention time deletes them
		when = w.Say("restore the old retention no earlier than the end of the load")
	}
	if !r.Fits {
		return w.Say("%s. First check that the disks have room for it", when)
	}
	return when
}

// TooEarly warns that a shorter retention does not wait for a load on a later day. It is nil for a load that starts today.
func (r Restore) TooEarly() Part {
	if r.LoadStarts == 0 {
		return nil
	}
	return Words{}.Say("the load starts only in %s, but this script deletes records as soon as it runs", Later(r.LoadStarts))
}

// Later is the time until a load starts.
type Later units.Millis

// Phrase returns words such as "10 months" or "45 days".
func (l Later) Phrase(w Words) Phrase {
	if t := units.Millis(l); t >= 2*Month && t%Month == 0 && !format.IsYears(t) {
		return w.Say("%d months", int64(t/Month))
	}
	return w.Say("%s", format.SpellOut(format.Horizon(units.Millis(l))))
}
