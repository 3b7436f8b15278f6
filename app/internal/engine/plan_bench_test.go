package engine_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/view"
)

// mixedTopics returns plain, skewed, compacted, tiered and size-limited topics with retentions from an hour to a year.
func mixedTopics(b *testing.B, count int) []view.Row {
	return topicsIn(b, fmt.Sprintf("testdata/mixed-%d-topics.csv", count))
}

func topicsIn(b *testing.B, file string) (topics []view.Row) {
	table, err := os.ReadFile(file)
	require.NoError(b, err)
	rows, err := csv.NewReader(bytes.NewReader(table)).ReadAll()
	require.NoError(b, err)
	for _, row := range rows[1:] {
		topic := view.Row{Name: row[0]}
		for i, value := range row {
			if i > 0 && value != "" {
				topic.Settings = topic.Settings.With(rows[0][i], value)
			}
		}
		topics = append(topics, topic)
	}
	return topics
}

// BenchmarkPlanPanel is the worker's part of an edited throughput in the Plan tab, where it can be profiled.
func BenchmarkPlanPanel(b *testing.B) {
	for _, plan := range []struct {
		topics        []view.Row
		brokers, disk string
	}{{mixedTopics(b, 50)[:1], "9", "1TB"}, {mixedTopics(b, 50), "12", "85TB"}, {mixedTopics(b, 1000), "60", "118TB"}} {
		for _, question := range []string{"disk", "brokers", "retention", "throughput", "fit"} {
			b.Run(fmt.Sprintf("%d-topics/%s", len(plan.topics), question), func(b *testing.B) {
				cluster := view.Pairs{}.With("brokers", plan.brokers).With("disk", plan.disk).With("racks", "3").With("survive", "broker")
				d := view.Document{Question: question, Cluster: cluster, Topics: plan.topics}
				var e engine.Engine
				edit := func(n int) {
					d.Topics[0].Settings = d.Topics[0].Settings.With("topic.produce", fmt.Sprintf("%dkB/s", 60_000+500*n))
					r := e.Handle(view.Request{Panel: view.PlanPanel.Name, Plan: &d}, func(int) bool { return true })
					require.Contains(b, string(r.Data), `"Cases":[`)
				}
				edit(0)
				for n := 1; b.Loop(); n++ {
					edit(n)
				}
			})
		}
	}
}

// BenchmarkGrowthPanel is the worker's part of an edited growth under Try, which simulates a year of every topic.
func BenchmarkGrowthPanel(b *testing.B) {
	today := view.Document{Question: view.Fit, Cluster: view.Pairs{}.With("brokers", "6").With("disk", "8TB"), Topics: topicsIn(b, "testdata/plain-20-topics.csv")}
	var e engine.Engine
	edit := func(n int) {
		d := today
		d.Baseline = &today
		d.Cluster = d.Cluster.With("produce.growth", fmt.Sprintf("%.2f%%", 5+float64(n)/100))
		r := e.Handle(view.Request{Panel: view.PlanPanel.Name, Plan: &d}, func(int) bool { return true })
		require.Contains(b, string(r.Data), `"Course":{`)
	}
	edit(0)
	for n := 1; b.Loop(); n++ {
		edit(n)
	}
}

// BenchmarkMeasuredPanel is the worker's part of an edited retention under Try, for one of 1,000 topics with a measured size.
func BenchmarkMeasuredPanel(b *testing.B) {
	today := view.Document{Question: view.Fit, Cluster: view.Pairs{}.With("brokers", "6").With("disk", "6TB"), Topics: topicsIn(b, "testdata/measured-1000-topics.csv")}
	var e engine.Engine
	edit := func(n int) {
		d := today
		d.Baseline = &today
		d.Topics = append([]view.Row{}, today.Topics...)
		d.Topics[0].Settings = d.Topics[0].Settings.With("retention.ms", fmt.Sprintf("%dh", 48+n))
		r := e.Handle(view.Request{Panel: view.PlanPanel.Name, Plan: &d}, func(int) bool { return true })
		require.Contains(b, string(r.Data), `"Course":{`)
	}
	edit(0)
	for n := 1; b.Loop(); n++ {
		edit(n)
	}
}

// BenchmarkServicePanel is the worker's part of an edited throughput, for one of 600 topics on IBM Event Streams.
func BenchmarkServicePanel(b *testing.B) {
	d := view.Document{Question: view.Fit, Cluster: view.Pairs{}.With("service", "ibm-event-streams").With("storage", "12TB")}
	for i := range 600 {
		settings := view.Pairs{}.With("partitions", "3").With("topic.produce", fmt.Sprintf("%dkB/s", 5+i)).With("retention.ms", fmt.Sprintf("%dd", 1+i%7))
		d.Topics = append(d.Topics, view.Row{Name: fmt.Sprint("topic-", i), Settings: settings})
	}
	var e engine.Engine
	edit := func(n int) {
		d.Topics[0].Settings = d.Topics[0].Settings.With("topic.produce", fmt.Sprintf("%dkB/s", 1000+n))
		r := e.Handle(view.Request{Panel: view.PlanPanel.Name, Plan: &d}, func(int) bool { return true })
		require.Contains(b, string(r.Data), "IBM Event Streams")
	}
	edit(0)
	for n := 1; b.Loop(); n++ {
		edit(n)
	}
}
