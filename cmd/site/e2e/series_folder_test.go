package e2e

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// weekOfTraffic returns an export of Grafana with a daily cycle around 4 MB/s.
func weekOfTraffic(column, unit string) string {
	text := `"Time",` + column + "\n"
	for i := range 7 * 96 {
		at := time.Date(2026, 12, 28, 0, 15*i, 0, 0, time.UTC)
		text += fmt.Sprintf("%s,%.0f%s\n", at.Format(time.DateTime), 4e6+3e6*math.Sin(float64(i)*math.Pi/48), unit)
	}
	return text
}

func writeFiles(t *testing.T, dir string, files map[string]string) {
	for name, content := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
	}
}

// waitHeadlineOf waits for the headline that the CLI has for some arguments, also after a reload.
func (p *tab) waitHeadlineOf(dir, arguments string) (headline string) {
	p.t.Helper()
	headline, _, _ = strings.Cut(outputOfCLI(p.t.(*testing.T), dir, arguments), "\n")
	if _, level, hasLevel := strings.Cut(headline, " peaks "); hasLevel { // a plan of files has the broker's ID before it
		headline = level
	}
	p.waitText("#sentence .title", headline)
	p.waitIdle()
	p.reload()
	p.waitText("#sentence .title", headline)
	return headline
}

func TestAPastedSeriesHasTheAnswerOfTheCLI(t *testing.T) {
	detail(t)
	const orders = "#v=1&view=sizing&brokers=3&topic.name=orders&topic.produce=1MB/s&retention.ms=3d&partitions=12&replication.factor=3"
	const topic = "size --series a.csv --series-scope topic brokers=3 orders:retention=3d orders:partitions=12 orders:replicas=3"
	for name, series := range map[string]string{
		"legend": weekOfTraffic(`"orders"`, " B/s"),
		"query":  weekOfTraffic(`"sum(rate(kafka_server_brokertopicmetrics_bytesin_total{topic=""orders""}[5m]))"`, ""),
	} {
		for _, c := range []struct{ name, fragment, arguments string }{
			{"one topic", orders, topic},
			{"two topics", orders + "&more.topics=clicks,6,3,2MB/s,,retention.ms=1d", topic + " clicks:throughput=2MB/s clicks:retention=1d clicks:partitions=6 clicks:replicas=3"},
			{"start page", "", "size --series a.csv --series-scope topic brokers=3 retention=7d partitions=24 replicas=3"},
		} {
			t.Run(name+"/"+c.name, func(t *testing.T) {
				dir := t.TempDir()
				writeFiles(t, dir, map[string]string{"a.csv": series})
				p := visit(t, c.fragment)
				p.paste(series)
				p.waitText("#paste-read", "7 MB/s")
				p.click("#paste-series")
				p.waitLink("produce.series=")
				headline, address := p.waitHeadlineOf(dir, c.arguments), p.url()
				assert.Equal(t, 1, p.count("p.series"))
				p.run(`localStorage.clear(); sessionStorage.clear()`)
				p.follow("#v=1")
				p.follow(address[strings.IndexByte(address, '#'):])
				p.waitText("#sentence .title", headline)
			})
		}
	}
}

func TestADroppedFolderHasTheAnswerOfTheCLI(t *testing.T) {
	detail(t)
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{
		"infra/main.tf": "module \"audit\" {\n  source = \"./modules/topic\"\n  name = \"audit\"\n}\n",
		"infra/modules/topic/main.tf": "variable \"name\" {}\nresource \"kafka_topic\" \"this\" {\n  name = var.name\n  partitions = 6\n" +
			"  replication_factor = 3\n  config = { \"retention.ms\" = 2592000000 }\n}\n",
		"infra/ci.yaml":                      "token: hunter2\nsteps:\n  - run: make\n",
		"infra/README.md":                    "Set retention.ms=1.",
		"infra/.terraform/modules/a/main.tf": "resource \"kafka_topic\" \"other\" { name = \"other\" }\n",
	})
	p := visit(t, "")
	data := &input.DragData{Items: []*input.DragDataItem{}, Files: []string{filepath.Join(dir, "infra")}, DragOperationsMask: 1}
	x, y := p.center("h1")
	for _, kind := range []input.DispatchDragEventType{input.DispatchDragEventTypeDragEnter, input.DispatchDragEventTypeDragOver, input.DispatchDragEventTypeDrop} {
		call(p, input.DispatchDragEvent, input.DispatchDragEventParams{Type: kind, X: x, Y: y, Data: data})
	}
	p.waitText("#sentence", "not the brokers")
	p.fill("today-brokers", "3")
	p.fill("today-disk", "2TB")
	p.fill("today-topics.0.topic.produce", "300kB/s")
	p.waitHeadlineOf(dir, "cluster infra brokers=3 disk=2TB audit:throughput=300kB/s")
	p.waitFor(`#sentence[data-verdict="ok"]`)
	assert.NotContains(t, eval[string](p, `JSON.stringify([{...localStorage}, {...sessionStorage}])`), "hunter2")
}

func TestARefusedPasteKeepsItsTextAndTheNextStartsEmpty(t *testing.T) {
	detail(t)
	const broken = "{\"topics\": [\n{\"name\": \"orders\""
	p := visit(t, "#v=1&view=sizing")
	p.run(`const clipboardData = new DataTransfer();
		clipboardData.setData("text", ` + quote(broken) + `);
		$("#answer").dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}))`)
	p.waitFor(pasteErrors)
	assert.Equal(t, broken, p.value("#paste-text"))
	p.closePaste()
	p.activate("#paste-open")
	p.waitValue("#paste-text", "")
}
