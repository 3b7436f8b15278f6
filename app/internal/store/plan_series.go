package store

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf/keyset"
)

// NewRow stands for a topic that [PlanTab.UseSeries] adds.
const NewRow = -2

// UseSeries makes a series the throughput of one topic, in one undo step. In a change, it is today's unless the files show that.
func (t *PlanTab) UseSeries(row int, series view.PastedSeries) {
	isSample := t.HasSampleTopics()
	t.edit("", func(plan *view.Document) {
		isNew := row == NewRow
		if isNew {
			addTopic(plan)
			row = len(plan.Topics) - 1
		}
		isTaken := slices.ContainsFunc(plan.Topics, func(r view.Row) bool { return r.Label() == series.Topic })
		if (isNew || isSample && plan.Topics[row].Name == "") && !isTaken {
			t.setFields(plan, view.Pairs{{Key: view.RowField(row, view.NameKey), Value: cmp.Or(series.Topic, plan.Topics[row].Name)}})
		}
		c := columnsOf(plan)
		isToday := c != nil && (c.IsTyped() && (isNew || c.Exists(row)) || c.Completion(row, view.SeriesKey) != "")
		set := func(key, text string) {
			field := view.RowField(row, key)
			if isToday {
				field = view.TodayField(field)
			}
			t.setFields(plan, view.Pairs{{Key: field, Value: text}})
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
			t.setFields(plan, view.Pairs{{Key: view.RowField(row, PerTopic), Value: tried}})
		}
		endGrowth(plan, row)
	})
}

// GrowthOf returns the growth of a topic's throughput on either side of the plan, or "" if it has none. That of [NewRow] is the one for all topics.
func (t *PlanTab) GrowthOf(row int) string {
	growth := growthIn(t.Document, row)
	if growth != "" || t.Document.Baseline == nil {
		return growth
	} else if row == NewRow {
		return growthIn(t.Document.Baseline, row)
	} else if c := columnsOf(t.Document); c.Exists(row) {
		return growthIn(t.Document.Baseline, c.Rows[row])
	}
	return ""
}

func growthIn(side *view.Document, row int) string {
	growth := side.Cluster.Get(growthKey)
	if row >= 0 {
		growth = cmp.Or(side.Topics[row].Settings.Get(growthKey), side.Topics[row].Today.Get(growthKey), growth)
	}
	return unlessZero(growth)
}

func unlessZero(growth string) string {
	if !strings.ContainsAny(growth, "123456789") {
		return ""
	}
	return growth
}

// endGrowth lets a topic no longer grow, because a series cannot. The other topics keep their growth.
func endGrowth(plan *view.Document, row int) {
	c := columnsOf(plan)
	end := func(side *view.Document, row int) {
		topic := &side.Topics[row]
		if topic.Settings = topic.Settings.Without(growthKey); c == nil && len(side.Topics) == 1 { // the field for all would have no effect
			side.Cluster = side.Cluster.Without(growthKey)
		} else if growthIn(side, row) != "" {
			topic.Settings = topic.Settings.With(growthKey, "0%")
		}
	}
	if end(plan, row); c != nil && c.IsTyped() && c.Exists(row) {
		end(c.baseline(), c.Rows[row])
	}
}
