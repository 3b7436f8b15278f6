package e2e

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheSuggestedMovesHaveSteps(t *testing.T) {
	detail(t)
	const file = "added-disk.json"
	p := visit(t, runningLink)
	p.drop(file, projectFile(t, "cmd/site/e2e/testdata/"+file))
	p.waitText("#outputs", file)
	p.waitFor("#running-chart svg")
	p.pressOn("#plan-from-cluster", kb.Enter)
	p.waitFor(balanced)
	p.unfold("disk-detail")
	p.waitFor("#export-moves")
	p.click("#export-moves")
	p.waitText("#exporting .way-out", "still in progress")
	assert.Contains(t, p.text("#exporting .way-out"), "--replica-alter-log-dirs-throttle")
}

func TestFromASnapshotThroughTryToTheMoves(t *testing.T) {
	detail(t)
	const file = "docs/examples/new-broker.json"
	axe, p := axeSource(t), visit(t, runningLink)
	p.run(recordExports)
	p.drop("snapshot.json", projectFile(t, file))
	p.waitText("#outputs", "snapshot.json")
	p.waitFor("#running-chart svg")
	p.pressOn("#plan-from-cluster", kb.Enter)
	p.click("[data-topic=orders] [data-act=open-topic]")
	p.typeAll("topics.0.replication.factor=3 topics.0.retention.ms=1d")
	p.waitText(".acts", "Export the moves")

	p.click("#export")
	p.click("#export-kafka-configs:not([aria-disabled])")
	p.click("#export-steps")
	p.waitText("#balancing .way-out", "still in progress")
	assert.Regexp(t, `(?s)retention.ms=86400000.*space is free.*--execute.*--verify`, p.text("#balancing .way-out"))

	cli, err := builtCLI()
	require.NoError(t, err)
	want, err := exec.Command(cli, "export", filepath.Join(repo, file), "--format", "reassignment", "--with", "orders:replicas=3", "orders:retention=1d").Output()
	require.NoError(t, err)
	assert.Equal(t, string(want), p.export(`[aria-label="Download: moves.json"]`))
	p.assertAccessible(axe, "dark", 390)
}
