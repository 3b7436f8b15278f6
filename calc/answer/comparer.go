package answer

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file asks the comparison that decides whether a size limit fits at the known traffic.

// comparer is the [fit.Comparer] for a solution or a fix of a question. Its settings continue any change that the question is about.
// It runs the passes up to compare, so only advise and [job.verifyByComparing] may make one.
type comparer struct {
	job   *job
	topic *Scenario // the side whose one topic is changed, or nil for all topics
	all   Cluster   // the question about all topics
}

// verifyByComparing is the one recursion among the passes: while a [Size] is judged, the solver checks and compares each size limit that it
// may offer. Without the doubts, it would offer a limit that fits only if the partitions are as assumed.
//
// It ends after one level. The solver compares only when it solves for a size limit, and the passes up to compare solve only for disks.
func (j *job) verifyByComparing(q Size) fit.Comparer {
	return comparer{job: j, all: Cluster{Seeds: q.Seeds}}
}

func (c comparer) Verdict(settings conf.Edits) fit.Compared {
	checked, err := c.compare(settings)
	if err != nil {
		return fit.Compared{}
	}
	b := checked.draft().Brief()
	compared := fit.Compared{Only: b.Leading().Only, Premise: b.Leading().Premise, ShrinksUsedSpace: b.ShrinksUsedSpace,
		OfFreedSpace: b.GapsOfFreedSpace()}
	if r, isCluster := checked.a.result.(*clusterResult); isCluster {
		compared.Disks = r.disks
	}
	compared.Fits = b.Status == brief.OK || b.Status == brief.Unknown && len(compared.OfFreedSpace) == b.Deciding
	if b.Change != nil {
		compared.Used, compared.Allowed = b.Change.After.Bytes, b.Limit.Of(b.Change.After.Size)
	}
	return compared
}

func (c comparer) Disks(settings conf.Edits) *fit.Cluster {
	today, changed, q := c.clusters(settings)
	_, changed = compared(c.job.ctx, today, changed, false)
	disks, _ := q.disks(&job{c.job.ctx, changed}) // nil if the settings are invalid
	return disks
}

// compare returns the comparison that has the verdict.
func (c comparer) compare(settings conf.Edits) (*checkedAnswer, error) {
	ctx := c.job.ctx
	if c.topic == nil {
		today, changed, all := c.clusters(settings)
		return changedSide(change{ctx: ctx, before: today, after: changed.proposed()}.compare(all))
	}
	s := sidesOf(c.job.scenario, c.topic.with(c.topic.forMainTopic(settings)...).proposed())
	disks := Cluster{}.withoutDetails()
	if s.hasNoTopicToShow() {
		return changedSide(s.ofAllTopics(ctx).compare(disks))
	}
	topic, err := (&job{ctx, s.today}).check(Compare{With: s.changed})
	if err != nil {
		return nil, err
	}
	all, err := s.clusterAsJudge(ctx, topic.a.ofCompare(), disks)
	if all == nil {
		return topic, err
	}
	return all.changed, nil
}

func changedSide(both *comparison, err error) (*checkedAnswer, error) {
	if err != nil {
		return nil, err
	}
	return both.changed, nil
}

// clusters returns both sides of a comparison of all topics, and its question.
func (c comparer) clusters(settings conf.Edits) (today, changed *Scenario, all Cluster) {
	all = Cluster{Seeds: c.all.Seeds, Policy: c.all.Policy}.withoutDetails()
	today = c.job.scenario.asToday()
	changed = today.with(settings...)
	if c.job.scenario.in.Input.IsCompared() {
		today = c.job.scenario.derived(c.job.scenario.in.BeforeChange())
	}
	return today, changed, all
}
