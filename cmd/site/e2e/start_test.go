package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// loading opens the site with the program's download held back.
func loading(t *testing.T, path string) (*site, *tab) {
	s := serve(t)
	s.hold(".wasm")
	return s, newTab(t).navigate(s.url + path)
}

// visibleContent lists the text and position of what the page shows.
const visibleContent = `$$("main :is(h2, h3, p, dt, dd, label, button, input, select, [role=img])")
	.filter((e) => e.checkVisibility({contentVisibilityAuto: true}))
	.map((e) => [e.localName, e.id, e.value, e.role === "img" ? "" : e.textContent.trim().replace(/\s+/g, " "), Math.round(e.getBoundingClientRect().top)].join(" "))`

// The prerendered page shows what the program draws, so nothing moves when the program starts.
func TestPrerenderedPage(t *testing.T) {
	detail(t)
	for path, want := range map[string]string{"": newPlanDisk, "growth.html": "75 days", "partition.html": "678 MiB", "embed/": "594 GiB"} {
		t.Run(path, func(t *testing.T) {
			s, p := loading(t, path)
			assert.Contains(t, p.text("main"), want)
			assert.True(t, p.is(`$("#app-wasm-loader").offsetHeight < 60 && getComputedStyle($("#app-wasm-loader")).pointerEvents === "none"`),
				"the progress indicator covers nothing")
			prerendered := eval[[]string](p, visibleContent)
			p.run(`const label = $("#app-wasm-loader-label");
				new MutationObserver(() => { window.progress = label.textContent; }).observe(label, {childList: true})`)
			s.release()
			assert.Equal(t, prerendered, eval[[]string](p.ready(), visibleContent), path)
			assert.Contains(t, eval[string](p, `progress`), "100")
		})
	}
}

// The prerendered answer and its drawing need no worker. They are never the answer to other input.
func TestPrerenderedAnswerWhileTheWorkerIsLate(t *testing.T) {
	detail(t)
	const (
		headline = `textOf("#sentence > p")`
		drawings = `$$("main [role=img]").filter((e) => e.checkVisibility({contentVisibilityAuto: true}) && !e.closest(".stale")).length`
	)
	for _, page := range []string{"sizing.html", "cluster.html", "growth.html", "service.html", "partition.html", "tiered.html", "embed/"} {
		t.Run(page, func(t *testing.T) {
			s := serve(t)
			static := newTab(t).navigate(s.url + page + withoutProgram)
			prerendered, drawn := eval[string](static, headline), eval[int](static, drawings)
			require.NotEmpty(t, prerendered, page)
			require.NotZero(t, drawn, page)

			s.hold("web/worker.js")
			// Without time for the first render, only the prerendered responses can fill it.
			p := newTab(t).beforeLoad(`const now = performance.now.bind(performance);
				let skipped = 0;
				performance.now = () => now() + (document.getElementById("app-wasm-loader") ? skipped += 300 : skipped);`).navigate(s.url + page)
			p.until(started)
			p.run(`await nextFrame(); await nextFrame()`)
			assert.Equal(t, prerendered, eval[string](p, headline), page)
			assert.Equal(t, drawn, eval[int](p, drawings), page)
			assert.NotContains(t, eval[string](p, `textOf("main")`), "Simulating…", page)
			s.release()
			assert.Equal(t, prerendered, eval[string](p.ready(), headline), page)

			if page == "sizing.html" {
				other := serve(t)
				other.hold("web/worker.js")
				p = newTab(t).navigate(other.url + page + "#v=1&topic.produce=77MB/s&retention.ms=9d")
				p.until(started)
				assert.NotEqual(t, prerendered, eval[string](p, headline))
				other.release()
			}
		})
	}
}

// Each view has a prerendered page, which continues as the whole app with the link's scenario.
func TestPrerenderedViews(t *testing.T) {
	detail(t)
	for view, content := range map[string]string{"tiered": "#log-today svg", "service": "#breakdown", "cluster": "#picture .slot"} {
		t.Run(view, func(t *testing.T) {
			s, p := loading(t, view+".html#v=1&retention.ms=3d")
			assert.NotZero(t, p.count(content), view)
			s.release()
			p.ready().waitFor("main[data-view=" + view + "]")
			assert.Equal(t, s.url+"#v=1&retention.ms=3d&view="+view, p.url())
		})
	}
}

func TestTypingBeforeTheProgramStarts(t *testing.T) {
	detail(t)
	s, p := loading(t, "partition.html")
	p.typeOver(field("retention.ms"), "2 days")
	p.run(`typedInto.setSelectionRange(1, 3); await nextFrame(); await nextFrame()`)
	s.release()
	p.ready().waitLink("retention.ms=2%20days")
	assert.Equal(t, "2 days", p.value(field("retention.ms")))
	p.press("x")
	p.waitValue(field("retention.ms"), "2xays")
}

func TestActionsBeforeTheProgramStarts(t *testing.T) {
	exhaustive(t)
	for name, c := range map[string]struct{ action, after string }{
		"skip link":   {`$(".skip").click()`, `valueOf("#f-produce") === "1KiB/s" && document.activeElement.id === "answer"`},
		"page scroll": {`$("#log").scrollIntoView(); window.top0 = scrollY`, `top0 > 0 && Math.abs(scrollY - top0) < 50`},
		"form scroll": {`$("#settings").scrollTo(0, 100); window.top0 = $("#settings").scrollTop`, `top0 > 0 && $("#settings").scrollTop === top0`},
		"view":        {`location.hash = "v=1&view=cluster"`, `$("#picture .slot")`},
		"folded field": {
			`const field = $("#f-overrides");
			for (let box = field; box = box.parentElement.closest("details");) box.open = true;
			field.focus();
			setValue(field, "segment.index.bytes=1MiB")`,
			`document.activeElement.id === "f-overrides" && location.hash.includes("segment.index.bytes=1MiB")`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			page, height := "partition.html", int64(600)
			if name == "form scroll" { // the form of a partition scrolls with the page
				page, height = "sizing.html", 450 // lower than the form
			}
			s, p := loading(t, page)
			p.resize(1280, height).run(c.action + `; await nextFrame(); await nextFrame()`)
			s.release()
			p.ready().wait(c.after, "scrollY", "window.top0", "document.activeElement.id")
		})
	}
}

func TestProgramFailsToLoad(t *testing.T) {
	detail(t)
	s, p := loading(t, "")
	p.allow(anyError)
	s.setOffline(true)
	s.release()
	p.waitFor("#crash[role=alert]")
	assert.Contains(t, p.text("#crash"), "the download failed")
	assert.Contains(t, p.text("#new"), newPlanDisk, "the prerendered page stays")
}

func TestDownloadProgress(t *testing.T) {
	detail(t)
	// The counter reports at most ten times a second, so the pieces arrive slowly.
	assert.Equal(t, []int{25, 50}, evalBody[[]int](newTab(t).load(serve(t).url), `const reported = [];
		partsizeProgram.copy = new ReadableStream({async start(stream) {
			for (let i = 0; i < 2; i++) {
				await new Promise((done) => setTimeout(done, 300));
				stream.enqueue(new Uint8Array(250));
			}
			stream.close();
		}});
		await count(1000, (percent) => reported.push(percent));
		return reported`))
}

// With the program cached there is no download, so the progress indicator appears only if the start is slow.
func TestSecondVisit(t *testing.T) {
	detail(t)
	const indicatorVisible = `getComputedStyle(document.getElementById("app-wasm-loader")).visibility === "visible"`
	s := serve(t)
	p := newProfile(t).beforeLoad(`
		const instantiate = WebAssembly.instantiate, held = new Promise((resolve) => { window.start = resolve; });
		WebAssembly.instantiate = (...args) => held.then(() => instantiate(...args));`).navigate(s.url)
	require.True(t, p.is(indicatorVisible))
	p.run(`start()`)
	p.ready().waitInstalled()

	p.resize(1280, 500)
	scrolled := eval[float64](p, `$("#one").scrollIntoView(), await nextFrame(), scrollY`)
	p.run(`window.oldPage = true; setTimeout(() => location.reload())`)
	p.until(`!window.oldPage && document.readyState === "complete" && ` + indicatorVisible)
	assert.Equal(t, "1s", eval[string](p, `getComputedStyle($("#app-wasm-loader")).animationDelay`), "hidden at first")
	p.run(`start()`)
	assert.InDelta(t, scrolled, eval[float64](p.ready(), `scrollY`), 2, "a reload keeps the scroll position")
}

// The theme is applied before the program starts, so the page does not flash.
func TestTheme(t *testing.T) {
	detail(t)
	const theme, stored = `document.documentElement.dataset.theme`, `localStorage.getItem("partsize.theme")`
	s := serve(t)
	p := newTab(t).navigate(s.url + withoutProgram + "&theme=dark")
	assert.Equal(t, "dark", eval[string](p, theme))
	assert.False(t, p.is(stored), "the query is not the user's choice")
	dark := eval[string](p, `getComputedStyle(document.documentElement).backgroundColor`)

	p.load(s.url).click("#theme")
	p.wait(stored + ` === "dark"`)
	p.navigate(s.url + withoutProgram)
	assert.Equal(t, dark, eval[string](p, `getComputedStyle(document.documentElement).backgroundColor`))
}
