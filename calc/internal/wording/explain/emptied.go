package explain

import (
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Emptied is a topic that receives no records, so that retention deletes all its segments.
type Emptied struct {
	Size     units.Bytes // 0 if another sentence has it
	Within   units.Millis
	IsTiered bool // the records stay in remote storage

	KeepsActive  bool // a service deletes only full segments
	IsOneSegment bool // no partition has more
}

// Phrase returns words such as "nothing is written, so retention deletes all 2.40 TB within 1 d".
func (e Emptied) Phrase(w brief.Words) brief.Phrase {
	switch {
	case e.KeepsActive && e.IsOneSegment:
		return w.Say("nothing is written, so the active segment never fills, and its records stay")
	case e.KeepsActive:
		return w.Say("nothing is written, so retention deletes the full segments within about %s, and the active one stays", about(e.Within))
	}
	what := w.Say("the rest")
	if e.Size > 0 {
		what = w.Say("all %s", e.Size)
	}
	if e.IsTiered {
		return w.Say("nothing is written, so the local retention removes %s from the brokers within about %s", what, about(e.Within))
	}
	return w.Say("nothing is written, so retention deletes %s within about %s", what, about(e.Within))
}
