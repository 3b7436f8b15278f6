package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const startPage = "main.start"

func TestStartPageIsCompleteWithoutTheProgram(t *testing.T) {
	detail(t)
	s, p := loading(t, "")
	assert.Contains(t, p.text("#loop"), "for up to 4 d 5 h")
	prerendered := eval[string](p, `$(".start").textContent`)

	// The line is at 3 d on the axis, and the oldest segment is deleted once its end has passed it.
	assert.InDelta(t, 0, evalBody[float64](p, `const age = $(".hero-ages :nth-child(4)").getBoundingClientRect();
		return age.x + age.width / 2 - $(".hero-kept").getBoundingClientRect().x;`), 1)
	assert.Equal(t, []string{"false solid", "true dashed"}, evalBody[[]string](p, `return [0.45, 0.5].map((phase) => {
		for (const a of $("#loop").getAnimations({ subtree: true })) {
			const { delay, duration } = a.effect.getTiming();
			a.currentTime = delay + (1 + phase) * duration;
		}
		const oldest = $(".reel p");
		return (oldest.getBoundingClientRect().right < $(".hero-kept").getBoundingClientRect().x) + " " + getComputedStyle(oldest).borderStyle;
	});`))

	p.click("#loop-pause")
	s.release()
	assert.Equal(t, prerendered, eval[string](p.ready(), `$(".start").textContent`))
	assert.Equal(t, "paused", eval[string](p, `getComputedStyle($(".reel > div")).animationPlayState`))

	// Each way opens the answer that it shows.
	for _, way := range [][2]string{{"#new", newPlanDisk}, {"#running", "75 days"}, {"#one", "8 d"}} {
		p.waitText(way[0]+" b", way[1])
		p.pressOn(way[0]+" a", kb.Enter)
		p.waitText("#sentence", way[1])
		p.click(".brand")
	}
}

func TestTheSecondLinkOpensTheExampleScan(t *testing.T) {
	detail(t)
	p := visit(t, "")
	p.switchTo("running")
	p.waitFor(".desk.empty .script")
	p.click(".brand")
	p.click("#running a + a")
	p.waitText("#sentence", "3 to 6 d")
	p.click("#running-own")
	p.wait(`$("#running-text").checkVisibility() && $(".script").checkVisibility()`)
}

// Only an address without a scenario is the start page, and leaving a view for it loses nothing.
func TestStartPageAndLinks(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&retention.ms=1d")
	p.click(resetAll)
	p.wait(`location.hash === "#v=1"`)
	p.reload().waitText("#sentence", "7 d")

	p.fill("produce", "1MiB/s")
	p.fill("retention.ms", "1d")
	p.click(".brand")
	p.waitFor(startPage)
	p.switchTo("partition")
	p.waitText("#peak", "86.")

	p.follow("#one")
	p.reload().waitFor(startPage)
}

func TestStartPageOpensARunningCluster(t *testing.T) {
	detail(t)
	p := visit(t, "")
	p.click("#paste-open")
	p.set("#paste-text", logDirs)
	p.click("#paste-fill")
	p.waitText("#running-dirs", "/one")

	p.click(".brand")
	p.waitFor(startPage)
	p.drop("dirs.txt", logDirs)
	p.waitText("#outputs", "dirs.txt")
	p.waitText("#sentence", "/one on broker 1")
}

func TestStartPageBeforeTheProgramStarts(t *testing.T) {
	detail(t)
	t.Run("a click", func(t *testing.T) {
		s, p := loading(t, "")
		p.run(`setTimeout(() => $("#new a").click())`)
		p.waitShown("#solve")
		s.release()
		p.ready().click(".brand")
		p.waitText("#loop", "4 d 5 h") // this visit did not begin with the prerendered figures
	})
	// The reader of a link is not offered questions that are about to disappear.
	t.Run("a link", func(t *testing.T) {
		s, p := loading(t, "#v=1&produce=1MiB/s&retention.ms=1d")
		assert.True(t, p.is(`$(".sketch").checkVisibility() && !$("#new").checkVisibility()`))
		s.release()
		p.ready().waitText("#peak", "86.")
	})
}
