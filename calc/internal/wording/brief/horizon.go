package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/units"
)

// Horizon is the time that a forecast covers.
type Horizon units.Millis

// Phrase returns words such as "30 d" or "2 years".
func (t Horizon) Phrase(w Words) Phrase { return w.Say("%s", format.Horizon(units.Millis(t))) }

// ForNext is the horizon to which a statement is limited.
type ForNext units.Millis

// Phrase returns words such as "for the next 30 d" or "for 1 year".
func (t ForNext) Phrase(w Words) Phrase {
	if format.IsYears(units.Millis(t)) {
		return w.Say("for %s", Horizon(t))
	}
	return w.Say("for the next %s", Horizon(t))
}
