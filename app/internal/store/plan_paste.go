package store

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// PastedTopics returns the topics of a paste. forAll has values for the columns that its table lacks, unless the plan has
// the topic with its own.
func (t *PlanTab) PastedTopics(read *view.PlanPaste, forAll view.Pairs) []view.Row {
	plan := view.Document{Cluster: view.WithChanges(t.Document.Cluster, read.Cluster), Topics: read.Topics}
	var assumed [][]string // by topic
	if read.Table != nil {
		for _, row := range read.Table.Rows {
			if row.Used {
				plan.Topics, assumed = append(plan.Topics, view.Row{Name: row.Name, Settings: row.Settings}), append(assumed, row.Assumed)
			}
		}
	}
	defaults, isSample := TopicDefaults(&plan), t.HasSampleTopics()
	plan.Topics = slices.Clone(plan.Topics)
	for i, row := range t.MatchTopics(plan.Topics) {
		topic := &plan.Topics[i]
		var missing view.Pairs
		if read.Table != nil {
			missing = forAll.Only(read.Table.Missing...)
		}
		if row < 0 || isSample { // a topic of an example only has the same name
			topic.Settings = link.Override(missing, topic.Settings)
			if read.Table != nil {
				*topic = withUnstated(*topic, assumed[i])
			}
			if t.Document.Baseline == nil {
				*topic = withMeasuredRetention(*topic, defaults)
			}
			continue
		}
		own := t.Document.Topics[row]
		if t.Document.Baseline != nil { // the topic keeps both of its values
			topic.Settings = link.Override(slices.DeleteFunc(missing, func(p view.Pair) bool { return own.Settings.Get(p.Key) != "" }), topic.Settings)
			continue
		}
		for k := range missing {
			missing[k].Value = cmp.Or(ValuesOf(own).Get(missing[k].Key), missing[k].Value)
		}
		topic.Settings = link.Override(missing, topic.Settings.With(view.MeasuredRetention, measuredWith(own, *topic, missing, defaults)))
	}
	return plan.Topics
}

// withUnstated marks the settings that neither a table nor its review has for a topic. As in the CLI, that is no choice of the default.
func withUnstated(topic view.Row, assumed []string) view.Row {
	for _, key := range []string{"retention.ms", replicasKey} {
		if slices.Contains(assumed, key) && topic.Settings.Get(key) == "" {
			topic.Origins = topic.Origins.Listing(link.Unknown, key)
		}
	}
	return topic
}

// measuredWith returns the retention that a pasted size of one of the plan's topics was measured with, or "" if it needs none.
// Unless the paste shows it, that is the topic's retention today, which may differ from the planned one.
func measuredWith(own, pasted view.Row, missing view.Pairs, defaults func(string) string) string {
	now := updated(view.Row{Settings: link.Override(missing, ValuesOf(own))}, pasted)
	switch {
	case !view.HasSize(pasted.Settings) || MissingRetention(now, defaults) != view.MeasuredRetention:
		return pasted.Settings.Get(view.MeasuredRetention)
	case len(pasted.Settings.Only("retention.ms", "local.retention.ms")) > 0:
	case own.Settings.Get(view.MeasuredRetention) != "":
		return own.Settings.Get(view.MeasuredRetention)
	case own.Today != nil:
		now = view.Row{Today: own.Today}
	}
	return localRetention(now, defaults)
}

// PastedFields returns the fields for the settings of a paste that name no topic. A lone topic gets those that describe one.
func (t *PlanTab) PastedFields(read *view.PlanPaste) view.Pairs {
	fields := slices.Clone(read.Cluster)
	for i, f := range fields {
		if len(t.Document.Topics) == 1 && link.IsTopicSetting(f.Key) && (t.Document.Baseline == nil || !t.HasSampleTopics()) {
			fields[i].Key = view.RowField(0, f.Key)
		}
		if t.Document.Baseline != nil && !view.IsGoal(f.Key) {
			fields[i].Key = view.TodayField(fields[i].Key)
		}
	}
	return fields
}

// WithVolumes returns a paste that enters the usage of its disks, if the plan is a typed change.
func (t *PlanTab) WithVolumes(read *view.PlanPaste) *view.PlanPaste {
	volumes, today := read.Volumes, t.Document.Baseline
	if volumes == nil || today == nil {
		return read
	}
	fields := volumes.Fields
	isCounted := today.Cluster.Get("brokers") != "" && t.ExampleFields().Get(view.TodayField("brokers")) == ""
	if !isCounted { // the files may show only some of the brokers
		fields = fields.With("brokers", volumes.Hosts)
	}
	return &view.PlanPaste{Formats: read.Formats, Cluster: fields, Warnings: []string{volumes.Note}}
}

// PastedPlan returns the plan of a paste that describes a whole cluster, or whose invalid values need fields. Declared topics exist.
func PastedPlan(read *view.PlanPaste) view.Document {
	plan := view.Document{Question: "disk", Cluster: view.WithChanges(nil, read.Cluster), Topics: read.Topics}
	if plan.Cluster.Get("disk") != "" {
		plan.Question = view.Fit
	}
	if read.Declares && len(read.Topics) > 0 {
		return changeFrom(plan)
	}
	return WithMeasuredRetentions(plan)
}

// MatchTopics returns, for each pasted topic, the row that has its name, or -1. A row matches only once, so that a topic
// that is listed twice is reported, and not merged.
func (t *PlanTab) MatchTopics(pasted []view.Row) []int {
	matches := view.MatchRows(t.Document.Topics, pasted)
	for i, topic := range pasted {
		if topic.Name == "" {
			matches[i] = -1
		}
	}
	return matches
}

// AddTopics adds pasted topics, and sets the fields that came with them. A topic with the name of a row updates that row,
// which keeps its other values. In a typed change, they are values of today.
func (t *PlanTab) AddTopics(pasted []view.Row, fields view.Pairs) {
	t.edit("", func(plan *view.Document) {
		t.setFields(plan, fields)
		if plan.Baseline != nil {
			columnsOf(plan).pasteToday(pasted)
			return
		}
		for i, row := range t.MatchTopics(pasted) {
			if row >= 0 {
				plan.Topics[row] = updated(plan.Topics[row], pasted[i])
			} else {
				plan.Topics = appendNamed(plan.Topics, pasted[i])
			}
		}
	})
	t.renumberRows()
}

// ReplaceTopics is like [PlanTab.AddTopics], but removes all rows first.
func (t *PlanTab) ReplaceTopics(pasted []view.Row, fields view.Pairs) {
	t.edit("", func(plan *view.Document) {
		if plan.Baseline != nil && isSample(t.Document) { // the cluster of an example is not the user's
			*plan = EmptyChange()
		}
		t.setFields(plan, fields)
		plan.Topics = nil
		if plan.Baseline != nil {
			c := columnsOf(plan)
			c.baseline().Topics = nil
			c.pasteToday(pasted)
			return
		}
		for i, row := range t.MatchTopics(pasted) {
			if plan.Topics = appendNamed(plan.Topics, pasted[i]); row >= 0 {
				plan.Topics[i].Today = t.Document.Topics[row].Today
				plan.Topics[i].Chosen = t.Document.Topics[row].Chosen
			}
		}
	})
	t.renumberRows()
}

// AddNewTopics adds pasted topics to a change, as ones that do not exist today.
func (t *PlanTab) AddNewTopics(pasted []view.Row) {
	t.edit("", func(plan *view.Document) {
		plan.Topics = view.TopicsOf(plan)
		for _, topic := range pasted {
			plan.Topics = appendNamed(plan.Topics, topic)
		}
	})
	t.renumberRows()
}

// pasteToday enters topics into the column Today.
func (c *columns) pasteToday(pasted []view.Row) {
	rows, rowsToday := view.MatchRows(view.TopicsOf(c.Plan), pasted), view.MatchRows(c.baseline().Topics, pasted)
	for i, was := range rowsToday {
		if was >= 0 && rows[i] < 0 { // the change removes it
			c.baseline().Topics[was] = updated(c.baseline().Topics[was], pasted[i])
		}
	}
	for i, topic := range pasted {
		switch {
		case rows[i] >= 0:
			c.replaceToday(rows[i], updated(view.Row{Settings: c.Today(rows[i])}, topic).Settings)
		case rowsToday[i] < 0:
			if topic.Name == "" {
				topic.Name = c.unusedName()
			}
			c.appendToday(topic)
		}
	}
}

// PastedDefaults returns the values that are proposed for the columns which a pasted table lacks.
func (t *PlanTab) PastedDefaults() view.Pairs {
	if c := columnsOf(t.Document); c != nil {
		return view.Pairs{{Key: replicasKey, Value: c.usualReplicas()}}
	}
	return ValuesOf(t.Document.Topics[len(t.Document.Topics)-1]).Only(replicasKey)
}

func appendNamed(rows []view.Row, row view.Row) []view.Row {
	if row.Name == "" {
		row.Name = unusedName(rows)
	}
	return append(rows, row)
}
