package brief

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// This file words a lower size limit that no partition is known to reach. Any other is worded as [DeletesRecords].

// Threshold is the size from which a partition loses records.
type Threshold struct {
	Limit  units.Bytes
	Within units.Millis // today's retention time if the new one is longer, and otherwise 0
	Topic  string       // in words, such as "topic orders"
	// NamesTopic reports that other topics get no such limit.
	NamesTopic bool

	Basis SizeBasis
	// Today is what was measured, Largest what the throughput leads to, and Grown that with a year of disk.growth. Each may be 0.
	Today, Largest, Grown units.Bytes
	AssumedRetention      units.Millis // 0 if the input has today's
	MayBeFillingUp        bool
	IsTiered              bool // Today is only the local part, and the other sizes include the remote segments
	FollowsLosses         bool // other topics are said to lose records

	isOneOfSeveral, limitsDiffer bool
}

// SizeBasis says what the figure of a [Threshold] rests on.
type SizeBasis uint8

// The bases. The first two give no figure.
const (
	SomeUnlisted SizeBasis = iota
	RetentionUnknown
	EvenWrites
	SkewedWrites
	WholeCopy
	LargestListed
	UsedOnDisk
	AveragePartition // the skew is unknown, and may take a partition past the limit
)

// HasFigure reports whether the input shows how large the partitions get.
func (t Threshold) HasFigure() bool { return t.Basis != SomeUnlisted && t.Basis != RetentionUnknown }

// Needs returns the size that the limit must exceed.
func (t Threshold) Needs() units.Bytes { return max(t.Largest, t.Grown) }

// And returns the threshold of the topic that is closer to its limit, with the assumptions of both. A topic without a figure may be closest.
func (t Threshold) And(other Threshold) Threshold {
	const whole = 1_000_000
	share := func(t Threshold) int64 {
		if !t.HasFigure() {
			return whole
		}
		return intmath.MulDiv(int64(t.Needs()), whole, int64(t.Limit))
	}
	if share(other) > share(t) {
		t, other = other, t
	}
	t.isOneOfSeveral, t.NamesTopic = true, false
	t.limitsDiffer = t.limitsDiffer || other.limitsDiffer || t.Limit != other.Limit
	if t.Within != other.Within {
		t.Within = 0
	}
	t.AssumedRetention = cmp.Or(t.AssumedRetention, other.AssumedRetention)
	t.MayBeFillingUp = t.MayBeFillingUp || other.MayBeFillingUp
	return t
}

// Words returns a writer with the units of the limit, for a text that has no others.
func (t Threshold) Words() Words { return Words{Units: format.UnitsOf(t.Limit, format.Binary)} }

// Phrase returns words such as "the size limit deletes records if a partition exceeds 109 GB".
func (t Threshold) Phrase(w Words) Phrase { return w.Say("the size limit %s", t.Caution(w)) }

// Caution is [Threshold.Phrase] as the label of a fix.
func (t Threshold) Caution(w Words) Phrase {
	limit, partition := w.Units.Down(t.Limit), w.Say("a partition")
	if t.NamesTopic {
		partition = w.Say("a partition of %s", t.Topic)
	}
	switch {
	case t.limitsDiffer:
		return w.Say("deletes records if a partition exceeds it, such as %s in %s", limit, t.Topic)
	case t.Within > 0:
		return w.Say("deletes records if %s exceeds %s within %s", partition, limit, t.Within)
	}
	return w.Say("deletes records if %s exceeds %s", partition, limit)
}

// Grounds returns the sentences that follow the threshold: the size of the partitions, and what that assumes.
func (t Threshold) Grounds(w Words) (sentences []Part) {
	if t.isOneOfSeveral && t.HasFigure() {
		tightest := w.Say("the limit is tightest for %s", t.Topic)
		if t.FollowsLosses {
			tightest = w.Say("among the topics below it, %s", tightest)
		}
		sentences = append(sentences, tightest)
	}
	sentences = append(sentences, t.figure(w))
	if t.AssumedRetention > 0 && t.HasFigure() {
		sentences = append(sentences, w.Say("this assumes that the retention time is %s today", t.AssumedRetention))
	}
	if t.MayBeFillingUp {
		sentences = append(sentences, w.Say("a topic whose oldest record has no known age may still be filling up"))
	}
	return sentences
}

// Sentences returns the threshold with its grounds.
func (t Threshold) Sentences(w Words) string {
	return w.Sentences(append([]Part{t}, t.Grounds(w)...)...)
}

func (t Threshold) figure(w Words) (p Phrase) {
	switch t.Basis {
	case SomeUnlisted:
		return w.Say("the listing may lack some partitions of %s, so the largest is unknown", t.Topic)
	case RetentionUnknown:
		return w.Say("no file shows the retention time of %s, so it is unknown how large its partitions get", t.Topic)
	case EvenWrites:
		p = w.Say("with even writes, each partition has %s", t.Largest)
	case SkewedWrites:
		p = w.Say("with this skew, the largest partition has %s", t.Largest)
	case WholeCopy:
		p = w.Say("a partition with all of the topic's writes has %s", t.Largest)
	case AveragePartition:
		p = w.Say("the average partition has %s", t.Largest)
	case LargestListed:
		p = w.Say("the largest listed partition has %s today", t.Today)
		if t.IsTiered { // the limit also counts what the listing lacks
			return w.Say("with its remote segments, the largest listed partition may have %s", t.Needs())
		}
	case UsedOnDisk:
		p = w.Say("the fullest disk holds %s today", t.Today)
	}
	switch {
	case t.Grown > 0:
		return w.Say("%s, and %s after a year of disk.growth", p, t.Grown)
	case t.Today > 0 && t.Largest > t.Today+t.Today/10:
		return w.Say("%s, and may reach %s", p, t.Largest)
	}
	return p
}

// takeGrounds returns the grounds of a threshold, which follow the headline wherever that is shown. They start with the threshold if the
// headline has had no room for it, and do not repeat the headline's condition.
func (h *headline) takeGrounds() []Part {
	all := slices.Concat(h.clauses, h.below)
	i := slices.IndexFunc(all, is[Threshold])
	if i < 0 {
		return nil
	}
	t := all[i].(Threshold)
	t.MayBeFillingUp = t.MayBeFillingUp && !is[ifSteady](h.condition)
	sentences := h.Sentences(t.Grounds(h.Words)...)
	if i >= len(h.clauses) {
		sentences, h.below = t.Sentences(h.Words), slices.DeleteFunc(h.below, is[Threshold])
	}
	return []Part{Text(format.SpellOut(sentences))}
}

// WithEvenWrites is the condition of a solved size limit.
const WithEvenWrites Verdict = "if the writes are even" //text:yes
