package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	planLink    = "#v=1&view=sizing"
	clusterLink = "#v=1&view=cluster"
	// newPlanDisk is the answer for planLink.
	newPlanDisk = "7.61 TB"
	// threeRacks needs 8.15 TB per broker.
	threeRacks = planLink + "&topic.produce=50MB/s&retention.ms=3d&partitions=32&replication.factor=3&brokers=9&racks=3&survive=broker"
	// ibmLink reserves more storage than the instance has.
	ibmLink = "#v=1&view=service&service=ibm-event-streams&storage=2TB&retention.bytes=50GiB&segment.bytes=1GiB&partitions=36"
	// largeTopic needs 14.5 TB per broker.
	largeTopic = "racks=3&partitions=36&replication.factor=3&brokers=9&topic.produce=80MB/s&retention.ms=5d"

	refused         = "#sentence[data-verdict=fails]"
	accepted        = "#sentence[data-verdict]:not([data-verdict=fails])"
	disks           = "#picture .slot"
	firstThroughput = "#f-topic-produce"
	fullest         = "#picture .of-fullest"

	logDirs = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/one","error":null,"partitions":[
		{"partition":"t-0","log.dirs":"/a","size":1000000000,"offsetLag":0,"isFuture":false},{"partition":"t-1","log.dirs":"/a","size":500000000,"offsetLag":0,"isFuture":false}]},
		{"logDir":"/two","error":null,"partitions":[]}]}]}`
)

// largeCluster describes 100 brokers with 100,500 replicas.
func largeCluster() string {
	var topics []string
	for i := range 500 {
		topics = append(topics, fmt.Sprintf(`{"name":"topic-%d","partitions":67,"replication.factor":3,"produce":"%dKiB/s"}`, i, 256*(i+1)))
	}
	return `{"format":"partsize-cluster/1","brokers":[{"count":100,"racks":["a","b","c"],"log.dirs":"/data0,/data1,/data2,/data3","log.dirs":"/a","size":"4TiB"}],
		"topics":[` + strings.Join(topics, ",") + `]}`
}

// cell returns the selector of a field of a topic after the first.
func cell(row int, key string) string { return field(fmt.Sprintf("topics.%d.%s", row, key)) }

func solveFor(question string) string { return "#solve [data-value=" + question + "]" }

// pasteCells replaces the topics with those of a table.
func (p *tab) pasteCells(text string) {
	p.t.Helper()
	p.pasteIntoCell(text)
	p.click("#paste-replace")
	p.waitGone("#paste[open]")
}

// pasteIntoCell pastes a text into the table of topics.
func (p *tab) pasteIntoCell(text string) {
	p.t.Helper()
	p.run(`const clipboardData = new DataTransfer();
		clipboardData.setData("text", ` + quote(text) + `);
		$(".plan-topic input").dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}))`)
}

// pasteAsFiles pastes a cluster, whose replicas stay where they are.
func (p *tab) pasteAsFiles(text string) {
	p.t.Helper()
	p.paste(text)
	p.waitFor("#plan-source")
}

func TestPlanByKeyboard(t *testing.T) {
	detail(t)
	p := visit(t, threeRacks)
	p.waitText("#sentence", "Each broker needs 8.15 TB")
	p.waitText("#breakdown .result", "8.15 TB")
	p.waitFor("#case-broker[aria-pressed=true]")
	p.tabTo("#case-rack")
	p.press(kb.Enter)
	p.waitText(fullest, "80 %")
	assert.Equal(t, 3, p.count(disks+".lost"))
	assert.InDelta(t, 0.80, eval[float64](p, `$$(".fullest .replica").reduce((sum, r) => sum + r.getBBox().height, 0) / $(".fullest .disk-rim").getBBox().height`), 0.01)

	p.tabTo(field("disk"))
	p.typeOver(field("disk"), "4TB")
	p.waitFor(solveFor("fit") + "[aria-pressed=true]")
	p.waitFor(refused)
	p.assertStillTyping("4TB")
	p.tabTo(solveFor("brokers"))
	p.press(kb.Enter)
	p.waitText("#sentence .title", "brokers")
	p.waitFor(field("brokers") + ".solving")
}

func TestSpreadsheetToALogAndBack(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.pasteCells("Topic\tThroughput (MB/s)\tRetention (days)\tPartitions\tReplicas\norders\t10\t7\t8\t3\nclicks\t5\t3\t12\t2\n")
	p.waitValue(cell(1, "retention.ms"), "3d")
	p.waitText("#breakdown", "18.14 TB") // 10 MB/s × 7 d × 3
	p.waitGone("#paste[open]")

	// An invalid cell keeps the answer, and what was typed.
	result := p.text("#sentence")
	p.typeOver(cell(1, "retention.ms"), "soon")
	p.waitFor(cell(1, "retention.ms") + "-err")
	p.assertStillTyping("soon")
	assert.Equal(t, result, p.text("#sentence"))
	p.waitChange("#sentence", func() { p.set(cell(1, "retention.ms"), "9d") })

	result = p.text("#sentence")
	for _, back := range []string{`$("#way-back").click()`, `history.back()`} {
		p.click("[data-topic=clicks] .log-link")
		p.waitFor("#log-today svg")
		p.waitValue(field("retention.ms"), "9d")
		p.run(back)
		p.waitValue(cell(1, "retention.ms"), "9d")
		p.waitText("#sentence", result)
	}
}

func TestAnOutdatedHeadlineFades(t *testing.T) {
	detail(t)
	const colour = `getComputedStyle($("#sentence .title b")).color`
	p := visit(t, planLink)
	p.waitText("#sentence", newPlanDisk)
	p.wait(`document.getAnimations().length === 0`)
	current := eval[string](p, colour)
	p.set(field("retention.ms"), "4dq")
	p.wait(colour + " !== " + quote(current))
}

// Typed text is rendered with its answer, so the fixes for the previous input are still enabled on screen.
func TestAFixForEarlierInputIsIgnored(t *testing.T) {
	detail(t)
	p := visitSmallDisks(t)
	p.run(`setValue($("[data-column='topic.produce'] input"), "900MB/s"); $("#fixes [data-key=disk]").click()`)
	p.waitLink("900MB", "disk=6TB")
	assert.Equal(t, "2TB", p.value(field("disk")), "each of three disks")
}

// visitSmallDisks opens the example with disks of which some fill up.
func visitSmallDisks(t *testing.T) *tab {
	p := visit(t, clusterLink)
	p.fill("disk", "2TB")
	p.waitFor(refused)
	return p
}

func TestFixAndItsUndo(t *testing.T) {
	journey(t)
	const balance, enlarge = "#fixes [data-key=placement]", "#fixes [data-key=disk]"
	p := visitSmallDisks(t)
	p.pressOn(balance, kb.Enter)
	p.waitText(fullest, "78 %")
	p.waitFocus(balance + "[aria-pressed=true]")
	p.click(enlarge)
	p.waitText(fullest, "80 %")
	assert.Contains(t, strings.Join(strings.Fields(p.text(enlarge)), ""), p.value(field("disk")))
	p.waitLink("!disk=6TB", "!balanced")
	p.waitFor(accepted)
	p.click(enlarge)
	p.waitFor(refused)

	p.follow(ibmLink)
	p.waitText(".plan-topic", "takes the reserved total above the limit")
	p.click("#fixes [data-key=storage]")
	p.waitFor(accepted)
	p.click("#undo")
	p.waitFor(refused)
}

func TestPlanExamplesAreAccessibleAndPrintOnOneSheet(t *testing.T) {
	exhaustive(t)
	axe, p := axeSource(t), visit(t, planLink)
	examples := eval[[]string](p, `$$("#examples-menu a").map((a) => a.hash)`)
	require.Len(t, examples, 9)
	for _, example := range examples {
		p.follow(example)
		p.waitFor(disks + ", " + curve)
		p.assertAccessible(axe, "light", 390)
		p.assertAccessible(axe, "dark", 1440)
		assert.Equal(t, 1, p.printedPages(), example)
	}
}

func TestMeasuredSizeAsksForItsRetention(t *testing.T) {
	detail(t)
	p := visit(t, planLink+"&partitions=24&replication.factor=3&brokers=6")
	p.click("#gaps button")
	p.waitFocus(firstThroughput)
	p.click(".plan-topic [aria-expanded]")
	p.typeOver(field("topic.size"), "2.4TB")
	for _, key := range []string{"measured.retention.ms", "retention.ms"} {
		p.waitFor(field(key) + "-err")
		p.typeOver(field(key), "3d")
	}
	p.waitText("#sentence", "510 GB")
	p.typeOver(field("retention.ms"), "6d")
	p.waitText("#sentence", "1.01 TB")

	p.click("#steady")
	p.waitLink("today.state=steady-state")
	p.waitFor("#sentence[data-verdict=ok]")
}

func TestRetentionWithoutAThroughputIsASizeLimit(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.click(useAnswer)
	p.click(solveFor("retention"))
	p.typeOver(field("topic.produce"), kb.Delete)
	p.waitText("#sentence .title", "retention.bytes")
	p.waitText(".row-note", "Retention size")
}

func TestTopicsAreAddedAndRemoved(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.click("#add-topic")
	p.waitFocus(cell(1, "topic.produce"))
	p.press("2MB/s")
	p.click("[data-topic=topic-2] [aria-expanded]")
	p.set(cell(1, "cleanup.policy"), "compact")
	p.waitText("#notices [data-act=go]", "topic-2")
	p.click("#notices [data-act=go]")
	p.waitFocus(cell(1, "topic.keys"))
	p.press("100000")
	p.waitGone("main .err")
	p.typeOver(cell(1, "overrides"), "record.key=16")
	p.waitLink("record.key%3D16")
	p.assertStillTyping("record.key=16")
	p.click("[data-topic=topic-2] [aria-expanded]")
	p.waitText("[data-topic=topic-2] .row-note", "record.key=16") // a closed row still shows what takes part in the answer
	p.click("[data-topic=topic-2] [aria-expanded]")
	p.click("[data-act=remove-topic]")
	p.waitText("#sentence", newPlanDisk)
}

// spreadsheet returns rows of topics that all differ.
func spreadsheet(topics int) (rows string) {
	for i := range topics {
		rows += fmt.Sprintf("t%d\t%dkB/s\t%dd\t%d\t3\n", i, 500+37*i, 1+i%7, 6+6*(i%4))
	}
	return rows
}

func TestThousandTopics(t *testing.T) {
	exhaustive(t)
	p := visit(t, planLink+"&brokers=200")
	p.pasteCells(spreadsheet(1000))
	p.waitText("#more-topics", "992")
	p.waitFor(disks)
	assert.Less(t, p.count("main *"), 4000)
	p.set("#topic-filter", "t999")
	p.waitFor(cell(999, "partitions"))
}

func TestLogDirectoryIsAddedToAllBrokers(t *testing.T) {
	detail(t)
	p := visit(t, threeRacks)
	p.click(useAnswer)
	p.click(p.reveal("#add-dir"))
	p.waitLink("view=cluster", "disk=8.15TB")
	assert.Equal(t, 18, p.count(disks))
	p.set("#c-if-0-2", "77")
	p.waitText("#cluster-steps .err", "77")
	p.pressOn("[data-act=remove-step]", kb.Enter)
	p.waitFocus("#add-step")
	assert.Equal(t, 9, p.count(disks))
}

func TestRunsOn(t *testing.T) {
	detail(t)
	p := visit(t, planLink+"&"+largeTopic)
	p.fill("service", "amazon-msk")
	assert.Regexp(t, `13,?\d{3} GiB`, p.text("#sentence .title"))
	p.click(useAnswer)
	p.click(solveFor("fit"))
	p.waitText("#sentence .title", "accepts")
	assert.Equal(t, 9, p.count(disks))
	p.fill("service", "services")
	p.click("#picture [data-key=confluent-cloud]")
	p.waitFor("#limits")

	p.follow("#v=1&view=service&service=apsaramq&disk=300GB&produce=1MB/s&horizon=10d&why.record=1d")
	p.waitText("#picture", "04:00")
	p.waitFor("#answers .find")
}

func TestUnequalBrokersStayInThePlan(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.paste(`{"format":"partsize-cluster/1","brokers":[{"count":3,"log.dirs":"/a","size":"2TB"},{"log.dirs":"/a","size":"1TB"}],
		"topics":[{"name":"a","partitions":8,"replication.factor":2,"produce":"1MB/s"}]}`)
	p.waitFor(".usage-limit + .usage-limit") // one for each disk size
	p.click("#share")
	p.waitFor("#share-no-link")
	p.press(kb.Escape)
	p.switchTo("partition")
	p.switchTo("sizing")
	p.waitFor("#plan-source")
	p.waitLink("!brokers")
}
