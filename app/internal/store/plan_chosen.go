package store

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/units"
)

// This file selects the topic whose retention or throughput is solved for.

// ChooseTopic makes the question solve for one row, or with -1 for all those that a change is about.
func (t *PlanTab) ChooseTopic(row int) {
	t.edit("", func(plan *view.Document) { choose(plan, row) })
}

func choose(plan *view.Document, row int) {
	for i := range plan.Topics {
		plan.Topics[i].Chosen = i == row
	}
}

// HasTopicChoice reports whether a plan's question can be about one of several topics. Only a change has that choice for the throughput.
func HasTopicChoice(d *view.Document) bool {
	hasSeveral := len(d.Topics) > 1 || d.Cluster.Get(view.UsedKey) != "" && view.TopicsOf(d) != nil
	return hasSeveral && (d.Question == "retention" || d.Question == "throughput" && view.IsChange(d))
}

// updateChoice preselects a topic when an edit first calls for one. The choice is part of the question, and ends with it.
func updateChoice(plan, before *view.Document) {
	sameName := func(a, b view.Row) bool { return a.Name == b.Name }
	switch {
	case !HasTopicChoice(plan):
		choose(plan, -1)
	case plan.Question != before.Question:
		choose(plan, preselectedRow(plan))
	case plan.ChosenRow() >= 0:
	case !HasTopicChoice(before), before.ChosenRow() >= 0 && !slices.EqualFunc(plan.Topics, before.Topics, sameName):
		choose(plan, preselectedRow(plan))
	}
}

// triedRows returns the topics for which a change tries the value that is solved for, and its new topics. forAll reports that it tries
// that value for all topics.
func triedRows(change *view.Change) (tried, added []int, forAll bool) {
	keys, shared := []string{"retention.ms", "local.retention.ms"}, false
	if change.Plan.Question == "throughput" {
		keys, shared = []string{PerTopic, PerPartition}, change.Plan.Cluster.Get(view.FactorKey) != ""
	}
	isTried := func(row int) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return change.Entry(row, key).Try != "" })
	}
	for row := range change.Plan.Topics {
		if isTried(row) {
			tried = append(tried, row)
		}
		if !change.Exists(row) {
			added = append(added, row)
		}
	}
	return tried, added, shared || isTried(view.ClusterRow)
}

// SolvesChangedTopics reports whether a question without a chosen topic is only about those that a change names.
func SolvesChangedTopics(change *view.Change) bool {
	if change == nil {
		return false
	}
	tried, added, forAll := triedRows(change)
	return !forAll && len(tried)+len(added) > 0
}

// preselectedRow returns the topic that a change is about, or else the largest. It is -1 for several, and if all are only compacted.
func preselectedRow(plan *view.Document) int {
	defaults := TopicDefaults(plan)
	best, most, change := -1, -1.0, view.ChangeOf(plan)
	if change != nil {
		switch tried, added, forAll := triedRows(change); {
		case len(added) == 1:
			return added[0]
		case len(tried) == 1 && !forAll:
			return tried[0]
		case forAll || len(tried)+len(added) > 0 || plan.Question == "throughput":
			return -1
		}
	}
	for i, row := range plan.Topics {
		switch {
		case conf.PolicyIn(cmp.Or(ValuesOf(row).Get("cleanup.policy"), defaults("cleanup.policy"))) == conf.Compact:
		case len(row.Today) == 0:
			if size := roughSize(row, defaults); size > most {
				best, most = i, size
			}
		case best < 0: // running topics are sorted by size
			best = i
		}
	}
	return best
}

// roughSize ranks a topic by its fields alone, so that the choice does not depend on an earlier answer. Invalid text counts as 0.
func roughSize(row view.Row, defaults func(string) string) float64 {
	value := func(key string) string { return cmp.Or(row.Settings.Get(key), defaults(key)) }
	number := func(key string) float64 {
		n, _ := units.ParseBytes(value(key))
		return float64(n)
	}
	partitions, replicas := max(number("partitions"), 1), max(number("replication.factor"), 1)
	key := ThroughputKeyOf(row.Settings)
	rate, _ := units.ParseRate(row.Settings.Get(key))
	if rate.Zero() {
		return max(number(TopicSize), number(PartitionSize)*partitions*replicas)
	}
	retention, _ := units.ParseMillis(localRetention(row, defaults))
	if retention < 0 {
		retention = math.MaxInt64
	}
	size := float64(rate.Amount()) / float64(rate.Per()) * float64(retention)
	if rate.Records() {
		size *= number("record.value")
	}
	if key == PerPartition {
		size *= partitions
	}
	if limit := number("retention.bytes"); limit > 0 {
		size = min(size, limit*partitions)
	}
	return size * replicas
}
