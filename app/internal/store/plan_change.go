package store

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file edits the columns Today and Try of a plan that changes a running cluster. The plan itself holds the cluster after the change,
// so a value of today is written to both sides, unless it has a Try.

const replicasKey = "replication.factor"

// columns edits a plan whose rows are already a copy.
type columns struct {
	*view.Change
	ownsBaseline bool // the baseline is a copy too; a worker is sent only one that has another address
}

// columnsOf returns nil unless the plan is a change.
func columnsOf(plan *view.Document) *columns {
	if change := view.ChangeOf(plan); change != nil {
		return &columns{Change: change}
	}
	return nil
}

// baseline returns today's typed cluster for editing.
func (c *columns) baseline() *view.Document {
	if !c.ownsBaseline {
		today := *c.Plan.Baseline
		today.Topics = slices.Clone(view.TopicsOf(&today))
		c.Plan.Baseline, c.ownsBaseline = &today, true
	}
	return c.Plan.Baseline
}

// rematch must follow each change of the rows or their names.
func (c *columns) rematch() { c.Change = view.ChangeOf(c.Plan) }

// write sets a value of the cluster after the change. isMarked lists it under [view.TriedKey].
func (c *columns) write(row int, key, value string, isMarked bool) {
	entered, marks := c.Entered(row)
	if row != view.ClusterRow && entered.Get(key) != value {
		*marks = withoutOrigin(*marks, key)
	}
	*entered = entered.With(key, value)
	marked := slices.DeleteFunc(strings.Split(marks.Get(view.TriedKey), ","), func(k string) bool { return k == key || k == "" })
	if isMarked {
		marked = append(marked, key)
	}
	*marks = marks.With(view.TriedKey, strings.Join(marked, ","))
}

// setTry enters a Try. Empty text leaves the setting unchanged.
func (c *columns) setTry(row int, key, text string) {
	switch {
	case row == view.ClusterRow && key == "disk" && c.Completion(row, key) != "":
		c.setUnshownDisk(c.Entry(row, key).Today, text)
	case row == view.ClusterRow && c.ReplacesForAll(key):
		c.setTryForAll(key, text)
	default:
		c.setOwnTry(row, key, text)
	}
}

func (c *columns) setOwnTry(row int, key, text string) {
	today, forAll := c.Today(row), c.ForAll(row, key)
	unchanged := ""
	switch {
	case forAll != "" && today.Get(key) != "": // a topic's own value would take precedence
		unchanged = forAll
	case c.IsTyped():
		unchanged = today.Get(key)
	}
	c.write(row, key, cmp.Or(text, unchanged), text != "" && text == cmp.Or(forAll, c.Entry(row, key).Today))
	for _, other := range replacedByRate {
		switch {
		case key != PerTopic:
		case text != "":
			c.write(row, other, "", false)
		case c.IsTyped():
			c.write(row, other, today.Get(other), false)
		}
	}
}

// setTryForAll lets the topics follow that have no Try of their own.
func (c *columns) setTryForAll(key, text string) {
	var own []view.Entry
	for row := range view.TopicsOf(c.Plan) {
		own = append(own, c.Entry(row, key))
	}
	c.setOwnTry(view.ClusterRow, key, text)
	for row, e := range own {
		if !e.Removed {
			c.setOwnTry(row, key, e.Try)
		}
	}
}

// setUnshownDisk enters both sizes of disks that the files do not show.
func (c *columns) setUnshownDisk(today, tried string) {
	c.write(view.ClusterRow, "disk", cmp.Or(tried, today), tried != "" && tried == today)
	c.Plan.Cluster = c.Plan.Cluster.Without(view.DiskTodayKey)
	if tried != "" {
		c.Plan.Cluster = c.Plan.Cluster.With(view.DiskTodayKey, cmp.Or(today, view.UnknownDisk))
	}
}

// setToday enters a value of today. Its Try stays.
func (c *columns) setToday(row int, key, text string) {
	was := c.Entry(row, key)
	switch holder := c.Completion(row, key); {
	case c.IsTyped():
		c.setTypedToday(row, key, text)
	case holder == "": // the files show it
	case key == "disk":
		c.setUnshownDisk(text, was.Try)
	default:
		c.write(row, holder, text, false)
		if key == PerTopic && text != "" {
			c.write(row, view.SeriesKey, "", false)
		}
		if holder != key {
			c.setOwnTry(row, key, was.Try)
		}
	}
}

func (c *columns) setTypedToday(row int, key, text string) {
	if key == view.UsedKey {
		c.setUsage(text)
		return
	}
	if !c.Exists(row) {
		c.addToToday(row)
	}
	was, today := c.Entry(row, key), c.baseline()
	if row == view.ClusterRow {
		today.Cluster = today.Cluster.With(key, text)
	} else {
		topic := &today.Topics[c.Rows[row]]
		topic.Settings, topic.Origins = topic.Settings.With(key, text), withoutOrigin(topic.Origins, key)
		switch {
		case key == PerTopic && text != "":
			topic.Settings = topic.Settings.Without(replacedByRate...)
		case strings.HasSuffix(key, "retention.ms") && key != view.MeasuredRetention: // today's retention explains today's size
			topic.Settings = topic.Settings.Without(view.MeasuredRetention)
			c.write(row, view.MeasuredRetention, "", false)
		}
	}
	if key == "retention.ms" && row != view.ClusterRow && c.hasRowForUsage() && c.Today(row).Get(OldestRecord) == was.Today {
		c.setTypedToday(row, OldestRecord, text) // that row was given its retention as its age
	}
	if !was.Removed {
		c.setOwnTry(row, key, was.Try)
	}
	if row != view.ClusterRow && text == "" && c.hasNoToday(row) {
		today.Topics = slices.Delete(today.Topics, c.Rows[row], c.Rows[row]+1)
		c.rematch()
	}
}

// hasNoToday reports whether a topic has no value of today but the one that [columns.addToToday] has entered. It is then new.
func (c *columns) hasNoToday(row int) bool {
	today := c.Today(row)
	return !c.hasRowForUsage() && (len(today) == 0 || len(today) == 1 && today.Get(replicasKey) == c.usualReplicas())
}

// hasRowForUsage reports whether today's only row stands for all data on the disks, as in plans that were saved with such a row.
func (c *columns) hasRowForUsage() bool {
	today := c.Plan.Baseline
	return today.Cluster.Get(view.UsedKey) != "" && c.Plan.Cluster.Get(view.UsedKey) == "" && len(view.TopicsOf(today)) == 1
}

// setUsage enters the usage of today's disks as the total of the topics and the rest.
func (c *columns) setUsage(text string) {
	today := c.baseline()
	today.Cluster = today.Cluster.With(view.UsedKey, text)
	if len(today.Topics) == 1 && today.Topics[0].Settings.Get(OldestRecord) != "" && !view.HasVolume(today.Topics[0].Settings) {
		return // that row describes the data
	}
	c.write(view.ClusterRow, view.UsedKey, text, false)
	for row, topic := range view.TopicsOf(c.Plan) {
		if topic.Label() == (view.Row{}).Label() { // it would stand for the rest
			c.rename(row, c.unusedName())
		}
	}
}

// usualReplicas returns the replication factor that an added topic starts with.
func (c *columns) usualReplicas() string {
	if brokers := strings.TrimSpace(c.Today(view.ClusterRow).Get("brokers")); brokers == "1" || brokers == "2" {
		return brokers
	}
	return "3"
}

// addToToday makes a new topic one that exists. Both sides keep the same order, in which their replicas are placed.
func (c *columns) addToToday(row int) {
	today, topic := c.baseline(), c.Plan.Topics[row]
	at := slices.Max(c.Rows[:row+1]) + 1
	today.Topics = slices.Insert(today.Topics, at, view.Row{Name: topic.Name, Settings: view.Pairs{{Key: replicasKey, Value: c.usualReplicas()}}})
	c.rematch()
	if own := topic.Settings.Get(replicasKey); own == "" || own == c.usualReplicas() {
		c.setOwnTry(row, replicasKey, "")
	}
}

// rename names a topic on both sides, because Kafka cannot rename one.
func (c *columns) rename(row int, name string) {
	if c.IsTyped() && c.Exists(row) {
		c.baseline().Topics[c.Rows[row]].Name = name
	}
	c.Plan.Topics[row].Name = name
}

func (c *columns) unusedName() string {
	rows := slices.Clip(view.TopicsOf(c.Plan))
	for _, was := range c.Removed() {
		rows = append(rows, c.Plan.Baseline.Topics[was])
	}
	return unusedName(rows)
}

// set takes the text of a field. In the column Try, empty text removes the setting.
func (c *columns) set(field, text string) {
	if field == "brokers" && text != c.Plan.Cluster.Get(field) { // they were chosen for the earlier count
		c.write(view.ClusterRow, view.RemoveBrokerKey, "", false)
	}
	switch row, key := view.ParseField(field); {
	case row >= len(view.TopicsOf(c.Plan)):
	case key == view.NameKey && row != view.ClusterRow:
		c.rename(row, text)
	case view.IsTodayField(field):
		c.setToday(row, key, text)
	case c.IsLoadSize(row, key):
		c.setLoadSize(row, text)
	case text == "" || view.IsGoal(key):
		c.write(row, key, text, false)
	default:
		c.setTry(row, key, text)
	}
}

// appendToday adds a topic to both sides, unchanged.
func (c *columns) appendToday(topic view.Row) {
	today := c.baseline()
	today.Topics = append(today.Topics, topic)
	c.appendUnchanged(topic, len(today.Topics)-1)
}

// appendUnchanged adds a row for one of today's topics. was is its index in a typed baseline.
func (c *columns) appendUnchanged(topic view.Row, was int) {
	c.Plan.Topics, c.Rows = append(view.TopicsOf(c.Plan), topic), append(c.Rows, was)
	for _, key := range slices.Concat(view.AllTopicsKeys, c.Keys(view.ClusterRow)) {
		if c.ReplacesForAll(key) {
			c.setOwnTry(len(c.Plan.Topics)-1, key, "")
		}
	}
}

// replaceToday gives a topic or the cluster other values of today.
func (c *columns) replaceToday(row int, values view.Pairs) {
	for _, p := range differences(c.Today(row), values) {
		c.setToday(row, p.Key, p.Value)
	}
}

// keepTopics forgets the topics on both sides that a function rejects.
func (c *columns) keepTopics(keeps func(label string) bool) {
	for _, side := range []*view.Document{c.baseline(), c.Plan} {
		side.Topics = slices.DeleteFunc(side.Topics, func(r view.Row) bool { return !keeps(r.Label()) })
	}
	c.rematch()
}

// RestoreTopic takes back the removal of one of today's topics. all are those topics, in their order.
func (t *PlanTab) RestoreTopic(all []view.Row, was int) {
	t.edit("", func(plan *view.Document) {
		at := slices.Max(append(view.MatchRows(view.TopicsOf(plan), all[:was]), -1)) + 1
		columnsOf(plan).appendUnchanged(all[was], was)
		last := len(plan.Topics) - 1
		plan.Topics = slices.Insert(plan.Topics[:last:last], at, plan.Topics[last])
	})
	t.renumberRows()
}

// ForgetTopic takes a removed topic out of today's typed cluster too.
func (t *PlanTab) ForgetTopic(was int) {
	t.edit("", func(plan *view.Document) {
		today := columnsOf(plan).baseline()
		today.Topics = slices.Delete(today.Topics, was, was+1)
	})
}

// withdrawSteady removes the confirmation that the usage is steady, if an edit has changed what was measured. It reports whether it has.
func withdrawSteady(plan, before *view.Document) bool {
	measurements := func(d *view.Document) (all view.Pairs) {
		d = cmp.Or(d.Baseline, d)
		for _, row := range d.Topics {
			all = append(all, row.Settings.Only(view.SizeKeys...)...)
		}
		return append(all, d.Cluster.Only(view.UsedKey, view.DiskGrowth)...)
	}
	isOutdated := before.Cluster.Get(view.SteadyKey) != "" && !slices.Equal(measurements(plan), measurements(before))
	if isOutdated {
		plan.Cluster = plan.Cluster.Without(view.SteadyKey)
	}
	return isOutdated
}

// WithdrewSteady reports whether an edit has removed that confirmation, and the user has not repeated it.
func (t *PlanTab) WithdrewSteady() bool { return t.notes.withdrewSteady }

// keepTotal keeps today's throughput of the used space a total when the first of today's topics is named. That topic would otherwise inherit it.
func keepTotal(plan, before *view.Document) {
	if plan.Baseline == nil || before.Baseline == nil || view.TopicsOf(before.Baseline) != nil || view.TopicsOf(plan.Baseline) == nil {
		return
	}
	if today := plan.Baseline.Cluster; today.Get(view.UsedKey) == "" || today.Get(PerTopic) == "" {
		return
	}
	for _, side := range []*view.Document{columnsOf(plan).baseline(), plan} {
		side.Cluster = side.Cluster.With(view.TotalKey, side.Cluster.Get(PerTopic)).Without(PerTopic)
	}
}

// asRunning returns a row of a change as one of a running cluster: today's values, and what differs from them. A factor of the
// throughput becomes the rate of the last answer.
func (t *PlanTab) asRunning(plan *view.Document, row int) view.Row {
	topic, change := plan.Topics[row], view.ChangeOf(plan)
	topic.Settings = topic.Settings.Without(view.DurationKey) // a log shows the time of the load
	if !change.Exists(row) {
		return topic
	}
	result := cmp.Or(t.store.latest(view.PlanPanel), &view.PlanAnswer{}).Topics[topic.Label()]
	if change.IsTyped() {
		topic.Today = link.Override(plan.Baseline.Cluster.Only(view.AllTopicsKeys...), change.Today(row))
		topic.Settings = differences(topic.Today, link.Override(plan.Cluster.Only(view.AllTopicsKeys...), topic.Settings))
		if !view.HasVolume(topic.Today) { // only the usage of the disks is known
			topic.Today = topic.Today.With(PerTopic, result.RateToday)
		}
	}
	if view.IsFactor(topic.Settings.Get(PerTopic)) || !change.HasOwnRate(row) && plan.Cluster.Get(view.FactorKey) != "" {
		topic.Settings = topic.Settings.With(PerTopic, result.Rate)
	}
	return topic
}

// usualLoadTime is how long a new topic is loaded for, until the user enters another time.
const usualLoadTime = "1h"

// setLoadSize enters the size that a new topic is loaded with. Only a duration makes that a load, so it comes and goes with the size.
func (c *columns) setLoadSize(row int, text string) {
	switch lasts := c.Entry(row, view.DurationKey).Try; {
	case text != "" && lasts == "":
		c.write(row, view.DurationKey, usualLoadTime, false)
	case text == "" && lasts == usualLoadTime:
		c.write(row, view.DurationKey, "", false)
	}
	c.write(row, TopicSize, text, false)
}

// dropIdleTimes clears the start of a load and the end of a cut, if an action has removed that load or cut. They would be refused.
func dropIdleTimes(plan, before *view.Document) {
	now, earlier := view.ChangeOf(plan), view.ChangeOf(before)
	if now == nil || earlier == nil {
		return
	}
	for key, find := range map[string]func(*view.Change) (int, bool){view.StartKey: (*view.Change).FirstDuration, view.RestoreKey: (*view.Change).FirstCut} {
		if plan.Cluster.Get(key) == "" {
			continue
		}
		_, had := find(earlier)
		if _, has := find(now); had && !has {
			plan.Cluster = plan.Cluster.Without(key)
		}
	}
}
