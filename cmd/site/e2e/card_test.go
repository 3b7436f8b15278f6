package e2e

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// inCard returns an expression for an element inside the nth <partsize-card>.
func inCard(n int, css string) string {
	return fmt.Sprintf(`$$("partsize-card")[%d]?.shadowRoot?.querySelector(%q)`, n, css)
}

func cardSize(n int) string {
	return fmt.Sprintf(`(({width, height}) => [width, height].map(Math.round))($$("partsize-card")[%d].getBoundingClientRect())`, n)
}

// cardSays returns an expression that is true if the live card's picture has a text.
func cardSays(text string) string {
	return `$("#card-picture")?.naturalWidth && $("#card-picture").alt.replace(/[\u00a0\u202f]/g, " ").includes(` + quote(text) + `)`
}

// makeInteractive presses the button of the nth card with the keyboard, and waits for the live card.
func (p *tab) makeInteractive(n int, urlPart string) *tab {
	p.t.Helper()
	p.until(inCard(n, "button"))
	p.run(inCard(n, "button") + ".focus()")
	p.press(kb.Enter)
	p.until(inCard(n, ".live iframe"))
	return p.frame(urlPart)
}

// The dialog's default snippet costs at most 30 kB, and loads the program only on request.
func TestCardLoadsOnRequest(t *testing.T) {
	detail(t)
	s := serve(t)
	author := newTab(t).load(s.url + "#v=1&topic.produce=50MB/s&partitions=24&retention.ms=3d")
	author.click("#share")
	author.wait(`$("#share-preview")?.naturalWidth && $("#share-card").value`)
	snippet := strings.Replace(author.value("#share-card"), "<partsize-card", `<partsize-card lock="segment.bytes"`, 1)
	assert.Regexp(t, `\(partsize-log-\w{8}\.svg\)`, author.value("#share-markdown"))

	// A second proxy counts only the reader's requests.
	counted := serve(t)
	snippet = strings.ReplaceAll(snippet, s.url, counted.url)
	policy := fmt.Sprintf(`<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data: 'self'; script-src %s; frame-src %[1]s">`, counted.url)
	p := newTab(t).navigate(hostPage(t, policy+snippet))
	p.until(inCard(0, "img") + "?.naturalWidth")
	p.settle()
	var compressed bytes.Buffer
	zipper := gzip.NewWriter(&compressed)
	_, err := io.WriteString(zipper, snippet)
	require.NoError(t, err)
	require.NoError(t, zipper.Close())
	requests := counted.takeRequests()
	require.Len(t, requests, 1)
	assert.Equal(t, "web/card.js", requests[0].path)
	assert.Less(t, int64(compressed.Len())+requests[0].bytes, int64(30_000))
	t.Logf("snippet %d B and script %d B, compressed", compressed.Len(), requests[0].bytes)
	assert.Equal(t, []int{688, 354}, eval[[]int](p, cardSize(0)))

	f := p.makeInteractive(0, "view=card")
	assert.Equal(t, []int{688, 420}, eval[[]int](p, cardSize(0)))
	assert.Equal(t, []int{688, 420}, eval[[]int](f, `[document.documentElement.scrollWidth, document.documentElement.scrollHeight]`))
	assert.Contains(t, eval[string](p, inCard(0, "img")+`.alt.replace(/\s/g, " ")`), f.text(sentence), "the same moment")
	assert.Equal(t, []string{"topic.produce", "retention.ms"}, eval[[]string](f, `$$(".card-fields input").map((field) => field.name)`))

	f.fill("retention.ms", "1d")
	f.waitText(sentence, "retention.ms is 1 d")
	assert.Contains(t, eval[string](f, `$(".whole a").href`), "retention.ms=1d")
	assert.True(t, f.is(`$(".embedded-log").scrollHeight <= $(".embedded-log").clientHeight`))
	f.waitChange(sentence, func() { f.activate("#log-next") })
	f.fill("retention.ms", "soon")
	f.waitText("#card-notices", "retention.ms")
}

func TestCardKeepsItsPictureIfLoadingFails(t *testing.T) {
	detail(t)
	s := serve(t)
	const hurry = `const original = setTimeout; window.setTimeout = (f, delay) => delay === 30000 ? (window.giveUp = f, 0) : original(f, delay)`
	p := newTab(t).allow(anyError).beforeLoad(hurry).navigate(hostPage(t, cardOf(s.url)))
	p.until(inCard(0, "img") + "?.naturalWidth")
	s.setOffline(true)
	p.run(inCard(0, "button") + ".click()")
	p.settle()
	p.run("giveUp()")
	assert.True(t, p.is(inCard(0, "img")+".checkVisibility() && "+inCard(0, "[role=status]")+".textContent"))

	s.setOffline(false)
	p.makeInteractive(0, "view=card").wait(cardSays("retention.ms=1d"))
}

// Every view offers a figure and a live calculator with its own answer.
func TestDialogOfEveryView(t *testing.T) {
	exhaustive(t)
	for view, want := range map[string]string{"sizing": "broker", "tiered": "509", "service": "IBM", "cluster": "on broker"} {
		t.Run(view, func(t *testing.T) {
			p := visit(t, "#v=1&produce=1MiB/s&remote.storage.enable=true&local.retention.ms=6d&view="+view+map[string]string{"service": "&service=ibm-event-streams"}[view])
			p.click("#share")
			p.toggle("share-theme", "light")
			p.wait(`$("#share-preview")?.alt.includes(`+quote(want)+`)`, `textOf(".card-section")`)

			f := newTab(t).navigate(hostPage(t, `<body style="background:#000">`+p.value("#share-frame"))).frame("/embed/").ready()
			f.waitText("[data-part=summary], [data-part=log]", want)
			assert.Zero(t, f.count("[data-part=details]"))
			assert.NotEqual(t, "rgba(0, 0, 0, 0)", eval[string](f, `getComputedStyle(document.documentElement).backgroundColor`))
		})
	}
}
