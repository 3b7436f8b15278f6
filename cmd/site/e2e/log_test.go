package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	quietLink = "#v=1&produce=1KiB/s&retention.ms=1d"
	manyLink  = "#v=1&produce=1.2MiB/s"

	sentence = "#log-why"
	clock    = "#log-clock"
	scrubber = "#log-at"
)

// tryField returns the selector of a setting's field in the column Try.
func tryField(key string) string { return "#t" + field(key)[len("#f"):] }

// overlappingLabels lists the labels of the rows that overlap another one, or leave the figure.
const overlappingLabels = `$$(".log-row").flatMap((row) => {
	const labels = [...row.querySelectorAll("text")].map((text) => [text.textContent, text.getBoundingClientRect()]), figure = $("#log").getBoundingClientRect();
	const meet = (a, b) => a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 3 && b.top < a.bottom - 3;
	return labels.filter(([, a]) => a.left < figure.left || a.right > figure.right || labels.some(([, b]) => a !== b && meet(a, b))).map(([text]) => text);
})`

// Each example says on its first screen why the oldest segment is still there.
func TestExamples(t *testing.T) {
	detail(t)
	p := newTab(t).resize(1440, 900).load(siteURL() + quietLink)
	links := eval[[]string](p, `$$(".examples a").map((a) => a.hash)`)
	causes := []string{"still being written", "the log would be only", "dirty ratio", "newest record is only", "lost its metadata",
		"newest record is only", "04:00", "newest record is only"}
	require.Len(t, links, len(causes))
	for i, link := range links {
		p.click(`.examples a[href="` + link + `"]`)
		p.waitLink(link)
		p.waitText(sentence, causes[i])
		assert.Equal(t, 1, p.count("figure#log"))
		assert.Equal(t, 1, p.count(".examples [aria-current]"))
		assert.Empty(t, eval[[]string](p, overlappingLabels), link)
		assert.True(t, p.is(`$("#log-play").getBoundingClientRect().bottom < innerHeight`), link)
	}
	p.click(`.examples a[href*="view=tiered"]`)
	p.waitText("#sentence .summary", "Remote data is safe")
	p.click(`.examples a[href*="restart.all"]`)
	p.waitText(sentence, "lost its metadata")
	p.click("#fixes button")
	p.waitText("#sentence", "already lost their metadata stay at risk")

	p.run(`scrollTo(0, 0)`)
	p.resize(390, 844).set("#examples", links[0][1:])
	p.waitText(sentence, causes[0])
	p.wait(`$("#log-today svg").viewBox.baseVal.width === $("#log-today").clientWidth`)
	assert.True(t, p.is(`$("#log-play").getBoundingClientRect().bottom < innerHeight`))
}

func TestExamplesInEveryLook(t *testing.T) {
	exhaustive(t)
	axe := axeSource(t)
	p := visit(t, quietLink)
	for _, link := range eval[[]string](p, `$$(".examples a").map((a) => a.hash)`) {
		p.follow(link)
		if p.waitIdle(); p.count("#offers button, #fixes button") > 0 {
			p.activate("#offers button, #fixes button")
		}
		for width, theme := range map[int64]string{390: "dark", 1440: "light"} {
			p.assertAccessible(axe, theme, width)
			p.wait(`$("#log-today svg").viewBox.baseVal.width === $("#log-today").clientWidth`)
			assert.Empty(t, eval[[]string](p, overlappingLabels), "%s at %d px", link, width)
		}
	}
}

func TestOwnSizeOverTheExampleAndTry(t *testing.T) {
	journey(t)
	p := visit(t, quietLink)
	p.waitValue(field("retention.ms"), "1d")
	p.typeOver(field("partition.size"), "20GB")
	p.typeOver(field("retention.ms"), "7d")
	p.wait(`/^2[01]\.\d GB/.test(textOf("#peak"))`, `textOf("#peak")`)
	p.waitLink("partition.size=20GB", "retention.ms=7d", "!measured", "!produce")
	p.waitGone(".examples [aria-current]")

	today := p.text("#peak")
	p.run(recordExports)
	p.typeOver(tryField("retention.ms"), "1d")
	p.wait(`/^[345]\.\d+ GB/.test(textOf("#peak-try"))`, `textOf("#peak-try")`)
	p.assertStillTyping("1d")
	assert.Equal(t, today, p.text("#peak"))
	p.waitFor("#log-try svg")
	p.waitFor("#log-chart .try-curve")
	assert.Equal(t, 2, p.count(".caution.bad"), "beside the row and beside the command")
	p.waitText("#apply .lines", "records that are older than 1 day")
	assert.Equal(t, `kafka-configs.sh --bootstrap-server "$BOOTSTRAP_SERVER" --alter --entity-type topics --entity-name TOPIC_NAME --add-config retention.ms=86400000`,
		p.export("#apply .cmd button"))

	p.set(tryField("retention.ms"), "soon")
	p.waitFor("#t-retention-ms-err")
	assert.Zero(t, p.count("#apply .cmd, #log-try"))
	p.click("#try-clear")
	p.waitLink("!try=")

	// The baseline of a stored link is today.
	p.follow("#v=1&produce=1MiB/s&retention.ms=1d&baseline=v%3D1%26produce%3D1MiB/s")
	p.waitText("#peak", "594")
	p.waitText("#peak-try", "86.")
}

func TestTryThatAServiceRejects(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&service=ibm-event-streams&storage=2TB&replication.factor=3&produce=5KiB/s&retention.ms=1d&retention.bytes=1GiB")
	p.typeOver(tryField("retention.bytes"), "-1")
	p.waitText("#sentence", "rejects")
	p.waitText("#offers", "retention.bytes=-1")
	assert.Zero(t, p.count("#offers button"), "a fix above the row would seem to be what is tried")
}

func TestLogByKeyboard(t *testing.T) {
	detail(t)
	p := visit(t, quietLink)
	p.focus(scrubber)
	for _, cause := range []string{"newest record is only", "checks retention only", "file.delete.delay.ms"} {
		p.press(kb.ArrowRight)
		p.waitText(sentence, cause)
	}
	p.waitText("#spoken", "file.delete.delay.ms")
	p.press(kb.ArrowLeft)
	p.waitText(sentence, "checks retention only")

	// Playback shows the short wait, and changes nothing outside the figure.
	p.press(" ")
	p.until(`textOf("#log-why").includes("file.delete.delay.ms") && $("#log-play").ariaLabel === "Pause"`)
	p.press(" ")
	p.waitFor(`#log-play[aria-label=Play]`)
	paused := p.text(clock)
	p.settle()
	assert.Equal(t, paused, p.text(clock))
	assert.Equal(t, quietLink, eval[string](p, `location.hash`))

	// With reduced motion, it goes from event to event.
	p.media("prefers-reduced-motion", "reduce")
	p.press(kb.Home)
	p.waitValue(scrubber, "0")
	p.run(`window.shown = new Set();
		new MutationObserver(() => shown.add($("#log-at").value)).observe($("#log"), {subtree: true, childList: true})`)
	p.press(" ")
	p.until(`textOf("#log-why").includes("newest record is only")`)
	p.press(" ")
	assert.Empty(t, eval[[]string](p, `[...shown].filter((at) => at > 0 && at < 7 * 86400000)`), "the first event is the roll after 7 d")

	p.click("#log-today [data-segment]")
	p.waitFocus("#detail-open")
	p.waitText("#stay-says", "Segment")
}

// While the program loads, a link shows neither its raw keys nor the prerendered example.
func TestLinkWhileLoading(t *testing.T) {
	detail(t)
	s, p := loading(t, "partition.html#v=1&produce=7MB/s&retention.bytes=9GiB")
	for _, path := range []string{"", "?start#v=1&produce=7MB/s&retention.bytes=9GiB", "embed/#v=1&view=log&produce=7MB/s&retention.bytes=9GiB"} {
		if path != "" {
			p.navigate(s.url + path)
		}
		text := eval[string](p, `document.body.innerText`)
		assert.NotContains(t, text, "=", path)
		assert.NotRegexp(t, `\d\s[MGT]i?B`, text, path)
		assert.True(t, p.is(`$(".sketch").checkVisibility() && $("progress").checkVisibility()`), path)
	}
	s.release()
	p.resize(720, 320).ready().waitText(sentence, "retention.bytes is 9 GiB")
	p.wait(`document.documentElement.scrollHeight <= 320`, `document.documentElement.scrollHeight`)
	p.waitChange(clock, func() { p.click("#log-next") })
}

// BenchmarkFrames reports how many frames per second the row shows.
func BenchmarkFrames(b *testing.B) {
	const scrub = `for (const end = performance.now() + 3000; performance.now() < end; await nextFrame()) {
		setValue($("#log-at"), Math.round($("#log-at").max * (1 - (end - performance.now()) / 3000)));
	}`
	const play = `$("#log-play").click(); await new Promise((done) => setTimeout(done, 3000))`
	for _, c := range []struct{ name, link, action string }{
		{"play", quietLink, play}, {"play-measured-with-try", measuredLink + "&try=retention.ms%3D3d", play}, {"play-scanned", runningLink + "&log=1", play},
		{"play-700-segments", manyLink, play}, {"scrub-700-segments", manyLink, scrub},
	} {
		b.Run(c.name, func(b *testing.B) {
			p := benchTab(b).resize(1440, 900).load(serve(b).url + c.link)
			p.waitInstalled()
			b.ReportMetric(evalBody[float64](p, `let frames = 0;
				new MutationObserver(() => frames++).observe($("#log-today").parentElement, {subtree: true, childList: true});
				const start = performance.now();
				`+c.action+`;
				return 1000 * frames / (performance.now() - start)`), "frames/s")
		})
	}
}
