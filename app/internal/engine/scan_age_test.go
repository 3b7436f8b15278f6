package engine_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

// sampleScan was collected on 2026-12-30 at 20:19 UTC. Its disk is 83 % full, and fills up within days.
const sampleScan = checkFiles + "collected-running.txt"

const scanAgain = "Scan again before you run a command."

// afterSample returns the value of [view.RunningNow] for some hours after that scan.
func afterSample(hours int) string {
	return strconv.FormatInt(time.Date(2026, 12, 30, 20+hours, 19, 0, 0, time.UTC).UnixMilli(), 10)
}

// hoursLater makes a request at some hours after that scan, for an item of its panel.
func hoursLater(hours int, item string) func(*view.Request) {
	return func(r *view.Request) { r.Options, r.Item = r.Options.With(view.RunningNow, afterSample(hours)), item }
}

// planOfSample returns a page with the plan that starts from the sample and its what-ifs.
func planOfSample(t *testing.T, whatIfs ...view.Pair) *page {
	p := openRunning(t, sampleScan)
	for _, w := range whatIfs {
		p.whatIf(w.Key, w.Value)
	}
	p.Handover.PlanRunning(p.Use(view.ScanPlanPanel, p.Running.Request()).Data.Document)
	return p
}

func spaced(text string) string { return plain(view.Plain(text)) }

func TestAPlanSaysHowOldItsScanIs(t *testing.T) {
	t.Parallel()
	p := planOfSample(t, view.Pair{Key: "orders:retention.ms", Value: "1d"})
	require.NotEmpty(t, p.Plan.Request().Options.Get(view.RunningNow))
	for hours, want := range map[int]string{
		5:      "",
		30:     "This data is over a day old, and all times count from 30 Dec 2026. " + scanAgain,
		9 * 24: "This data is over a day old, and all times count from 30 Dec 2026. The date of the full disk, 1 Jan 2027, has passed. " + scanAgain,
	} {
		v := get(p, view.PlanPanel, hoursLater(hours, ""))
		var notices string
		for _, n := range v.Notices {
			notices += plain(n.Text)
		}
		script := p.Use(view.PlanExportPanel, editedRequest(p.Plan.Request(), hoursLater(hours, view.ExportCommand))).Data
		require.Regexp(t, `--add-config retention.ms=86400000|change orders retention.ms 432000000 86400000`, script.Text)
		assert.True(t, want == "" || view.IsScript(script.Text), "commands from an old scan check the old value")
		if want == "" {
			assert.NotContains(t, notices+strings.Join(script.Warnings, ""), scanAgain)
			assert.Contains(t, spaced(v.Course.Charts[0].Summary), "Today 83 %")
			continue
		}
		assert.Contains(t, notices, want)
		assert.Contains(t, script.Warnings[0], scanAgain)
		assert.Contains(t, spaced(v.Course.Charts[0].Summary), "30 Dec 83 %")
	}
}

func editedRequest(r view.Request, change func(*view.Request)) view.Request {
	change(&r)
	return r
}

func TestTheCardOfAWhatIfHasItsLossAndItsAge(t *testing.T) {
	t.Parallel()
	for retention, deletes := range map[string]bool{"1d": true, "3d": true, "10d": false} {
		for hours, isOld := range map[int]bool{5: false, 9 * 24: true} {
			p := openRunning(t, sampleScan)
			p.whatIf("orders:retention.ms", retention)
			v := scanned(p, view.ScanExportPanel, view.RunningNow, afterSample(hours))
			drawn := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]+>`).ReplaceAllString(v.Card.SVG[strings.Index(v.Card.SVG, "<text"):], " ")), " ")
			assert.Equal(t, deletes, strings.Contains(drawn, "deletes records"), "%s: %s", retention, drawn)
			assert.Equal(t, isOld, strings.Contains(drawn, "over a day old"), "%s: %s", retention, drawn)
			assert.NotRegexp(t, `(before|from|by|and) \d+ ?…`, drawn, "a date is cut off")

			_, commands, _ := strings.Cut(v.Text, "## Commands")
			commands, _, _ = strings.Cut(commands, "```")
			assert.Equal(t, isOld, strings.Contains(commands, scanAgain), v.Text)
			script := scanned(p, view.WhatIfExportPanel, view.RunningNow, afterSample(hours))
			assert.Equal(t, isOld, strings.Contains(strings.Join(script.Warnings, ""), scanAgain))
		}
	}
}

func TestTheReportOfAScanHasOneRangeAndOnePeak(t *testing.T) {
	t.Parallel()
	tried := func(file, retention string) *page {
		p := openRunning(t, file)
		p.whatIf("orders:retention.ms", retention)
		return p
	}
	report := func(p *page) string {
		return spaced(scanned(p, view.ScanExportPanel, view.RunningNow, afterSample(9*24)).Text)
	}
	text := report(tried("../view/example-snapshot.json", "3d"))
	assert.Contains(t, text, "drops from 82 % to about 59 %, but it was forecast to fill up between 21 Oct 2026 and 25 Oct 2026")
	assert.Contains(t, text, "The space runs out between 2026-10-21 and 2026-10-25. That time has passed.")
	assert.NotContains(t, text, "runs out on")

	v := scanned(tried(sampleScan, "10d"), view.RunningPanel, view.RunningNow, afterSample(9*24))
	assert.Equal(t, "Full between 31 Dec and 2 Jan, instead of “May be full from 31 Dec”", plain(v.Tried.Effect))

	text = report(tried(sampleScan, "1d"))
	assert.Contains(t, text, "then peaks at 79 %")
	assert.Regexp(t, `\| 83 % \| 79(–\d+)? % \|`, text)

	text = report(tried(sampleScan, "3d"))
	assert.Contains(t, text, "Permanently lost: nothing now, by the file times, and later the records of orders that are older than 3 days.")
	assert.NotContains(t, text, "possibly all")
}

func TestTheBarOfAWhatIfHasThePeakOfItsEffect(t *testing.T) {
	t.Parallel()
	p := openRunning(t, sampleScan)
	p.whatIf("orders:retention.ms", "3d")
	v := scanned(p, view.RunningPanel, view.RunningNow, afterSample(5))
	peak := regexp.MustCompile(`Peaks at (\d+) %`).FindStringSubmatch(plain(v.Tried.Effect))
	require.NotNil(t, peak, v.Tried.Effect)
	assert.Regexp(t, "Peak "+peak[1]+`–\d+ %`, spaced(v.Dirs[0].Bar.Summary))
}

func TestTheFirstStepOfTheSampleNamesTheOpenFileAndIsEnough(t *testing.T) {
	t.Parallel()
	var notes string
	for _, note := range scanned(openRunning(t, sampleScan), view.RemedyPanel).Notes {
		notes += plain(note)
	}
	assert.Contains(t, notes, "The deleted /srv/kafka/logs/gc.log (30 MiB) is still open in process 203.")
	assert.NotContains(t, notes, "not enough")
}
