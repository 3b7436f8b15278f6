package brief

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Endless is the topics that keep their records forever.
type Endless struct {
	Topics Some        // empty for the only topic
	PerDay units.Bytes // with all replicas; 0 if the throughput changes over time
}

// Phrase returns words such as "topic audit grows without limit, by 259 GB per day with replicas".
func (e Endless) Phrase(w Words) Phrase {
	switch {
	case e.PerDay == 0 && e.Topics.Count == 0:
		return w.Say("the topic grows without limit")
	case e.PerDay == 0:
		return w.Say(textfmt.Plural(e.Topics.Count, "%s grows without limit", "%s grow without limit"), Title(e.Topics.Names))
	case e.Topics.Count == 0:
		return w.Say("the topic grows without limit, by %s per day with replicas", e.PerDay)
	}
	return w.Say(textfmt.Plural(e.Topics.Count, "%s grows without limit, by %s per day with replicas", "%s grow without limit, by %s per day with replicas"), Title(e.Topics.Names), e.PerDay)
}

// SizesAfter is the time that the figures for [Endless] topics are for.
type SizesAfter units.Millis

// Phrase returns the sentence.
func (t SizesAfter) Phrase(w Words) Phrase {
	return w.Say("no disk lasts forever, so the sizes are those after %s", units.Millis(t))
}
