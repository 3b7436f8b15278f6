package brief

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file has the parts about disk.growth outside a scan.

// ObservedGrowth is when disk.growth takes a disk above the limit, and when it fills it.
type ObservedGrowth struct {
	Disk    Fullest
	Above   AlsoAbove
	Full    calc.Millis // Never if it is not known; the disk is then tight
	IsTight bool        // only the limit is passed within the time to plan for
}

// Phrase leads with the date that decides.
func (o ObservedGrowth) Phrase(w Words) Phrase {
	full, above := FullAt{At: o.Full}, o.Above.Beside(o.Full)
	var fact Part = Finding{Fact: FillsUp{Disk: o.Disk, FullAt: full}, Only: above}
	if o.IsTight && above != nil {
		fact = w.Say("%s is above the %s limit after %s", o.Disk, o.Above.Limit, format.Date(o.Above.At))
		if o.Full != calc.Never {
			fact = w.Say("%s, and %s", fact, full)
		}
	}
	return w.Say("at the observed growth, %s", fact)
}

// GrownTo is the level to which disk.growth takes a disk, where no date says more.
type GrownTo struct {
	Lost usage.Failure
	Amount
	Within calc.Millis
}

// Phrase returns the sentence.
func (g GrownTo) Phrase(w Words) Phrase {
	needs := w.Say("with %s of the observed growth, a disk needs %s", Horizon(g.Within), format.Share(g.Bytes, g.Size))
	if g.Lost == usage.NoFailure {
		return needs
	}
	return w.Say("%s after %s", needs, Lost(g.Lost))
}

// GrowthInLevels is the daily growth of a disk before and after a change, and the time for which the bars include it.
type GrowthInLevels struct {
	Observed, Changed calc.Bytes
	Time              calc.Millis
}

// Phrase returns the sentence.
func (g GrowthInLevels) Phrase(w Words) Phrase {
	if w.Units.Size(g.Observed) == w.Units.Size(g.Changed) {
		return IncludesGrowth(g.Time).Phrase(w)
	}
	return w.Say("%s, which changes from %s to %s per day", IncludesGrowth(g.Time), g.Observed, g.Changed)
}

// IncludesGrowth is the time for which a solved value leaves room.
type IncludesGrowth calc.Millis

// Phrase returns the clause.
func (t IncludesGrowth) Phrase(w Words) Phrase {
	return w.Say("the figures include %s of the observed growth", Horizon(t))
}
