package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// The reader of a link or a report sees the sender's result, and no link is offered that would show another one.
func TestJobSendTheResult(t *testing.T) {
	detail(t)
	p := visit(t, "")
	p.run(recordExports)
	p.switchTo("sizing")
	result := p.text("#sentence")
	p.click("#share")
	assert.Equal(t, result, newTab(t).load(p.export("#share-link-copy")).text("#sentence"))
	p.press(kb.Escape)

	p.pasteAsFiles(logDirs)
	p.fill("today.disk", "2TB")
	p.fill("topics.0.topic.produce", "7MB/s")
	p.waitText("#sentence", "What is the retention time today?")
	p.fill("today.topics.0.retention.ms", "7d")
	p.waitText(curve, "3 d 6 h full")
	p.click("#share")
	p.waitText("#share-no-link", "cannot hold the pasted files")
	assert.NotContains(t, p.text("#sharing"), "disk=2TB&")
	assert.Zero(t, p.count("#share-link, #share-frame, #share-element"))
	report := p.export("#share-report-copy")
	assert.Contains(t, report, "/one")
	assert.NotContains(t, report, "http")
	p.press(kb.Escape)
	p.click("#export")
	assert.Equal(t, report, p.export("#export-copy-report"))

	// The address bar can still be copied.
	newTab(t).load(p.url()).waitText("#notices", "does not have the plan")
}
