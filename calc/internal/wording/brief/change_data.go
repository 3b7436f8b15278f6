package brief

import (
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts about the data that a change deletes or copies.

// FreesNow is what a change deletes at once of a measured size.
type FreesNow struct{ Bytes, Today units.Bytes }

// Phrase returns words such as "this frees about 40 GB of today's 90 GB".
func (f FreesNow) Phrase(w Words) Phrase {
	return w.Say("this frees about %s of today's %s", f.Bytes, f.Today)
}

// FreesInTotal is [FreesNow] beside the level of one disk.
type FreesInTotal units.Bytes

// Phrase returns the sentence.
func (f FreesInTotal) Phrase(w Words) Phrase {
	return w.Say("the next retention check frees about %s in total", units.Bytes(f))
}

// Copies is the data that a reassignment copies.
type Copies units.Bytes

// Phrase returns the sentence.
func (c Copies) Phrase(w Words) Phrase {
	return w.Say("the reassignment copies about %s", units.Bytes(c))
}

// SmallestRack is the number of brokers in the smallest and in the largest rack, if each has a replica of every partition.
type SmallestRack struct{ Brokers, Largest int }

// Phrase returns the sentences.
func (r SmallestRack) Phrase(w Words) Phrase {
	return w.Say("each rack stores a replica of every partition, but the racks have %d to %d brokers, so the smallest is the fullest", r.Brokers, r.Largest)
}

// addData adds the facts of a change about its data. Only a retention time that is cut short must be in the headline.
func (h *headline) addData(b *Brief) {
	c := b.Change
	if c.CutShort != nil && !b.LeadsWithShortRetention() {
		h.clauses = append(h.clauses, c.CutShort)
	}
	if c.Frees != nil && !is[FreesNow](h.finding.Fact) {
		h.besides = append(h.besides, c.Frees)
	}
	if c.Copies != nil {
		h.besides = append(h.besides, c.Copies)
	}
}
