package e2e

import (
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"
)

// idleProfiles wait for the next test. Each is represented by the tab that keeps its compiled program.
var idleProfiles struct {
	sync.Mutex
	keepers []*tab
}

// visit opens a path of the built site, and waits until the page is usable.
func visit(t testing.TB, path string) *tab {
	t.Helper()
	return newTab(t).load(siteURL() + path)
}

// siteURL is the address that [visit] opens.
func siteURL() string { return "http://localhost:" + sharedServer.Port() + sitePath }

// newTab opens a blank tab with empty storage, in a profile that goes to another test if this one passes. The profile has
// installed the shared site and compiled the program. A site from [serve] is downloaded anew, but gets no service worker; that
// needs [newProfile].
func newTab(t testing.TB) *tab {
	t.Helper()
	keeper := takeProfile(t)
	var origins []string
	t.Cleanup(func() { // after the test's tabs have closed
		if t.Failed() {
			keeper.close()
			return
		}
		keeper.forget(origins)
		idleProfiles.Lock()
		defer idleProfiles.Unlock()
		idleProfiles.keepers = append(idleProfiles.keepers, keeper)
	})
	p := keeper.sibling()
	t.Cleanup(func() { origins = p.visitedOrigins() })
	return p.beforeLoad(`if (location.port !== "` + sharedServer.Port() + `" && window.ServiceWorkerContainer)
		ServiceWorkerContainer.prototype.register = () => new Promise(() => {})`)
}

// takeProfile returns the keeper of the profile that was used last, because V8 has optimized the most there.
func takeProfile(t testing.TB) *tab {
	t.Helper()
	idleProfiles.Lock()
	n := len(idleProfiles.keepers)
	if n == 0 {
		idleProfiles.Unlock()
		return newKeeper(t)
	}
	keeper := idleProfiles.keepers[n-1]
	idleProfiles.keepers = idleProfiles.keepers[:n-1]
	idleProfiles.Unlock()

	keeper.mu.Lock()
	defer keeper.mu.Unlock()
	keeper.t = t
	return keeper
}

// newKeeper opens a new profile with a tab that holds the compiled program. V8 reuses the code of a module only while
// something in the same process refers to it, so without this tab each page would compile the program again.
func newKeeper(t testing.TB) *tab {
	t.Helper()
	keeper := connect(t, chromium, chromedp.WithNewBrowserContext()).navigate(siteURL() + "web/icon.svg")
	keeper.run(`await navigator.serviceWorker.register("../app-worker.js")`)
	keeper.waitInstalled()
	keeper.run(`window.program = await WebAssembly.compileStreaming(fetch("app.wasm"))`)
	return keeper
}

// forget removes what a test has left in the tab's profile. A later test's server may get the same port.
func (p *tab) forget(origins []string) {
	for _, origin := range origins {
		kinds := "cookies,indexeddb,local_storage" // the service worker of the shared site stays
		if !strings.HasPrefix(siteURL(), origin+"/") {
			kinds = "all"
			call(p, network.ClearBrowserCache, cdp.Empty{})
		}
		call(p, storage.ClearDataForOrigin, storage.ClearDataForOriginParams{Origin: origin, StorageTypes: kinds})
	}
}
