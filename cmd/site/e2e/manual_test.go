package e2e

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// A reader gets from the page to the guide, keeps the saved theme, uses a live card, and can read the manual offline.
func TestManual(t *testing.T) {
	detail(t)
	axe, s := axeSource(t), serve(t)
	p := newProfile(t)
	p.media("prefers-color-scheme", "light")
	p.load(s.url).waitInstalled()
	p.click("#theme")
	p.until(`localStorage.getItem("partsize.theme") === "dark"`)
	for path := range s.takeDownloads() {
		assert.NotRegexp(t, `^docs/|manual`, path, "a first visit")
	}

	p.navigate(eval[string](p, `$("footer a[href$='docs/']").href`))
	p.navigate(eval[string](p, `$("main a[href='guide.html']").href`))
	assert.Equal(t, "dark", eval[string](p, `getComputedStyle(document.documentElement).colorScheme`))
	p.until(inCard(0, "img") + "?.naturalWidth")
	assertStaysInside(p, s)
	p.assertAccessible(axe, "dark", 390)
	p.run(inCard(0, "button") + ".click()")
	p.until(inCard(0, ".live iframe") + `?.contentDocument.querySelector("#card-picture")?.alt.includes("Each broker needs")`)
	assert.Contains(t, eval[string](p, inCard(0, "iframe")+".src"), "theme=dark")

	s.setOffline(true)
	p.navigate(s.url + "docs/")
	assert.Equal(t, "Manual", p.text("h1"))
}

// The search works from a page in a subdirectory, and leads to a setting's row. The phone's navigation opens and closes.
func TestManualSearchAndNavigation(t *testing.T) {
	detail(t)
	axe, s := axeSource(t), serve(t)
	p := newTab(t).resize(1440, 900).navigate(s.url + "docs/json/size.html")
	assert.NotContains(t, strings.Join(slices.Collect(maps.Keys(s.takeDownloads())), " "), "search-index")
	const first = `$(".manual-results li")?.textContent`
	search := func(query, want string) {
		p.run(`$(".manual-search input").select()`)
		p.press(query)
		p.until(want+`.test(`+first+`)`, first)
	}
	p.run(`$(".manual-search input").focus()`)
	search("my disk is full", `/disk is full/i`)
	search("disk full", `/disk (is )?full/i`)
	search("sale", `/^A load that ends/`)
	search("self-host", `/^Host/`)
	search("not in replicas", `/^What is .not in replicas/`)
	search("exit code", `/exit code/i`)
	search("unknown", `/^Statuses/`)
	search("log.retention.hours", `/^retention\.ms /`)
	search("KAFKA-15682", `/Tiered storage/i`)
	search("timeindex", `/^Why are the index files/`)
	search("segment not deleted", `/^Why are my messages not deleted/`)
	search("no space left on device", `/^My disk is full/`)
	search("how do I connect with SASL", `/^Connecting /`)
	search("tombstones not removed", `/^Why does compaction/`)
	search("what is a segment", `/^What is a segment/`)
	search("import topics from Excel", `/^Can I import/`)
	search("how do I find the biggest topics", `/find the largest topics/`)
	search("how big should segment.bytes be", `/^How big should segment/`)
	search("increase partitions disk impact", `/increase the partitions/`)
	search("can I delete log files by hand", `/^Can I delete log files/`)
	search("04:00", `/ApsaraMQ|time\.zone/`)
	search("share a link", `/^How do I share/`)
	search("tention", `/^undefined$/`)
	search("segment.by", `/^segment\.bytes /`)
	search("xylophone", `/^undefined$/`)
	assert.Equal(t, "Nothing in the manual matches.", p.text(".manual-results p"))
	search("retention.bytes", `/^retention\.bytes /`)
	p.assertAccessible(axe, "light", 1440)
	p.press(kb.ArrowDown)
	p.navigate(eval[string](p, `document.activeElement.href`))
	assert.Equal(t, "retention.bytes", p.text("tr:target code"))

	p.resize(390, 800)
	p.run(`$(".manual-search input").focus()`)
	p.press("segment.ms" + kb.Enter)
	p.until(`$("tr:target code").textContent === "segment.ms" && !$(".manual-results li")`)
	assert.False(t, p.is(`$(".manual-nav").checkVisibility()`))
	p.run(`$(".manual-side > button").click()`)
	assert.Equal(t, []string{"Start", "Tasks", "Reference", "For contributors"},
		eval[[]string](p, `[...document.querySelectorAll(".manual-nav > ul > li > details > summary")].map((s) => s.innerText)`))
	p.assertAccessible(axe, "dark", 390)
	p.run(`$(".manual-nav [aria-current] + ul a").click()`)
	p.until(`$("h2:target") && !$(".manual-nav").checkVisibility()`)
	assertStaysInside(p, s)
}
