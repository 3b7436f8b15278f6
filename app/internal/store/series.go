package store

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf/keyset"
)

// NewRow stands for a topic that [Store.UseSeries] adds.
const NewRow = -2

// UseSeries makes a series the throughput of one topic, in one undo step. In a change, it is today's unless the files show that.
func (s *Store) UseSeries(row int, series view.PastedSeries) {
	isSample := s.HasSampleTopics()
	s.editPlan("", func(plan *view.Document) {
		isNew := row == NewRow
		if isNew {
			addTopic(plan)
			row = len(plan.Topics) - 1
		}
		isTaken := slices.ContainsFunc(plan.Topics, func(r view.Row) bool { return r.Label() == series.Topic })
		if (isNew || isSample && plan.Topics[row].Name == "") && !isTaken {
			s.setFields(plan, view.Pairs{{Key: view.RowField(row, view.NameKey), Value: cmp.Or(series.Topic, plan.Topics[row].Name)}})
		}
		c := columnsOf(plan)
		isToday := c != nil && (c.IsTyped() && (isNew || c.Exists(row)) || c.Completion(row, view.SeriesKey) != "")
		set := func(key, text string) {
			field := view.RowField(row, key)
			if isToday {
				field = view.TodayField(field)
			}
			s.setFields(plan, view.Pairs{{Key: field, Value: text}})
		}
		var tried string
		replaced := plan.Topics[row].Settings
		if isToday && c.IsTyped() {
			tried, replaced = c.Entry(row, PerTopic).Try, c.Today(row)
		}
		set(view.SeriesKey, series.Value())
		for _, p := range replaced.Only(keyset.ReplacedBySeries...) {
			set(p.Key, "")
		}
		if tried != "" {
			s.setFields(plan, view.Pairs{{Key: view.RowField(row, PerTopic), Value: tried}})
		}
	})
}

// UsePartitionSeries makes a series the throughput on the Partition tab.
func (s *Store) UsePartitionSeries(series view.PastedSeries) {
	var pairs view.Pairs
	for _, key := range keyset.ReplacedBySeries {
		pairs = append(pairs, view.Pair{Key: key})
	}
	s.Replace(Applied(s.BeforePaste(), append(pairs, view.Pair{Key: view.SeriesKey, Value: series.Value()})))
}
