package effect

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	retention "github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// OfRuns is [Of] for two simulations of a topic. It also follows the scheduled changes. The simulations can add a
// loss to what the table says, and never remove one.
func OfRuns(before, after *core.Answer) Effect {
	old, now := before.Scenario, after.Scenario
	e := OfInputs(old.Input(), now.Input())
	oldLogs, newLogs := scheduledLogs(old), scheduledLogs(now)
	sameSteps := old.Input().Value(conf.Steps) == now.Input().Value(conf.Steps) && len(oldLogs) == len(newLogs)
	for i, log := range newLogs {
		if sameSteps {
			e = e.Or(OfLogs(oldLogs[i], log))
		} else {
			e = e.Or(OfLogs(old.Log(), log))
		}
	}
	from, to := simulatedLife(before), simulatedLife(after)
	isShorter := to < from-from/100
	if 0 < to && isShorter && now.MeanRate() == old.MeanRate() {
		e.Loss = max(e.Loss, Expired)
		e.OldLife, e.NewLife = Life(before), Life(after)
	}
	e.IsHarmless = to > 0 && (from > 0 && !isShorter || 0 <= e.Retention && e.Retention <= to)
	return e
}

// scheduledLogs returns the configuration after each scheduled change of it.
func scheduledLogs(s core.Scenario) (logs []sim.LogConfig) {
	for _, step := range s.Steps() {
		if change, ok := step.Do.(sim.Configure); ok {
			logs = append(logs, change.Log)
		}
	}
	return logs
}

// Or returns the effect with the worse loss, or e if the losses are equal. It needs a restart if either does.
func (e Effect) Or(other Effect) Effect {
	restart := e.Restart || other.Restart
	if other.Loss > e.Loss {
		e = other
	} else if other.Loss == e.Loss {
		e.IsHarmless = e.IsHarmless && other.IsHarmless
	}
	e.Restart = restart
	return e
}

// Life returns the longest time for which a record stays readable, or 0 if retention deletes none. It is also 0 for
// an example throughput, which says nothing about the topic.
func Life(a *core.Answer) units.Millis {
	life, _ := BoundedLife(a)
	return life
}

// BoundedLife is [Life], and reports whether that holds for every timing of the retention checks. The simulation has only one
// timing, so its own age applies if no bound is close to it.
func BoundedLife(a *core.Answer) (life units.Millis, isBound bool) {
	life = simulatedLife(a)
	bound, known := retention.LongestAge(a.Scenario)
	latest := intmath.Add(intmath.Add(life, life/20), a.Scenario.Broker().RetentionCheckInterval)
	if life > 0 && known && life <= bound && bound <= latest && !rollsByIndex(a) {
		return bound, true
	}
	return life, false
}

// rollsByIndex reports whether most segments roll before they reach segment.bytes or segment.ms, which the bound assumes.
func rollsByIndex(a *core.Answer) bool {
	reason, _ := outcome.TopReason(a.Timeline.Counts().RollsBy)
	return outcome.KeyOf(reason) == "segment.index.bytes"
}

func simulatedLife(a *core.Answer) units.Millis {
	if !a.Scenario.Input().HasThroughput() {
		return 0
	}
	counts, ages := a.Timeline.Counts(), a.Timeline.Ages().Readable
	log := a.Scenario.Log()
	if counts.Deletions == 0 || ages.Empty() || log.Compact || log.RemoteStorage && counts.RemoteDeletions == 0 {
		return 0
	}
	return ages.High
}
