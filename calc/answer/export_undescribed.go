package answer

import (
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/infer"
)

// This file has the change of the data that only disk.used stands for, and says for which topics an operator must repeat its command.

const neverShorten = "Never shorten an internal or a repartition topic."

// undescribedChange returns the change of that data, with a placeholder for the name.
func (r *resolvedPlan) undescribedChange() *TopicChange {
	before, after := r.source.in.UndescribedConfigs()
	change := &TopicChange{Name: advice.PlaceholderTopic}
	for _, key := range slices.Sorted(maps.Keys(after)) {
		if slices.Contains(countKeys, key) {
			continue
		}
		if old, isStated := before[key]; isStated {
			change.today.Add(key, old)
			_ = change.Before.Set(key, old) // both sides have been simulated
		}
		_ = change.After.Set(key, after[key])
	}
	return change
}

// eachUndescribed names the topics with that data. A listed topic has its own command, or must stay as it is.
func (r *resolvedPlan) eachUndescribed() string {
	in := &r.source.in.Input
	isListed := func(name string) bool { return !in.IsDiskUsage(name) && !slices.Contains(in.AddedTopics(), name) }
	if len(in.Inventory.Topics) > 0 || slices.ContainsFunc(in.Topics, isListed) {
		return "each topic that the plan does not list"
	}
	return "each topic"
}

// repeatedCut says that a script must be repeated for them, or is "" if it cuts only topics that the plan lists.
func (r *resolvedPlan) repeatedCut() string {
	var logs infer.Cache
	change := r.undescribedChange()
	if short, _ := cluster.LowerLimits(logs.Log(change.Before), logs.Log(change.After)); short == nil || !r.source.selectsDiskUsage() {
		return ""
	}
	return fmt.Sprintf("The figures are for a cut of all data in disk.used, so repeat the script for %s.", r.eachUndescribed())
}
