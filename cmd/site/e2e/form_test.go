package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

const (
	resetAll = "[data-act=reset-all]"
	chart    = ":has(> #log-today)" // go-app replaces the row itself

)

// viewLink returns the selector of a view's tab.
func viewLink(view string) string { return `nav.views a[href^="` + view + `.html"]` }

// switchTo clicks the tab of a view.
func (p *tab) switchTo(view string) {
	p.t.Helper()
	p.click(viewLink(view))
}

func TestChangeUpdatesResultAndLink(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&produce=1MiB/s")
	p.waitText("#peak", "594")
	assert.Empty(t, p.text("#spoken"))
	p.fill("retention.ms", "1d")
	p.waitText("#peak", "86.")
	p.wait(`location.hash.includes("retention.ms=1d")`)
	p.waitText("#spoken", "86.")
	result := p.text("#sentence")

	p = newTab(t).load(p.url())
	assert.Equal(t, result, p.text("#sentence"))
	p.follow("#v=1&retention.ms=2d")
	p.waitValue(field("retention.ms"), "2d")
	p.run(`history.back()`)
	p.waitValue(field("retention.ms"), "1d")
	assert.Equal(t, result, p.text("#sentence"))

	// A link also replaces what the user has typed over it.
	p.typeOver(field("retention.ms"), "3d")
	p.waitLink("retention.ms=3d")
	p.follow("#v=1&retention.ms=1d")
	p.waitValue(field("retention.ms"), "1d")
}

// The native tests cover the kinds of bad links. This covers what the page's scripts repair first.
func TestDamagedLinks(t *testing.T) {
	detail(t)
	s := serve(t)
	p := newTab(t).load(s.url + defaults + "&retention.ms=1d&log.dirs=%D")
	p.waitFor("#notices .notice")
	p.waitText("#peak", "86.")
	p.fill("retention.ms", "2d")
	p.waitLink("retention.ms=2d")

	for i, link := range []string{
		"#v=1&amp;view=tiered&amp;retention.ms=1d&amp;steps=5d%20restart%201h",
		"#v%3D1%26view%3Dtiered%26retention.ms%3D1d%26steps%3D5d%2520restart%25201h",
	} {
		p.load(fmt.Sprint(s.url, "?", i, link)).waitFor("#not-tiered")
		assert.Equal(t, "#v=1&view=tiered&retention.ms=1d&steps=5d%20restart%201h", eval[string](p, `location.hash`))
		p.follow(defaults)
		p.waitFor("#peak")
		p.run(`location.hash = ` + quote(link))
		p.waitFor("#not-tiered")
		p.waitValue(field("retention.ms"), "1d")
	}
	p.load(s.url+"embed/#v=1&amp;view=form&amp;retention.ms=1d").waitValue(field("retention.ms"), "1d")
	assert.Zero(t, p.count("#sentence"))
}

func TestInvalidValueIsExplainedAndFixed(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	p.fill("segment.bytes", "1KiB")
	p.waitText("#f-segment-bytes-err", "1MiB")
	p.waitFor(".lead.old #notices [data-key='segment.bytes']")
	assert.Zero(t, p.count("#notices .bad"), "the error is only at its field")
	assert.Equal(t, "1KiB", p.value(field("segment.bytes")+"[aria-invalid=true]"))
	assert.NotEmpty(t, p.text("#peak"))
	p.click("#f-segment-bytes-err button")
	p.waitValue(field("segment.bytes"), "1MiB")
	p.waitGone("#f-segment-bytes-err")

	// On a phone, the help opens at the bottom of the window, and must leave its field in view.
	const help = `$("#f-segment-bytes-field .help")`
	p.resize(390, 500).waitIdle()
	p.run(help + `.scrollIntoView({block: "end"}); ` + help + `.click()`)
	p.wait(help + `.getBoundingClientRect().bottom <= $("#help:popover-open")?.getBoundingClientRect().top`)
}

func TestResetAndUndo(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&produce=5MiB/s&log.retention.hours=24&segment.bytes=100MiB")
	assert.Equal(t, "1d", p.value(field("retention.ms")))

	p.typeOver(field("segment.bytes"), kb.Backspace)
	p.wait(`valueOf("#f-segment-bytes") === "1GiB" && location.hash === "#v=1&produce=5MiB/s&log.retention.hours=24"`)
	p.pressOn("#f-retention-ms-field [data-act=reset]", kb.Enter) // also removes the broker setting that it inherits
	p.wait(`valueOf("#f-retention-ms") === "7d" && location.hash === "#v=1&produce=5MiB/s"`)
	p.waitFocus(field("retention.ms"))
	p.click(resetAll)
	p.wait(`$("#f-produce:placeholder-shown")?.placeholder === "Unknown" && location.hash === "#v=1"`)
	unchanged := p.text("#sentence")

	p.click(`.examples a[href*="retention.bytes=4GiB"]`)
	p.waitText("#peak", "5.71")
	p.click("#undo")
	p.wait(`location.hash === "#v=1"`)
	assert.Equal(t, unchanged, p.text("#sentence"))
	p.click("#redo")
	p.waitText("#peak", "5.71")
	p.waitFor("#redo:disabled")
	p.click("#undo")
	p.click("#undo")
	p.waitValue(field("produce"), "5MiB/s")
}

// Each view keeps its own input. The history and undo cover all of them.
func TestSwitchingViews(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	title := eval[string](p, `window.samePage = true, document.title`)
	// The tab is clicked before the address has caught up with the field.
	p.run(`setValue($("#f-retention-ms"), "5d"); await nextFrame(); await nextFrame(); $(` + quote(viewLink("sizing")) + `).click()`)
	p.waitFor("main[data-view=sizing]")
	p.run(`history.back()`)
	p.wait(`$("main[data-view=partition], #peak") && !location.hash.includes("view=") && $("#f-retention-ms").value === "5d"`)

	assert.Equal(t, []string{"Plan", "Running cluster", "Partition", "Manual"}, eval[[]string](p, `$$("nav.views a").map((a) => a.textContent)`))
	for _, c := range [][3]string{
		{"sizing", "Plan", "Plan"},
		{"running", "Running cluster", "Running cluster"},
	} {
		p.switchTo(c[0])
		p.waitFor("main[data-view=" + c[0] + "]")
		p.waitLink("!retention.ms=5d", "view="+c[0])
		assert.Equal(t, c[1], p.text("nav.views [aria-current]"))
		assert.Equal(t, 1, p.count("h1"), c)
		assert.Contains(t, eval[string](p, `document.title`), c[2])
	}
	p.switchTo("partition")
	p.wait(`document.title === ` + quote(title))

	for !p.is(`$("#undo").disabled`) {
		p.click("#undo")
		p.waitIdle()
	}
	p.waitValue(field("retention.ms"), "7d")
	assert.True(t, p.is(`window.samePage`))
}

func TestAssumptionsAreListed(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&retention.ms=1d")
	p.unfold("all-findings")
	p.click("#assumptions [data-key=partitions]")
	p.waitFocus(field("partitions"))
	p.click("#gaps button")
	p.waitFocus(field("produce"))
	p.typeOver(field("produce"), "2MiB/s")
	p.waitText("#peak", "171")
	assert.Zero(t, p.count("#gaps"))

	// Without a horizon, the simulation runs until a retention of 90 days has taken effect: 14.8 TiB and indexes.
	p.fill("retention.ms", "90d")
	p.waitText("#peak", "14.9")
	assert.Empty(t, p.value(field("horizon")))
}

func TestCompaction(t *testing.T) {
	detail(t)
	p := visit(t, defaults+"&horizon=30d&record.key=16")
	p.fill("cleanup.policy", "compact")
	p.waitText("#peak", "TiB") // without a number of keys, 30 days of 1 MiB/s stay
	p.waitFor("#settings > div > .field " + field("record.keys"))
	p.fill("record.keys", "100000")
	// 100 MiB of live records, and a few segments that are not cleaned yet.
	p.wait(`/^[1-4]\.\d+ GiB/.test(textOf("#peak"))`, `textOf("#peak")`)
	p.waitChange("#peak", func() { p.fill("segment.bytes", "100MiB") })
	assert.Contains(t, p.text("#peak"), "MiB")
}

// typeOver selects a field's text and types over it.
func (p *tab) typeOver(css, keys string) {
	p.t.Helper()
	p.waitIdle()
	p.focus(css)
	p.run(`(window.typedInto = $(` + quote(css) + `)).select()`)
	p.press(keys)
}

// assertStillTyping checks that the field of the last typeOver has kept the focus, and has this text.
func (p *tab) assertStillTyping(want string) {
	p.t.Helper()
	p.waitIdle()
	assert.True(p.t, p.is(`document.activeElement === typedInto`), "the field keeps the focus")
	assert.Equal(p.t, want, eval[string](p, `typedInto.value`))
}

// The program reads a field some time after its event. A render in between must not put the old text back.
func TestChangeSurvivesARenderBeforeItIsRead(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	p.reveal(field("cleanup.policy"))
	p.run(`$("#settings").addEventListener("input", () => partsize.syncFields())`)
	p.run(`setValue($("#f-retention-ms"), "1d"); setValue($("#f-cleanup-policy"), "compact,delete")`)
	p.waitLink("retention.ms=1d", "cleanup.policy=compact,delete")
}

// Each key changes what surrounds the field, and the page is redrawn before the next key.
func TestTypingSurvivesRedrawing(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	for _, c := range firstIfShort([]struct{ link, field, text, want string }{
		{"horizon=20d", field("retention.ms"), "1x0d", "retention.ms=1x0d"},
		{"horizon=20d&record=1d", "#record", "2d", "record=2d"},
		{"horizon=20d", tryField("retention.ms"), "2d", "retention.ms%3D2d"},
		{"view=service&service=apsaramq&disk=300GB&topics=a", cell(1, "topic.name"), "log", "topics=log"},
		{"view=cluster", field("brokers"), "12", "brokers=12"},
	}) {
		p.run(`document.activeElement.blur()`)
		p.follow("#v=1&" + c.link)
		p.waitFor(p.reveal(c.field))
		p.typeOver(c.field, c.text[:1])
		for _, key := range c.text[1:] {
			p.waitIdle()
			p.press(string(key))
		}
		p.assertStillTyping(c.text)
		p.waitLink(c.want)
	}

	// The caret stays where it is while an error comes and goes.
	p.follow("#v=1")
	p.typeOver(field("retention.ms"), "1d"+kb.ArrowLeft+"x")
	p.waitFor("#f-retention-ms-err")
	p.press(kb.Backspace)
	p.waitGone("#f-retention-ms-err")
	p.press("0")
	p.assertStillTyping("10d")

	// An arrow key steps from what was typed.
	p.typeOver(field("partitions"), "7")
	p.waitIdle()
	p.press(kb.ArrowUp)
	p.wait(`typedInto.value > 7`)
}

// An emptied field stays empty for the next key. Once left, it shows its default.
func TestEmptiedField(t *testing.T) {
	detail(t)
	for _, c := range []struct{ link, key, field, standard string }{
		{"view=sizing&topic.produce=1MB/s&brokers=6", "racks", field("racks"), "none"},
		{"view=service&service=apsaramq", "cleanup.period", "#f-cleanup-period", "10min"},
	} {
		t.Run(c.key, func(t *testing.T) {
			p := visit(t, "#v=1&"+c.link+"&"+c.key+"=5")
			p.typeOver(c.field, kb.Backspace)
			p.waitLink("!" + c.key + "=")
			p.press("6")
			p.waitLink(c.key + "=6")
			p.assertStillTyping("6")
			p.press(kb.Backspace)
			p.waitLink("!" + c.key + "=")
			p.press(kb.Tab)
			p.wait(`(typedInto.value || typedInto.placeholder) === `+quote(c.standard), `typedInto.outerHTML`)
		})
	}
}

// A field keeps the focus when results appear above it, and half-typed text survives a move of the cursor.
func TestFieldOutlastsLateResults(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&view=service&produce=1MB/s&disk=300GB")
	p.fill("service", "apsaramq")
	p.until(`$("#f-plan")`)
	p.until(`(window.typedInto = $("#f-disk")) && (typedInto.focus(), true)`)
	p.waitFor("#picture figure svg")
	p.assertStillTyping("300GB")

	p.follow("#v=1&record=1d")
	for i, css := range []string{"#record", tryField("retention.ms")} {
		p.typeOver(css, "2")
		p.waitChange(clock, func() { p.run(fmt.Sprintf(`setValue($("#log-at"), [$("#log-at").min, $("#log-at").max][%d])`, i)) })
		p.press("d")
		p.assertStillTyping("2d")
	}
}

// go-app leaves a field alone if its drawn value has not changed, even if the user has typed over it.
func TestResetClearsTypedText(t *testing.T) {
	detail(t)
	p := visit(t, defaults+"&file.delete.delay.ms=2min")
	for range 2 {
		for _, value := range []string{"soon", "-5", "1d"} {
			p.typeOver(field("file.delete.delay.ms"), value)
			p.click("#f-file-delete-delay-ms-field [data-act=reset]")
			p.waitValue(field("file.delete.delay.ms"), "1min")
		}
	}
	p.typeOver(field("file.delete.delay.ms"), "soon")
	p.click("#undo")
	p.waitValue(field("file.delete.delay.ms"), "1min")

	version := p.value(field("kafka.version"))
	p.fill("kafka.version", "2.8")
	p.click("#f-kafka-version-field [data-act=reset]")
	p.waitValue(field("kafka.version"), version)
}

// go-app matches children by position. After one notice is removed, the others' buttons must still be their own.
func TestNoticesKeepTheirButtons(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&a.one=1&b.two=2&c.three=3&d.four=4")
	for _, key := range []string{"b.two", "a.one", "d.four"} {
		p.run(`$$("#notices .notice").find((n) => n.textContent.includes(` + quote(key) + `)).querySelector("[data-act=reset]").click()`)
		p.waitLink("!" + key)
	}
	p.wait(`location.hash === "#v=1&c.three=3"`)
	p.waitText("#notices", "c.three")
}

// The second change arrives at every stage of drawing the first one.
func TestQuickChangesAreAllKept(t *testing.T) {
	detail(t)
	p := visit(t, clusterLink)
	for i := range 20 {
		brokers, size := fmt.Sprint(5+i%2), fmt.Sprint(700+i, "GiB")
		p.run(fmt.Sprintf(`$("#f-disk").focus(); setValue($("#f-disk"), %q);
			await new Promise((done) => setTimeout(done, %d));
			$("#f-brokers").focus(); setValue($("#f-brokers"), %q)`, size, 2*i, brokers))
		p.waitLink("brokers="+brokers, fmt.Sprint("disk=", 3*(700+i), "GiB"))
		assert.Equal(t, brokers, p.value("#f-brokers"))
		assert.Equal(t, size, p.value("#f-disk"))
	}
}

// go-app's dispatch queue holds 4,096 entries, and blocks forever if it is filled from within.
func TestFloodOfEvents(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	p.run(`for (let i = 1; i <= 10000; i++) {
		dispatchEvent(new HashChangeEvent("hashchange"));
		if (i % 2 === 0) $(".history-cursor").dispatchEvent(new PointerEvent("pointermove", {buttons: 1, clientX: i % 500, bubbles: true}));
		if (i % 20 === 0) setValue($("#log-at"), $("#log-at").max * i / 10000);
		if (i % 500 === 0) setValue($("#f-retention-ms"), i + "h");
	}`)
	p.waitLink("retention.ms=10000h")
	p.fill("retention.ms", "1d")
	p.waitText("#peak", "86.")
}

func TestAnySettingIsReachableAsKeyAndValue(t *testing.T) {
	detail(t)
	for _, link := range []string{defaults, planLink} {
		t.Run(link, func(t *testing.T) {
			p := visit(t, link)
			p.typeOver(field("overrides"), "preallocate=true log.roll.hours=2")
			p.waitLink("preallocate=true", "log.roll.hours=2")
			p.assertStillTyping("preallocate=true log.roll.hours=2")
			assert.Less(t, p.count("#more-settings :is(input, select)"), 15)
			p.typeOver(field("overrides"), "prealocate=true")
			p.waitText(field("overrides")+"-err", "preallocate")
			p.typeOver(field("overrides"), kb.Backspace)
			p.waitLink("!preallocate", "!log.roll.hours")
		})
	}
}

func TestAddedSettingIsKeptBesideTheNextOne(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	p.typeOver(field("overrides"), "segment.index.bytes=2MiB"+kb.Enter)
	p.waitValue(field("overrides"), "")
	p.press("record.value=300B" + kb.Tab)
	p.waitValue(field("overrides"), "")
	p.typeOver(field("overrides"), "prealocate=true"+kb.Enter)
	p.waitText(field("overrides")+"-err", "preallocate")
	p.waitValue(field("overrides"), "prealocate=true")
	p.waitLink("segment.index.bytes=2MiB", "record.value=300B")
}

func TestPartitionClipsNoTypedValue(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	for _, css := range []string{field("produce"), tryField("produce")} {
		p.set(css, "2500 MB/day")
	}
	for _, width := range []int64{390, 1440} {
		p.resize(width, 900).waitIdle()
		assert.Empty(t, eval[[]string](p, `$$("#settings input").filter((e) => e.scrollWidth > e.clientWidth).map((e) => e.id)`), width)
		p.assertFits("a long value")
	}
}
