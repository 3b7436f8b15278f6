package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// waitShown waits until a prerendered page with an element is in use.
func (p *tab) waitShown(css string) {
	p.t.Helper()
	p.until(`$(` + quote(css) + `)?.checkVisibility() && !$("[inert] main")`)
}

const (
	partitionTab = `.views a[href^="partition"]`
	planTab      = `.views a[href^="sizing"]`
)

func TestLinksKeepTheDownloadOfAFirstVisit(t *testing.T) {
	journey(t)
	s := serve(t)
	s.hold(".wasm")
	p := newProfile(t).beforeLoad(`delete Navigator.prototype.serviceWorker`).navigate(s.url) // it would ask for the program again
	p.run(`window.isFirstDocument = true`)
	p.click("#one a")
	p.waitShown("#log")
	assert.Equal(t, "Partition: Partsize", eval[string](p, `document.title`))
	p.click(planTab)
	p.waitShown("#solve")
	p.run(`history.back()`)
	p.waitShown("#log")
	p.run(`history.back()`)
	p.waitShown(startPage)
	p.click("#running a")
	p.waitShown(field("today.disk.growth"))
	for _, typed := range [][2]string{{"brokers", "6"}, {"disk", "4 TB"}, {"disk.used", "2.6 TB"}, {"disk.growth", "15 GB a day"}} {
		p.typeOver(field("today."+typed[0]), typed[1])
	}
	s.release()
	p.ready().waitText("#sentence", "93 days")
	assert.True(t, p.is(`window.isFirstDocument`))
	requests := 0
	for _, r := range s.takeRequests() {
		if strings.HasSuffix(r.path, "app.wasm") {
			requests++
		}
	}
	assert.Equal(t, 1, requests)
	p.run(`history.back()`)
	p.waitFor(startPage)
}

// waitNotice waits until the prerendered page says what has to wait for the program.
func (p *tab) waitNotice(part string) {
	p.t.Helper()
	p.until(`$("#waits").checkVisibility() && $("#waits").textContent.includes(` + quote(part) + `)`)
}

func TestEarlyValuesOutlastAnotherTab(t *testing.T) {
	journey(t)
	for _, c := range firstIfShort([]struct{ name, leave string }{
		{"a tab", `$(` + quote(partitionTab) + `).click()`},
		{"an address", `location.hash = "v=1&produce=1MB/s"`},
	}) {
		t.Run(c.name, func(t *testing.T) {
			s, p := loading(t, "sizing.html")
			p.typeOver(firstThroughput, "80")
			p.typeOver(field("retention.ms"), "11h")
			p.run(c.leave)
			p.waitNotice("The link opens when it is ready")
			assert.Equal(t, "11h", p.value(field("retention.ms")))
			s.release()
			p.ready().waitFor("#log")
			assert.NotEqual(t, "11h", p.value(field("retention.ms")))
			assert.NotContains(t, p.url(), "11h")

			for _, comeBack := range []func(){func() { p.run(`history.back()`) }, func() { p.click(planTab) }} {
				comeBack()
				p.waitFor("#solve")
				p.waitValue(firstThroughput, "80MB/s")
				p.waitValue(field("retention.ms"), "11h")
				p.click(partitionTab)
				p.waitFor("#log")
			}
		})
	}
}

func TestBackWaitsForTheProgramAfterTyping(t *testing.T) {
	detail(t)
	s, p := loading(t, "")
	p.click("#new a")
	p.waitShown("#solve")
	p.typeOver(field("retention.ms"), "11h")
	p.run(`history.back()`)
	p.waitNotice("The link opens when it is ready")
	s.release()
	p.ready().waitFor(startPage)
	p.click(planTab)
	p.waitValue(field("retention.ms"), "11h")
}

func TestTypingOnWithdrawsAWaitingLink(t *testing.T) {
	detail(t)
	s, p := loading(t, "sizing.html")
	p.typeOver(firstThroughput, "80")
	p.click(partitionTab)
	p.waitNotice("still loading")
	p.typeOver(field("retention.ms"), "11h")
	assert.False(t, p.is(`$("#waits").checkVisibility()`))
	s.release()
	p.ready().waitLink("view=sizing", "11h")
}

func TestLinksWorkAfterTypingIfTheProgramFails(t *testing.T) {
	detail(t)
	s, p := loading(t, "sizing.html")
	p.allow(anyError).typeOver(firstThroughput, "80")
	p.click(partitionTab)
	p.waitNotice("still loading")
	s.setOffline(true)
	s.release()
	p.waitFor("#crash")
	assert.Zero(t, p.count("#waits"))
	s.setOffline(false)
	p.run(`setTimeout(() => $(` + quote(partitionTab) + `).click())`)
	p.until(`$("#log")`)
}

func TestEarlyRowsAndFilesAreRefused(t *testing.T) {
	detail(t)
	axe := axeSource(t)
	s, p := loading(t, "sizing.html")
	isRefused := func(text string) bool {
		return evalBody[bool](p, `const clipboardData = new DataTransfer();
			clipboardData.setData("text", `+quote(text)+`);
			return !$(`+quote(firstThroughput)+`).dispatchEvent(new ClipboardEvent("paste", {clipboardData, bubbles: true, cancelable: true}))`)
	}
	assert.False(t, isRefused("80MB/s\n"), "one cell of a spreadsheet")
	assert.False(t, p.is(`$("#waits").checkVisibility()`))
	assert.True(t, isRefused("orders\t5MB/s\nclicks\t9MB/s"))
	p.waitNotice("Paste rows or drop files when it is ready")
	p.assertAccessible(axe, "dark", 390)
	p.assertAccessible(axe, "light", 1280)
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("early rows")
	}

	p.typeOver(firstThroughput, "80")
	p.drop("dirs.txt", logDirs)
	p.waitNotice("Paste rows or drop files when it is ready")
	s.release()
	p.ready().waitLink("topic.produce=80MB/s")
	assert.False(t, isRefused("80MB/s"))
}

func TestEarlyTerminalOutputIsKept(t *testing.T) {
	detail(t)
	s, p := loading(t, "running.html")
	p.run(`const field = $("#input textarea"); field.value = ` + quote(evenDisks()) + `; field.dispatchEvent(new Event("input", {bubbles: true}))`)
	p.click(planTab)
	p.waitNotice("still loading")
	s.release()
	p.ready().waitFor("#solve")
	p.click(`.views a[href^="running"]`)
	p.waitText("#running-topics", "clicks")
}

func TestTheActiveTabKeepsEarlyValues(t *testing.T) {
	detail(t)
	s, p := loading(t, "growth.html")
	p.typeOver(field("today.disk.used"), "92%")
	p.click(planTab)
	s.release()
	p.ready().waitValue(field("today.disk.used"), "92%")
	p.waitText("#sentence", "20 days")
}

func TestALinkIsFollowedNormallyIfItsPageCannotBeFetched(t *testing.T) {
	detail(t)
	s, p := loading(t, "")
	p.allow(anyError) // the first download ends
	p.run(`window.isFirstDocument = true; window.fetch = () => Promise.reject(new TypeError()); setTimeout(() => $("#one a").click())`)
	p.until(`!window.isFirstDocument && $("#log")`)
	s.release()
	p.ready().waitText("#sentence", "8 d")
}

func TestAnEarlyQuestionIsKept(t *testing.T) {
	detail(t)
	t.Run("the question before its value", func(t *testing.T) {
		s, p := loading(t, "sizing.html")
		p.typeOver(firstThroughput, "80")
		p.typeOver(field("retention.ms"), "3d")
		p.click(solveFor("brokers"))
		p.waitFor(solveFor("brokers") + "[aria-pressed=true]")
		p.typeOver(field("disk"), "4TB")
		s.release()
		p.ready().waitText("#sentence", "24 brokers")
	})
	t.Run("the question after its value", func(t *testing.T) {
		s, p := loading(t, "sizing.html")
		p.typeOver(field("disk"), "4TB")
		p.click(solveFor("disk"))
		s.release()
		p.ready().waitFor(solveFor("disk") + "[aria-pressed=true]")
		p.waitText("#sentence", newPlanDisk)
	})
}

func TestEveryEarlyControlWorksOrIsDisabled(t *testing.T) {
	detail(t)
	for _, page := range []string{"", "sizing.html", "cluster.html", "growth.html", "service.html", "running.html", "partition.html", "tiered.html", "embed/"} {
		t.Run(fmt.Sprint("/", page), func(t *testing.T) {
			s, p := loading(t, page)
			assert.Empty(t, evalBody[[]string](p, `const works = (control) => {
					if (control.popoverTargetElement) return true;
					document.activeElement.blur();
					typed.clear();
					if (control.matches("textarea, [type=text]")) control.dispatchEvent(new Event("change", {bubbles: true}));
					else if (control.matches("button, [type=checkbox]")) control.click();
					return typed.size > 0 || document.activeElement.matches("[type=text]");
				};
				return $$(":is(button, input, select, textarea):enabled").filter((control) => !works(control)).map((control) => control.outerHTML);`))
			assert.Empty(t, eval[[]string](p, `$$("#solve button:disabled, [type=text][data-waits]").map((control) => control.outerHTML)`))
			if page == "growth.html" {
				assert.True(t, p.is(`$("#clear-example").disabled`))
			}
			p.run(`typed.clear()`)
			s.release()
			assert.Zero(t, p.ready().count("[data-waits]"))
		})
	}
}
