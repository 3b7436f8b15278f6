package store

import (
	"cmp"
	"math"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
)

// This file selects the topic whose retention is solved for.

// ChooseTopic makes the question about retention solve for one row, or for all with -1.
func (s *Store) ChooseTopic(row int) {
	s.editPlan("", func(plan *view.Document) { choose(plan, row) })
}

func choose(plan *view.Document, row int) {
	for i := range plan.Topics {
		plan.Topics[i].Chosen = i == row
	}
}

// updateChoice preselects a topic when an edit first calls for one. The choice is part of the question, and ends with it.
func updateChoice(plan, before *view.Document) {
	hasChoice := func(d *view.Document) bool { return d.Question == "retention" && len(d.Topics) > 1 }
	sameName := func(a, b view.Row) bool { return a.Name == b.Name }
	switch {
	case !hasChoice(plan):
		choose(plan, -1)
	case plan.ChosenRow() >= 0:
	case !hasChoice(before), before.ChosenRow() >= 0 && !slices.EqualFunc(plan.Topics, before.Topics, sameName):
		choose(plan, preselectedRow(plan))
	}
}

// preselectedRow returns the largest new topic, or else the largest of the running cluster. It is -1 if all are only compacted.
func preselectedRow(plan *view.Document) int {
	defaults := TopicDefaults(plan)
	best, most, change := -1, -1.0, view.ChangeOf(plan)
	addsTopics := plan.Baseline != nil && slices.Contains(change.Rows, -1)
	for i, row := range plan.Topics {
		switch {
		case cmp.Or(ValuesOf(row).Get("cleanup.policy"), defaults("cleanup.policy")) == "compact":
		case addsTopics && change.Exists(i):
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
