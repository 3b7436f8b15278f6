package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestGuardsADeletingCommandFromAnOldScanAsksForANewOne(t *testing.T) {
	t.Parallel()
	plan, log := planOfSample(t, view.Pair{Key: "orders:retention.ms", Value: "1d"}), openRunning(t, sampleScan)
	log.openTopic("orders")
	log.Partition.SetTry("retention.ms", "1d")
	for hours, isOld := range map[int]bool{5: false, 9 * 24: true} {
		ofPlan := plan.Use(view.ReportPanel, editedRequest(plan.Plan.Request(), hoursLater(hours, ""))).Data.Text
		withFiles := func(r *view.Request) { *r = log.Handover.WithScannedLog(*r) }
		for _, report := range []string{ofPlan, get(log, view.ReportPanel, withFiles, hoursLater(hours, "")).Text} {
			_, commands, _ := strings.Cut(report, "## Commands")
			require.Contains(t, commands, "retention.ms=86400000", report)
			assert.Equal(t, isOld, strings.Contains(commands, scanAgain), report)
			assert.Contains(t, report, "scanned on 2026-12-30")
		}
		assert.Equal(t, isOld, strings.Contains(spaced(ofPlan), "1 Jan 2027, has passed"), ofPlan)
		assert.Equal(t, isOld, !strings.Contains(spaced(ofPlan), "83 % today"), ofPlan)

		v := get(log, view.LogPanel, withFiles, hoursLater(hours, ""))
		assert.Equal(t, isOld, strings.Contains(v.Note, "30 Dec 2026"), v.Note)
		assert.Equal(t, isOld, strings.Contains(strings.Join(v.Try.Command.Warnings, " "), scanAgain))
	}
}

func TestAnUneditedPlanKeepsTheDatesAndTheDiskOfItsScan(t *testing.T) {
	t.Parallel()
	p := planOfSample(t)
	assert.Equal(t, "365MiB", p.Plan.Document.Today.Get("disk"))
	report := spaced(p.Use(view.ReportPanel, editedRequest(p.Plan.Request(), hoursLater(9*24, ""))).Data.Text)
	assert.Contains(t, report, scanAgain)
	assert.NotContains(t, report, "364 MiB")
}
