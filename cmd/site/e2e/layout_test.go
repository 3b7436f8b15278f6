package e2e

import (
	"fmt"
	"regexp"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/stretchr/testify/assert"
)

func TestPhoneLayout(t *testing.T) {
	detail(t)
	p := newTab(t).resize(390, 800).load(siteURL() + defaults)
	assert.True(t, p.is(`$("#log-why").getBoundingClientRect().bottom < innerHeight`), "the sentence is on the first screen")

	// The headline stays in view while the page scrolls, and covers nothing where there is no scrolling.
	const pinned = `getComputedStyle($(".pinned")).visibility === "visible"`
	p.run(`scrollTo(0, 900)`)
	p.wait(pinned)
	p.resize(390, 12000).wait(`scrollY === 0 && !(` + pinned + `)`)

	// Text spacing as in WCAG 1.4.12.
	p.follow("#v=1&produce=100kB/s&retention.bytes=50MB&retention.ms=1h&horizon=soon")
	p.run(`document.styleSheets[0].insertRule("* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important }")`)
	for _, width := range []int64{320, 1280} {
		p.resize(width, 900).waitIdle()
		p.assertFits(fmt.Sprint(width))
	}
}

func TestEveryViewFitsEveryWidth(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	for _, link := range []string{"#v=1", fiveTopics, tieredLink, ibmLink, clusterLink, clusterLink + "&c-where=2:/data/c"} {
		p.follow(link)
		p.openDetails()
		for _, width := range []int64{320, 360, 768, 1024, 1440} {
			p.resize(width, 900).assertFits(fmt.Sprint(link, " at ", width))
		}
	}
}

// A view shows its answer on about one and a half screens, and folds the rest.
func TestViewsAreShort(t *testing.T) {
	detail(t)
	p := newTab(t).resize(1440, 900).load(siteURL())
	for link, limit := range map[string]int{
		defaults: 1550, "#v=1&view=service&service=ibm-event-streams&storage=2TB&partitions=80&retention.bytes=40GiB": 1500,
	} {
		p.follow(link)
		p.waitFor(".folds")
		assert.LessOrEqual(t, eval[int](p, `document.documentElement.scrollHeight`), limit, link)
	}

}

var pdfPage = regexp.MustCompile(`/Type\s*/Page[^s]`)

// printedPages prints on paper as narrow as A4 and as short as Letter.
func (p *tab) printedPages() int {
	p.t.Helper()
	p.waitIdle()
	return len(pdfPage.FindAll(call(p, page.PrintToPDF, page.PrintToPDFParams{PaperWidth: 8.27, PaperHeight: 11}).Data, -1))
}

// A printout is light and has no controls. It shows the results, the row, the changed settings and the link.
func TestPrintedReport(t *testing.T) {
	detail(t)
	const visible = `.filter((e) => e.checkVisibility({contentVisibilityAuto: true}))`
	for link, values := range map[string][]string{
		defaults: {"1MiB/s"},
		fourHours + "&partitions=12&log.roll.hours=24":                                 {"5MiB/s", "50GiB", "4h", "12", "1d"},
		defaults + "&preallocate=true&steps=2d%20retention.ms=2h;3d%20retention.ms=5h": {"1MiB/s", "true", "2d retention.ms=2h;3d retention.ms=5h"},
	} {
		t.Run(link, func(t *testing.T) {
			p := visit(t, link)
			p.run(`document.documentElement.dataset.theme = "dark"`)
			assert.Equal(t, 1, p.printedPages(), link)

			p.resize(718, 1020) // the printable width
			call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: "print"})
			assert.Empty(t, eval[[]string](p, `$$("button:not(.fig, .bare, .help), input[type=range], .pinned, dialog")`+visible+`.map((e) => e.outerHTML.slice(0, 80))`))
			assert.True(t, p.is(`$$("#results tbody")`+visible+`.length && $$("#log-today path")`+visible+`.length`))
			assert.Equal(t, "light", eval[string](p, `getComputedStyle(document.documentElement).colorScheme`))
			assert.Equal(t, p.url(), p.text("#printed-link"))
			assert.ElementsMatch(t, values, eval[[]string](p, `$$(".field :is(input, select)")`+visible+`
				.filter((e) => e.scrollWidth <= e.clientWidth + 1).map((e) => e.value)`), "changed settings, printed in full")
		})
	}
}

func TestEveryReportIsOneSheet(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=sizing")
	for _, link := range []string{
		"produce=5KiB/s&retention.ms=1h&retention.bytes=10MiB&partitions=40000&replication.factor=3&segment.index.bytes=100000&log.roll.hours=240&file.delete.delay.ms=1d",
		"view=tiered&remote.storage.enable=true&local.retention.ms=1d", "view=service&service=apsaramq", "view=cluster",
	} {
		p.follow("#" + link)
		assert.Equal(t, 1, p.printedPages(), link)
		assert.Zero(t, p.count("#notices .bad"), link)
	}
}
