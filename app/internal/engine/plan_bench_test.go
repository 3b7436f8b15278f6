package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// BenchmarkPlanPanel is the worker's part of a key in the Plan tab, where it can be profiled.
func BenchmarkPlanPanel(b *testing.B) {
	const one = "v=1&retention.ms=3d&replication.factor=3&racks=3&survive=broker&brokers=9"
	fifty := one + "&brokers=60&more.topics="
	for i := range 49 {
		fifty += fmt.Sprintf("t%d,%d,3,%dkB/s,,retention.ms=%dd;", i, 6+6*(i%4), 500+37*i, 1+i%7)
	}
	for _, plan := range []view.Pair{{Key: "1-topic", Value: one}, {Key: "50-topics", Value: fifty}} {
		for _, question := range []view.Pair{
			{Key: "disk", Value: "view=sizing"}, {Key: "brokers", Value: "view=sizing&for=brokers&disk=6TB"},
			{Key: "retention", Value: "view=sizing&for=retention&disk=6TB"}, {Key: "throughput", Value: "view=sizing&for=throughput&disk=6TB"},
			{Key: "fits", Value: "view=cluster&c-source=scenario&disk=20TB"}, {Key: "fails", Value: "view=cluster&c-source=scenario&disk=2TB"},
		} {
			b.Run(plan.Key+"/"+question.Key, func(b *testing.B) {
				state, _ := link.Parse(strings.TrimSuffix(plan.Value, ";") + "&" + question.Value)
				var e engine.Engine
				key := func(n int) {
					settings := state.Pairs().With(store.PerTopic, fmt.Sprintf("%dkB/s", 60_000+n))
					settings = settings.With("partitions", fmt.Sprint(32+n)) // the replicas are placed anew
					r := e.Handle(view.Request{Panel: view.PlanPanel.Name, Settings: settings, Options: state.Options}, func(int) bool { return true })
					require.Contains(b, string(r.Data), `"Racks":[`)
				}
				key(0)
				for n := 1; b.Loop(); n++ {
					key(n)
				}
			})
		}
	}
}
