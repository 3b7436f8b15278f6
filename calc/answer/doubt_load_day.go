package answer

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file weighs a load without a day beside a growth. All figures are for a load that starts today. The question is asked again for the
// last day of the time to plan for, when the load weighs most.

var (
	dayOfLoad   = gap.Gap{Missing: "the day of the load", Next: gap.Set("", cluster.InKey+"=TIME"), About: gap.Usage}
	startsToday = brief.Words{}.Say("the figures are for a load that starts today; set in=TIME (0 for today)")
)

// weighDayOfLoad returns the entry for the last day. isOpen is false if the day is specified, or cannot matter.
func (j *job) weighDayOfLoad(q Question, a *Answer, s *scenario.Scenario, d brief.Draft) (entry brief.Entry, isOpen bool) {
	starts := s.LatestLoadStart()
	if starts <= 0 {
		return entry, false
	}
	entry.Rank = brief.Doubt
	own := d.Brief()
	if own.Status == brief.Fails || a.overQuota {
		return entry, true
	}
	later, other := j.askWithReading(reading{apply: func(s *scenario.Scenario) *scenario.Scenario {
		return s.With(nil, append(s.Input.Restore(), conf.Edit{Key: cluster.InKey, Value: starts.Text()})) // the cut lasts as long, even if it ends on a date
	}}, q)
	w := own.Words()
	today, last := changedBar(own), changedBar(other)
	isAbove := func(bar brief.Bar) bool { return bar.Size > 0 && own.Limit.Status(bar.Peak, bar.Size) != brief.OK }
	_, solves := q.(Size)
	switch {
	case other == nil: // nothing shows that the last day fits
	case solves && isSolved(a):
		if isSameSolution(a, later) {
			return entry, true
		}
		entry.Holds = own.Leading()
		entry.Holds.Fact = w.Say("%s if the load starts today. After the growth, %s", entry.Holds.Fact, other.Leading().Fact)
	case isAbove(today) || own.Status == brief.Tight:
		if level := format.Share(last.Peak, last.SizeAtPeak()); isAbove(last) && level != format.Share(today.Peak, today.SizeAtPeak()) {
			entry.Clause = w.Say("after the growth, the load would reach %s", level)
		}
		return entry, true
	case isAbove(last):
		entry.Holds.Fact = w.Say("a disk reaches %s if the load starts today, and %s if it comes after the growth",
			format.Share(today.Peak, today.SizeAtPeak()), format.Share(last.Peak, last.SizeAtPeak()))
	case other.Status == brief.Tight || other.Status == brief.Fails: // by a rule of a service
		entry.Holds.Fact = w.Say("if the load comes after the growth, %s", other.Leading().Fact)
	case len(own.GapsOfFreedSpace()) > 0 || s.Today().DiskUsed() == "":
		return entry, true
	default:
		condition := conditionOfBound(later, other)
		if condition == "" {
			return entry, true
		}
		entry.Holds.Fact = w.Say("a disk reaches %s if the load starts today. After the growth, it is below %s %s",
			format.Share(today.Peak, today.SizeAtPeak()), own.Limit, brief.Text(condition))
		entry.HoldsHasBound = true
	}
	entry.Despite, entry.Causes = []brief.Open{{Gap: dayOfLoad}}, []brief.Part{startsToday}
	return entry, true
}

// conditionOfBound returns what keeps the disks of a judged answer within their limit, or "" if its bound does. b is its brief, which lacks the
// bound if it is only about the changed side.
func conditionOfBound(a *Answer, b *brief.Brief) string {
	if r, isCluster := a.result.(*clusterResult); isCluster && len(b.GapsOfFreedSpace()) == 0 {
		d := a.draft()
		r.disks.AddBound(&d)
		b = d.Brief()
	}
	if gaps := b.GapsOfFreedSpace(); len(gaps) > 0 {
		return cmp.Or(gaps[0].AtLeast, gaps[0].If)
	}
	return ""
}

// changedBar returns the bar that a brief is judged by, or the zero value. The brief may be nil.
func changedBar(b *brief.Brief) (none brief.Bar) {
	if b == nil {
		return none
	}
	if i := slices.IndexFunc(b.Bars, func(bar brief.Bar) bool { return !bar.Aside }); i >= 0 {
		return b.Bars[i]
	}
	return none
}

// isSameSolution reports whether two answers to a [Size] have the same value. Without disks per broker, that is the storage that they need.
func isSameSolution(a, other *Answer) bool {
	if own, others := a.Plan(), other.Plan(); own != nil && others != nil {
		return slices.Equal(own.Solved, others.Solved)
	}
	return other.Status != Fails && a.Fullest != nil && other.Fullest != nil && other.Fullest.Peak <= a.Fullest.Peak
}
