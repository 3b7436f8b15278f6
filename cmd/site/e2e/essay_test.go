package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const essayPath = "docs/how-kafka-uses-your-disk.html"

// inFigure returns an expression for an element inside the nth <partsize-figure>.
func inFigure(n int, css string) string {
	return fmt.Sprintf(`$$("partsize-figure")[%d]?.shadowRoot?.querySelector(%q)`, n, css)
}

// selectValue clicks a button of a figure that is not selected yet, and returns the sentence of its picture.
func (p *tab) selectValue(figure, value int) string {
	p.t.Helper()
	radio := inFigure(figure, fmt.Sprintf("label:nth-child(%d) input", value+1))
	p.until(radio)
	p.run(radio + ".scrollIntoView({block: 'center'}); " + radio + ".click()")
	p.until(inFigure(figure, ".unseen") + "?.textContent && " + inFigure(figure, "img") + ".naturalWidth")
	return eval[string](p, inFigure(figure, "img")+`.alt.replace(/\s/g, " ")`)
}

// shownCard is a value of a figure: its sentence, and the address of "Open in Partsize".
type shownCard struct{ sentence, url string }

// useAllButtons returns the cards of the page by the names of their pictures, such as quiet-2.
func (p *tab) useAllButtons() map[string]shownCard {
	p.until(inFigure(0, "input"))
	cards := map[string]shownCard{}
	for figure, values := range eval[[]int](p, `$$("partsize-figure").map((f) => f.shadowRoot.querySelectorAll("input").length)`) {
		for value := values - 1; value >= 0; value-- {
			card := shownCard{p.selectValue(figure, value), eval[string](p, inFigure(figure, "a")+".href")}
			cards[eval[string](p, inFigure(figure, "img")+`.src.match(/partsize-([\w-]+)\.svg/)[1]`)] = card
		}
	}
	return cards
}

func TestEssayIsLight(t *testing.T) {
	detail(t)
	s := serve(t)
	assert.Len(t, newTab(t).navigate(s.url+essayPath).useAllButtons(), 27)
	var weight int64
	for _, r := range s.takeRequests() {
		assert.NotContains(t, r.path, "wasm")
		weight += r.bytes
	}
	t.Logf("%d bytes", weight)
	assert.Less(t, weight, int64(150_000))
}

func TestEssayIsAccessible(t *testing.T) {
	detail(t)
	axe := axeSource(t)
	p := newTab(t).navigate(siteURL() + essayPath)
	p.until(inFigure(2, "input"))
	p.run(inFigure(1, "a") + ".focus()")
	p.press(kb.Tab + kb.ArrowRight)
	p.until(inFigure(2, "[role=status]") + `.textContent.includes("170")`)
	p.press(kb.Tab)
	assert.Contains(t, eval[string](p, inFigure(2, "a:focus")+".href"), "segment.ms=1d")
	for width, size := range map[int64][]int{390: {358, 358}, 1100: {688, 310}} {
		for _, theme := range []string{"light", "dark"} {
			p.assertAccessible(axe, theme, width)
		}
		picture := inFigure(2, "img")
		assert.Equal(t, size, eval[[]int](p, "["+picture+".width, "+picture+".height]"))
	}
}

func TestEssayWithoutScripts(t *testing.T) {
	detail(t)
	p := newTab(t)
	call(p, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	p.navigate(siteURL() + "docs/partition.html") // a former address
	assert.Equal(t, 11, eval[int](p, `[...document.querySelectorAll("p > a > img")].filter((i) => i.naturalWidth).length`))
	p.allow("favicon").navigate(eval[string](p, `document.querySelector("a[href*=quiet-3]").href`))
	assert.Contains(t, eval[string](p, "document.title"), "106")
}

func TestFigureKeepsItsPictureIfLoadingFails(t *testing.T) {
	detail(t)
	s := serve(t)
	p := newTab(t).allow(anyError).navigate(s.url + essayPath)
	p.until(inFigure(2, "img") + "?.naturalWidth")
	s.setOffline(true)
	p.run(inFigure(2, "label:last-child input") + ".click()")
	p.until(inFigure(2, ".failed") + `?.textContent.includes("6h")`)
	assert.True(t, p.is(inFigure(2, "input")+".checked && "+inFigure(2, "img[src$='-1.svg']")))
	s.setOffline(false)
	assert.Contains(t, p.selectValue(2, 2), "106 MiB")
}

var (
	quantity   = regexp.MustCompile(`[\d.]+ (?:[MGT]i?B|%|segment|orphaned)|\d+ [dh]\b(?: \d+ (?:h|min))?`)
	shortForms = strings.NewReplacer(" days", " d", " day", " d", " hours", " h", " hour", " h", " minutes", " min", "remote segments", "orphaned")
)

func TestEssayOpensTheSameNumbers(t *testing.T) {
	detail(t)
	cards := newTab(t).navigate(siteURL() + essayPath).useAllButtons()
	p := visit(t, "")
	open := func(name string) {
		fragment, found := strings.CutPrefix(cards[name].url, siteURL())
		require.True(t, found, name)
		p.follow(fragment)
		p.waitIdle()
	}
	for name, card := range cards {
		open(name)
		for _, want := range quantity.FindAllString(shortForms.Replace(card.sentence), -1) {
			p.waitText("main", want)
		}
	}

	// A reader continues with other values.
	for _, c := range []struct{ card, key, value, where, want string }{
		{"quiet-1", "segment.ms", "3d", "#oldest", "4 d"},                  // plus 1 d of retention
		{"apsaramq-1", "produce", "256MiB/d", "#oldest", "8 d"},            // 4 d to fill a segment, 3 d of retention, 1 d until 04:00
		{"reserved-1", "retention.bytes", "4GiB", "#reserved", "4.68 GiB"}, // 9 segments of 512 MiB, each with 20 MiB of indexes
		{"disks-1", "log.dirs", "1", fullest, "156 %"},                     // 7 d of 2.55 MB/s, with whole segments and indexes
		{"disks-2", "log.dirs", "6", fullest, "55 %"},                      // 7 d of 900 kB/s, alone on a disk of 1 TB
		{"orphans-1", "retention.ms", "5d", "#orphaned", "none"},           // the metadata stays for 7 d
	} {
		open(c.card)
		p.fill(c.key, c.value)
		p.waitText(c.where, c.want)
	}
}
