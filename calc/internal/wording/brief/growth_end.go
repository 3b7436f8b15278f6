package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts about a disk.growth that Kafka ends.

// LevelsOff is the level at which the retention time should stop a disk that is still filling up.
type LevelsOff struct {
	Disk Fullest
	Amount
	After units.Millis
	Above goal.Limit // the limit that the level exceeds, or zero
}

// Phrase returns words such as "the fullest broker should level off at 76 % after 3 d".
func (l LevelsOff) Phrase(w Words) Phrase {
	level := w.Say("%s should level off at %s after %s", l.Disk, format.Share(l.Bytes, l.Size), format.Date(l.After))
	if l.Above.Share == 0 {
		return level
	}
	return w.Say("%s, above the %s limit", level, l.Above)
}

// IfGrowthEnds is the most that the disks need if the growth lasts for only one retention time.
type IfGrowthEnds struct {
	Retention units.Millis
	Disk      Fullest
	Amount
	Enough     units.Bytes // the disk size to name in place of the level, or 0
	IsInstance bool        // that size is the storage of a whole instance
}

// Phrase returns the sentence.
func (e IfGrowthEnds) Phrase(w Words) Phrase {
	ends := w.Say("if the topics are only filling their %s of retention, the growth ends", e.Retention)
	switch {
	case e.Enough == 0:
		return w.Say("%s, and %s reaches at most %s", ends, e.Disk, format.Share(e.Bytes, e.Size))
	case e.IsInstance:
		return w.Say("%s, and %s of storage is enough", ends, format.Disk(w.Units, e.Enough))
	}
	return w.Say("%s, and disks of %s are enough", ends, format.Disk(w.Units, e.Enough))
}
