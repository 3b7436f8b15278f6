package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestScriptIsShownAsText(t *testing.T) {
	detail(t)
	s := serve(t)
	p := newProfile(t).load(s.url + defaults)
	p.waitInstalled()
	// Give the kept file the type that it has on GitHub Pages, which a browser would save.
	assert.True(t, p.is(`await (async () => {
		const cache = await caches.open((await caches.keys())[0]);
		const script = await (await cache.match("collect.sh")).text();
		await cache.put("collect.sh", new Response(script, { headers: { "Content-Type": "application/x-sh" } }));
		return script.startsWith("#!/bin/sh");
	})()`))
	s.setOffline(true)
	p.allow("favicon.ico").navigate(s.url + "collect.sh")
	assert.Contains(t, p.text("pre"), "partsize-collect/1")
}
