package card

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// This file compares an answer with the one that its link opens, for the CLI and for the page.

var errOtherAnswer = errors.New("the page would answer differently")

func otherAnswer(opened *answer.Answer) error {
	return fmt.Errorf("%w (%s)", errOtherAnswer, opened.Brief().Headline)
}

// Agree reports whether the answer that a link opens has the status, the figures and the cost of the one that it was written for.
func Agree(shown, opened *answer.Answer) bool { return agree(shown, shown, opened, shown.IsChange()) }

// AgreesWith is [Agree] for the answer that a card has drawn.
func (c *Card) AgreesWith(shown *answer.Answer) bool { return Agree(shown, c.source.answer) }

// agree reports whether a link opens the verdict of said and the figures of drawn, which is usually the same answer.
func agree(said, drawn, opened *answer.Answer, compares bool) bool {
	if !isNear(said.Cost(), opened.Cost()) {
		return false
	}
	other := opened.Brief()
	if t, o := drawn.Brief().Transition, other.Transition; t != nil && o != nil {
		if !isNear(int64(t.Today), int64(o.Today)) || !isNear(int64(t.Highest), int64(o.Highest)) {
			return false
		}
	}
	if compares && hasDisks(said) && hasDisks(opened) && !isNear(int64(said.Fullest.Peak), int64(opened.Fullest.Peak)) {
		return false // the headline may be from a simulation of one topic
	}
	// The plan of a running cluster continues today's logs, whose segments can move a peak a little.
	own, its := judgedBar(drawn), judgedBar(opened)
	if !isNear(int64(own.Size), int64(its.Size)) || max(own.Peak-its.Peak, its.Peak-own.Peak) > own.Peak/500 {
		return false
	}
	return said.Brief().Status == other.Status && slices.EqualFunc(figuresOf(drawn), figuresOf(opened), isNear)
}

// judgedBar returns the bar that decides a check against a service. The others show today's level. It is empty for any other answer.
func judgedBar(a *answer.Answer) (none answer.Bar) {
	bars := a.Brief().Bars
	if a.Instance == nil || len(bars) == 0 {
		return none
	}
	return bars[max(0, slices.IndexFunc(bars, func(b answer.Bar) bool { return !b.Aside }))]
}

// figuresOf returns the figures that two answers to one question must share. Their sentences may differ.
func figuresOf(a *answer.Answer) (all []int64) {
	if a.Fullest != nil {
		all = append(all, int64(a.Fullest.Peak), int64(a.Fullest.Size))
	}
	switch detail := a.Detail.(type) {
	case *core.Answer:
		all = append(all, int64(detail.Timeline.Peak().Log.Bytes), int64(detail.Timeline.Peak().Remote.Bytes), detail.Scenario.Partitions())
	case *core.MetadataFinding:
		if detail != nil {
			all = append(all, int64(detail.From), int64(detail.Least.Time), int64(detail.Restart.Segments))
		}
	case *sizing.Result:
		all = append(all, solvedFigures(a)...)
	}
	return all
}

// solvedFigures returns the distinct values of a solution: sizes or counts, times, and bytes per second.
func solvedFigures(a *answer.Answer) (all []int64) {
	if storage := a.Detail.(*sizing.Result).StorageBytes; storage != nil {
		all = append(all, int64(*storage))
	}
	plan := a.Plan()
	if plan == nil {
		return all
	}
	for _, p := range link.PairsOf(plan.Solved).Without("disk") { // it may be that of a volume, and the fullest disk has it too
		if size, err := units.ParseBytes(p.Value); err == nil {
			all = append(all, int64(size))
		} else if time, err := units.ParseMillis(p.Value); err == nil {
			all = append(all, int64(time))
		} else if rate, err := units.ParseRate(p.Value); err == nil {
			all = append(all, rate.PerSecond())
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// isNear allows for a disk that is divided among its log directories, and rounded.
func isNear(a, b int64) bool { return a == b || max(a, b)-min(a, b) <= max(a, b)/2000 }
