package e2e

import (
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// teamSheet has a column without a known meaning, an invalid cell and a sum.
const teamSheet = "Topic\tTeam\tMsgs/s\tAvg size (KB)\tPartitions\tAgreed\n" +
	"orders\tShop\t4000\t1.2\t24\t7\npayments\tFinance\t800\t2\t12\t30\nsearch\tWeb\t3000\t0.8\t12-24\t3\nTotal\t\t7800\t\t\t\n"

// choose selects the option with a label.
func (p *tab) choose(css, label string) {
	p.t.Helper()
	p.set(css, eval[string](p, `[...$(`+quote(p.reveal(css))+`).options].find((o) => o.text === `+quote(label)+`).value`))
}

func TestPastedTableIsCorrectedAndAdded(t *testing.T) {
	journey(t)
	p := visit(t, planLink)
	p.typeOver(firstThroughput, "20MB/s")
	p.pasteIntoCell(teamSheet)
	p.waitFocus("#paste-column-5")
	p.pressOn("#paste-add[aria-disabled]", kb.Enter)
	p.waitFocus("#paste-column-5")
	assert.Equal(t, 3, p.count("#paste-table :is(input):checked"), "the sum is no topic")

	p.choose("#paste-column-5", "Retention, days")
	p.typeOver("#paste-table [aria-invalid=true]", "18")
	p.assertStillTyping("18")
	p.pressOn("#paste-row-3", " ")
	p.waitText("#paste-add", "2")
	p.tabTo("#paste-add")
	p.press(kb.Enter)
	p.waitGone("#paste[open]")
	p.waitValue(cell(2, "partitions"), "18")
	p.waitValue(cell(2, "retention.ms"), "3d")
	p.waitValue(cell(2, "replication.factor"), "3")
	p.waitText("#breakdown", "36.29 TB") // the typed topic: 20 MB/s × 7 d × 3

	// A cell that is not corrected enters the plan with its error.
	p.pasteIntoCell(teamSheet)
	p.choose("#paste-column-5", "Ignore")
	p.click("#paste-replace")
	p.waitValue(cell(2, "partitions")+"[aria-invalid=true]", "12-24")
	p.waitText("#sentence", "Complete the input") // not the answer for the replaced topics
	p.click("#undo")
	p.waitValue(firstThroughput, "20MB/s")
}

func TestATableOnTheStartPageIsTheWholePlan(t *testing.T) {
	detail(t)
	p := visit(t, "")
	p.paste("topic,throughput,retention\norders,2MB/s,1d\nclicks,1MB/s,3d\n")
	p.waitText("#paste-replace", "Plan 2 topics")
	assert.Zero(t, p.count("#paste-add"))
	p.click("#paste-replace")
	p.waitValue(firstThroughput, "2MB/s")
	p.waitValue(cell(1, "retention.ms"), "3d")
	assert.Zero(t, p.count(cell(2, "retention.ms")))
}

func TestPlanIsSavedAndOpened(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.run(recordExports)
	p.pasteCells(spreadsheet(14))
	p.waitText("#more-topics", "6 smaller")
	result, file := p.text("#sentence"), p.export("#plan-save")
	p.printedPages()
	assert.Equal(t, 14, p.count("#printed-topics tbody tr"))

	p.pressOn("#plan-new", kb.Enter)
	p.waitText("#sentence", newPlanDisk)
	p.pressOn("#plan-open", kb.Enter)
	p.waitFocus("#paste-file")
	p.chooseFile("plan.json", file)
	p.waitText("#sentence", result)

	for _, damaged := range []string{file[:len(file)/2], file[:20], "", strings.Replace(file, `"topics"`, `"topic"`, 1)} {
		p.click("#plan-open")
		p.chooseFile("damaged.json", damaged)
		p.waitText(pasteErrors, "damaged.json")
		p.closePaste()
		assert.Equal(t, result, p.text("#sentence"))
	}
}

func TestComingBackToAPlan(t *testing.T) {
	detail(t)
	s := serve(t)
	first := newTab(t).load(s.url + planLink)
	first.fill("brokers", "7")
	first.switchTo("partition")
	first.click(`.examples a[href*="retention.bytes=4GiB"]`)
	first.waitText("#peak", "5.71")
	first.reload().switchTo("sizing")
	first.waitValue(field("brokers"), "7")

	second := first.sibling().load(s.url)
	second.waitText("#recent", "brokers=7")
	second.click("#new a")
	second.pressOn("#plan-continue a", kb.Enter)
	second.waitValue(field("brokers"), "7")
	second.fill("brokers", "8")
	second.click("#plan-open")
	second.waitText("#recent", "brokers=8")
	second.waitText("#recent", "brokers=7") // the first tab still has it open
	second.run(`$$("#recent a").find((a) => a.text.includes("brokers=7")).click()`)
	second.waitValue(field("brokers"), "7")
	second.waitGone("#paste[open]")
}

func TestAReloadRightAfterAKeyKeepsIt(t *testing.T) {
	detail(t)
	for link, key := range map[string]string{planLink + "&brokers=6": "brokers", defaults: "partitions"} {
		t.Run(key, func(t *testing.T) {
			p := visit(t, link)
			p.run(`window.isFirstVisit = true; setValue($(` + quote(p.reveal(field(key))) + `), "17"); location.reload()`)
			p.until(`!window.isFirstVisit`)
			assert.Equal(t, "17", p.ready().value(field(key)))
			p.waitLink(key + "=17")

			// A link that is opened anew means what it says.
			p.run(`window.isFirstVisit = true; setValue($(` + quote(field(key)) + `), "18"); location.href = "?again" + location.hash`)
			p.until(`!window.isFirstVisit`)
			assert.Equal(t, "17", p.ready().value(field(key)))
		})
	}
}

func TestStorageThatIsFullOrDenied(t *testing.T) {
	detail(t)
	for name, script := range map[string]string{
		"full":   `for (let size = 1 << 23; size; size >>= 1) try { localStorage.setItem(size, "x".repeat(size)); } catch {}`,
		"denied": `Object.defineProperty(window, "localStorage", {configurable: true, get() { throw new DOMException("", "SecurityError"); }})`,
	} {
		t.Run(name, func(t *testing.T) {
			p := newTab(t).beforeLoad(script).load(serve(t).url + planLink)
			p.run(recordExports)
			p.fill("topic.produce", "77MB/s")
			assert.Contains(t, p.export("#notices [data-act=save-plan]"), "77MB/s")
		})
	}
}

func TestPinnedAnswerStays(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.typeOver(field("disk"), "12TB")
	p.waitText("#sentence", "51 %")
	p.pressOn("#pin-answer", kb.Enter)
	p.waitFocus("#pinned-answer #pin-answer")
	p.typeOver(field("disk"), "8TB")
	p.waitText("#sentence", "76 %")
	p.waitText("#pinned-answer", "51 %")
	assert.Regexp(t, "12TB.*8TB", p.text("#pinned-answer"))
	p.click("#plan-examples")
	p.click("#examples-menu a")
	p.waitValue(field("brokers"), "9")
	p.waitText("#case-none .pinned-case", "51 %")
	p.pressOn("#pin-answer", kb.Enter)
	p.waitGone("#pinned-answer, .pinned-case")
}

// planStates lead from a new plan to each state of its form and its dialogs.
var planStates = map[string]func(*tab){
	"details": func(p *tab) {
		p.click(".plan-topic [aria-expanded]")
		p.fill("topic.name", "orders")
		p.fill("messages", "20000")
		p.fill("record.value", "500B")
		p.fill("topic.peak", "60000/s")
		p.waitFor(field("topic.peak.hours") + ":enabled")
		p.fill("topic.peak.hours", "4")
		p.set(cell(0, "overrides"), "segment.ms=1d")
		p.unfold("more-settings")
	},
	"paste": func(p *tab) {
		p.resize(390, 844).pasteIntoCell(teamSheet)
		p.wait(`$("#paste-column-5")?.getBoundingClientRect().right <= 390`) // the first problem is in view
	},
	"open": func(p *tab) {
		p.fill("brokers", "4")
		p.click("#plan-new")
		p.click("#plan-open")
		p.pressOn("#recent [data-act=kept-delete]", kb.Enter)
		p.waitFocus("#kept-restore")
		p.waitGone("#recent .kept")
		p.press(kb.Enter)
		p.waitFor("#recent .kept")
	},
	"unsaved edits": func(p *tab) {
		p.pasteAsFiles(logDirs)
		p.fill("disk", "2TB")
		p.click("#plan-new")
		p.waitFocus("#discard-save")
	},
	"growth": func(p *tab) {
		p.typeOver(field("disk"), "10TB")
		p.fill("produce.growth", "5%")
		p.waitText("#picture", "above 80 %")
		p.unfold("disk-detail")
	},
	"snapshot": func(p *tab) {
		p.follow(runningLink)
		p.click("#plan-from-cluster")
		p.waitFor("#plan-source")
		p.fill("log.dirs", "3")
		p.waitText(".others summary", "2 → 3")
	},
	"listing": func(p *tab) {
		p.pasteAsFiles(logDirs)
		p.fill("today.disk", "2TB")
		p.fill("log.dirs", "3")
		p.fill("topics.0.retention.ms", "9d")
		p.fill("today.topics.0.retention.ms", "7d")
		p.waitFor(curve)
	},
	"pinned": func(p *tab) {
		p.click("#pin-answer")
		p.fill("brokers", "6")
		p.waitText("#pinned-answer", "Brokers changed")
	},
}

func TestPlanStatesAreAccessible(t *testing.T) {
	detail(t)
	axe := axeSource(t)
	for name, enter := range planStates {
		t.Run(name, func(t *testing.T) {
			p := visit(t, planLink)
			enter(p)
			if os.Getenv("PARTSIZE_SHOTS") != "" {
				p.saveScreenshots(name)
			}
			p.assertAccessible(axe, "light", 1440)
			p.assertAccessible(axe, "dark", 390)
		})
	}
}

func TestAverageAndPartitionsReachTheExport(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.fill("partitions", "")
	p.click(".plan-topic [aria-expanded]")
	p.fill("topic.peak", "3x")
	p.waitFor(field("topic.peak.hours") + ":enabled")
	p.fill("topic.peak.hours", "4")
	p.waitText(".day-note", "13.3")
	p.pressOn(".day-note button", kb.Enter)
	p.waitLink("topic.peak.included=true")
	p.waitGone(".day-note button")

	p.click("#export")
	p.click("[data-act=export-open][data-value=kafka-configs]")
	p.pressOn("[data-act=export-counts]", kb.Enter)
	p.waitFocus("#export-copy")
	p.wait(`$("#export-text").value.includes("--partitions 3 ")`)
}

func TestLeavingAnUnsavedPlanIsConfirmed(t *testing.T) {
	detail(t)
	const leaves = `dispatchEvent(new Event("beforeunload", {cancelable: true}))`
	p := visit(t, planLink)
	p.run(recordExports)
	p.fill("brokers", "4")
	assert.True(t, eval[bool](p, leaves))
	planStates["pinned"](p)
	planStates["listing"](p)
	assert.False(t, eval[bool](p, leaves))
	p.export("#plan-save")
	assert.True(t, eval[bool](p, leaves))
	p.click("#plan-new")
	p.waitGone("#pinned-answer")
}

func TestNewAsksBeforeItDiscardsEdits(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.run(recordExports)
	planStates["unsaved edits"](p)
	p.press(kb.Escape)
	p.waitGone("#discard[open]")
	p.waitValue(field("disk"), "2TB")

	p.click("#plan-examples")
	p.click("#examples-menu a")
	p.waitFocus("#discard-save")
	assert.Contains(t, p.export("#discard-save"), "2TB")
	p.waitGone("#discard[open]")
	p.waitValue(field("brokers"), "9")
	p.waitLink("brokers=9")
}

func TestSaveLeavesOutTheTextOfHelmValues(t *testing.T) {
	detail(t)
	const values = "extraConfig: |\n  log.retention.hours=72\nsasl:\n  client:\n    passwords:\n      - hunter2\n"
	p := visit(t, planLink)
	p.run(recordExports)
	p.run(`const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([` + quote(logDirs) + `], "dirs.txt"));
		dataTransfer.items.add(new File([` + quote(values) + `], "values.yaml"));
		$("#answer").dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}))`)
	p.waitFor("#plan-source")
	result, file := p.text("#sentence"), p.export("#plan-save")
	assert.NotContains(t, file, "hunter2")
	p.click("#plan-new")
	p.waitGone("#plan-source")
	p.chooseFile("plan.json", file)
	p.waitText("#sentence", result)
}
