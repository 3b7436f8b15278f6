package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// releases are the commits whose sites browsers may have cached.
var releases = []string{"f1cc9d72c838b80665cae566c12c3657dfc178b8", "66695dca9f07f2faa0be4b691f6e9e0937e5556b",
	"df807f2b970c2ae8a12d3ab685483ae5be0f5435", "97c4b6d0476f7bb3176052e55a52c4f72586df91", "7f5b4f412017061c1c22de8ac25eb789009a6399",
	"491a35313e2d2fa5791c80d7bab590fe4dce2c00", "d2fd58847dca35a7c663f7f68c92afee21d3eb2b", "89e558e9105f62bab6a292a4e33a1aed0113dc16",
	"b9807c62868fbf1d0b42a46927a78c3046c34913", "4eae462adfb9e1e524c80aee99b77003e09fcd71", "6a74ada0d8bdd38fda1807d2d9e9f87c11d3a45a",
	"24bef02581e126a08a2bbfac2f6d35545f4daf2b", "83e2aa88d2b3347958fdb9d0b258aaccc863bacd", "d72e71ab8fa32336497628ba2a829259d6b6c7e6",
	"4be2e0936d2107b1d24eb634c2588864a8cde227", "dc30b351d969aac957e8fc05fe0cd1d0ac1d34e1", "9bf1aa78565b0602282790aafbe286f3f36587a8",
	"45bc2532236fd6d9d4c63ae16eef3236525673b2", "e978de686cd2a9b547cd9ac37fafb000d2df9a89", "c8a3ffa32fc43bbfa4142d08a126490104f6ea61",
	"7922c68ec3c4058d6c1fad52a2d3fc8eb184c58e", "e708c724880e88eaac8ef24a9fa0f039577a3658", "b9f9ff48d3d178b841bf3f3b18572f6aa351c632",
	"6527007413dc70f87db77df04217970003877f27", "cbc21efc3433ec450d89c00e283cbb5604bad3cf", "ff3e5fe4f7c2787152761aafcc8e516d2683e728",
	"43c17cfa149d2f6efe0220cfca398a44a21d27ef"}

const (
	blueOutline   = "\nhtml{outline-color:rgb(0, 0, 255)}\n"
	isNextVersion = `getComputedStyle(document.documentElement).outlineColor === "rgb(0, 0, 255)"`
	updateWaiting = `(await navigator.serviceWorker.getRegistration())?.waiting`
)

func appendToFile(t *testing.T, path, text string) {
	t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, append(content, text...), 0o644))
}

// nextVersion builds the site with one more style rule, and returns its directory.
func nextVersion(t *testing.T) string {
	t.Helper()
	web, out := filepath.Join(t.TempDir(), "web"), filepath.Join(t.TempDir(), "dist")
	require.NoError(t, os.CopyFS(web, os.DirFS(filepath.Join(repo, "web"))))
	appendToFile(t, filepath.Join(web, "style.css"), blueOutline)
	_, err := command(repo, siteTool, "-wasm", filepath.Join(dist, "web", "app.wasm"), "-web", web, "-out", out)
	require.NoError(t, err)
	return out
}

// acceptUpdate does what the page's update button does, and waits for the reload.
func (p *tab) acceptUpdate() {
	p.t.Helper()
	p.run(`window.oldPage = true; setTimeout(() => partsize.update())`)
	p.until(`!window.oldPage`)
	p.ready()
}

// The HTTP cache keeps files for ten minutes. The new version still arrives whole, without that
// wait, and only when the user accepts it.
func TestUpdate(t *testing.T) {
	detail(t)
	next := nextVersion(t)
	s := serveCopy(t, dist, sitePath)
	p := newProfile(t).load(s.url + defaults)
	p.waitInstalled()

	s.deploy(next)
	p.reload().until(updateWaiting)
	other := p.sibling().load(s.url + defaults)
	assert.False(t, p.is(isNextVersion) || other.is(isNextVersion), "an update is offered, not forced")

	for _, each := range []*tab{p, other} {
		each.acceptUpdate()
		assert.True(t, each.is(isNextVersion))
	}
	s.setOffline(true)
	assert.True(t, p.reload().is(isNextVersion))
}

// A browser that has a released site cached updates to this one, and keeps its link, theme, plans and recent scenarios.
func TestUpdateFromRelease(t *testing.T) {
	exhaustive(t)
	for _, commit := range releases {
		t.Run(commit[:7], func(t *testing.T) {
			t.Parallel()
			updateFrom(t, commit)
		})
	}
}

// releasedSite returns the site of a release, which it builds once in build/released.
func releasedSite(t *testing.T, commit string) string {
	dir := filepath.Join(repo, "build", "released", commit[:7])
	if _, err := os.Stat(dir); err == nil {
		return dir
	}
	tree := t.TempDir()
	if _, err := command(repo, "git", "archive", "-o", filepath.Join(tree, "released.tar"), commit); err != nil {
		missingTool(t, "the released commit is not in this clone; run git fetch --unshallow")
	}
	_, err := command(tree, "sh", "-c", `tar -xf released.tar && make site OUT="$0"`, dir)
	require.NoError(t, err)
	return dir
}

func updateFrom(t *testing.T, commit string) {
	s := serveCopy(t, releasedSite(t, commit), sitePath)

	p := newProfile(t).load(s.url + "#v=1&produce=5MiB/s&retention.ms=2d")
	p.waitInstalled()
	p.activate("#theme")
	p.activate("#share")
	p.until(`$("#share-link")?.value`)
	p.activate("#sharing [data-key=share-link]")
	p.until(`Object.values(localStorage).some((v) => v.includes("retention.ms=2d") && v.includes("5MiB")) && document.documentElement.dataset.theme`)
	theme := eval[string](p, `document.documentElement.dataset.theme`)
	if commit == releases[0] { // it has a second program
		p.load(s.url + "?both#v=1&view=service").until(`await caches.match("web/all.wasm")`)
	}
	isLatest := commit == releases[len(releases)-1]
	if isLatest {
		assertStoredPlans(p, s.url)
		p.load(s.url+"?keep"+planLink).fill("brokers", "7")
		p.waitLink("brokers=7")
		p.until(`Object.keys(localStorage).some((key) => key.startsWith("partsize.plan."))`)
	}
	oldCaches := eval[[]string](p, `await caches.keys()`)

	s.deploy(dist)
	p.load(s.url + "?next#v=1&produce=1MiB/s&retention.ms=1d").until(updateWaiting)
	p.waitText("#peak", "86.")
	p.acceptUpdate()
	p.until(`!await caches.has(` + quote(oldCaches[0]) + `)`)
	assertCacheHas(p, dist)

	s.setOffline(true)
	p.reload().waitText("#peak", "86.")
	assert.Equal(t, theme, eval[string](p, `document.documentElement.dataset.theme`))
	p.follow("#v=1&view=cluster")
	p.waitFor(disks)

	p.load(s.url).click(`#recent a[href*="5MiB"]`)
	p.waitValue(field("produce"), "5MiB/s")
	if isLatest {
		assertKeptPlan(p.sibling(), s.url)
		s.setOffline(false)
		assertKeptPlan(p.sibling(), s.url)
		assertStoredPlans(p, s.url)
	}
}

// assertKeptPlan opens the plan that [updateFrom] has entered. The tab must be new, so that only the browser's storage has it.
func assertKeptPlan(p *tab, site string) {
	p.t.Helper()
	p.load(site).click(`#recent a[href*="document="]`)
	p.waitValue(field("brokers"), "7")
	p.waitText("#sentence", "Each broker needs")
}

// assertStoredPlans opens links and embeds of the latest release, and checks their figures.
func assertStoredPlans(p *tab, site string) {
	p.t.Helper()
	for _, place := range []struct{ path, parts string }{{"?plans", ""}, {"embed/", "&view=summary,inputs,details"}} {
		p.load(site + place.path + defaults)
		for link, figure := range map[string]string{
			planLink + "&" + largeTopic: "14.5 TB",
			planLink + "&topic.size=2.4TB&retention.ms=7d&partitions=12&replication.factor=3&brokers=3": "1.02 TB",
			clusterLink + "&c-brokers=4": "is full after", // the time depends on the placement
			ibmLink:                      "32 of 36 partitions",
		} {
			p.follow(link + place.parts)
			p.waitText("#sentence", figure)
		}
	}
}

// assertCacheHas checks that the offline cache is the only one, and has the files of the site in dir.
func assertCacheHas(p *tab, dir string) {
	p.t.Helper()
	assert.Len(p.t, eval[[]string](p, `await caches.keys()`), 1)
	for url, file := range map[string]string{"./": "index.html", "web/style.css": "web/style.css", "app.js": "app.js"} {
		want, err := os.ReadFile(filepath.Join(dir, file))
		require.NoError(p.t, err)
		assert.True(p.t, string(want) == eval[string](p, `await (await caches.match(`+quote(url)+`)).text()`), file)
	}
}

// A deployment lands after the page has loaded and before the service worker has.
func TestStaleHTTPCacheDoesNotMixVersions(t *testing.T) {
	detail(t)
	next := nextVersion(t)
	s := serveCopy(t, dist, sitePath)
	s.hold("app-worker.js")
	p := newProfile(t).load(s.url + defaults)
	s.deploy(next)
	s.release()
	p.waitInstalled()
	assertCacheHas(p, next)
}

// On a host that alters files, the page works without an offline cache.
func TestAlteredFilesAreNotCached(t *testing.T) {
	detail(t)
	s := serveCopy(t, dist, sitePath)
	appendToFile(t, filepath.Join(s.dir, "web", "style.css"), blueOutline)
	s.hold("app-worker.js")
	p := newProfile(t).load(s.url + defaults)
	p.run(`navigator.serviceWorker.register("app-worker.js").then(() => { window.registered = true; })`)
	s.release()
	p.until(`window.registered && await navigator.serviceWorker.getRegistration().then((r) => !(r?.installing || r?.waiting || r?.active))`)
	assert.False(t, p.is(`navigator.serviceWorker.controller`))
	p.fill("retention.ms", "1d")
	p.waitText("#peak", "86.")
}
