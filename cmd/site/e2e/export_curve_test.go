package e2e

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var linkInCard = regexp.MustCompile(`#v=1[^)\s]*`)

func TestTheCSVAndThePictureAreThoseOfTheCommand(t *testing.T) {
	detail(t)
	const growth = "brokers=3 disk=2000GiB disk.used=50% disk.growth=1GiB/day"
	run := figureCLI(t)
	for name, line := range map[string]string{
		"plan":    "cluster throughput=10MB/s partitions=12 replicas=3 brokers=3 retention=1d disk=2TB",
		"growth":  "cluster " + growth,
		"change":  "compare " + growth + " retention=7d --with retention=4d",
		"service": "cluster --service amazon-msk " + growth,
		"check":   "check --service amazon-msk " + growth,
	} {
		t.Run(name, func(t *testing.T) {
			p := visit(t, linkInCard.FindString(run("render "+line+" --format md --image a.svg")))
			p.waitIdle()
			p.run(recordExports)
			if name == "change" { // compare has no CSV, so the command reads the saved plan
				plan := filepath.Join(t.TempDir(), "plan.json")
				require.NoError(t, os.WriteFile(plan, []byte(p.export("#plan-save")), 0o644))
				line = "cluster " + plan
			}
			p.click("#export")
			assertSameRows(t, run(strings.Replace(line, "check ", "cluster ", 1)+" --format csv"), p.export("#export-csv"))
			picture := p.export("#export-svg-0")
			if name == "plan" { // the screen has the disks, and its details have the curve
				assert.Contains(t, picture, "<title>Each disk</title>")
				picture = p.export("#export-svg-1")
			}
			assert.Contains(t, picture, "<title>The fullest disk over time</title>")
			assert.Equal(t, name != "plan", strings.Contains(picture, "Today 50"), "it starts at today's usage")
		})
	}
}

func TestThePartitionsDownloadsAreTheChartOnScreen(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&produce=100kB/s&retention.ms=6h&segment.bytes=256MiB&try=retention.ms%3D3h")
	p.waitIdle()
	p.run(recordExports)
	p.click("#export")
	picture := p.export("#export-svg-0")
	assert.Contains(t, picture, eval[string](p, `$("#log-chart .stretched .try-curve").getAttribute("d")`))
	assert.Regexp(t, `The change deletes records.*Try: retention\.ms=3h`, picture)

	rows, err := csv.NewReader(strings.NewReader(p.export("#export-csv"))).ReadAll()
	require.NoError(t, err)
	assert.Contains(t, rows[0], "try_allocated_high")
	assert.Equal(t, eval[string](p, `$("#log-at").max`), rows[len(rows)-1][1])
}

// assertSameRows compares two CSV files. Their numbers may differ by half a percent.
func assertSameRows(t *testing.T, want, got string) {
	t.Helper()
	wanted, err := csv.NewReader(strings.NewReader(want)).ReadAll()
	require.NoError(t, err)
	rows, err := csv.NewReader(strings.NewReader(got)).ReadAll()
	require.NoError(t, err)
	require.Equal(t, len(wanted), len(rows))
	for i, row := range wanted {
		for k, cell := range row {
			if number, err := strconv.ParseFloat(cell, 64); err == nil {
				other, _ := strconv.ParseFloat(rows[i][k], 64)
				require.InDelta(t, number, other, number/200, "%s in row %d", wanted[0][k], i)
			} else {
				require.Equal(t, cell, rows[i][k])
			}
		}
	}
}

func TestRunningClusterExportsItsWhatIfs(t *testing.T) {
	detail(t)
	p := newTab(t).resize(1440, 900).load(siteURL() + runningLink)
	p.waitFor("#running-chart")
	p.run(recordExports)
	p.click("#export")
	p.waitFor("#export-json:not([aria-disabled])")
	assert.Zero(t, p.count("#export-kafka-configs"), "nothing is tried")
	p.press(kb.Escape)

	p.typeOver(whatIf("orders:retention.ms"), "3d")
	p.waitText("#what-if", "instead of")
	p.click("#export")
	p.waitFor("#export-kafka-configs:not([aria-disabled])")
	p.click("#export-kafka-configs")
	p.waitText("#export-notices", "Permanently lost")
	assert.Regexp(t, `^# This script can delete records permanently\.\nkafka-configs\.sh .*orders --add-config retention\.ms=259200000\n\n# This undoes .*\n# kafka-configs\.sh .*--delete-config retention\.ms\n$`, p.export("#export-save"))
	assert.Contains(t, p.text("#exporting"), "--delete-config")
}
