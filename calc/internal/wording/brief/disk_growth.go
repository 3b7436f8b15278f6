package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts about disk.growth outside a scan.

// ObservedGrowth is when disk.growth takes a disk above the limit, and when to its ceiling.
type ObservedGrowth struct {
	Disk      Fullest
	Above     AlsoAbove
	Full      units.Millis // Never if it is not known; the disk is then tight
	Threshold AtThreshold  // has the ceiling that Full is the date of
	IsTight   bool         // only the limit is passed within the time to plan for
	IsAtLimit bool         // the disk is at the limit today, so Above has no date
	IsChanged bool         // the dates are those of a changed cluster
	// StaysAbove reports that the disk is above the limit today, and that the change never takes it below.
	StaysAbove bool
	AreLatest  bool // as [FullAt.IsLatest]

	namesNoGrowth bool // a sentence beside it does
	hasOneDate    bool // see [ObservedGrowth.Headline]
}

// Phrase leads with the date that decides.
func (o ObservedGrowth) Phrase(w Words) Phrase {
	full, above := o.fullAt(), o.Above.Beside(o.Full)
	var fact, then Part = FillsUp{Disk: o.Disk, FullAt: full}, full
	isPlain := full.isFull() && full.Ceiling.Proviso == usage.Always
	if !isPlain { // it is a clause of its own
		then = full.on(w, w.Say("it"))
	}
	switch {
	case o.hasOneDate:
	case o.IsTight && o.IsAtLimit && isPlain:
		return w.Say("%s is at the %s limit today, and %s %s", o.Disk, o.Above.Limit, full, o.condition(w))
	case o.IsTight && o.IsAtLimit:
		return w.Say("%s is at the %s limit today, and %s, %s", o.Disk, o.Above.Limit, o.condition(w), then)
	case (o.IsTight || !isPlain) && above != nil:
		fact = o.passesLimit(w, o.Disk)
		if o.Full != units.Never {
			fact = w.Say("%s, and %s", fact, then)
		}
	default:
		fact = Finding{Fact: fact, Only: above}
	}
	return w.Say("%s, %s", o.condition(w), fact)
}

func (o ObservedGrowth) fullAt() FullAt {
	return FullAt{At: o.Full, Ceiling: o.Threshold.Ceiling, IsLatest: o.AreLatest}
}

// passesLimit returns the clause with the date of the usage limit.
func (o ObservedGrowth) passesLimit(w Words, subject Part) Phrase {
	return latestIf(w, o.AreLatest, w.Say("%s is above the %s limit after %s", subject, o.Above.Limit, format.Date(o.Above.At)))
}

func (o ObservedGrowth) condition(w Words) Part {
	switch {
	case !o.IsChanged:
		return w.Say("at this growth")
	case o.namesNoGrowth:
		return WithChange{}
	}
	return w.Say("with the change and this growth")
}

// Abridged leaves the growth of a change to its cause.
func (o ObservedGrowth) Abridged() Part {
	if !o.IsChanged || o.namesNoGrowth {
		return nil
	}
	o.namesNoGrowth = true
	return o
}

// Headline returns the dates as a headline. That of a full disk stands alone, and the limit follows it.
func (o ObservedGrowth) Headline() Finding {
	if o.IsTight {
		return Finding{Fact: o}
	}
	var w Words
	var limit Part
	switch {
	case o.IsAtLimit:
		limit = w.Say("the usage is at the %s limit today", o.Above.Limit)
	case o.Above.Beside(o.Full) != nil:
		limit = o.passesLimit(w, w.Say("the usage"))
	case o.Above.At == 0 && !o.IsChanged:
		limit = w.Say("the usage is above the %s limit today", o.Above.Limit)
	case o.StaysAbove:
		limit = w.Say("the usage stays above the %s limit", o.Above.Limit)
	}
	o.hasOneDate = true
	if o.Threshold.Ceiling.IsThreshold() {
		limit = Several{o.Threshold, limit}
	}
	return Finding{Fact: o, Then: limit}
}

// standsAlone reports whether a fact is a date that shares its headline only with alerts and conditions.
func standsAlone(fact Part) bool {
	dates, _ := fact.(ObservedGrowth)
	return dates.hasOneDate
}

// GrownTo is the level to which disk.growth takes a disk, where no date says more.
type GrownTo struct {
	Lost usage.Failure
	Amount
	Within units.Millis
	// IsChanged reports that the rows of a comparison have the level without the growth, so that one above the size needs no figure.
	IsChanged bool
}

// Phrase returns the sentence.
func (g GrownTo) Phrase(w Words) Phrase {
	needs := w.Say("with %s of the observed growth, a disk needs %s", Horizon(g.Within), format.Share(g.Bytes, g.Size))
	if g.IsChanged && g.Bytes >= g.Size {
		needs = w.Say("with %s of the observed growth, a disk is full", Horizon(g.Within))
	}
	if g.Lost == usage.NoFailure {
		return needs
	}
	return w.Say("%s after %s", needs, Lost(g.Lost))
}

// GrowthInLevels is the daily growth of a disk before and after a change, and the time for which the bars of a screen include it, or 0.
type GrowthInLevels struct {
	Observed, Changed units.Bytes
	Time              units.Millis
}

// Phrase returns the sentence.
func (g GrowthInLevels) Phrase(w Words) Phrase {
	isSlight := max(g.Observed, g.Changed)-min(g.Observed, g.Changed) < g.Observed/200 // such as "5 GB" and "5.00 GB"
	switch isSame := isSlight || w.Units.Size(g.Observed) == w.Units.Size(g.Changed); {
	case g.Time == 0 && isSame:
		return Phrase{}
	case g.Time == 0:
		return w.Say("the growth changes from %s to %s per day", g.Observed, g.Changed)
	case isSame:
		return IncludesGrowth(g.Time).Phrase(w)
	}
	return w.Say("%s, which changes from %s to %s per day", IncludesGrowth(g.Time), g.Observed, g.Changed)
}

// IncludesGrowth is the time for which a solved value leaves room.
type IncludesGrowth units.Millis

// Phrase returns the clause.
func (t IncludesGrowth) Phrase(w Words) Phrase {
	return w.Say("the figures include %s of the observed growth", Horizon(t))
}

// LostToday is a failure that overfills a disk even before it has grown.
type LostToday struct {
	Lost usage.Failure
	Amount
}

// Phrase returns the sentence.
func (l LostToday) Phrase(w Words) Phrase {
	return w.Say("after %s today, the fullest disk needs %s", Lost(l.Lost), l.Amount)
}

// SteadyLevel says that today's usage was not measured. It has no bytes if the answer has no such figure.
type SteadyLevel Amount

// Phrase returns the sentence.
func (l SteadyLevel) Phrase(w Words) Phrase {
	if l.Bytes == 0 {
		return w.Say("the growth starts from the simulated steady state, because no size was measured")
	}
	return w.Say("the growth starts from the simulated steady state of %s, because no size was measured", Amount(l))
}
