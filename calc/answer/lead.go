package answer

import (
	"sync"

	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/report"
)

// This file gives an answer the verdict of the judge that judge.go has chosen. Every format reads that verdict from the brief.

// leadWith gives an answer the first screen of another. unless may be nil. It is asked once somebody reads that screen, and sees the answer
// with its own.
func (a *Answer) leadWith(other *Answer, unless func(own, other *Answer) bool) {
	own := *a
	a.ledBy = other
	keepsOwn := sync.OnceValue(func() bool { return unless != nil && unless(&own, other) })
	a.brief = func() *brief.Brief {
		if keepsOwn() {
			return own.brief()
		}
		return other.brief()
	}
}

// judgedBy gives the answer about one topic the verdict of an answer about the cluster. Detail stays.
func (a *Answer) judgedBy(all *Answer) *Answer {
	a.leadWith(all, nil)
	a.Status, a.Summary, a.Fullest, a.details = all.Status, all.Summary, all.Fullest, all.details
	a.Warnings, a.ModelLimits = all.Warnings, all.ModelLimits
	return a
}

// verdict returns what the outputs of a [Partition] or a [Compare] say about the disks.
func (a *Answer) verdict() report.Verdict {
	v := report.Verdict{Sentence: a.brief().Summary()}
	if a.ledBy != nil {
		v.Before, v.After = a.ledBy.ofCluster().disks.Levels(a.brief())
	}
	return v
}

// fails reports whether the exit code is 1, which some JSON formats have as a field.
func (a *Answer) fails() bool { return a.Status == Fails || a.brief().Status == StatusFails }

// leadWithToday gives a solution the first screen and the details of the answer about the disks as they are.
func (a *Answer) leadWithToday(today *Answer) {
	a.leadWith(today, nil)
	a.details = today.details
}
