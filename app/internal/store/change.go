package store

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file makes a typed plan today's cluster, so that later edits are changes to it.

// ExistingData names the topic that stands for all data on disks of which only the usage is known.
const ExistingData = "existing"

// todayEditor is the state while the form shows today's cluster in place of the changed one.
type todayEditor struct {
	opened *view.Document // the plan when the user began, with the topics' current names
	whole  *view.Document // that plan, with today's cluster as it is now
}

// wholePlan returns the plan that is kept, saved and linked.
func (in *input) wholePlan() *view.Document { return cmp.Or(in.today.whole, in.Plan) }

// EditsToday reports whether [Store.Plan] is the baseline of the open plan.
func (s *Store) EditsToday() bool { return s.today.whole != nil }

// DeclareToday enters some fields, and makes the plan today's cluster. With [view.UsedKey] among them, one topic with the
// retention.ms and the [OldestRecord] of the fields replaces all.
func (s *Store) DeclareToday(fields view.Pairs) {
	s.editPlan("", func(plan *view.Document) {
		s.setFields(plan, fields.Only("brokers", "disk"))
		used := fields.Get(view.UsedKey)
		if used != "" {
			const usualReplicas = 3
			brokers, _ := strconv.Atoi(plan.Cluster.Get("brokers"))
			settings := fields.Only("retention.ms", OldestRecord).With("replication.factor", strconv.Itoa(min(usualReplicas, max(brokers, 1))))
			plan.Topics, plan.Cluster = []view.Row{{Name: ExistingData, Settings: settings}}, plan.Cluster.Without(link.ClusterSteps)
		}
		plan.Question = view.Fit
		choose(plan, -1)
		today := *plan
		today.Cluster, today.Topics = plan.Cluster.Without(link.ClusterSteps).With(view.UsedKey, used), slices.Clone(plan.Topics)
		for i, row := range today.Topics { // a size that was measured with another retention shows that the entered one is a change
			if measured := row.Settings.Get(view.MeasuredRetention); measured != "" && view.HasSize(row.Settings) && !isTrue(row.Settings.Get(tiering)) {
				today.Topics[i].Settings = row.Settings.With("retention.ms", measured)
			}
		}
		plan.Baseline = &today
	})
	s.renumberRows()
}

// updateAge lets the age of the data follow a corrected retention time, where only the usage of the disks is known and both were equal.
func updateAge(plan, before *view.Document) {
	if plan.Cluster.Get(view.UsedKey) == "" || len(plan.Topics) == 0 {
		return
	}
	old, now := before.Topics[0].Settings, &plan.Topics[0].Settings
	if age := old.Get(OldestRecord); age == old.Get("retention.ms") && age == now.Get(OldestRecord) {
		*now = now.With(OldestRecord, now.Get("retention.ms"))
	}
}

// StartEmpty removes today's cluster, and with it the factors of today's throughput.
func (s *Store) StartEmpty() {
	change := view.ChangeOf(s.Plan)
	if s.Plan.Baseline == nil {
		return
	}
	s.editPlan("", func(plan *view.Document) {
		rows := plan.Topics
		plan.Baseline, plan.Cluster, plan.Topics = nil, plan.Cluster.Without(view.FactorKey), nil
		for i, row := range rows {
			today := change.Today(i)
			if today != nil && view.IsFactor(row.Settings.Get(PerTopic)) {
				row.Settings = slices.Concat(row.Settings.Without(PerTopic), today.Settings.Only(PerTopic, PerPartition))
			}
			if today == nil || change.Before.Cluster.Get(view.UsedKey) == "" { // such a row is only today's data
				plan.Topics = append(plan.Topics, row)
			}
		}
	})
	s.renumberRows()
}

// EditToday shows today's cluster in the form. That is no undo step.
func (s *Store) EditToday() {
	if s.Plan.Baseline == nil {
		return
	}
	whole, opened := s.Plan, *s.Plan
	today, _ := opened.BeforeChange()
	opened.Baseline = &today
	s.setPlan(today)
	s.today = todayEditor{&opened, whole}
	s.EndGesture()
	s.renumberRows()
}

// ShowChange ends [Store.EditToday].
func (s *Store) ShowChange() {
	if whole := s.today.whole; whole != nil {
		s.today = todayEditor{}
		s.setPlan(*whole)
		s.Plan = whole // the kept and the saved version are recognized by their address
		s.EndGesture()
		s.renumberRows()
	}
}

// following returns the editor after an edit of today's cluster. Values that the change does not name follow today's.
func (e todayEditor) following(before, today *view.Document) todayEditor {
	opened := *e.opened
	if len(before.Topics) == len(today.Topics) {
		opened = renamed(opened, before.Topics, today.Topics)
	}
	old, whole := opened.Baseline, opened
	whole.Baseline, whole.Topics = new(*today), nil
	whole.Baseline.Question = view.Fit
	whole.Cluster = view.WithChanges(today.Cluster, differences(old.Cluster, opened.Cluster)).Without(view.UsedKey)
	corrected := make(map[int]view.Row, len(today.Topics)) // by their row before the edit
	var added []view.Row
	for i, was := range view.MatchRows(old.Topics, today.Topics) {
		if was < 0 {
			added = append(added, today.Topics[i])
		} else {
			corrected[was] = today.Topics[i]
		}
	}
	for i, was := range view.MatchRows(old.Topics, opened.Topics) {
		if changed := opened.Topics[i]; was < 0 {
			whole.Topics = append(whole.Topics, changed)
		} else if row, isKept := corrected[was]; isKept {
			whole.Topics = append(whole.Topics, withChangeOf(row, old.Topics[was], changed))
		}
	}
	whole.Topics = append(whole.Topics, added...)
	if whole.Topics == nil {
		whole.Topics = []view.Row{{}}
	}
	return todayEditor{&opened, &whole}
}

// withChangeOf returns a row with the values in which another differs from its earlier version.
func withChangeOf(row, earlier, changed view.Row) view.Row {
	row.Chosen = changed.Chosen
	for _, p := range differences(earlier.Settings, changed.Settings) {
		row.Settings = row.Settings.With(p.Key, p.Value)
		if p.Key == PerTopic {
			row.Origins = changed.Origins
		}
	}
	return row
}

// renamed returns a plan in whose two sides the topics of some rows have the names of later versions of those rows.
func renamed(plan view.Document, before, after []view.Row) view.Document {
	rename := func(rows []view.Row) []view.Row {
		rows = slices.Clone(rows)
		for i, was := range view.MatchRows(before, rows) {
			if was >= 0 {
				rows[i].Name = after[was].Name
			}
		}
		return rows
	}
	if slices.EqualFunc(before, after, func(a, b view.Row) bool { return a.Name == b.Name }) {
		return plan
	}
	plan.Topics, plan.Baseline = rename(plan.Topics), new(*plan.Baseline)
	plan.Baseline.Topics = rename(plan.Baseline.Topics)
	return plan
}

// describingKeys say what a topic is, so no change alters them. Kafka cannot rename a topic either.
var describingKeys = append([]string{view.NameKey, "topic.keys", "record.keys"}, measuredKeys...)

// setChangedField is [withField] for a plan with a typed baseline. One of [describingKeys] is entered on both sides.
func setChangedField(plan *view.Document, row int, key, text string) {
	topic, was := &plan.Topics[row], view.MatchRows(plan.Baseline.Topics, plan.Topics)[row]
	if was < 0 || !slices.Contains(describingKeys, key) {
		measured := topic.Settings.Only(measuredKeys...)
		if *topic = withField(*topic, key, text); was >= 0 { // another throughput leaves today's data as it is
			topic.Settings = view.WithChanges(topic.Settings, measured)
		}
		return
	}
	plan.Baseline = new(*plan.Baseline)
	plan.Baseline.Topics = slices.Clone(plan.Baseline.Topics)
	for _, side := range []*view.Row{topic, &plan.Baseline.Topics[was]} {
		if key == view.NameKey {
			side.Name = text
		} else {
			side.Settings = side.Settings.With(key, text)
		}
	}
}

// asRunning returns a row of a change as one of a running cluster: today's values, and what differs from them. A factor of the
// throughput becomes the rate of the last answer.
func (s *Store) asRunning(plan *view.Document, row int) view.Row {
	topic, today := plan.Topics[row], view.ChangeOf(plan).Today(row)
	if today == nil {
		return topic
	}
	rate := cmp.Or(latest(s, view.PlanPanel), &view.Plan{}).Topics[topic.Label()].Rate
	if plan.Baseline != nil {
		topic.Today, topic.Settings = today.Settings, differences(today.Settings, topic.Settings)
		if !view.HasVolume(today.Settings) { // only the usage of the disks is known
			topic.Today = topic.Today.With(PerTopic, rate)
		}
	}
	if own := topic.Settings.Get(PerTopic); view.IsFactor(own) || own == "" && plan.Cluster.Get(view.FactorKey) != "" {
		topic.Settings = topic.Settings.With(PerTopic, rate)
	}
	return topic
}
