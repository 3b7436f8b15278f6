package e2e

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/tracing"
	"github.com/stretchr/testify/assert"
)

// BenchmarkPlan reports the time from a key, or from a press on the switch, to the new picture.
func BenchmarkPlan(b *testing.B) {
	const typeRate = `setValue($("[data-column='topic.produce'] input"), (60 + 5 * i) + "MB/s")`
	const typePartitions = `setValue($("[data-column=partitions] input"), String(40 + i))` // the replicas are placed anew
	const switchCase = `$(i % 2 ? "#case-none" : "#case-broker").click()`
	const sixtyBrokers = planLink + "&brokers=60&racks=3&survive=broker"
	for _, c := range []struct {
		name, link, action string
		topics, samples    int
	}{
		{"key-1-topic", planLink, typeRate, 0, 15},
		{"key-50-topics", sixtyBrokers, typeRate, 50, 7},
		{"partitions-1-topic", planLink, typePartitions, 0, 15},
		{"partitions-50-topics", sixtyBrokers, typePartitions, 50, 7},
		{"key-50-topics-with-fixes", sixtyBrokers + "&view=cluster&c-source=scenario&disk=2TB", typeRate, 50, 3},
		{"key-1000-topics", sixtyBrokers, typeRate, 1000, 1},
		{"switch-1-topic", threeRacks, switchCase, 0, 15},
		{"switch-50-topics", sixtyBrokers, switchCase, 50, 15},
	} {
		b.Run(c.name, func(b *testing.B) {
			p := benchTab(b).load(serve(b).url + c.link)
			p.waitInstalled()
			if c.topics > 0 {
				p.pasteCells(spreadsheet(c.topics))
			}
			p.waitFor(disks)
			samples := evalBody[[]float64](p, changeAndWait+fmt.Sprintf(`
				const samples = [];
				observed.longestTask = 0;
				for (let i = 0; i < %d; i++) {
					samples.push(await whenChanged("#case-why + div", () => { %s }));
					await whenIdle();
					await new Promise((done) => setTimeout(done, 100));
				}
				return samples`, c.samples, c.action))
			b.ReportMetric(percentile(samples, 50), "median-ms")
			b.ReportMetric(eval[float64](p, `observed.longestTask`), "longest-task-ms")
		})
	}
}

// taskTimes returns the CPU time in milliseconds of each task that the page's thread runs during an action.
func (p *tab) taskTimes(action func()) (times []float64) {
	type thread struct{ Pid, Tid int }
	tasks, done := map[thread][]float64{}, make(chan struct{})
	var pages []thread
	p.mu.Lock()
	p.onEvent = func(event any) {
		switch event := event.(type) {
		case *tracing.EventTracingComplete:
			close(done)
		case *tracing.EventDataCollected:
			for _, value := range event.Value {
				var e struct {
					thread
					Name string
					Tdur float64
					Args struct{ Name any }
				}
				if assert.NoError(p.t, json.Unmarshal(value, &e)); e.Name == "RunTask" {
					tasks[e.thread] = append(tasks[e.thread], e.Tdur/1000)
				} else if e.Args.Name == "CrRendererMain" {
					pages = append(pages, e.thread)
				}
			}
		}
	}
	p.mu.Unlock()
	call(p, tracing.Start, tracing.StartParams{TraceConfig: &tracing.TraceConfig{
		IncludedCategories: []string{"disabled-by-default-devtools.timeline"}, ExcludedCategories: []string{"*"},
	}})
	action()
	call(p, tracing.End, cdp.Empty{})
	<-done
	for _, page := range pages {
		times = append(times, tasks[page]...)
	}
	return times
}

// BenchmarkPlanKey reports the longest task of the page's thread from a key until its answer is drawn and the plan is kept. It
// measures CPU time, which does not depend on whether the workers have cores of their own.
func BenchmarkPlanKey(b *testing.B) {
	for _, topics := range []int{1, 50, 1000} {
		b.Run(fmt.Sprint(topics, "-topics"), func(b *testing.B) {
			p := benchTab(b).load(serve(b).url + planLink + "&brokers=60")
			p.waitInstalled()
			p.pasteCells(spreadsheet(topics))
			p.waitFor(disks)
			var longest, total []float64
			for i := range 5 {
				times, sum := p.taskTimes(func() {
					p.run(fmt.Sprintf(`setValue($("[data-column='topic.produce'] input"), "%dMB/s");
						do await new Promise((done) => setTimeout(done, 600)); while (!(%s))`, 60+i, idle))
				}), 0.0
				for _, ms := range times {
					sum += ms
				}
				longest, total = append(longest, slices.Max(times)), append(total, sum)
			}
			b.ReportMetric(percentile(longest, 50), "longest-task-cpu-ms")
			b.ReportMetric(slices.Max(longest), "worst-task-cpu-ms")
			b.ReportMetric(percentile(total, 50), "all-tasks-cpu-ms")
		})
	}
}
