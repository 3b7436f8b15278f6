package e2e

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// BenchmarkWorker reports the CPU time of Plan's worker: for the first answer, for the cases and fixes that follow it, and for
// an edited throughput. It needs Linux.
func BenchmarkWorker(b *testing.B) {
	const columns = "topic,partitions,replication.factor,topic.produce,retention.ms,remote.storage.enable,local.retention.ms\n"
	mixed := func(topics int) string {
		table, err := os.ReadFile(filepath.Join(repo, fmt.Sprintf("app/internal/engine/testdata/mixed-%d-topics.csv", topics)))
		require.NoError(b, err)
		return string(table)
	}
	for _, c := range []struct {
		name, table            string
		brokers, edits, visits int
	}{
		{"1-topic", columns + "orders,48,3,68MB/s,3d,,", 9, 15, 5},
		{"tiered-year", columns + "orders,48,3,68MB/s,365d,true,1d", 9, 7, 1},
		{"50-mixed-topics", mixed(50), 12, 7, 5},
		{"1000-mixed-topics", mixed(1000), 60, 5, 1},
	} {
		b.Run(c.name, func(b *testing.B) {
			reportMedians(b, c.visits, func(s *site, p *tab) map[string]float64 {
				rows, err := csv.NewReader(strings.NewReader(c.table)).ReadAll()
				require.NoError(b, err)
				p.load(s.url + planLink)
				p.waitFor(disks)
				p.run(`window.measured = await partsize.worker()`)
				milliseconds := func(panel string) float64 {
					return workerMilliseconds(b, p, panel, diskPlan(c.brokers, rows))
				}
				first := milliseconds("plan")
				rest := milliseconds("plan-fixes")
				var edits []float64
				for i := range c.edits {
					rows[1][3] = fmt.Sprintf("%dMB/s", 70+i)
					edits = append(edits, milliseconds("plan"))
				}
				return map[string]float64{"first-ms": first, "rest-ms": rest, "edit-ms": percentile(edits, 50)}
			})
		})
	}
	b.Run("20-topics-with-growth", benchmarkGrowth)
	b.Run("disk-growth", benchmarkDiskGrowth)
	b.Run("1000-measured-topics", benchmarkMeasuredTopics)
	b.Run("600-topics-on-a-service", benchmarkServiceTopics)
}

// benchmarkMeasuredTopics reports the time for a change of the largest topic's retention, and for each further edit of it. It
// also reports the time for the verdict on a retention that does not fit, and then for its fixes.
func benchmarkMeasuredTopics(b *testing.B) {
	table, err := os.ReadFile(filepath.Join(repo, "app/internal/engine/testdata/measured-1000-topics.csv"))
	require.NoError(b, err)
	reportMedians(b, 5, func(s *site, p *tab) map[string]float64 {
		rows, err := csv.NewReader(bytes.NewReader(table)).ReadAll()
		require.NoError(b, err)
		p.load(s.url + planLink)
		p.waitFor(disks)
		p.run(`window.measured = await partsize.worker()`)
		cluster := []workerPair{{"brokers", "6"}, {"disk", "6TB"}}
		today := workerObject{"Question": "fit", "Cluster": cluster, "Topics": workerTopics(rows)}
		milliseconds := func(panel string, days int) float64 {
			rows[1][slices.Index(rows[0], "retention.ms")] = fmt.Sprintf("%dd", days)
			return workerMilliseconds(b, p, panel, workerObject{"Question": "fit", "Cluster": cluster, "Topics": workerTopics(rows), "Baseline": today})
		}
		return map[string]float64{
			"first-ms":     milliseconds("plan", 2),
			"edit-ms":      percentile([]float64{milliseconds("plan", 3), milliseconds("plan", 4), milliseconds("plan", 5)}, 50),
			"too-large-ms": milliseconds("plan", 40),
			"fixes-ms":     milliseconds("plan-fixes", 40),
		}
	})
}

// benchmarkServiceTopics reports the time for the first verdict of IBM Event Streams on 600 topics, and for an edited throughput of one.
func benchmarkServiceTopics(b *testing.B) {
	rows := [][]string{{"topic", "partitions", "topic.produce", "retention.ms"}}
	for i := range 600 {
		rows = append(rows, []string{fmt.Sprint("topic-", i), "3", fmt.Sprintf("%dkB/s", 5+i), fmt.Sprintf("%dd", 1+i%7)})
	}
	reportMedians(b, 1, func(s *site, p *tab) map[string]float64 {
		p.load(s.url + planLink)
		p.waitFor(disks)
		p.run(`window.measured = await partsize.worker()`)
		cluster := []workerPair{{"service", "ibm-event-streams"}, {"storage", "12TB"}}
		milliseconds := func(panel, rate string) float64 {
			rows[1][2] = rate
			plan := workerObject{"Question": "fit", "Cluster": cluster, "Topics": workerTopics(rows)}
			return requestMilliseconds(b, p, workerObject{"Panel": panel, "Plan": plan}, "IBM Event Streams")
		}
		return map[string]float64{
			"first-ms": milliseconds("plan", "1MB/s"),
			"edit-ms":  milliseconds("plan", "2MB/s"),
			"fixes-ms": milliseconds("plan-fixes", "2MB/s"),
		}
	})
}

// benchmarkDiskGrowth reports the time for an edit of the usage of six typed disks, and for an edit of their growth. Compare the latter with
// the baseline's edit of the usage, because older releases draw no growth.
func benchmarkDiskGrowth(b *testing.B) {
	reportMedians(b, 5, func(s *site, p *tab) map[string]float64 {
		p.load(s.url + planLink)
		p.waitFor(disks)
		p.run(`window.measured = await partsize.worker()`)
		milliseconds := func(observed ...workerPair) float64 {
			cluster, topics := append([]workerPair{{"brokers", "6"}, {"disk", "4TB"}}, observed...), []workerObject{{}}
			today := workerObject{"Question": "fit", "Cluster": cluster, "Topics": topics}
			return workerMilliseconds(b, p, "plan", workerObject{"Question": "fit", "Cluster": cluster, "Topics": topics, "Baseline": today})
		}
		var usage, fills, lasts []float64
		for i := range 15 {
			used := workerPair{"disk.used", "65%"}
			usage = append(usage, milliseconds(workerPair{"disk.used", fmt.Sprintf("%d%%", 50+i)}))
			fills = append(fills, milliseconds(used, workerPair{"disk.growth", fmt.Sprintf("%dGB/day", 15+i)}))
			lasts = append(lasts, milliseconds(used, workerPair{"disk.growth", fmt.Sprintf("%dMB/day", 1000+10*i)}))
		}
		return map[string]float64{"usage-ms": percentile(usage, 50), "growth-fills-ms": percentile(fills, 50), "growth-lasts-ms": percentile(lasts, 50)}
	})
}

// benchmarkGrowth reports the time for the headline and the curve of a change, after its growth was edited. That simulates a year of every topic.
func benchmarkGrowth(b *testing.B) {
	table, err := os.ReadFile(filepath.Join(repo, "app/internal/engine/testdata/plain-20-topics.csv"))
	require.NoError(b, err)
	rows, err := csv.NewReader(bytes.NewReader(table)).ReadAll()
	require.NoError(b, err)
	reportMedians(b, 3, func(s *site, p *tab) map[string]float64 {
		p.load(s.url + planLink)
		p.waitFor(disks)
		p.run(`window.measured = await partsize.worker()`)
		milliseconds := func(change ...workerPair) float64 {
			cluster, topics := []workerPair{{"brokers", "6"}, {"disk", "8TB"}}, workerTopics(rows)
			today := workerObject{"Question": "fit", "Cluster": cluster, "Topics": topics}
			return workerMilliseconds(b, p, "plan", workerObject{"Question": "fit", "Cluster": append(cluster, change...), "Topics": topics, "Baseline": today})
		}
		first := milliseconds()
		var edits []float64
		for i := range 7 {
			edits = append(edits, milliseconds(workerPair{"produce.growth", fmt.Sprintf("5.0%d%%", i)}))
		}
		return map[string]float64{"first-ms": first, "edit-ms": percentile(edits, 50)}
	})
}

// BenchmarkTieredEdit edits the throughput of a tiered partition whose metadata is never deleted. It reports the wall times until the
// page shows the new headline and the new picture, and the CPU time of a worker for the simulation and then for the picture. It needs Linux.
func BenchmarkTieredEdit(b *testing.B) {
	for _, retention := range []string{"30d", "365d"} {
		b.Run(retention, func(b *testing.B) { measureTieredEdit(b, retention) })
	}
}

func measureTieredEdit(b *testing.B, retention string) {
	const edits = 7
	settings := []workerPair{{"retention.ms", retention}, {"remote.storage.enable", "true"}, {"local.retention.ms", "1d"}}
	link := "partition.html#v=1&produce=5MB/s"
	for _, p := range settings {
		link += "&" + p.Key + "=" + p.Value
	}
	rate := func(edit int) string { return fmt.Sprintf("5.%dMB/s", edit+1) }
	reportMedians(b, 3, func(s *site, p *tab) map[string]float64 {
		p.load(s.url + link).waitInstalled()
		var headlines, pictures, simulating, drawing []float64
		for i := range edits {
			times := evalBody[[]float64](p, changeAndWait+`
				await whenIdle();
				const start = performance.now();
				const shown = [`+quote(headline)+`, "#log-today"].map((css) => new Promise((done) => {
					const old = $(css).textContent;
					new MutationObserver((_, observer) => {
						if (($(css)?.textContent || old) === old) return;
						observer.disconnect();
						done(performance.now() - start);
					}).observe(document, {subtree: true, childList: true, characterData: true});
				}));
				setValue($("#f-produce"), `+quote(rate(i))+`);
				const times = await Promise.all(shown);
				await whenIdle();
				return times`)
			headlines, pictures = append(headlines, times[0]), append(pictures, times[1])
		}
		p.run(`window.measured = await partsize.worker()`)
		for i := range edits {
			milliseconds := func(panel, want string) float64 {
				edited := append(settings, workerPair{"produce", rate(i)})
				return requestMilliseconds(b, p, workerObject{"Panel": panel, "Settings": edited, "Cursor": -1, "Stage": workerObject{"Width": 920}}, want)
			}
			simulating = append(simulating, milliseconds("answer", "Figures"))
			drawing = append(drawing, milliseconds("log", "Remote peak")+milliseconds("frame", "svg"))
		}
		return map[string]float64{
			"headline-ms": percentile(headlines, 50), "picture-ms": percentile(pictures, 50),
			"simulation-cpu-ms": percentile(simulating, 50), "picture-cpu-ms": percentile(drawing, 50),
		}
	})
}

// These are the parts of a worker's JSON.
type (
	workerObject = map[string]any
	workerPair   struct{ Key, Value string }
)

// workerMilliseconds returns the CPU time in which the measured worker answers a request about a plan.
func workerMilliseconds(b *testing.B, p *tab, panel string, plan workerObject) float64 {
	return requestMilliseconds(b, p, workerObject{"Panel": panel, "Plan": plan}, `"Cases":[`)
}

// requestMilliseconds returns that time for any request. Its response must contain want.
func requestMilliseconds(b *testing.B, p *tab, request workerObject, want string) float64 {
	message, err := json.Marshal(workerObject{"Seq": 1, "Request": request})
	require.NoError(b, err)
	before := workerTime(p)
	response := evalBody[string](p, `return new Promise((done) => {
		measured.onmessage = ({data}) => JSON.parse(data.split("\n")[0]).Progress || done(data);
		measured.postMessage(`+quote(string(message))+`);
	})`)
	require.Contains(b, response, want)
	return float64((workerTime(p) - before).Milliseconds())
}

// diskPlan returns the plan that asks for the disk size.
func diskPlan(brokers int, rows [][]string) workerObject {
	cluster := []workerPair{{"brokers", fmt.Sprint(brokers)}, {"racks", "3"}, {"survive", "broker"}}
	return workerObject{"Question": "disk", "Cluster": cluster, "Topics": workerTopics(rows)}
}

// workerTopics returns the topics of a plan. rows has a line of keys, and then a line per topic.
func workerTopics(rows [][]string) (topics []workerObject) {
	for _, row := range rows[1:] {
		var settings []workerPair
		for i, value := range row {
			if i > 0 && value != "" {
				settings = append(settings, workerPair{rows[0][i], value})
			}
		}
		topics = append(topics, workerObject{"Name": row[0], "Settings": settings})
	}
	return topics
}

// workerTime returns the CPU time of the browser's worker threads.
func workerTime(p *tab) (total time.Duration) {
	browser, err := chromedp.CallBrowser(p.ctx, systeminfo.GetProcessInfo, cdp.Empty{})
	require.NoError(p.t, err)
	for _, process := range browser.ProcessInfo {
		threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", process.ID)) // the pattern is valid
		for _, thread := range threads {
			name, _ := os.ReadFile(thread + "/comm") // a thread may have ended
			stats, _ := os.ReadFile(thread + "/schedstat")
			var running time.Duration
			if _, err := fmt.Sscan(string(stats), &running); err == nil && strings.HasPrefix(string(name), "DedicatedWorker") {
				total += running
			}
		}
	}
	if total == 0 {
		p.t.Skip("the system does not report the CPU time of threads")
	}
	return total
}
