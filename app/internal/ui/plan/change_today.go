package plan

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has what an empty field under Today stands for.

const byTopic = "by topic"

// followFiles takes the brokers' settings from the files of the plan. A new topic inherits them.
func (v *View) followFiles() {
	if len(v.plan.Files) == 0 && v.change == nil || v.change != nil && v.change.IsTyped() {
		return
	}
	r := v.page.Store.Plan.Request()
	r.Plan = nil
	if brokers := v.page.Store.Use(view.FileDefaultsPanel, r); !brokers.Stale {
		v.partitionsOfFiles = brokers.Data.Only("num.partitions")
		v.defaults = store.TopicDefaults(&view.Document{Today: slices.Concat(*brokers.Data, v.plan.Today), Cluster: v.plan.Cluster})
		v.brokersToday = store.TopicDefaults(&view.Document{Today: *brokers.Data, Cluster: v.plan.Cluster.Only(describing...)})
	}
}

// describing are the keys of a plan's cluster that choose the defaults of both sides.
var describing = append([]string{"kafka.version"}, link.InstanceKeys...)

// defaultToday returns today's value of a setting that is not entered for a topic, or for the cluster.
func (v *View) defaultToday(row int, key string) string {
	switch {
	case key == view.CheckInterval && view.InstanceOf(v.plan.Cluster).Service.Cleans: // it deletes once a day
		return "1d" //text:no
	case !link.IsTopicSetting(key):
		return v.brokersToday(key)
	case row != view.ClusterRow:
		return v.defaultsToday(key)
	}
	return v.todayOfAll(key, v.brokersToday(key))
}

// todayOfAll returns the value that all topics have today, or says that they differ. Without topics, it returns fallback.
func (v *View) todayOfAll(key, fallback string) string {
	var values []string
	if v.change.Today(view.ClusterRow).Get(view.UsedKey) != "" { // the rest of the used space has no row
		values = []string{fallback}
	}
	usual := v.defaultsToday(key)
	for row, topic := range view.TopicsOf(v.plan) {
		if !v.change.Exists(row) || key == "retention.ms" && v.change.Today(row).Get(policy) == "compact" {
			continue
		}
		value := v.change.Today(row).Get(key)
		if value == "" && !v.change.IsTyped() {
			value = v.change.Entry(row, key).Today // it may complete the files
		}
		if value == "" && key == "retention.ms" && topic.IsMeasured() {
			value = cmp.Or(v.plan.Cluster.Get(view.MeasuredRetention), unknown)
		}
		if value = cmp.Or(value, usual); len(values) == 0 {
			values = []string{value}
		} else if value != values[0] && !store.SameValue(key, value, values[0]) {
			return byTopic
		}
	}
	return append(values, fallback)[0]
}
