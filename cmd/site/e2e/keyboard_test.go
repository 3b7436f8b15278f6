package e2e

import (
	"encoding/json"
	"testing"

	"github.com/chromedp/cdproto/accessibility"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestKeyboardOnly(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	p.press(kb.Tab)
	p.waitFocus(".skip")
	p.press(kb.Enter)
	p.waitFocus("#answer")
	assert.Equal(t, defaults, eval[string](p, `location.hash`))

	// Tab reaches every control, and each shows that it has the focus.
	p.run(`window.reached = []; window.unmarked = [];
		addEventListener("keyup", () => {
			const e = document.activeElement, style = getComputedStyle(e);
			reached.push(e.id);
			if (e !== document.body && (style.outlineStyle === "none" || style.outlineWidth === "0px")) unmarked.push(e.outerHTML.slice(0, 100));
		})`)
	for i := 0; i < 200 && !p.is(`reached.includes("paste-open") && reached.includes("share")`); i += 5 {
		p.press(kb.Tab + kb.Tab + kb.Tab + kb.Tab + kb.Tab)
	}
	assert.Subset(t, eval[[]string](p, `reached`), []string{"theme", "share", "log-at", "f-retention-ms", "t-retention-ms", "paste-open"})
	assert.Empty(t, eval[[]string](p, `unmarked`))

	p.pressOn(field("retention.ms"), kb.ArrowUp)
	p.waitValue(field("retention.ms"), "14d")

	// The help and the dialog take the focus, and return it.
	p.pressOn("#f-retention-ms-field .help", kb.Enter)
	p.waitFocus("#help:popover-open")
	p.waitText("#help", "retention.ms")
	p.press(kb.Tab)
	p.waitFocus("#help a")
	p.press(kb.Escape)
	p.waitFocus("#f-retention-ms-field .help")
	p.pressOn("#paste-open", kb.Enter)
	p.waitFocus("#paste-text")
	p.press(kb.Escape)
	p.waitFocus("#paste-open")
}

// The browser reports a closed dialog later, which can be after the next click.
func TestADialogOpensRightAfterItWasClosed(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	p.click("#paste-open")
	p.waitFocus("#paste-text")
	p.run(`$("#paste").close(); $("#paste-open").click(); $("#paste").dispatchEvent(new Event("close"))`)
	p.settle()
	assert.True(t, p.is(`$("#paste").open`))
	p.waitFocus("#paste-text")
}

// When a button disappears with what it changes, the focus moves to something nearby, never to the body.
func TestFocusIsNeverLost(t *testing.T) {
	detail(t)
	p := visit(t, "#v=9&produce=100kB/s&retention.bytes=50MB&retention.ms=1h")
	press := func(css, then string) {
		t.Helper()
		p.pressOn(css, kb.Enter)
		p.waitFocus(then)
	}
	press("#notices [data-act=forget]", "#answer")
	press("#offers [data-act=fix]", "#offers [aria-pressed=true]")
	press("#undo", "#redo")
	press("#redo", "#undo")
	press("#try-clear", "#answer")
	press(resetAll, "main, main *")

	p.follow("#v=1&view=service&for=services&retention.bytes=50GiB&disk=1GiB")
	press("#picture tr:nth-child(3) button", "main, main *")
}

// accessibleNames returns the names that a screen reader gets, by role.
func (p *tab) accessibleNames() map[string][]string {
	text := func(v *accessibility.Value) (s string) {
		if v != nil && len(v.Value) > 0 {
			require.NoError(p.t, json.Unmarshal(v.Value, &s))
		}
		return s
	}
	names := map[string][]string{}
	for _, node := range call(p, accessibility.GetFullAXTree, accessibility.GetFullAXTreeParams{}).Nodes {
		if role := text(node.Role); !node.Ignored {
			names[role] = append(names[role], text(node.Name))
		}
	}
	return names
}

func TestScreenReader(t *testing.T) {
	detail(t)
	p := visit(t, defaults)
	names := p.accessibleNames()
	assert.Len(t, names["status"], 1, "every live region is read after every key")
	assert.Len(t, names["form"], 1)
	assert.Len(t, names["region"], 1, "the result")
	for _, name := range names["DisclosureTriangle"] {
		assert.Regexp(t, `\D`, name)
	}
	assert.Empty(t, eval[[]string](p, `$$(".fig").map((b) => [b.ariaLabel, b.textContent, b.closest("tr, div").querySelector("th, dt").textContent])
		.filter(([name, text, label]) => !name.startsWith(text) || !name.endsWith(label)).map(String)`), "a figure is named by its text and its label")

	// The results of the chart's buttons are announced, and so is an error.
	p.waitChange("#spoken", func() { p.pressOn("#log-next", kb.Enter) })
	assert.Contains(t, p.text("#spoken"), p.text(clock))
	p.waitChange("#spoken", func() { p.pressOn("#log-zoom-out", kb.Enter) })
	assert.Contains(t, p.text("#spoken"), "GiB")
	p.fill("retention.ms", "soon")
	p.wait(`textOf("#spoken").startsWith("“soon”")`, `textOf("#spoken")`)

	// Out of context, buttons with the same name must do the same.
	p.follow("#v=1&produce=100kB/s&retention.bytes=50MB&retention.ms=soon&segment.bytes=1&segment.ms=2&foo=1&bar=2")
	p.openDetails()
	assert.Empty(t, evalBody[[]string](p, `const actions = new Map(), ambiguous = [];
		for (const b of $$("button, summary").filter((b) => b.checkVisibility())) {
			const name = b.ariaLabel ?? b.textContent, {act, key, value} = b.dataset;
			const action = [act, key, value, b.getAttribute("popovertarget"), b.localName === "summary" ? b.parentElement.id : ""].join(" ");
			if (actions.has(name) && actions.get(name) !== action) ambiguous.push(name + ": " + actions.get(name) + " / " + action);
			actions.set(name, action);
		}
		return ambiguous`))
}
