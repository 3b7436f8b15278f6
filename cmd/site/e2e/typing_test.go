package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const reading = "#reading-of-field"

// The page is redrawn between the keys, and must not put the unit under the cursor.
func TestPlainNumberKeyByKey(t *testing.T) {
	journey(t)
	p := visit(t, planLink)
	p.typeOver(firstThroughput, "5")
	p.waitText(reading, "5MB/s")
	p.assertStillTyping("5")
	p.press("0")
	p.waitText(reading, "50MB/s")
	p.assertStillTyping("50")
	p.press(kb.Tab)
	p.waitValue(firstThroughput, "50MB/s")
	p.waitGone(reading)

	p.typeOver(field("retention.ms"), "3")
	p.waitLink("topic.produce=50MB/s", "retention.ms=3d")
	p.waitText("#breakdown", "38.88 TB") // 50 MB/s × 3 d × 3
	assert.Zero(t, p.count("main .err, #notices .bad"))
	p.press("6h")
	p.waitLink("retention.ms=36h")
	p.waitGone(reading)

	// The unit outlasts its deletion.
	p.press(kb.Tab)
	p.pressOn(field("retention.ms"), kb.End)
	for _, key := range []string{kb.Backspace, kb.Backspace, kb.Backspace, "8"} {
		p.waitIdle()
		p.press(key)
	}
	p.waitLink("retention.ms=8h")
}

func TestPlainNumberInAnEmbed(t *testing.T) {
	detail(t)
	p := visit(t, "embed/#v=1&view=answer,form&produce=20KiB/s&retention.ms=1d")
	p.typeOver(field("produce"), "5")
	p.waitText(reading, "5KiB/s")
	p.press(kb.Tab)
	p.waitValue(field("produce"), "5KiB/s")
}

func TestEditBeforeTheProgramStartsGreysTheAnswer(t *testing.T) {
	detail(t)
	s, p := loading(t, "sizing.html")
	assert.False(t, p.is(`$(".lead.old")`))
	p.run(`(window.typedInto = $("` + firstThroughput + `")).focus(); typedInto.select()`)
	p.press("2")
	p.until(`$(".lead.old #still-loading")?.textContent.includes("%")`)
	s.release()
	p.ready().waitLink("topic.produce=2MB/s")
	p.press("5")
	p.waitLink("topic.produce=25MB/s")
	assert.Equal(t, "25", p.value(firstThroughput))
	p.waitGone(".lead.old")
}
