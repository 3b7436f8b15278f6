package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// This file tells the effect of a change from that of the growth which follows it.

// growth returns the time for which the levels include a growing throughput, or 0.
func (f FromToday) growth() units.Millis {
	grows := func(t cluster.TopicChange) bool { return throughputGrows(t.Input()) }
	if f.Way == nil || f.Settles || !slices.ContainsFunc(f.Topics(), grows) {
		return 0
	}
	return f.Way.Horizon()
}

func throughputGrows(in core.Input) bool {
	if !in.IsSet("produce.growth") {
		return false
	}
	s, err := core.NewScenario(in)
	return err != nil || outcome.ThroughputGrows(s)
}

// hasRoughDates reports whether the disks stay below their limit until the topics with an assumed retention have renewed their records.
// Growth then decides the dates. A shorter retention advances them by a few days at most, and a longer one delays them.
func (f FromToday) hasRoughDates() bool {
	if f.hasDates() || f.growth() == 0 || f.Delta.Needs != nil {
		return false
	}
	return !slices.ContainsFunc(f.Topics(), func(t cluster.TopicChange) bool {
		retention, _ := t.Log.LocalRetention()
		// Unless a factor scales a measured size, the level itself rests on the assumption, and a longer retention can raise it.
		return t.HasAssumedPace() && (cluster.SizeOf(t.Was) == nil || t.Log != t.Old || f.Way.AboveFrom <= retention+f.Way.Span)
	})
}
