package brief

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
)

// Horizon is the time that a forecast covers.
type Horizon calc.Millis

// Phrase returns words such as "30 d" or "2 years".
func (t Horizon) Phrase(w Words) Phrase { return w.Say("%s", format.Horizon(calc.Millis(t))) }

// ForNext is the horizon to which a statement is limited.
type ForNext calc.Millis

// Phrase returns words such as "for the next 30 d" or "for 1 year".
func (t ForNext) Phrase(w Words) Phrase {
	if format.IsYears(calc.Millis(t)) {
		return w.Say("for %s", Horizon(t))
	}
	return w.Say("for the next %s", Horizon(t))
}
