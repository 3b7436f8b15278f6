package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const (
	engineData = "app/internal/engine/testdata/"
	useAnswer  = "#use-answer"

	// clippedFields lists the texts that their fields do not show in full.
	clippedFields = `$$("#settings input").filter((e) => e.value && e.scrollWidth > e.clientWidth + 1).map((e) => e.value)`
	longTexts     = planLink + "&brokers=6&topic.name=prod.payments.refunds.v12&topic.produce=50%20GB%20per%20day&retention.ms=30%20days"
)

func TestOnlyUseEntersASolution(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.pressOn(solveFor("brokers"), kb.Enter)
	p.waitText("#sentence", "How large is each disk?")
	p.waitText("#breakdown .subtotal", "18.14 TB")
	p.tabTo(".ask input")
	p.press("4 TB")
	assert.Empty(t, p.value(field("disk")))
	p.press(kb.Enter)
	p.waitText("#sentence", "needs 6 brokers")
	p.waitFocus("#answer")
	p.waitText("#cluster", "not used")

	for _, question := range []string{"retention", "throughput", "fit", "disk", "brokers"} {
		p.waitChange("#sentence", func() { p.click(solveFor(question)) })
		typed := eval[[]string](p, `$$("#settings input").map((e) => e.value).filter(Boolean)`)
		assert.Equal(t, []string{"10MB/s", "7d", "24", "3", "3", "4 TB"}, typed, question)
	}
	p.pressOn(useAnswer, kb.Enter)
	p.waitValue(field("brokers"), "6")
	p.waitGone(useAnswer + ", .field-note")
	p.waitFor(solveFor("brokers") + "[aria-pressed=true]")
}

func TestASolutionForEarlierInputIsNotEntered(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.waitFor(useAnswer)
	p.run(`setValue($("` + firstThroughput + `"), "20MB/s"); $("` + useAnswer + `").click()`)
	p.waitText(useAnswer, "15.2 TB")
	assert.Empty(t, p.value(field("disk")))
}

func TestTypedTextIsNotClipped(t *testing.T) {
	detail(t)
	p := visit(t, longTexts)
	for _, width := range []int64{390, 768, 1280, 1440} {
		p.resize(width, 900).assertFits("long texts")
		assert.Empty(t, eval[[]string](p, clippedFields), width)
	}
}

func TestRetentionOfOneTopic(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.drop("cluster.json", projectFile(t, engineData+"shorter-retention-a.json"))
	p.waitFor("[data-topic=rides]")
	p.click("#add-topic")
	p.set(cell(3, "topic.produce"), "1.5MB/s")
	p.set(cell(3, "partitions"), "6")
	p.set(cell(3, "retention.ms"), "5d")
	p.click(solveFor("retention"))
	p.waitValue("#solved-topic", "3")
	assert.NotContains(t, p.text("#sentence"), "deletes", "a new topic has no records")
	p.click(useAnswer)
	p.waitValue(cell(3, "retention.ms"), "84h")
	assert.Empty(t, p.value(field("topics.0.retention.ms")))

	p.click(solveFor("fit"))
	p.fill("topics.0.retention.ms", "4 days")
	p.waitText("[data-topic=rides]", "today: 7d")
	p.waitText("#sentence", "rides")
	assert.Zero(t, p.count("main .i-ok"), "a loss gets no tick")
	p.click(".acts [data-act=apply]")
	p.waitFor("#sentence .i-ok")
}

func TestReleasedLinkWithoutAPartitionCountIsValid(t *testing.T) {
	detail(t)
	p := visit(t, planLink+"&brokers=6&replication.factor=3&topic.produce=5MB/s")
	p.waitValue(field("partitions"), "even")
	assert.Zero(t, p.count("[aria-invalid=true]"))
	p.click(".log-link")
	p.waitLink("partitions=6")
}
