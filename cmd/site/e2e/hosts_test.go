package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// cardOf returns the HTML of a card, with the script of the site at an address.
func cardOf(address string) string {
	return fmt.Sprintf(`<script src="%sweb/card.js"></script>
		<partsize-card><a href="%[1]s#v=1&amp;retention.ms=1d"><img src="%[1]sweb/icon.svg" alt="Card"></a></partsize-card>`, address)
}

// GitHub Pages redirects to a custom domain, but published figures keep the old address.
func TestFiguresLoadThroughARedirect(t *testing.T) {
	detail(t)
	s := serve(t)
	old := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, s.url+strings.TrimPrefix(r.URL.Path, "/"), http.StatusFound)
	}))
	t.Cleanup(old.Close)
	p := newTab(t).navigate(hostPage(t, `<script src="`+old.URL+`/web/embed.js"></script>`+
		element(`scenario="`+sizedScenario+`" view="answer"`, fallbackLink)+cardOf(old.URL+"/")))
	p.until(frameVisible(0))
	assert.False(t, p.is(fallbackVisible))
	p.frame("view=answer").waitText("#peak", "52.")

	card := p.makeInteractive(0, "view=card")
	card.wait(cardSays("retention.ms=1d"))
	assert.Contains(t, eval[string](card, "location.href"), s.url)
}

func TestNoDownloadWithoutWebAssembly(t *testing.T) {
	detail(t)
	s := serve(t)
	p := newTab(t).allow(anyError).beforeLoad(`delete window.WebAssembly`).navigate(s.url)
	p.until(`$("#crash")?.textContent.includes("WebAssembly is unavailable")`)
	assert.False(t, p.is(`window.partsizeProgram`))

	p.navigate(hostPage(t, cardOf(s.url)))
	p.until(inCard(0, "img") + "?.naturalWidth")
	assert.False(t, p.is(inCard(0, "button")+".checkVisibility()"))
	assert.Zero(t, s.takeDownloads()[programPath])
}

func TestABrokenDownloadIsNamed(t *testing.T) {
	detail(t)
	const header = "\x00asm\x01\x00\x00\x00"
	for body, isCut := range map[string]bool{header: true, "not a program": false} {
		t.Run(fmt.Sprint("cut=", isCut), func(t *testing.T) {
			files := http.NewServeMux()
			files.Handle("/", http.FileServer(http.Dir(dist)))
			files.HandleFunc("/"+programPath, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "application/wasm")
				if isCut {
					w.Header().Set("Content-Length", "1000000")
				}
				fmt.Fprint(w, body)
			})
			host := httptest.NewServer(files)
			t.Cleanup(host.Close)
			p := newTab(t).allow(anyError).navigate(host.URL)
			p.until(`$("#crash")`)
			assert.Equal(t, isCut, strings.Contains(p.text("#crash"), "the download failed"), p.text("#crash"))
		})
	}
}
