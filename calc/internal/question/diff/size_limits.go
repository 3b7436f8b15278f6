package diff

import (
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file gives a lower retention.bytes its threshold, if no partition is known to reach it.

// judgeLimit notes what a lower size limit does to a topic.
func (t *Topic) judgeLimit(before, after *side) {
	if effect.OfLogs(t.before.log, t.after.log).LosesBy("retention.bytes") {
		t.limit = fit.SizeLimitOf(before.Cluster, &t.before.Topic, after.Cluster, &t.after.Topic)
	}
}

// sizeLimit returns what holds for all size limits that have a threshold.
func (r *Result) sizeLimit(q quote) (all fit.SizeLimit) {
	for _, t := range r.Topics {
		t.limit.Topic = q(t.Name)
		all = all.And(t.limit)
	}
	return all
}

// limitParts returns the clause for those limits, unless records are lost anyway.
func (r *Result) limitParts(q quote) []brief.Part {
	limit := r.sizeLimit(q)
	if !limit.HasThreshold || r.some(func(t *Topic) bool { return t.loss() != "" }) || r.defaultsLoss() != "" {
		return nil
	}
	return []brief.Part{limit.Threshold}
}

// limitFinding returns what the headline does not say about those limits, or "".
func (r *Result) limitFinding(q quote) string {
	limit, w := r.sizeLimit(q), r.words()
	switch {
	case !limit.HasThreshold:
		return ""
	case r.limitParts(q) == nil:
		return limit.Sentences(w)
	}
	return w.Sentences(limit.Grounds(w)...)
}
