package diff

import (
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file keeps a harmless retention.bytes from counting as a loss.

// judgeLimit notes whether a lower size limit keeps all that a topic does today.
func (t *Topic) judgeLimit(before, after *side) {
	if effect.OfLogs(t.before.log, t.after.log).LosesBy("retention.bytes") {
		t.limit = fit.SizeLimitOf(after.Goals, before.Description, &t.before.Topic, after.Description, &t.after.Topic)
	}
}

// harmlessLimits returns what holds for all harmless size limits.
func (r *Result) harmlessLimits() (all fit.SizeLimit) {
	for i := range r.Topics {
		all = all.And(r.Topics[i].limit)
	}
	return all
}

// limitParts returns the clause for those limits, unless records are lost anyway.
func (r *Result) limitParts() []brief.Part {
	limits := r.harmlessLimits()
	if !limits.IsHarmless || r.some(func(t *Topic) bool { return t.loss() != "" }) || r.defaultsLoss() != "" {
		return nil
	}
	return []brief.Part{limits.HarmlessLimit}
}
