package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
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
