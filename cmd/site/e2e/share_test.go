package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// toggle clicks a checkbox or radio button of the share dialog.
func (p *tab) toggle(name, value string) {
	p.t.Helper()
	p.click(fmt.Sprintf(`[name=%q][value=%q]`, name, value))
}

// The link, the figure and the live calculator all keep Try.
func TestSharedSnippetsWork(t *testing.T) {
	detail(t)
	s := serve(t)
	p := newTab(t).load(s.url + "#v=1&produce=2KiB/s&retention.ms=1d&try=segment.ms%3D1d")
	today, tried := p.text("#peak"), p.text("#peak-try")
	p.click("#share")
	p.toggle("share-theme", "dark")
	p.wait(`$("#share-card")?.value.includes("theme=")`)
	assert.Contains(t, p.value("#share-link"), "try=v%3D1%26segment.ms%3D1d")
	files := eval[[]string](p, `$$("#share-download a").map((a) => a.download)`)
	assert.Len(t, files, 2)
	for _, file := range files {
		assert.Contains(t, p.value("#share-markdown"), "("+file+"#v=1")
	}
	figure, preview := p.value("#share-card"), eval[string](p, `$("#sharing a[href*='/embed/#']").href`)

	host := newTab(t).navigate(hostPage(t, figure))
	assert.Contains(t, host.selectValue(0, 1), tried)
	assert.Contains(t, host.selectValue(0, 0), today)

	f := newTab(t).navigate(hostPage(t, p.value("#share-frame"))).frame("/embed/").ready()
	assert.Equal(t, preview, f.url())
	f.waitText("[data-theme=dark] #offers", "segment.ms=1d")
	assert.NotEqual(t, "rgba(0, 0, 0, 0)", eval[string](f, `getComputedStyle(document.documentElement).backgroundColor`), "readable on any host")
	f.fill("retention.ms", "2d")
	f.waitText("#log-today", "retention.ms 2 d")
}

// The live calculator is as high as its content, also on a phone.
func TestSharedCalculatorNeedsNoScrolling(t *testing.T) {
	detail(t)
	for _, scenario := range []string{"#v=1&view=sizing&" + largeTopic, "#" + sizedScenario + "&try=retention.ms%3D1h", tieredLink, ibmLink + "&produce=1MB/s", clusterLink} {
		p := visit(t, scenario)
		p.click("#share")
		host := newTab(t).resize(390, 800).navigate(hostPage(t, `<body style="margin:0">`+p.value("#share-frame")))
		frame := host.frame("/embed/").ready()
		host.until(frameVisible(0))
		frame.wait(`$("#settings") && innerWidth <= 390 && document.documentElement.scrollHeight === innerHeight &&
			document.documentElement.getBoundingClientRect().height > innerHeight - 1`, "innerHeight", "document.documentElement.scrollHeight")
		frame.assertFits(scenario)
		host.assertFits(scenario)
	}
}

// The host keeps its reserved height until the answer is there, and stored iframes need no scrolling.
func TestReportedFrameHeights(t *testing.T) {
	detail(t)
	const tiered = "produce=1MB/s&remote.storage.enable=true&retention.ms=30d&rlmm.config.remote.log.metadata.topic.retention.ms=7d"
	const listener = `<script>heights = []; onmessage = ({data}) => data["datawrapper-height"] && heights.push(data["datawrapper-height"].partsize)</script>`
	for fragment, most := range map[string]int{"view=sizing&view=summary&" + largeTopic: 768, "view=metadata&" + tiered: 1948, "view=tiered&" + tiered: 4500} {
		t.Run(fragment, func(t *testing.T) {
			host := newTab(t).navigate(hostPage(t, listener+`<iframe width="640" src="`+siteURL()+`embed/#v=1&`+fragment+`"></iframe>`))
			host.frame("/embed/").ready()
			host.until("heights.length")
			for _, height := range eval[[]int](host, "heights") {
				assert.True(t, 400 < height && height <= most, "%d px for %s", height, fragment)
			}
		})
	}
}

func TestShareDialog(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&produce=5MiB/s&retention.ms=2d")
	link := p.url()
	p.run(`navigator.clipboard.writeText = async (text) => { window.copied = text; }`) // a test cannot read the real one
	p.pressOn("#share", kb.Enter)
	p.waitFocus("#sharing:modal #share-link-copy")
	p.press(kb.Enter)
	p.wait(`textOf("#share-said") && window.copied === ` + quote(link))

	// Tab reaches everything inside the dialog, and nothing outside it.
	var reached []string
	for range 40 {
		p.press(kb.Tab)
		assert.True(t, p.is(`document.activeElement.matches("body, #sharing, #sharing *")`))
		reached = append(reached, eval[string](p, `document.activeElement.id || document.activeElement.name || ""`))
	}
	assert.Subset(t, reached, []string{"share-link", "share-frame", "share-card", "share-markdown", "share-theme"})

	// If copying is blocked, the text is selected instead.
	p.run(`navigator.clipboard.writeText = () => Promise.reject(new Error("not allowed"))`)
	p.click("#share-frame-copy")
	p.waitFocus("#share-frame")
	assert.True(t, p.is(`$("#share-frame").selectionEnd - $("#share-frame").selectionStart === $("#share-frame").value.length`))
	p.press(kb.Escape)
	p.waitFocus("#share")

	// A copied link is offered on the next visit.
	p.load(strings.Split(link, "#")[0] + "?again").click("#recent a")
	p.wait(`location.hash === "#v=1&produce=5MiB/s&retention.ms=2d"`)
}
