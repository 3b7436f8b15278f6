package e2e

import (
	"fmt"
	"html"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Every page declares its content security policy before the first resource, and allows nothing inline.
func TestEveryPageHasThePolicy(t *testing.T) {
	detail(t)
	pages := 0
	require.NoError(t, filepath.WalkDir(dist, func(name string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(name) != ".html" {
			return err
		}
		pages++
		content, err := os.ReadFile(name)
		head, _, _ := strings.Cut(html.UnescapeString(string(content)), "<body")
		policy := strings.Index(head, `http-equiv="Content-Security-Policy"`)
		if assert.Positive(t, policy, name) {
			assert.NotRegexp(t, regexp.MustCompile(`src=|href=|<style`), head[:policy], name)
		}
		assert.Contains(t, head, "default-src 'none'", name)
		assert.NotContains(t, head, "unsafe-inline", name)
		return err
	}))
	assert.GreaterOrEqual(t, pages, 3)
}

// otherOrigin starts a server that the page must never contact.
func otherOrigin(t *testing.T) string {
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		t.Errorf("the page requested %s from another origin", r.URL)
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestPolicyIsEnforced(t *testing.T) {
	detail(t)
	s, other := serve(t), otherOrigin(t)
	for _, path := range []string{"", "embed/"} {
		t.Run(path, func(t *testing.T) {
			p := newTab(t).allow("Content Security Policy", "violates the document's").navigate(s.url + path + withoutProgram)
			directives := map[string]string{}
			for directive := range strings.SplitSeq(eval[string](p, `$("meta[http-equiv=Content-Security-Policy]").content`), "; ") {
				name, value, _ := strings.Cut(directive, " ")
				directives[name] = value
				assert.NotRegexp(t, `unsafe-inline|'unsafe-eval'|\*|http`, value, name)
			}
			assert.Subset(t, directives, map[string]string{
				"default-src": "'none'", "script-src": "'self' 'wasm-unsafe-eval'", "style-src": "'self'",
				"connect-src": "'self'", "form-action": "'none'",
			})
			assert.Zero(t, p.count("script:not([src]), style, body [style]"), "inline code")
			assert.False(t, p.is(`$$("*").some((e) => e.getAttributeNames().some((name) => name.startsWith("on")))`), "inline handlers")

			p.run(`const other = ` + quote(other) + `;
				window.blocked = new Set();
				document.addEventListener("securitypolicyviolation", (e) => blocked.add(e.effectiveDirective));
				const add = (tag, attributes, text) => {
					const e = document.createElement(tag);
					for (const [name, value] of Object.entries(attributes)) e.setAttribute(name, value);
					e.textContent = text ?? "";
					return document.body.appendChild(e);
				};
				add("script", {}, "window.injected = 1");
				add("script", {src: other + "/x.js"});
				add("p", {style: "color: red"});
				add("style", {}, "body { color: red }");
				add("img", {src: other + "/x.png"});
				add("iframe", {src: other});
				add("object", {data: other});
				add("base", {href: other});
				add("button", {onclick: "window.injected = 1"}).click();
				setTimeout("window.injected = 1"); // eval itself is allowed in scripts from DevTools
				await fetch(other, {mode: "no-cors"}).catch(() => {});
				try { new WebSocket(other.replace("http", "ws")); } catch {}
				navigator.sendBeacon(other, "x");
				add("form", {action: other}).submit()`)
			want := `connect-src form-action frame-src img-src object-src script-src script-src-attr script-src-elem style-src-attr style-src-elem`
			if path == "" {
				want += " base-uri"
			}
			p.until(quote(want)+`.split(" ").every((directive) => blocked.has(directive))`, `[...blocked]`)
			assert.False(t, p.is(`window.injected`))
			assert.Equal(t, s.url, eval[string](p, `new URL("./", document.baseURI).href`))
		})
	}
}

func TestInputIsNotStored(t *testing.T) {
	detail(t)
	const secret = "86400123"
	const stored = `{
		local: Object.entries(localStorage).map((entry) => entry.join("=")),
		other: [...Object.keys(sessionStorage), document.cookie, window.name, ...(await indexedDB.databases()).map((d) => d.name)].filter(Boolean),
		cached: (await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()))).flat().map((r) => r.url),
	}`
	p := visit(t, defaults)
	p.waitInstalled()
	p.paste("log.retention.ms=" + secret + "\nsecret.key." + secret + "=secret" + secret + "\nlog.dirs=/secret" + secret + "\n")
	p.waitLink(secret)
	p.closePaste()
	p.fill("segment.ms", secret)
	p.waitLink("segment.ms=" + secret)
	p.click("#theme")
	p.settle()
	all := eval[map[string][]string](p, stored)
	assert.NotContains(t, fmt.Sprint(all), secret)
	assert.Equal(t, []string{"partsize.partition"}, all["other"], "the tab keeps its link for a reload")
	assert.NotContains(t, eval[string](p, `JSON.stringify(sessionStorage)`), "secret.key")
	for _, entry := range all["local"] {
		assert.True(t, strings.HasPrefix(entry, "partsize."), entry)
	}

	// An embed stores nothing at all.
	p = newProfile(t).load(serve(t).url + "embed/#view=answer,form")
	p.fill("segment.ms", secret)
	p.waitLink(secret)
	for kind, entries := range eval[map[string][]string](p, stored) {
		assert.Empty(t, entries, kind)
	}
}

// No message to the page, to a frame or to the service worker changes what is shown.
func TestMessagesAreIgnored(t *testing.T) {
	detail(t)
	eachMessage := `for (const data of [
		"take over", "ready", "update", null, undefined, 0, "", [], {}, {goapp: {type: "notification", path: "#retention.ms=1"}},
		{module: {}, wasmExec: "` + otherOrigin(t) + `/x.js"}, {"datawrapper-height": {partsize: 1}}, "<script>alert(1)</script>",
		"#retention.ms=1", {scenario: "retention.ms=1"}, '{"context":"iframe.resize","height":1}', {type: "goapp:notify", options: {}},
		"x".repeat(1e6), new Uint8Array(10), new Map([[1, 2]]),
	])`
	unchangedBy := func(p *tab, send func()) {
		before := p.text("main")
		p.run(`window.samePage = true`)
		send()
		p.settle()
		assert.Equal(t, before, p.text("main"))
		assert.True(t, p.is(`window.samePage && !$("#crash")`))
	}
	s := serve(t)
	for _, path := range []string{"", "embed/"} {
		t.Run(path, func(t *testing.T) {
			host := newTab(t).navigate(hostPage(t, iframe(s.url+path+"#retention.ms=1d", "")))
			f := host.frame("retention.ms").allow(noServiceWorker).ready()
			unchangedBy(f, func() { host.run(eachMessage + ` $("iframe").contentWindow.postMessage(data, "*")`) })
		})
	}
	p := visit(t, "#retention.ms=1d")
	p.waitInstalled()
	unchangedBy(p, func() {
		p.run(eachMessage + ` { postMessage(data); navigator.serviceWorker.controller.postMessage(data); }`)
	})
}
