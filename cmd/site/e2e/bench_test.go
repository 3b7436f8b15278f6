package e2e

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/network"
)

// The benchmarks take their own samples, so make bench runs each once (-benchtime 1x).

// observers records, from the start of a document, when it became usable, its layout shift, its
// longest task and the memory of its WebAssembly instance.
const observers = `
	window.observed = {usable: 0, shift: 0, longestTask: 0, memory: () => 0};
	for (const name of ["instantiate", "instantiateStreaming"]) {
		const original = WebAssembly[name];
		WebAssembly[name] = async (...args) => {
			const result = await original.apply(WebAssembly, args);
			observed.memory = () => (result.instance ?? result).exports.mem.buffer.byteLength;
			return result;
		};
	}
	new MutationObserver((_, observer) => {
		if (document.readyState === "loading" || document.getElementById("app-wasm-loader") || !document.querySelector("main")) return;
		observed.usable = performance.now();
		observer.disconnect();
	}).observe(document, {subtree: true, childList: true});
	new PerformanceObserver((list) => {
		for (const e of list.getEntries()) if (!e.hadRecentInput) observed.shift += e.value;
	}).observe({type: "layout-shift", buffered: true});
	new PerformanceObserver((list) => {
		for (const e of list.getEntries()) observed.longestTask = Math.max(observed.longestTask, e.duration);
	}).observe({type: "longtask", buffered: true});`

// benchTab returns a tab with the observers, and without the DevTools domains that slow a page down.
func benchTab(b *testing.B) *tab {
	p := newDiskProfile(b).beforeLoad(observers)
	for _, disable := range []cdp.Command[cdp.Empty, cdp.Empty]{network.Disable, css.Disable, dom.Disable} {
		call(p, disable, cdp.Empty{})
	}
	b.ReportMetric(0, "ns/op") // hides the column
	return p
}

func percentile(samples []float64, percent int) float64 {
	return slices.Sorted(slices.Values(samples))[(len(samples)-1)*percent/100]
}

// reportMedians measures some visits, each in a new browser, and reports the median of each metric. If PARTSIZE_BASELINE is the
// directory of another built site, its visits alternate with those of this one, and its metrics start with "baseline-".
func reportMedians(b *testing.B, visits int, measure func(s *site, p *tab) map[string]float64) {
	samples := map[string][]float64{}
	visit := func(prefix string, s *site) {
		p := benchTab(b)
		defer p.close()
		time.Sleep(2 * time.Second) // lets the new browser settle
		for unit, value := range measure(s, p) {
			samples[prefix+unit] = append(samples[prefix+unit], value)
		}
	}
	var baseline *site
	if dir := os.Getenv("PARTSIZE_BASELINE"); dir != "" {
		baseline = serveCopy(b, dir, sitePath)
	}
	for range visits {
		if visit("", serve(b)); baseline != nil {
			visit("baseline-", baseline)
		}
	}
	for unit, values := range samples {
		b.ReportMetric(percentile(values, 50), unit)
	}
}

// BenchmarkLoad reports the medians of five visits. The first one waits for the server to compress the files.
func BenchmarkLoad(b *testing.B) {
	for _, kind := range []string{"first", "first-20-Mbit", "first-slow-cpu", "cached"} {
		b.Run(kind, func(b *testing.B) {
			reportMedians(b, 5, func(s *site, p *tab) map[string]float64 {
				switch kind {
				case "first-20-Mbit":
					s.limitSpeed(20_000_000)
				case "first-slow-cpu":
					call(p, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 4})
				case "cached":
					p.load(s.url + defaults).waitInstalled()
					p.navigate("about:blank")
					time.Sleep(time.Second)
				}
				s.takeRequests()
				p.load(s.url + defaults).waitInstalled()
				metrics := eval[map[string]float64](p, `{"paint-ms": performance.getEntriesByName("first-contentful-paint")[0].startTime,
					"usable-ms": observed.usable, "longest-task-ms": observed.longestTask, "layout-shift": observed.shift, "gzip-MB": 0}`)
				for _, r := range s.takeRequests() {
					metrics["gzip-MB"] += float64(r.bytes) / 1e6
				}
				return metrics
			})
		})
	}
}

// changeAndWait defines whenChanged(css, action), which resolves with the milliseconds from the
// action to the next change below an element, and whenIdle().
const changeAndWait = `
	const whenChanged = (css, action) => new Promise((done) => {
		const start = performance.now();
		new MutationObserver((_, observer) => {
			observer.disconnect();
			done(performance.now() - start);
		}).observe($(css), {subtree: true, childList: true, characterData: true, attributes: true});
		action();
	});
	const whenIdle = async () => {
		do await new Promise((done) => setTimeout(done, 2)); while (!(` + idle + `));
	};`

// BenchmarkInteraction reports the time from an input event to the first change of the result (or,
// without a result selector, until the page is idle again), and the longest task of the page's thread.
// After an edit, the time until idle includes the 150 ms by which the address bar follows.
func BenchmarkInteraction(b *testing.B) {
	var topics []string
	for i := range 1000 {
		topics = append(topics, fmt.Sprintf("t%03d!3!retention.bytes:%dGiB", i, 1+i%50))
	}
	const year = "#v=1&produce=10MiB/s&horizon=365d"
	const sizing = "#v=1&view=sizing&topic.produce=50MB/s&partitions=24&replication.factor=3&brokers=6&racks=3&disk=4TB&retention.ms=3d&survive=broker"
	const typeRetention = `setValue($("#f-retention-ms"), (8000 + i) + "min")`
	for _, c := range []struct {
		name, link, result, action string
		samples                    int
	}{
		{"key-to-chart", defaults, chart, typeRetention, 40},
		{"key-to-all-panels", defaults, "", typeRetention, 20},
		{"switch-view", defaults, "", `location.hash = "v=1&produce=1MiB/s&view=" + ["sizing", "cluster", "service", "running", "tiered", ""][i % 6]`, 20},
		{"scrub-a-year", year, "#log", `setValue($("#log-at"), $("#log-at").max * (i + 1) / 42)`, 40},
		{"zoom-ten-years", "embed/#v=1&horizon=3650d&view=details", "", `$(i ? '[data-act=zoom][data-value="0.5"]' : "[data-act=range][data-value=all]").click()`, 10},
		{"service-1000-topics", ibmLink + "&topics=" + strings.Join(topics, ";"), "", `setValue($("#f-storage"), (3 + i) + "TB")`, 1},
		{"sizing-brokers", sizing + "&for=brokers", "", `setValue($("#f-disk"), (5 + i) + "TB")`, 10},
		{"sizing-retention", sizing + "&for=retention", "", `setValue($("#f-disk"), (5 + i) + "TB")`, 10},
		{"tiered-year", tieredLink, "", `setValue($("#f-horizon"), (365 + i) + "d")`, 3},
	} {
		b.Run(c.name, func(b *testing.B) {
			p := benchTab(b).load(serve(b).url + c.link)
			if !strings.HasPrefix(c.link, "embed/") {
				p.waitInstalled()
			}
			samples := evalBody[[]float64](p, changeAndWait+fmt.Sprintf(`
				const samples = [], result = %q;
				observed.longestTask = 0;
				for (let i = 0; i < %d; i++) {
					const start = performance.now(), action = () => { %s };
					const changed = result ? await whenChanged(result, action) : action();
					await whenIdle();
					samples.push(changed ?? performance.now() - start);
					await new Promise((done) => setTimeout(done, 100));
				}
				return samples`, c.result, c.samples, c.action))
			b.ReportMetric(percentile(samples, 50), "median-ms")
			b.ReportMetric(percentile(samples, 95), "p95-ms")
			b.ReportMetric(eval[float64](p, `observed.longestTask`), "longest-task-ms")
		})
	}
}

// BenchmarkLargeCluster simulates 100,500 replicas, and reports how long the page's thread was blocked meanwhile.
func BenchmarkLargeCluster(b *testing.B) {
	p := benchTab(b).load(serve(b).url + clusterLink)
	p.waitInstalled()
	p.run(`observed.longestTask = 0`)
	start := time.Now()
	p.paste(largeCluster())
	p.waitFor(".slot.dense")
	b.ReportMetric(float64(time.Since(start).Milliseconds()), "total-ms")
	b.ReportMetric(eval[float64](p, `observed.longestTask`), "longest-task-ms")
}

// BenchmarkMemory reports the growth of the page's thread over 1,000 changes, after 200 to warm up.
func BenchmarkMemory(b *testing.B) {
	p := benchTab(b).load(serve(b).url + defaults)
	sizesAfter := func(changes int) map[string]float64 {
		for range changes / 100 {
			p.run(changeAndWait + `for (let i = 0; i < 100; i++) {
				await whenChanged("` + chart + `", () => setValue($("#f-retention-ms"), (200 + i) + "min"));
			}
			await whenIdle()`)
		}
		call(p, heapprofiler.CollectGarbage, cdp.Empty{})
		return eval[map[string]float64](p, `{"js-growth-MB": performance.memory.usedJSHeapSize / 1e6,
			"wasm-growth-MB": observed.memory() / 1e6, "added-elements": $$("*").length}`)
	}
	before := sizesAfter(200)
	for unit, after := range sizesAfter(1000) {
		b.ReportMetric(after-before[unit], unit)
	}
}
