package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"
)

// idleTabs wait for the next test. Each has its own profile, which has downloaded and compiled the program.
var idleTabs = make(chan *tab, 16)

// visit opens a path of the built site in a reused tab, and waits until the page is usable. The page starts anew, with empty
// storage. Tests of loading, the offline cache or updates need [newTab].
func visit(t testing.TB, path string) *tab {
	t.Helper()
	return reusedTab(t).load(siteURL() + path)
}

// siteURL is the address that [visit] opens.
func siteURL() string { return "http://localhost:" + sharedServer.Port() + sitePath }

// reusedTab returns a blank tab, which goes to another test if this one passes.
func reusedTab(t testing.TB) (p *tab) {
	t.Helper()
	select {
	case p = <-idleTabs:
		p.mu.Lock()
		p.t = t
		p.mu.Unlock()
	default:
		p = connect(t, chromium, chromedp.WithNewBrowserContext()).withFocus()
	}
	t.Cleanup(func() {
		if p.report(); t.Failed() || p.hasScripts {
			p.close()
			return
		}
		p.keepProgram()
		p.reset()
		select {
		case idleTabs <- p:
		default:
			p.close()
		}
	})
	return p
}

// keepProgram opens a second tab that holds the compiled program. V8 reuses the code of a module only while something
// in the same process refers to it, so without this tab each page would compile the program again.
func (p *tab) keepProgram() {
	if p.keepsProgram {
		return
	}
	p.keepsProgram = true
	keeper := connect(p.t, p.ctx).navigate(siteURL() + "web/icon.svg") // closes with p
	keeper.run(`window.program = await WebAssembly.compileStreaming(fetch("app.wasm"))`)
}

// reset removes what a test has left behind. The tab stays on the site, so that it keeps its process.
func (p *tab) reset() {
	p.navigate(siteURL() + "web/icon.svg").run(`sessionStorage.clear()`)
	call(p, storage.ClearDataForOrigin, storage.ClearDataForOriginParams{
		Origin: strings.TrimSuffix(siteURL(), sitePath), StorageTypes: "cookies,indexeddb,local_storage",
	})
	call(p, page.ResetNavigationHistory, cdp.Empty{})
	call(p, emulation.ClearDeviceMetricsOverride, cdp.Empty{})
	p.media()

	p.mu.Lock()
	defer p.mu.Unlock()
	p.problems, p.expected, p.onEvent = nil, []string{"/favicon.ico"}, nil // the browser asks for the icon of that picture
}
