package e2e

import (
	"fmt"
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

// documented copies the page with the six cards into dir as name, and runs partsize docs on it.
func documented(t *testing.T, s *site, dir, name string) (path string) {
	text, err := os.ReadFile("testdata/mkdocs/index.md")
	require.NoError(t, err)
	path = filepath.Join(dir, name)
	require.NoError(t, os.MkdirAll(dir, 0o755))
	require.NoError(t, os.WriteFile(path, text, 0o644))
	_, err = command(repo, "go", "run", "-trimpath", "./cmd/partsize", "docs", "--site", s.url, path)
	require.NoError(t, err)
	return path
}

// copyEssay copies the illustrated page with its pictures into dir. Its links to the rest of the manual become text.
func copyEssay(t *testing.T, dir string) {
	paths, err := filepath.Glob(filepath.Join(repo, "docs", "how-kafka-uses-your-disk.*"))
	require.NoError(t, err)
	for _, path := range paths {
		content, err := os.ReadFile(path)
		require.NoError(t, err)
		name := filepath.Base(path)
		if filepath.Ext(name) == ".md" {
			name, content = "essay.md", regexp.MustCompile(`\[([^]]+)\]\([\w-]+\.md[^)]*\)`).ReplaceAll(content, []byte("$1"))
		}
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), content, 0o644))
	}
}

// The recipe of docs/embedding.md, with the Material theme. Screenshots are saved to build/shots.
func TestMkDocs(t *testing.T) {
	exhaustive(t)
	environment := filepath.Join(repo, "build", "mkdocs")
	if _, err := command(".", "python3", "-m", "venv", environment); err != nil {
		missingTool(t, err.Error())
	}
	if _, err := command(".", filepath.Join(environment, "bin", "pip"), "install", "-qr", "testdata/mkdocs/requirements.txt"); err != nil {
		missingTool(t, err.Error())
	}
	s, dir := serve(t), t.TempDir()
	documented(t, s, filepath.Join(dir, "docs"), "index.md")
	copyEssay(t, filepath.Join(dir, "docs"))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "mkdocs.yml"), fmt.Appendf(nil, `site_name: Runbook
markdown_extensions: [admonition, pymdownx.superfences]
theme:
  name: material
  font: false
  palette: [{media: "(prefers-color-scheme: light)", scheme: default}, {media: "(prefers-color-scheme: dark)", scheme: slate}]
extra_javascript:
  - %sweb/card.js
`, s.url), 0o644))
	_, err := command(dir, filepath.Join(environment, "bin", "mkdocs"), "build", "--strict")
	require.NoError(t, err)
	host := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(dir, "site"))))
	t.Cleanup(host.Close)

	for _, c := range []struct {
		scheme string
		width  int64
		shape  float64
	}{{"light", 1280, 688.0 / 354}, {"dark", 390, 360.0 / 404}} {
		t.Run(c.scheme, func(t *testing.T) {
			p := newProfile(t).resize(c.width, 900)
			p.media("prefers-color-scheme", c.scheme)
			s.takeRequests()
			p.navigate(host.URL).until(inCard(5, "img") + "?.naturalWidth")
			assert.NotContains(t, s.takeDownloads(), programPath)
			assert.NotContains(t, eval[string](p, `textOf("article")`), "partsize-begin")
			assert.True(t, p.is(`document.documentElement.scrollWidth <= innerWidth`))
			for n := range 6 {
				size := eval[[]float64](p, cardSize(n))
				assert.InDelta(t, c.shape, size[0]/size[1], 0.01)
			}
			f := p.makeInteractive(3, "view=metadata")
			f.wait(cardSays("restart"))
			f.fill("rlmm.config.remote.log.metadata.topic.retention.ms", "30d")
			f.wait(cardSays("is safe"))
			p.screenshot()

			p.navigate(host.URL + "/essay/")
			assert.Contains(t, p.selectValue(2, 2), "106 MiB")
			assert.Equal(t, 10, eval[int](p, `$$("partsize-figure").length`))
			p.assertFits(c.scheme)
			p.saveScreenshot("mkdocs-essay-" + c.scheme)
		})
	}
}

// The output of partsize docs and all snippets of the dialog compile as MDX, and React renders them.
func TestMDX(t *testing.T) {
	exhaustive(t)
	tools := filepath.Join(t.TempDir(), "mdx")
	require.NoError(t, os.CopyFS(tools, os.DirFS("testdata/mdx")))
	if _, err := command(tools, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"); err != nil {
		missingTool(t, err.Error())
	}
	s := serve(t)
	path := documented(t, s, t.TempDir(), "index.mdx")
	text, err := os.ReadFile(path)
	require.NoError(t, err)

	p := newProfile(t).load(s.url + "#v=1&view=cluster&c-if=dir,0,,1,/%7Ba%7D*%3Cb%3E,1MiB;create,1,,new,30,3,1MiB/s")
	p.click("#share")
	p.toggle("share-theme", "dark")
	p.wait(`$("#share-card")?.value.includes("theme=")`, `textOf(".card-section")`)
	for _, id := range []string{"#share-card", "#share-markdown", "#share-frame"} {
		text = append(text, "\n"+p.value(id)+"\n"...)
	}
	p = visit(t, "#v=1&produce=2KiB/s&try=segment.ms%3D1d")
	p.click("#share")
	p.waitFor("#share-varies")
	text = append(text, "\n"+p.value("#share-card")+"\n"+p.value("#share-markdown")...)
	require.NoError(t, os.WriteFile(path, text, 0o644))

	html, err := command(tools, "node", "render.mjs", path)
	require.NoError(t, err)
	assert.Equal(t, 10, strings.Count(html, "<img "))
	for _, want := range []string{"<partsize-card theme=\"dark\"><a href=", "<partsize-embed ", "<partsize-figure>", "/{a}*&lt;b&gt;"} {
		assert.Contains(t, html, want)
	}
	assert.NotContains(t, html, "partsize-begin")
}
