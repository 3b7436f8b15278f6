package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/stretchr/testify/assert"
)

const (
	fallbackLink    = `<a id="fallback" href="x">The answer</a>`
	fallbackVisible = `$("#fallback").checkVisibility({visibilityProperty: true})`
)

// element returns the HTML of a <partsize-embed> web component.
func element(attributes, fallback string) string {
	return "<partsize-embed " + strings.ReplaceAll(attributes, "&", "&amp;") + ">" + fallback + "</partsize-embed>"
}

// elementHost serves a page that loads the component's script, under the strictest policy that allows it.
func elementHost(t *testing.T, s *site, body string) string {
	origin := strings.TrimSuffix(s.url, sitePath)
	return hostPage(t, fmt.Sprintf(`<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src %s; frame-src %[1]s">
		<script async src="%sweb/embed.js"></script><main><h1>Host</h1>%s</main>`, origin, s.url, body))
}

// elementFrame returns an expression for the iframe inside the nth component.
func elementFrame(n int) string {
	return fmt.Sprintf(`$$("partsize-embed")[%d].shadowRoot?.querySelector("iframe")`, n)
}

func frameVisible(n int) string {
	return elementFrame(n) + `?.checkVisibility({visibilityProperty: true})`
}

// The component shows its fallback until the frame is ready, fits the frame's height, and follows
// its attributes without reloading or adding history entries.
func TestElement(t *testing.T) {
	detail(t)
	s := serve(t)
	s.hold(".wasm")
	p := newTab(t).navigate(elementHost(t, s, element(`scenario="`+sizedScenario+`" view="answer,form" label="50 GiB"`, fallbackLink)))
	f := p.frame("/embed/")
	f.until(`document.readyState === "complete"`)
	assert.True(t, p.is(fallbackVisible))
	assert.False(t, p.is(frameVisible(0)))

	s.release()
	f.ready()
	p.until(frameVisible(0))
	assert.False(t, p.is(fallbackVisible))
	assert.Equal(t, "50 GiB", eval[string](p, elementFrame(0)+`.title`))
	f.waitText("#peak", "52.")
	const fits = `document.documentElement.scrollHeight === innerHeight && document.documentElement.getBoundingClientRect().height > innerHeight - 1`
	f.wait(fits)
	f.fill("retention.ms", "wrong") // the error adds a line
	f.wait(fits)

	entries := eval[int](p, `history.length`)
	p.run(`$("partsize-embed").setAttribute("scenario", "v=1&retention.bytes=10GiB")`)
	f.waitText("#peak", "11.")
	p.run(`$("partsize-embed").setAttribute("view", "chart")`)
	f.wait(shownParts + `.join() === "chart" && ` + fits)
	assert.Equal(t, entries, eval[int](p, `history.length`))
	assert.Equal(t, 1, s.takeDownloads()["embed/"])

	p.run(`const element = $("partsize-embed"); element.remove(); $("main").append(element)`)
	p.until(frameVisible(0))
}

func TestElementKeepsItsFallback(t *testing.T) {
	detail(t)
	s := serve(t)
	host := elementHost(t, s, element(`scenario="`+sizedScenario+`"`, fallbackLink))

	withoutScripts := newTab(t)
	call(withoutScripts, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	assert.True(t, withoutScripts.navigate(host).is(fallbackVisible))
	assert.Zero(t, s.takeDownloads()["embed/"])

	s.hold(".wasm")
	p := newTab(t).navigate(host)
	f := p.frame("/embed/").allow(anyError)
	f.until(`document.readyState === "complete"`)
	s.setOffline(true)
	s.release()
	f.until(`$("#crash")`)
	assert.True(t, p.is(fallbackVisible))
	assert.False(t, p.is(frameVisible(0)))
}

func assertDownloadedOnce(t *testing.T, s *site) {
	t.Helper()
	downloads := s.takeDownloads()
	assert.Contains(t, downloads, programPath)
	for path, count := range downloads {
		assert.Equal(t, 1, count, path)
	}
}

func TestElementsStartWhenScrolledTo(t *testing.T) {
	exhaustive(t)
	s := serve(t)
	var body string
	for i := range 10 {
		body += element(fmt.Sprintf(`scenario="v=1&retention.bytes=%dGiB" view="answer"`, 10+i), "Answer") + `<svg width="10" height="1500"></svg>`
	}
	p := newDiskProfile(t).navigate(elementHost(t, s, body))
	p.until(frameVisible(0))
	assert.False(t, p.is(elementFrame(1)))
	for i := range 10 {
		p.run(fmt.Sprintf(`$$("partsize-embed")[%d].scrollIntoView()`, i))
		p.until(frameVisible(i))
	}
	p.frame("retention.bytes=19GiB").waitText("#peak", "20.")
	assertDownloadedOnce(t, s)
}

func TestTenEmbedsShareOneDownload(t *testing.T) {
	exhaustive(t)
	for _, kind := range []string{"iframe", "sandboxed", "element"} {
		t.Run(kind, func(t *testing.T) {
			s := serve(t)
			var body string
			for i := range 10 {
				scenario := fmt.Sprintf("v=1&retention.bytes=%dGiB", 10+i)
				body += map[string]string{
					"iframe":    iframe(s.url+"embed/#"+scenario+"&view=answer", ""),
					"sandboxed": iframe(s.url+"embed/#"+scenario+"&view=answer", sandboxed),
					"element":   element(`scenario="`+scenario+`" view="answer"`, ""),
				}[kind]
			}
			p := newDiskProfile(t).resize(1280, 6500).navigate(elementHost(t, s, body))
			for i := range 10 {
				p.frame(fmt.Sprintf("retention.bytes=%dGiB", 10+i)).ready().waitText("#peak", fmt.Sprintf("%d.", 11+i))
			}
			if kind != "sandboxed" { // Chromium shares no cache between sandboxed frames
				assertDownloadedOnce(t, s)
			}
		})
	}
}

// The component accepts a height only from its own frame, and only a plausible one.
func TestElementIgnoresOtherMessages(t *testing.T) {
	detail(t)
	s := serve(t)
	p := newTab(t).navigate(elementHost(t, s, element(`view="answer"`, "Answer")+element(`view="answer" scenario="v=1&retention.ms=1d"`, "Answer")))
	own, other := p.frame("/embed/#view").ready(), p.frame("retention.ms").ready()
	p.until(frameVisible(0) + " && " + frameVisible(1))
	height := elementFrame(0) + `.getBoundingClientRect().height`
	p.until(fmt.Sprint(height, " === ", eval[int](own, `Math.ceil(document.documentElement.getBoundingClientRect().height)`)))
	before := eval[float64](p, height)

	messages := `for (const data of [
		{"datawrapper-height": {partsize: 7}}, JSON.stringify({src: "` + s.url + `", context: "iframe.resize", height: 7}), 7, null, "", {}, [],
		{"datawrapper-height": null}, {height: 7}, "<script>alert(1)</script>",
	]) parent.postMessage(data, "*")`
	p.run(messages)
	other.run(messages)
	own.run(`for (const n of [-1, 0, 1.5, NaN, Infinity, 1e9, "7", [7], {}, null]) parent.postMessage({"datawrapper-height": {partsize: n}}, "*")`)
	p.settle()
	assert.Equal(t, before, eval[float64](p, height))

	p.run(elementFrame(0) + `.setAttribute("src", "about:blank")`)
	p.settle()
	assert.Equal(t, before, eval[float64](p, height))
}
