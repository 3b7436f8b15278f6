package brief

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file says in the report of a change by when it must be made.

// deadline returns today's level, and what happens without the change or its remedy. It leads with a date only if the change prevents
// that. isDated reports that it says when today's disks are full.
func (r *report) deadline() (markdown string, isDated bool) {
	first, w := r.Decision.First, r.brief.Words()
	if first == nil || first.Peak.Size == 0 {
		return "", false
	}
	sentences := r.say(r.levelToday(*first), r.prospect(*first))
	if when := r.when(*first); when != nil && r.Decision.With.isBetterThan(*first) {
		sentences = textfmt.Sentences(strong(r.say(w.Say("deadline: %s", when))), sentences)
	}
	return sentences, first.Full != nil && r.Decision.Remedy == 0
}

// isBetterThan reports whether a disk stays emptier than another, or lasts longer.
func (p Prospect) isBetterThan(other Prospect) bool {
	if other.Full != nil && (p.Full == nil || p.Full.At > other.Full.At) {
		return true
	}
	return p.Peak.Size > 0 && p.Peak.Bytes+p.Peak.Size/200 < units.Bytes(intmath.MulDiv(int64(other.Peak.Bytes), int64(p.Peak.Size), int64(other.Peak.Size)))
}

func (r *report) isAboveToday(p Prospect) bool {
	return r.brief.Limit.Status(p.Today.Bytes, p.Today.Size) != OK
}

// when returns the time by which the change is needed, or nil if it is not known.
func (r *report) when(first Prospect) Part {
	w, at, date := r.brief.Words(), first.AboveAt, first.above()
	if at == 0 && first.Full != nil {
		at, date = first.Full.At, cmp.Or(first.full().distant, format.Date(first.Full.At))
	}
	load := slices.IndexFunc(r.brief.Appendix.Changes, func(e Edit) bool { return e.IsLoad })
	switch hasRemedy := r.Decision.Remedy != 0; {
	case r.isAboveToday(first):
	case hasRemedy && load >= 0 && (at == 0 || at >= r.brief.Appendix.Changes[load].Starts.At):
		if starts := r.brief.Appendix.Changes[load].Starts; starts.Date == "" && starts.At > 0 && r.dayAfter(starts.At) != "" {
			return w.Say("before the load starts on %s, %s", r.dayAfter(starts.At), starts)
		} else if starts.At > 0 {
			return w.Say("before the load starts %s", starts)
		}
		return w.Say("before the load starts")
	case hasRemedy && load < 0 && at > 0 && r.dayAfter(at) != "":
		return w.Say("%s, if the rest of the change is made today", r.by(at, date))
	case hasRemedy && load < 0:
		return w.Say("before the rest of the change")
	case at > 0:
		return r.by(at, date)
	case first.Full == nil && (first.Within > 0 || !first.IsSteady || r.brief.Limit.Status(first.Peak.Bytes, first.Peak.Size) == OK):
		return nil
	}
	return w.Say("now")
}

// above returns the date of the limit. As in an answer about today, a distant one of a growing throughput is in months.
func (d Deadlines) above() string {
	if d.Traffic != "" && d.Full != nil {
		return Outgrown{At: d.AboveAt, Full: d.Full.At}.Text(d.AboveAt)
	} else if d.Traffic != "" {
		return Outgrown{At: d.AboveAt}.Text(d.AboveAt)
	}
	return format.Date(d.AboveAt)
}

// full is [Deadlines.above] for Full, which is not nil.
func (d Deadlines) full() FullAt {
	full := *d.Full
	if d.Traffic != "" {
		full.distant = DistantDate(full.At, d.AboveAt)
	}
	return full
}

// levelToday returns words such as "the fullest disk reaches 62 % today, and grows by 18 GB per day". It is nil without a level.
func (r *report) levelToday(p Prospect) Part {
	w := r.brief.Words()
	if p.Today.Bytes == 0 || p.Today.Size == 0 {
		return nil
	}
	level := w.Say("%s reaches %s today", r.judged(w.Say("the fullest disk")), UsedShare(p.Today.Bytes, p.Today.Size))
	if r.Age.IsOld() {
		level = w.Say("%s was at %s in the scan", r.judged(w.Say("the fullest disk")), UsedShare(p.Today.Bytes, p.Today.Size))
	}
	if p.Lost != usage.NoFailure {
		level = w.Say("after %s today, the fullest disk would need %s", Lost(p.Lost), r.level(p.Today))
	} else if p.Today.Bytes > p.Today.Size {
		level = w.Say("today's data needs %s of %s", r.level(p.Today), r.judged(w.Say("the fullest disk")))
	} else if r.isAboveToday(p) {
		level = w.Say("%s, which is above the %s limit", level, r.brief.Limit)
	}
	switch {
	case p.Daily > 0:
		return w.Say("%s, and grows by %s per day", level, p.Daily)
	case p.Traffic != "":
		return w.Say("%s, and the traffic grows by %s", level, p.Traffic)
	}
	return level
}

// judged returns the words for a disk, unless the percentages are those of an instance.
func (r *report) judged(disk Part) Part {
	if r.isOfInstance() {
		return r.brief.Words().Say("the storage")
	}
	return disk
}

// prospect returns words such as "without the change, the disk passes the 80 % limit after 30 days, and is full after 63 days". It is nil
// if today's level says it all.
func (r *report) prospect(p Prospect) Part {
	w := r.brief.Words()
	disk := r.judged(w.Say("the disk"))
	if p.Today.Bytes == 0 {
		disk = r.judged(w.Say("the fullest disk"))
	}
	var fact Part
	if p.AboveAt > 0 && !r.isAboveToday(p) {
		fact = w.Say("%s passes the %s limit after %s", disk, r.brief.Limit, p.above())
	}
	switch {
	case p.Full != nil && fact != nil && p.Full.isFull() && p.Full.Ceiling.Proviso == usage.Always:
		fact = w.Say("%s, and is %s", fact, p.full())
	case p.Full != nil:
		fact = w.Join(", and ", fact, p.full().on(w, disk))
	case fact != nil:
	case r.level(p.Peak) == r.level(p.Today), p.IsSteady && p.Within == 0 && r.brief.Limit.Status(p.Peak.Bytes, p.Peak.Size) == OK:
		return nil
	default:
		fact = w.Say("%s needs %s", disk, r.peak(p))
		if p.Within > 0 {
			fact = w.Say("%s within %s", fact, Horizon(p.Within))
		}
		if p.Lost != usage.NoFailure {
			fact = w.Say("%s after %s", fact, Lost(p.Lost))
		}
	}
	if p.IsUpperEnd {
		return Deadline{FullAt: *p.Full, IsUpperEnd: true}
	}
	return w.Say("%s, %s", r.Decision.Remedy, fact)
}
