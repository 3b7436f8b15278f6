package brief

import "github.com/partsize/partsize/calc/internal/base/format"

// This file has the parts of an answer of "size" that depend on the placement of the replicas.

// IfBalanced is the solution for balanced replicas, and may have the figure for Kafka's placement.
type IfBalanced struct {
	Balanced  Part
	Otherwise string
	About     bool // Otherwise depends on luck
}

// Phrase returns words such as "the cluster needs 7 brokers if you balance the replicas, and about 10 if you do not".
func (b IfBalanced) Phrase(w Words) Phrase {
	switch {
	case w.hasCondition && (b.Otherwise == "" || w.OneFigure):
		return w.Say("%s with balanced replicas", b.Balanced)
	case w.hasCondition && b.About:
		return w.Say("%s with balanced replicas, and about %s without", b.Balanced, b.Otherwise)
	case w.hasCondition:
		return w.Say("%s with balanced replicas, and %s without", b.Balanced, b.Otherwise)
	case b.Otherwise == "" || w.OneFigure:
		return w.Say("%s if you balance the replicas", b.Balanced)
	case b.About:
		return w.Say("%s if you balance the replicas, and about %s if you do not", b.Balanced, b.Otherwise)
	}
	return w.Say("%s if you balance the replicas, and %s if you do not", b.Balanced, b.Otherwise)
}

// OrIfBalanced is the solution for Kafka's placement, which the user has chosen, with the figure for balanced replicas.
type OrIfBalanced struct {
	Kafka    Part
	Balanced string
}

// Phrase returns words such as "the cluster needs about 10 brokers, or 7 with balanced replicas".
func (o OrIfBalanced) Phrase(w Words) Phrase {
	if w.OneFigure {
		return o.Kafka.Phrase(w)
	}
	return w.Say("%s, or %s with balanced replicas", o.Kafka, o.Balanced)
}

// OnlyBalanced is a solution to which Kafka's placement is no alternative.
type OnlyBalanced struct{ Balanced Part }

// Phrase returns words such as "the cluster needs 15 brokers, with balanced replicas".
func (b OnlyBalanced) Phrase(w Words) Phrase { return w.Say("%s, with balanced replicas", b.Balanced) }

// Unbalanced is how full Kafka's placement makes the brokers that are enough for balanced replicas.
type Unbalanced struct {
	Amount
	Brokers int
}

// Phrase returns the sentence.
func (u Unbalanced) Phrase(w Words) Phrase {
	return w.Say("with Kafka's own placement on %d brokers, the fullest disk reaches %s", u.Brokers, format.Share(u.Bytes, u.Size))
}
