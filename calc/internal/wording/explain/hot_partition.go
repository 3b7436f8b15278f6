package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// IfStillHot is the usage of a disk if the hot partitions of some topics stay as hot as they are today.
type IfStillHot struct {
	Topics string
	brief.Amount
}

// Phrase returns words such as "a disk needs 117 % (1.76 TB of 1.5 TB) if the hot partitions of topic orders stay hot".
func (h IfStillHot) Phrase(w brief.Words) brief.Phrase {
	return w.Say("a disk peaks at %s (%s of %s) if the hot partitions of %s stay hot", format.Share(h.Bytes, h.Size), h.Bytes, h.Size, h.Topics)
}

// Abridged leaves out the names.
func (h IfStillHot) Abridged() brief.Part {
	return brief.Words{}.Say("a disk peaks at %s if today's hot partitions stay hot", format.Share(h.Bytes, h.Size))
}

// EvenSpread names the assumption that [IfStillHot] doubts.
const EvenSpread brief.Text = "The other figures assume that the writes are spread evenly, but today's partitions are uneven. A hot key stays in one partition."
