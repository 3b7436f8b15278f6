package e2e

import (
	"fmt"
	"strings"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

const (
	started = `document.readyState === "complete" && location.protocol === "http:" && !$("#app-wasm-loader")`

	// idle is true when every response has been drawn.
	idle = `!document.documentElement.hasAttribute("data-busy")`
)

// ready waits until the program has started and drawn its results.
func (p *tab) ready() *tab {
	p.t.Helper()
	p.until(`$("#crash") || ` + started + ` && !$(".to-come") && ` + idle)
	require.Empty(p.t, eval[string](p, `textOf("#crash") ?? ""`), "the program crashed")
	return p
}

// waitInstalled waits until the service worker has cached the site and controls the page.
func (p *tab) waitInstalled() {
	p.t.Helper()
	p.until(`navigator.serviceWorker.controller`)
}

// wait waits until the page is idle and a JavaScript expression is truthy.
func (p *tab) wait(expression string, details ...string) {
	p.t.Helper()
	p.until(idle+" && ("+expression+")", append(details, idle)...)
}

func (p *tab) waitIdle() {
	p.t.Helper()
	p.until(idle)
}

func (p *tab) waitFor(css string) {
	p.t.Helper()
	p.wait(`$(` + quote(css) + `)`)
}

func (p *tab) waitGone(css string) {
	p.t.Helper()
	p.wait(`!$(`+quote(css)+`)`, `textOf(`+quote(css)+`)`)
}

// waitText waits until an element's text contains part.
func (p *tab) waitText(css, part string) {
	p.t.Helper()
	text := `textOf(` + quote(css) + `)`
	p.wait(text+`?.includes(`+quote(part)+`)`, text)
}

// waitChange runs an action and waits until an element's text has changed.
func (p *tab) waitChange(css string, action func()) {
	p.t.Helper()
	before := p.text(css)
	action()
	p.wait(`textOf(` + quote(css) + `) !== ` + quote(before))
}

func (p *tab) waitValue(css, want string) {
	p.t.Helper()
	value := `valueOf(` + quote(css) + `)`
	p.wait(value+` === `+quote(want), value)
}

func (p *tab) waitFocus(css string) {
	p.t.Helper()
	p.wait(`document.activeElement.matches(`+quote(css)+`)`, `document.activeElement.outerHTML.slice(0, 200)`)
}

// waitLink waits until the URL fragment contains each part. A part that starts with "!" must be absent.
func (p *tab) waitLink(parts ...string) {
	p.t.Helper()
	var conditions []string
	for _, part := range parts {
		part, absent := strings.CutPrefix(part, "!")
		conditions = append(conditions, fmt.Sprintf(`location.hash.includes(%s) !== %t`, quote(part), absent))
	}
	p.wait(strings.Join(conditions, " && "))
}

// text returns an element's text once the page is idle, with no-break spaces as plain spaces.
func (p *tab) text(css string) string {
	p.t.Helper()
	p.waitFor(css)
	return eval[string](p, `textOf(`+quote(css)+`)`)
}

func (p *tab) value(css string) string {
	p.t.Helper()
	p.waitFor(p.reveal(css))
	return eval[string](p, `valueOf(`+quote(css)+`)`)
}

func (p *tab) count(css string) int {
	p.t.Helper()
	return eval[int](p, `$$(`+quote(css)+`).length`)
}

func (p *tab) url() string {
	p.t.Helper()
	return eval[string](p, `location.href`)
}

// follow changes the URL fragment without loading the page again.
func (p *tab) follow(fragment string) {
	p.t.Helper()
	p.run(`if (location.hash !== new URL(` + quote(fragment) + `, location).hash) await new Promise((done) => {
		addEventListener("hashchange", () => setTimeout(done), {once: true});
		location.hash = ` + quote(fragment) + `;
	})`)
}

// reveal opens the disclosures around an element, and returns its selector. Closed disclosures have
// no content, so if the element does not exist they are opened level by level until it does.
func (p *tab) reveal(css string) string {
	p.t.Helper()
	exists := `$(` + quote(css) + `)`
	p.until(exists + ` || ` + idle + ` && ($$("#settings details, .editor details, .fold").forEach((d) => { d.open = true; }), false)`)
	p.run(`const element = ` + exists + `;
		for (let box = element.parentElement.closest("details"); box; box = box.parentElement.closest("details"))
			if (element.parentElement !== box || element.localName !== "summary") box.open = true`)
	return css
}

// unfold opens a folded section, unless it is open.
func (p *tab) unfold(id string) {
	p.t.Helper()
	if p.waitFor("#" + id); !p.is(`$("#` + id + `").open`) {
		p.click("#" + id + "-open")
	}
	p.waitFor("#" + id + " > .fold-body")
}

func (p *tab) focus(css string) {
	p.t.Helper()
	p.run(`$(` + quote(p.reveal(css)) + `).focus()`)
}

// set replaces the value of a field or select, as pasting or choosing does.
func (p *tab) set(css, value string) {
	p.t.Helper()
	p.focus(css)
	p.run(`const field = $(` + quote(css) + `);
		setValue(field, ` + quote(value) + `);
		if (field.localName === "select") field.dispatchEvent(new Event("change", {bubbles: true}))`)
}

// enter sets a field and commits it, as pressing Enter does.
func (p *tab) enter(css, value string) {
	p.t.Helper()
	p.set(css, value)
	p.run(`$(` + quote(css) + `).dispatchEvent(new Event("change", {bubbles: true}))`)
}

// field returns the selector of a setting's field.
func field(key string) string { return "#f-" + strings.ReplaceAll(key, ".", "-") }

// fill sets the field of a setting.
func (p *tab) fill(key, value string) {
	p.t.Helper()
	p.set(field(key), value)
}

// press sends keys to the focused element.
func (p *tab) press(keys string) {
	p.t.Helper()
	p.do(chromedp.KeyEvent(keys))
}

// pressOn focuses an element and sends it keys.
func (p *tab) pressOn(css, keys string) {
	p.t.Helper()
	p.waitFor(css)
	p.focus(css)
	p.press(keys)
}

// tabTo presses Tab until the focused element matches.
func (p *tab) tabTo(css string) {
	p.t.Helper()
	p.waitFor(css)
	for range 200 {
		if p.is(`document.activeElement.matches(` + quote(css) + `)`) {
			return
		}
		p.press(kb.Tab)
	}
	p.t.Fatalf("Tab does not reach %s", css)
}

// click clicks an element with the mouse once the page is idle, so that nothing moves it.
func (p *tab) click(css string) {
	p.t.Helper()
	p.waitFor(css)
	x, y := p.center(css)
	p.mouse(input.DispatchMouseEventTypeMousePressed, x, y)
	p.mouse(input.DispatchMouseEventTypeMouseReleased, x, y)
}

// activate clicks an element from script. Unlike click it works on a busy page and on hidden elements.
func (p *tab) activate(css string) {
	p.t.Helper()
	p.until(`$(` + quote(css) + `)`)
	p.run(`$(` + quote(css) + `).click()`)
}

// center scrolls an element into view and returns its position in the window.
func (p *tab) center(css string) (x, y float64) {
	p.t.Helper()
	at := evalBody[[]float64](p, `const element = $(`+quote(css)+`);
		if (!element.checkVisibility()) throw new Error("not visible: " + element.outerHTML.slice(0, 200));
		element.scrollIntoView({block: "center", behavior: "instant"});
		await nextFrame();
		await nextFrame();
		const box = $(`+quote(css)+`).getClientRects()[0];
		return [box.x + box.width / 2, box.y + box.height / 2]`)
	return at[0], at[1]
}

// mouse sends a mouse event with the left button down, or releasing it.
func (p *tab) mouse(kind input.DispatchMouseEventType, x, y float64) {
	p.t.Helper()
	event := input.DispatchMouseEventParams{Type: kind, X: x, Y: y, Button: input.MouseButtonLeft, Buttons: 1}
	if kind == input.DispatchMouseEventTypeMouseReleased {
		event.Buttons = 0
	}
	if kind != input.DispatchMouseEventTypeMouseMoved {
		event.ClickCount = 1
	}
	call(p, input.DispatchMouseEvent, event)
}

// drag drags an element horizontally by a number of pixels.
func (p *tab) drag(css string, pixels float64) {
	p.t.Helper()
	p.waitFor(css)
	x, y := p.center(css)
	p.mouse(input.DispatchMouseEventTypeMousePressed, x, y)
	for step := 1.0; step <= 4; step++ {
		p.mouse(input.DispatchMouseEventTypeMouseMoved, x+pixels*step/4, y)
	}
	p.mouse(input.DispatchMouseEventTypeMouseReleased, x+pixels, y)
}

// openDetails opens every disclosure, and waits for the contents that this requests.
func (p *tab) openDetails() {
	p.t.Helper()
	for range 3 { // contents can have disclosures of their own
		p.run(`$$("details").forEach((d) => { d.open = true; }); await nextFrame(); await nextFrame()`)
		p.waitIdle()
	}
}

// settle gives the page a moment to do something that the test expects it not to do.
func (p *tab) settle() {
	p.t.Helper()
	p.run(`await new Promise((done) => setTimeout(done, 300))`)
	p.waitIdle()
}
