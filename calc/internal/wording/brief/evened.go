package brief

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
)

// Evened is the most that moves between today's disks can gain.
type Evened struct {
	Best   Bar
	Copies calc.Bytes // at least
}

// Phrase returns the sentences.
func (e Evened) Phrase(w Words) Phrase {
	return w.Say("evening out the disks needs no purchase, and copies at least %s. At best, a disk %s. Racks or large partitions may prevent that",
		e.Copies, e.result(w))
}

// result returns words such as "peaks at 62 %" or "is full after 76 d".
func (e Evened) result(w Words) Phrase {
	if e.Best.Status == Fails && e.Best.Note != "" {
		return w.Say("is %s", e.Best.Note)
	}
	return w.Say("peaks at %s", format.Share(e.Best.Peak, e.Best.SizeAtPeak()))
}

// DecidingBar returns the most urgent bar of a disk with a size.
func (b *Brief) DecidingBar() (_ Bar, found bool) {
	i := slices.IndexFunc(b.Bars, func(bar Bar) bool { return !bar.Aside && bar.Size > 0 })
	if i < 0 {
		return Bar{}, false
	}
	return b.Bars[i], true
}
