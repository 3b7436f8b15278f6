package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file tells the course of a load that ends. Its times count from the start of the load.

// LoadFills is a load that takes a disk to its ceiling.
type LoadFills struct {
	Needs        Amount
	After, Lasts units.Millis
	Ceiling      usage.Ceiling
}

// Phrase returns words such as "the load needs 129 %, and a disk is full on its third day".
func (l LoadFills) Phrase(w Words) Phrase {
	if l.Ceiling.IsThreshold() {
		return w.Say("the load needs %s, and a disk reaches the threshold %s", format.Share(l.Needs.Bytes, l.Needs.Size), l.when(w))
	}
	return w.Say("the load needs %s, and a disk is full %s", format.Share(l.Needs.Bytes, l.Needs.Size), l.when(w))
}

func (l LoadFills) when(w Words) Phrase {
	days := []Phrase{
		w.Say("on its first day"), w.Say("on its second day"), w.Say("on its third day"), w.Say("on its fourth day"),
		w.Say("on its fifth day"), w.Say("on its sixth day"), w.Say("on its seventh day"),
	}
	switch day := int(l.After / units.Day); {
	case l.After > l.Lasts:
		return w.Say("before its records expire")
	case l.Lasts < units.Day:
		return w.Say("before it ends")
	case day < len(days):
		return days[day]
	default:
		return w.Say("on day %d of the load", day+1)
	}
}

// GrowthComesFirst is a ceiling that a disk reaches before a load starts.
type GrowthComesFirst usage.Ceiling

// Phrase returns the sentence.
func (g GrowthComesFirst) Phrase(w Words) Phrase {
	if usage.Ceiling(g).IsThreshold() {
		return w.Say("the growth takes the disk to the threshold before the load starts")
	}
	return w.Say("the growth fills the disk before the load starts")
}

// LoadExpires is when the last records of a load expire, and the usage afterwards, which may be empty.
type LoadExpires struct {
	After      units.Millis
	IsLater    bool // the load does not start today
	Afterwards Amount
	// FollowsLoad reports that the sentence before it is about the load.
	FollowsLoad bool
}

// Phrase returns the sentence.
func (l LoadExpires) Phrase(w Words) Phrase {
	when := w.Say("within %s", l.After)
	if l.IsLater {
		when = w.Say("%s after it starts", l.After)
	}
	expire := w.Say("the last records of the load expire %s", when)
	if l.FollowsLoad {
		expire = w.Say("its last records expire %s", when)
	}
	if l.Afterwards.Bytes == 0 || l.Afterwards.Size == 0 {
		return expire
	}
	return w.Say("%s, and the usage is then back at %s", expire, format.Share(l.Afterwards.Bytes, l.Afterwards.Size))
}
