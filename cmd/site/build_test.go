package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"github.com/partsize/partsize/app"
	"github.com/partsize/partsize/cmd/internal/collectscript"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// wasmHeader is an empty WebAssembly module.
const wasmHeader = "\x00asm\x01\x00\x00\x00"

// site builds the site with an empty module in place of the program.
func site(t *testing.T, o options) (dir, version string) {
	t.Helper()
	if o.wasm == "" {
		o.wasm = filepath.Join(t.TempDir(), "empty.wasm")
		require.NoError(t, os.WriteFile(o.wasm, []byte(wasmHeader), 0o644))
	}
	if o.reader == "" {
		o.reader = o.wasm
	}
	if o.web == "" {
		o.web = filepath.Join("..", "..", "web")
	}
	if o.out == "" {
		o.out = filepath.Join(t.TempDir(), "dist")
	}
	version, err := build(o)
	require.NoError(t, err)
	return o.out, version
}

// shared is the site that [defaultSite] builds.
var shared struct {
	once         sync.Once
	dir, version string
}

func TestMain(m *testing.M) {
	temp, err := os.MkdirTemp("", "partsize-site")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(temp)
	shared.dir = filepath.Join(temp, "dist")
	m.Run()
}

// defaultSite builds the site once for all tests, which must not change it.
func defaultSite(t *testing.T) (dir, version string) {
	t.Helper()
	shared.once.Do(func() { _, shared.version = site(t, options{out: shared.dir}) })
	require.NotEmpty(t, shared.version, "the site could not be built")
	return shared.dir, shared.version
}

func read(t *testing.T, dir, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(dir, filepath.FromSlash(name)))
	require.NoError(t, err)
	return string(content)
}

// files returns the content of every file in dir.
func files(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	require.NoError(t, filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			rel, _ := filepath.Rel(dir, name)
			all[filepath.ToSlash(rel)] = read(t, dir, rel)
		}
		return err
	}))
	return all
}

// Pitfall 8: two builds of one commit are equal, byte for byte.
func TestTwoBuildsAreEqual(t *testing.T) {
	testsize.Slow(t)
	one, v1 := defaultSite(t)
	old := t.TempDir() // the second build replaces an older site
	for _, name := range []string{".nojekyll", "old.html"} {
		require.NoError(t, os.WriteFile(filepath.Join(old, name), nil, 0o644))
	}
	two, v2 := site(t, options{out: old})
	assert.Equal(t, v1, v2)
	assert.Equal(t, files(t, one), files(t, two))
}

// Pitfall 21: the version is the content, so that it changes with it and with
// nothing else.
func TestVersionFollowsTheContent(t *testing.T) {
	testsize.Slow(t)
	_, before := defaultSite(t)

	web := filepath.Join(t.TempDir(), "web")
	require.NoError(t, os.CopyFS(web, os.DirFS(filepath.Join("..", "..", "web"))))
	css := filepath.Join(web, "style.css")
	require.NoError(t, os.WriteFile(css, []byte(read(t, web, "style.css")+"/* */"), 0o644))
	t.Chdir(filepath.Join("..", "..")) // the copy has no manual beside it
	dir, after := site(t, options{web: web})
	assert.NotEqual(t, before, after, "a style")
	assert.Contains(t, read(t, dir, "app.js"), after)
	assert.Contains(t, read(t, dir, workerFile), after)
	assert.NotContains(t, read(t, dir, "app.js"), versionMark)

	wasm := filepath.Join(t.TempDir(), "app.wasm")
	require.NoError(t, os.WriteFile(wasm, []byte(wasmHeader+"\x00\x02\x01x"), 0o644))
	_, after = site(t, options{wasm: wasm, web: "web"})
	assert.NotEqual(t, before, after, "the program")
}

// The service worker keeps every file that the page uses, and only those that
// exist.
func TestWorkerListsTheFiles(t *testing.T) {
	dir, _ := defaultSite(t)
	list := regexp.MustCompile(`(?s)const files = (\{.*?\});`).FindStringSubmatch(read(t, dir, workerFile))
	require.NotNil(t, list)
	var kept map[string]string
	require.NoError(t, json.Unmarshal([]byte(list[1]), &kept))

	all := files(t, dir)
	for name := range all {
		switch {
		case name == "index.html":
			assert.Contains(t, kept, "./")
		case uncached[name], onDemand[name], inManual(name):
			assert.NotContains(t, kept, name)
		default:
			assert.Contains(t, kept, name)
		}
	}
	assert.Contains(t, kept, appWasm)
	assert.Contains(t, kept, "collect.sh", "offline, the link would otherwise save the page under the script's name")
	assert.Equal(t, collectscript.Text, all["collect.sh"])
	list = regexp.MustCompile(`(?s)const later = (\{.*?\});`).FindStringSubmatch(read(t, dir, workerFile))
	require.NotNil(t, list)
	var later map[string]string
	require.NoError(t, json.Unmarshal([]byte(list[1]), &later))
	assert.Contains(t, later, "docs/")
	assert.Contains(t, later, "docs/guide.html")
	maps.DeleteFunc(later, func(name, _ string) bool { return inManual(name) })
	assert.Len(t, later, len(onDemand))
	for name := range onDemand {
		assert.Contains(t, all, name)
		assert.Contains(t, later, strings.TrimSuffix(name, "index.html"))
	}
	assert.NotContains(t, all, "web/"+workerTemplate)
}

// Pitfall 1 and 5: each location in the page and in the manifest is relative,
// and is a file of the site.
func TestEveryLocationExists(t *testing.T) {
	dir, _ := defaultSite(t)
	all := files(t, dir)
	// The page in frames lies one directory down, and says so in its <base>.
	pages := map[string]string{"index.html": "", "embed/index.html": "../"}
	for view := range app.Pages() {
		pages[view+".html"] = ""
	}
	for page, base := range pages {
		doc, err := html.Parse(strings.NewReader(read(t, dir, page)))
		require.NoError(t, err)
		n := 0
		for e := range doc.Descendants() {
			switch to := attr(e, "src") + attr(e, "href"); {
			case e.Data == "base":
				assert.Equal(t, base, to)
				base = ""
			case attr(e, "rel") == "expect": // without it nothing is painted until all is parsed
				assert.Contains(t, read(t, dir, page), `id="`+to[1:]+`"`)
			case to != "" && e.Data != "a":
				n++
				assert.Contains(t, all, to, "<%s>", e.Data)
			case strings.Contains(to, ".html#"): // another view
				assert.Contains(t, all, to[:strings.IndexByte(to, '#')])
			}
		}
		assert.Greater(t, n, 5)
		assert.Empty(t, base, page)
	}

	var manifest struct {
		ID       *string
		Scope    string `json:"scope"`
		StartURL string `json:"start_url"`
		Icons    []struct{ Src string }
	}
	require.NoError(t, json.Unmarshal([]byte(read(t, dir, "manifest.webmanifest")), &manifest))
	assert.Nil(t, manifest.ID, "it would be the whole host's")
	assert.Equal(t, "./", manifest.Scope)
	assert.Equal(t, "./", manifest.StartURL)
	assert.Len(t, manifest.Icons, 4)
	for _, icon := range manifest.Icons {
		assert.Contains(t, all, icon.Src)
	}
	assert.Contains(t, read(t, dir, "app.js"), `partsize.instantiate(`)
	assert.Contains(t, all, appWasm)
	assert.Contains(t, read(t, dir, "web/program.js"), fmt.Sprintf("%q", appWasm))
	assert.Contains(t, read(t, dir, "app.js"), `"app-worker.js"`)
}

// Pitfall 9: go-app prints a float with four digits, so 0.00001 becomes 0.0000.
// Components give strings; such a number in the page is a float that slipped in.
func TestNoFloatInAnAttribute(t *testing.T) {
	dir, _ := defaultSite(t)
	doc, err := html.Parse(strings.NewReader(read(t, dir, "index.html")))
	require.NoError(t, err)
	float := regexp.MustCompile(`^-?\d+\.\d{4}$`)
	for e := range doc.Descendants() {
		for _, a := range e.Attr {
			assert.NotRegexp(t, float, a.Val, "<%s %s>", e.Data, a.Key)
		}
	}
}

// The loader of the wasm belongs to the toolchain that built it; go-app brings
// its own copy.
func TestWasmExecIsTheToolchains(t *testing.T) {
	dir, _ := defaultSite(t)
	goroot, err := exec.Command("go", "env", "GOROOT").Output()
	require.NoError(t, err)
	want := read(t, strings.TrimSpace(string(goroot)), "lib/wasm/wasm_exec.js")
	assert.True(t, want == read(t, dir, "wasm_exec.js"), "go-app's wasm_exec.js is not that of %s", runtime.Version())
}

// What is deleted to make room for the site must be a site.
func TestOutIsNotJustDeleted(t *testing.T) {
	dir := t.TempDir()
	precious := filepath.Join(dir, "thesis.txt")
	require.NoError(t, os.WriteFile(precious, []byte("10 years"), 0o644))
	wasm := filepath.Join(t.TempDir(), "app.wasm")
	require.NoError(t, os.WriteFile(wasm, []byte(wasmHeader), 0o644))
	_, err := build(options{wasm: wasm, web: filepath.Join("..", "..", "web"), out: dir})
	require.ErrorContains(t, err, "is not a site")
	assert.FileExists(t, precious)
}

func TestMissingWasmSaysHowToBuildIt(t *testing.T) {
	_, err := build(options{wasm: "no/such.wasm", web: "x", out: "y"})
	assert.ErrorContains(t, err, "make site")
}

// Packages that add a megabyte, or that only tests need, stay out of the page's program.
func TestProgramLinksOnlyWhatItNeeds(t *testing.T) {
	list := exec.Command("go", "list", "-deps", "./cmd/wasm")
	list.Dir = filepath.Join("..", "..")
	list.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := list.Output()
	require.NoError(t, err)
	heavy := regexp.MustCompile(`^(text/template|html/template|testing|go/.*|.*/yaml.*|github.com/stretchr/.*)$`)
	for _, pkg := range strings.Fields(string(out)) {
		assert.NotRegexp(t, heavy, pkg)
	}
}

// A mark that text.go has no words for would be shown as it is.
func TestEveryMarkHasItsWords(t *testing.T) {
	dir, _ := defaultSite(t)
	for _, name := range []string{"404.html", servicesFile, "web/host.js", "web/embed.js"} {
		assert.Empty(t, regexp.MustCompile(`\{\{\w+\}\}`).FindAllString(read(t, dir, name), -1), name)
	}
}
