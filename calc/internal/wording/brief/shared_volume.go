package brief

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// SharedVolume is the guess that some empty log directories are on one volume.
type SharedVolume struct {
	Paths []string
	Size  units.Bytes
}

// Phrase returns words such as "/data/a and /data/b are empty, so a scan cannot tell one volume from several".
func (v SharedVolume) Phrase(w Words) Phrase {
	return w.Say("%s are almost empty, so a scan cannot tell one disk from several. The figures assume that they share one volume of %s", v.subject(), v.Size)
}

func (v SharedVolume) subject() string {
	if len(v.Paths) == 1 { // brokers on one host
		return "the log directories" //text:yes
	}
	return textfmt.And(textfmt.First(v.Paths, 3))
}

// IfSeparate is the usage if the log directories of a [SharedVolume] are separate disks.
type IfSeparate struct {
	Separate Amount
	Fills    bool // one volume would fill up; otherwise it would exceed the usage limit
}

// Phrase returns words such as "separate disks peak at 61 % (1.23 TB of 2 TB), but one shared volume is too small".
func (s IfSeparate) Phrase(w Words) Phrase {
	if s.Fills {
		return w.Say("separate disks peak at %s, but one shared volume is too small", s.Separate)
	}
	return w.Say("separate disks peak at %s, but one shared volume exceeds the usage limit", s.Separate)
}

// DiskCountGap returns the gap of a [SharedVolume] that decides a verdict.
func DiskCountGap(next gap.Next) gap.Gap {
	return gap.Gap{Missing: "the number of disks", Next: next, About: gap.Capacity, MayExcuse: true}
}
