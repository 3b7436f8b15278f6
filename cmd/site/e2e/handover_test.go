package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLogFollowsThePlan(t *testing.T) {
	detail(t)
	const tiered = "remote.storage.enable=true local.retention.ms=1d"
	const metadata = "rlmm.config.remote.log.metadata.topic.retention.ms"
	p := visit(t, "#v=1&view=cluster&c-source=scenario&brokers=3&disk=1TB&"+metadata+"=60d"+
		"&topic.name=orders&topic.produce=6KiB/s&retention.ms=30d&remote.storage.enable=true&local.retention.ms=1d"+
		"&more.topics=audit,1,1,6KiB/s,,retention.ms=20d "+tiered+";clicks,1,1,6KiB/s,,retention.ms=3d")
	p.click("[data-topic=orders] .log-link")
	p.waitLink("log=0")
	p.waitIdle()
	assert.NotContains(t, p.text("#sentence"), "At risk")

	p.run(`history.back()`)
	p.waitValue(cell(1, "retention.ms"), "20d")
	p.set(cell(1, "retention.ms"), "90d")
	p.waitLink("90d")
	p.run(`history.forward()`)
	p.waitText("#sentence", "At risk")

	p.unfold("detail")
	p.set("#meta [name='"+metadata+"']", "45d")
	p.waitLink(metadata + "=45d")
	p.set("#topic-menu", "clicks")
	p.waitLink("log=2", metadata+"=45d")
	p.set("[name='remote.storage.enable']", "true")
	p.waitLink("audit")
	p.waitText("#sentence", "At risk")
}

func TestForwardShowsTheLogOfTheEditedTopic(t *testing.T) {
	journey(t)
	const metadata = "rlmm.config.remote.log.metadata.topic.retention.ms"
	p := visit(t, "#v=1&view=sizing&for=fit&brokers=3&disk=1TB&"+metadata+"=60d"+
		"&topic.name=orders&partitions=3&replication.factor=3&topic.produce=6KiB/s&retention.ms=30d&remote.storage.enable=true&local.retention.ms=1d"+
		"&more.topics=audit,3,3,6KiB/s,,retention.ms=20d remote.storage.enable=true local.retention.ms=1d")
	p.click("[data-topic=orders] .log-link")
	p.waitText("#sentence", "is safe")

	p.run(`history.back()`)
	p.waitFor("main.plan")
	p.waitValue(field("retention.ms"), "30d")
	p.set(field("retention.ms"), "90d")
	p.waitText("#sentence", "At risk")
	p.waitLink("retention.ms=90d")
	p.run(`history.forward()`)
	p.waitFor("#way-back")
	p.waitText("#sentence", "At risk")
	p.waitValue(field("retention.ms"), "90d")

	p.set(field("retention.ms"), "40d")
	p.waitText("#sentence", "is safe")
	p.waitText("#plan-verdict", "At risk")
	p.click("#notices [data-act=apply-log]")
	p.waitFor("main.plan")
	p.waitValue(field("retention.ms"), "40d")

	p.click("[data-topic=orders] .log-link")
	p.waitText("#sentence", "is safe")
	p.set(field("retention.ms"), "41d")
	p.set("#topic-menu", "audit")
	p.waitFor("#leave-log[open]")
	p.click("#leave-log [data-act=close]")
	p.waitGone("#leave-log[open]")
	p.waitValue("#topic-menu", "orders")
	p.click("#way-back")
	p.waitFocus("#leave-log-apply")
	p.click("#leave-log-apply")
	p.waitFor("main.plan")
	p.waitValue(field("retention.ms"), "41d")
	p.click("#undo")
	p.waitValue(field("retention.ms"), "40d")
}

func TestPicturesHaveTheFiguresOfTheirWords(t *testing.T) {
	detail(t)
	t.Run("autoscaling", func(t *testing.T) {
		p := visit(t, "#v=1&view=service&service=amazon-msk&spread=auto&brokers=3&disk=1000GiB&disk.max=8000GiB&produce.growth=5%25"+
			"&topic.produce=10MB/s&retention.ms=7d&partitions=24&replication.factor=3")
		p.waitText("#sentence", "1 day 8 hours")
		p.waitText("#picture", "1 d 8 h full")
	})
	t.Run("what-if", func(t *testing.T) {
		p := visit(t, "#v=1&view=running&files=none")
		p.drop("broker-1.txt", projectFile(t, "calc/internal/load/observe/testdata/collected/first-running.txt"))
		p.waitText("#running-topics", "orders")
		p.set(whatIf("orders:retention.ms"), "2d")
		p.waitText("#sentence", "but rises again to 86")
	})
}

func TestEarlyInputSurvivesAFailedDownload(t *testing.T) {
	detail(t)
	s, p := loading(t, "sizing.html")
	p.allow(anyError).typeOver(firstThroughput, "80")
	assert.True(t, p.is(`$("#export").disabled`))
	s.setOffline(true)
	s.release()
	p.waitFor("#crash")
	assert.NotContains(t, p.text("#crash"), "saved")
	assert.NotContains(t, eval[string](p, `document.body.innerText`), "TypeError")

	s.setOffline(false)
	p.run(`window.oldPage = true; setTimeout(() => $("#crash button").click())`)
	p.until(`!window.oldPage`)
	p.ready().waitLink("topic.produce=80MB/s")
	assert.False(t, p.is(`$("#export").disabled`))
}

func TestEnterMyValuesSelectsTheOldText(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=sizing")
	p.run(`$(".to-inputs").click()`)
	p.waitFocus(firstThroughput)
	p.press("25")
	p.waitLink("topic.produce=25MB/s")
}
