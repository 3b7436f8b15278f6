package e2e

import (
	"bytes"
	"fmt"
	"image/color"
	"image/png"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	// sizedScenario peaks at 52.8 GiB: 50 GiB, one segment, six minutes of 5 MiB/s, and the indexes.
	sizedScenario = "v=1&horizon=1d&produce=5MiB/s&retention.bytes=50GiB"

	sandboxed       = `sandbox="allow-scripts"`
	noServiceWorker = "service worker registration failed"
	shownParts      = `$$("div[data-part]").map((e) => e.dataset.part)`
	pageChrome      = "body > header, header.top, footer, nav.views, #paste-open, #share"
	openFullPage    = ".whole a"
	storageBlocked  = `"value" in Object.getOwnPropertyDescriptor(window, "localStorage")` // replaced by the page's stand-in
)

func iframe(url, attributes string) string {
	return fmt.Sprintf(`<iframe src="%s" width="640" height="600" title="Partsize" %s></iframe>`, strings.ReplaceAll(url, "&", "&amp;"), attributes)
}

// embed opens another site's page with one embed, and returns the page and the frame.
func embed(t *testing.T, s *site, fragment, attributes string) (host, frame *tab) {
	t.Helper()
	host = newProfile(t).navigate(hostPage(t, "<main><h1>Host</h1>"+iframe(s.url+"embed/"+fragment, attributes)+"</main>"))
	return host, host.frame("/embed/").ready()
}

// An embed works without storage, an origin or a service worker, and adds no history entries.
func TestEmbedInAnotherSite(t *testing.T) {
	detail(t)
	for name, attributes := range map[string]string{"cross-origin": "", "sandboxed": sandboxed} {
		t.Run(name, func(t *testing.T) {
			s := serve(t)
			host, f := embed(t, s, "#"+sizedScenario+"&view=answer,chart,form", attributes)
			require.True(t, f.is(storageBlocked), "the browser must block storage for this test")
			entries := eval[int](host, `history.length`)
			f.waitText("#peak", "52.")
			f.fill("retention.bytes", "10GiB")
			f.waitText("#peak", "12.")
			f.waitLink("retention.bytes=10GiB", "view=answer,chart,form")
			assert.Contains(t, eval[string](f, `$("`+openFullPage+`").hash`), "retention.bytes=10GiB")
			assert.Equal(t, entries, eval[int](host, `history.length`))

			f.follow(longScenario + "&view=answer")
			f.waitText("#peak", "TiB")
			downloads := s.takeDownloads()
			assert.Contains(t, downloads, "web/worker.js")
			assert.NotContains(t, downloads, "app-worker.js")
		})
	}
}

func TestWholePageInAnotherSite(t *testing.T) {
	detail(t)
	for name, attributes := range map[string]string{"cross-origin": "", "sandboxed": sandboxed} {
		t.Run(name, func(t *testing.T) {
			host := newTab(t).navigate(hostPage(t, iframe(serve(t).url+"?embed=1#v=1&view=cluster", attributes)))
			f := host.frame("?embed=1").allow(noServiceWorker).ready()
			require.True(t, f.is(storageBlocked), "the browser must block storage for this test")
			f.waitFor(disks)
			assert.True(t, f.is(`localStorage.setItem("partsize.test", "kept"), localStorage.getItem("partsize.test") === "kept"`))
		})
	}
}

func TestEmbedShowsTheRequestedParts(t *testing.T) {
	detail(t)
	s := serve(t)
	p := newTab(t).resize(320, 600).load(s.url + "embed/")
	for view, parts := range map[string][]string{
		"":                               {"answer", "chart"},
		"view=answer":                    {"answer"},
		"view=chart":                     {"chart"},
		"view=film":                      {"film"},
		"view=table":                     {"table"},
		"view=form":                      {"form"},
		"view=answer,chart,film":         {"answer", "chart"}, // the segments share the chart's axis
		"view=form%2Ctable,answer,chart": {"answer", "chart", "table", "form"},
	} {
		p.follow("#" + sizedScenario + "&" + view)
		p.wait(shownParts+`.join() === `+quote(strings.Join(parts, ",")), shownParts)
		assert.Equal(t, 1, p.count("main"), view)
		assert.Zero(t, p.count(pageChrome), view)
		if slices.Contains(parts, "answer") {
			p.waitText("#peak", "52.")
		}
		assert.Equal(t, s.url+"#"+sizedScenario, eval[string](p, `$("`+openFullPage+`").href`), view)
		p.assertFits(view)
	}

	for _, view := range []string{"tiered", "service", "cluster"} {
		p.follow("#v=1&view=" + view)
		p.wait(`$("` + openFullPage + `").hash.includes("view=` + view + `") && !$("[data-part=answer]")`)
		assert.Zero(t, p.count(pageChrome), view)
		assert.Equal(t, 1, p.count("main"), view)
		assert.Equal(t, 1, p.count("h1"), view)
	}

	p.follow("#v=1&view=chart,dance&lock=segment.byte&retention.mss=1")
	for _, unknown := range []string{"dance", "segment.byte", "retention.mss"} {
		p.waitText("#notices", unknown)
	}
}

func TestEmbedOfTheMetadataCheck(t *testing.T) {
	detail(t)
	const link = "#v=1&remote.storage.enable=true&produce=100KiB/s&retention.ms=5d&segment.bytes=64MiB&horizon=20d" +
		"&log.roll.ms=1h&rlmm.config.remote.log.metadata.topic.retention.ms=1d"
	_, f := embed(t, serve(t), link+"&view=metadata", "")
	f.waitVerdict(atRisk)
	assert.Zero(t, f.count("#lanes, #answer, #sentence, .settings, "+pageChrome))
	assert.Contains(t, eval[string](f, `$("`+openFullPage+`").hash`), "view=tiered")
	f.activate(metadataFix)
	f.waitVerdict(safe)
	f.waitLink("view=metadata", "!view=tiered")

	f.follow(link + "&view=lanes")
	f.wait(`$("#lanes svg") && !$("#meta")`)
}

// A locked setting is readable, and nothing that the user does changes it.
func TestEmbedLocks(t *testing.T) {
	journey(t)
	p := visit(t, "embed/#"+sizedScenario+"&view=answer,film,form&lock=retention.bytes,log.segment.bytes,cleanup.policy")
	p.waitFor("figure svg")
	for key, value := range map[string]string{"retention.bytes": "50GiB", "segment.bytes": "1GiB", "cleanup.policy": "delete"} {
		assert.Equal(t, value, p.value(field(key)))
		assert.Equal(t, 1, p.count(field(key)+"[readonly]:enabled"), key)
		assert.Zero(t, p.count(field(key)+"-field [data-act=reset]"), key)
		p.fill(key, "2GiB")
		p.press(kb.ArrowUp)
	}
	p.fill("produce", "2MiB/s")
	p.waitLink("produce=2MiB/s", "retention.bytes=50GiB", "!2GiB")

	// Reset returns to the embedding author's values, not to Kafka's defaults.
	p.activate(resetAll)
	p.waitValue(field("produce"), "5MiB/s")
	p.waitText("#peak", "52.")
}

// luminance is WCAG's relative luminance.
func luminance(c color.RGBA) float64 {
	linear := func(channel uint8) float64 {
		f := float64(channel) / 255
		if f > 0.04045 {
			return math.Pow((f+0.055)/1.055, 2.4)
		}
		return f / 12.92
	}
	return 0.2126*linear(c.R) + 0.7152*linear(c.G) + 0.0722*linear(c.B)
}

// Text is readable on any host: the background is opaque unless the host names its theme.
func TestEmbedThemes(t *testing.T) {
	exhaustive(t)
	s := serve(t)
	backgrounds := map[string]color.RGBA{"light": {0xff, 0xff, 0xee, 0xff}, "dark": {0x11, 0x22, 0x33, 0xff}}
	for _, c := range []struct{ system, host, theme string }{
		{"dark", "light", "auto"}, {"dark", "light", "light"}, {"dark", "light", ""}, {"light", "dark", "dark"},
		{"light", "light", "auto"}, {"dark", "dark", "auto"}, {"light", "dark", "auto"},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			background := backgrounds[c.host]
			p := newTab(t)
			p.media("prefers-color-scheme", c.system)
			p.navigate(hostPage(t, fmt.Sprintf("<style>:root{color-scheme:%s}body{background:rgb(%d %d %d)}iframe{border:0}</style>%s",
				c.host, background.R, background.G, background.B, iframe(s.url+"embed/#v=1&view=answer&theme="+c.theme, ""))))
			f := p.frame("/embed/")
			f.media("prefers-color-scheme", c.system)
			rgb := eval[[]int](f.ready(), `await nextFrame(), getComputedStyle($("#sentence")).color.match(/\d+/g).map(Number)`)
			text := luminance(color.RGBA{R: uint8(rgb[0]), G: uint8(rgb[1]), B: uint8(rgb[2])})

			// The frame is painted by another process, so the host's picture may lag behind.
			var corner color.RGBA
			require.EventuallyWithT(t, func(t *assert.CollectT) {
				shot, err := chromedp.Run(p.ctx, chromedp.Screenshot(chromedp.CSS("iframe")))
				require.NoError(t, err)
				picture, err := png.Decode(bytes.NewReader(shot))
				require.NoError(t, err)
				corner = color.RGBAModel.Convert(picture.At(picture.Bounds().Dx()-4, picture.Bounds().Dy()-4)).(color.RGBA)
				contrast := (max(text, luminance(corner)) + 0.05) / (min(text, luminance(corner)) + 0.05)
				assert.Greater(t, contrast, 7.0, "contrast of %v on %v", rgb, corner)
			}, timeout, 100*time.Millisecond)
			if c.theme == c.host {
				assert.Equal(t, background, corner, "the host's background shows through")
			}
		})
	}
}

// While the program loads, an embed does not pass the default answer off as that of its scenario.
func TestLoadingEmbedHidesTheDefaultAnswer(t *testing.T) {
	detail(t)
	s := serve(t)
	s.hold(".wasm")
	for fragment, visible := range map[string]bool{"": true, "#view=answer&theme=dark": true, "#v=1&retention.ms=1d": false} {
		t.Run(fragment, func(t *testing.T) {
			p := newTab(t).navigate(s.url + "embed/" + fragment)
			assert.Equal(t, visible, p.is(`$("#peak").checkVisibility({visibilityProperty: true})`), fragment)
		})
	}
}

// An embed reports its height in the two formats that hosts know, and never the user's input.
func TestEmbedReportsItsHeight(t *testing.T) {
	detail(t)
	url := serve(t).url + "embed/#" + sizedScenario + "&view=answer,form"
	host := newTab(t).navigate(hostPage(t, `<script>window.messages = []; addEventListener("message", (e) => messages.push(e.data))</script>`+iframe(url, "")))
	f := host.frame("/embed/").ready()
	waitReported := func() int {
		f.settle()
		height := eval[int](f, `Math.ceil(document.documentElement.getBoundingClientRect().height)`)
		host.until(fmt.Sprintf(`messages.findLast((m) => m["datawrapper-height"])?.["datawrapper-height"].partsize === %d`, height), `messages`)
		return height
	}
	initial := waitReported()
	assert.JSONEq(t, fmt.Sprintf(`{"src": %q, "context": "iframe.resize", "height": %d}`, url, initial),
		eval[string](host, `messages.findLast((m) => typeof m === "string")`))

	f.fill("retention.bytes", "secret")
	grown := waitReported()
	assert.Greater(t, grown, initial)
	f.fill("retention.bytes", "50GiB")
	assert.Less(t, waitReported(), grown)
	assert.NotContains(t, eval[string](host, `JSON.stringify(messages)`), "secret")
}

// Nothing can be pinned in an iframe, so the headline must be near every field.
func TestSharedFrameKeepsItsHeadlineInView(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&produce=1KiB/s&retention.ms=1d")
	p.click("#share")
	host := newTab(t).navigate(hostPage(t, `<body style="margin:0"><div style="height:100vh"></div>`+p.value("#share-frame")))
	const showFrame = `$("partsize-embed").scrollIntoView(); await nextFrame()`
	host.run(showFrame)
	f := host.frame("/embed/").ready()
	host.until(frameVisible(0))
	const aboveKeyboard = 360
	for width, visible := range map[int64]int64{390: aboveKeyboard, 720: 600} {
		host.resize(width, visible).run(showFrame)
		f.wait(fmt.Sprintf(`innerWidth <= %d && innerWidth > %[1]d - 20`, width))
		f.waitChange("#sentence", func() { f.typeOver(field("segment.bytes"), fmt.Sprint(width/10, "MiB")) })
		top := eval[float64](host, `$("partsize-embed").getBoundingClientRect().top`)
		for _, css := range []string{"#sentence", field("segment.bytes")} {
			box := eval[[]float64](f, `["top", "bottom"].map((side) => $(`+quote(css)+`).getBoundingClientRect()[side])`)
			assert.True(t, top+box[0] >= 0 && top+box[1] <= float64(visible), "%s is at %v in a frame at %v, at %d px", css, box, top, width)
		}
		f.wait(`document.documentElement.scrollHeight <= innerHeight`)
	}
	assert.Zero(t, f.count(".tried, "+field("partition.size")))
}
