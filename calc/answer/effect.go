package answer

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// Effect is what a change of a topic's settings does to a running cluster.
type Effect struct {
	Caution   string // what it deletes, and whether it needs a restart; empty if it does neither
	LosesData bool   // it deletes records that the old settings keep
}

// EffectOf returns the effect of the change between the two simulations of a [Compare].
func EffectOf(before, after *core.Answer) Effect {
	e := effect.OfRuns(before, after)
	return Effect{Caution: advice.Caution(e), LosesData: e.Loss == effect.Retained}
}

// Effect returns the effect of the change of a [Compare], as its brief judges it. Unlike [EffectOf], it knows that a size limit which
// the throughput never reaches, and a safe retention of the remote log metadata, lose no data. It is empty for other questions.
func (a *Answer) Effect() Effect {
	topic, isTopic := a.topic()
	if !isTopic {
		return Effect{}
	}
	change := topic.judged.Change()
	return Effect{Caution: change.Caution(), LosesData: change.Loss == effect.Retained}
}
