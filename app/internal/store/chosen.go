package store

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
)

// This file selects the topic whose retention or throughput is solved for.

// ChooseTopic makes the question solve for one row, or for all with -1.
func (s *Store) ChooseTopic(row int) {
	s.editPlan("", func(plan *view.Document) { choose(plan, row) })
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

// triedRow returns the topic for which a change tries the value that is solved for, or -1 if it tries that for all topics.
func triedRow(change *view.Change) (row int, found bool) {
	own := "retention.ms"
	if change.Plan.Question == "throughput" {
		own = PerTopic
	}
	for row := range change.Plan.Topics {
		if change.Entry(row, own).Try != "" || !change.Exists(row) {
			return row, true
		}
	}
	return -1, own == PerTopic || change.Entry(view.ClusterRow, own).Try != ""
}

// preselectedRow returns the topic that a change is about, or else the largest. It is -1 for all, and if all are only compacted.
func preselectedRow(plan *view.Document) int {
	defaults := TopicDefaults(plan)
	best, most, change := -1, -1.0, view.ChangeOf(plan)
	if change != nil {
		if row, found := triedRow(change); found {
			return row
		}
	}
	for i, row := range plan.Topics {
		switch {
		case cmp.Or(ValuesOf(row).Get("cleanup.policy"), defaults("cleanup.policy")) == "compact":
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
		n, _ := calc.ParseBytes(value(key))
		return float64(n)
	}
	partitions, replicas := max(number("partitions"), 1), max(number("replication.factor"), 1)
	key := ThroughputKeyOf(row.Settings)
	rate, _ := calc.ParseRate(row.Settings.Get(key))
	if rate.Zero() {
		return max(number(TopicSize), number(PartitionSize)*partitions*replicas)
	}
	retention, _ := calc.ParseMillis(localRetention(row, defaults))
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
