package engine

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/stable"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
)

// This file has what an answer adds to the table of topics.

// rankRows returns the rows in the order of [view.PlanAnswer.Ranking]. plan may be nil.
func (j *job) rankRows(results map[string]view.TopicResult, plan *answer.Plan) []int {
	ranks := map[string]int{}
	if plan != nil {
		largestFirst := func(a, b answer.PlanTopic) int { return cmp.Compare(b.Bytes, a.Bytes) }
		for rank, t := range stable.Sorted(plan.Topics, largestFirst) {
			ranks[t.Name] = rank
		}
	}
	rows := make([]int, len(j.Plan.Topics))
	for row, topic := range j.Plan.Topics {
		rows[row] = row
		if results[topic.Label()].Rejection != "" {
			ranks[topic.Label()] = -1
		}
	}
	stable.Sort(rows, func(a, b int) int { return ranks[j.Plan.Topics[a].Label()] - ranks[j.Plan.Topics[b].Label()] })
	return rows
}

// shownResults leaves out the results that add nothing to their rows. The page decodes the others after every key.
func (j *job) shownResults(results map[string]view.TopicResult) map[string]view.TopicResult {
	shown := map[string]view.TopicResult{}
	change, hasFactor := view.ChangeOf(j.Plan), j.Plan.Cluster.Get(view.FactorKey) != "" || view.IsChange(j.Plan) && j.Plan.Question == "throughput"
	for row, topic := range j.Plan.Topics {
		result := results[topic.Label()]
		if result.Class == view.OtherTopicsClass {
			result.Class = ""
		}
		if !change.Exists(row) || change.Today(row).Get("topic.produce") != "" {
			result.RateToday = ""
		}
		if !hasFactor && !view.HasCalculatedRate(topic) && !(change != nil && view.IsFactor(topic.Settings.Get("topic.produce"))) {
			result.Rate = ""
		}
		if result != (view.TopicResult{}) {
			shown[topic.Label()] = result
		}
	}
	return shown
}
