package brief

import "github.com/partsize/partsize/calc/internal/base/format"

// This file has the two readings of used space that the user's throughput does not explain.

// RestLevel is the level of the fullest disk under one reading.
type RestLevel struct {
	Amount
	Stays bool // the unexplained data stays as it is; otherwise all data follows the change
}

// Phrase returns the sentence.
func (l RestLevel) Phrase(w Words) Phrase {
	if l.Stays {
		return w.Say("if the unexplained data stays as it is, the fullest disk needs %s", l.share())
	}
	return w.Say("%s, the fullest disk needs %s", IfAllFollows{}, l.share())
}

func (l RestLevel) share() string { return format.Share(l.Bytes, l.Size) }

// RestLevels is the headline if the readings have different verdicts.
type RestLevels struct {
	Higher, Lower RestLevel
	isShort       bool
}

// Phrase returns both figures, the higher one first.
func (l RestLevels) Phrase(w Words) Phrase {
	levels := w.Say("a disk needs %s if all data follows the change, or %s if the unexplained data stays", l.Higher.share(), l.Lower.share())
	if l.Higher.Stays {
		levels = w.Say("a disk needs %s if the unexplained data stays, or %s if all data follows the change", l.Higher.share(), l.Lower.share())
	}
	if l.isShort {
		return levels
	}
	return w.Say("the change may not fit: %s", levels)
}

// Abridged has only the figures.
func (l RestLevels) Abridged() Part {
	if l.isShort {
		return nil
	}
	l.isShort = true
	return l
}
