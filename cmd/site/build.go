package main

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"text/template"

	goapp "github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/tdewolff/minify/v2/js"

	"github.com/partsize/partsize/app"
	"github.com/partsize/partsize/cmd/internal/collectscript"
)

// options says what goes into the site, and where it goes.
type options struct {
	wasm   string // the page's program
	reader string // the program that reads YAML and Terraform; without it, the page cannot read those
	web    string // what is copied to web/, and the service worker's template
	out    string // the directory that becomes the site
}

const (
	ground = "#fbfbf9" // --ground of web/style.css in light, for the frame of an installed page

	templateExt = ".tmpl" // files of web/ that are not copied
	appWasm     = "web/app.wasm"
	readerWasm  = "web/reader.wasm"
	styleSheet  = "web/style.css"

	workerTemplate = "sw.js.tmpl"
	workerFile     = "app-worker.js" // the name under which app.js registers the service worker
)

// notFoundPage is what GitHub Pages answers with for an unknown path. It stands
// alone, since it cannot know how deep that path is.
//
//go:embed 404.html
var notFoundPage []byte

// offlinePage is what the service worker shows for a page of the manual that it has not cached.
//
//go:embed offline.html
var offlinePage []byte

// build writes the site to o.out and returns its version.
//
// It writes to a directory beside it and renames that at the end, so that
// o.out never holds half a site.
func build(o options) (version string, err error) {
	program, err := readProgram(o.wasm)
	if err != nil {
		return "", fmt.Errorf("-wasm: %w", err)
	}
	worker, err := os.ReadFile(filepath.Join(o.web, workerTemplate))
	if err != nil {
		return "", fmt.Errorf("-web: %w", err)
	}
	if err := replaceable(o.out); err != nil {
		return "", err
	}

	tmp := filepath.Clean(o.out) + ".new"
	if err := os.RemoveAll(tmp); err != nil {
		return "", err
	}
	defer os.RemoveAll(tmp)

	if err := generate(tmp, len(program)); err != nil {
		return "", err
	}
	if err := copyWeb(filepath.Join(tmp, "web"), o.web); err != nil {
		return "", err
	}
	for _, name := range minified {
		if err := rewrite(filepath.Join(tmp, name), minify); err != nil {
			return "", err
		}
	}
	if err := completeStyle(tmp); err != nil {
		return "", err
	}
	if err := writeServices(tmp); err != nil {
		return "", err
	}
	if err := writeManual(tmp, os.DirFS(repositoryRoot(o.web))); err != nil {
		return "", fmt.Errorf("manual: %w", err)
	}
	files := map[string][]byte{
		appWasm:        program,
		"404.html":     fill(notFoundPage, inline),
		"offline.html": fill(offlinePage, inline),
		"robots.txt":   []byte("User-agent: *\nAllow: /\n"),
		".nojekyll":    nil, // GitHub Pages: publish the files as they are
	}
	files[collectscript.Name] = []byte(collectscript.Text)
	if o.reader != "" {
		reader, err := readProgram(o.reader)
		if err != nil {
			return "", fmt.Errorf("-reader: %w", err)
		}
		files[readerWasm] = reader
	}
	for name, picture := range icons() {
		files["web/"+name] = picture
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(tmp, name), content, 0o644); err != nil {
			return "", err
		}
	}

	site, err := seal(tmp, string(worker))
	if err != nil {
		return "", err
	}
	if err := os.RemoveAll(o.out); err != nil {
		return "", err
	}
	return site, os.Rename(tmp, o.out)
}

// fill puts the words of [text] where a script or a page names them.
func fill(content []byte, escape func(string) string) []byte {
	pairs := []string{"{{language}}", language}
	for name, words := range text {
		pairs = append(pairs, "{{"+name+"}}", escape(words))
	}
	return []byte(strings.NewReplacer(pairs...).Replace(string(content)))
}

// minified are the scripts of a first visit, half of which is comments. Go's own stays as Go has it.
var minified = []string{"app.js", "web/host.js", "web/program.js", "web/theme.js", "web/waiting.js", "web/worker.js"}

// minify takes comments and spaces out of a script. Names stay, for whoever reads an error.
func minify(script []byte) ([]byte, error) {
	var b bytes.Buffer
	err := (&js.Minifier{KeepVarNames: true}).Minify(nil, &b, bytes.NewReader(script), nil)
	return b.Bytes(), err
}

// replaceable refuses a directory that does not look like a site written
// before: build deletes it.
func replaceable(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(entries) == 0 {
		return nil
	}
	if err != nil {
		return fmt.Errorf("-out: %w", err)
	}
	if _, err := os.Stat(filepath.Join(dir, ".nojekyll")); err != nil {
		return fmt.Errorf("-out %s: the directory is not empty and is not a site; choose another one or empty it", dir)
	}
	return nil
}

// generate lets go-app write its files, with the page already rendered, and
// then mends them.
func generate(dir string, wasmSize int) error {
	app.Routes()
	err := goapp.GenerateStaticWebsite(dir, &goapp.Handler{
		Name:        "Partsize",
		Title:       app.Title("", ""),
		Description: text["description"],
		Author:      text["author"],
		Lang:        language,
		Icon: goapp.Icon{
			Default:  "/web/" + iconSmall,
			Large:    "/web/" + iconLarge,
			Maskable: "/web/" + iconMaskable,
			SVG:      "/web/" + iconSVG,
		},
		BackgroundColor: ground,
		ThemeColor:      ground,
		LoadingLabel:    text["starting"],
		Resources:       relative{},
		Styles:          []string{"/web/style.css"},
		Scripts:         []string{"/web/theme.js", "/web/program.js", "/web/host.js defer", "/web/reader.js defer", "/web/waiting.js defer"},
		Version:         versionMark,
		// The host compresses the wasm, and then Content-Length is not its
		// size: progress would run to 400 %.
		WasmContentLength: strconv.Itoa(wasmSize),
	})
	if err != nil {
		return err
	}
	// Ours replace them: web/style.css has the loader, web/sw.js.tmpl is the
	// service worker.
	for _, name := range []string{"app.css", workerFile} {
		if err := os.Remove(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	if err := rewrite(filepath.Join(dir, "index.html"), fixPage); err != nil {
		return err
	}
	if err := rewrite(filepath.Join(dir, "app.js"), fixScript); err != nil {
		return err
	}
	for view, label := range app.Pages() {
		if err := rewrite(filepath.Join(dir, view+".html"), func(page []byte) ([]byte, error) { return fixView(page, view, app.Title(view, label)) }); err != nil {
			return err
		}
	}
	if err := moveEmbed(dir); err != nil {
		return err
	}
	return rewrite(filepath.Join(dir, "manifest.webmanifest"), fixManifest)
}

// moveEmbed gives the page for frames of other pages a directory of its own, so that its address needs no .html.
func moveEmbed(dir string) error {
	from, to := filepath.Join(dir, app.EmbedPath+".html"), filepath.Join(dir, app.EmbedPath, "index.html")
	if err := os.Mkdir(filepath.Dir(to), 0o755); err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return rewrite(to, fixEmbed)
}

// rewrite replaces the content of a file by what fix makes of it.
func rewrite(name string, fix func([]byte) ([]byte, error)) error {
	content, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	content, err = fix(content)
	if err != nil {
		return fmt.Errorf("%s: %w", filepath.Base(name), err)
	}
	return os.WriteFile(name, content, 0o644)
}

// copyWeb copies the files of web, but for the templates. Directories in it are
// copied with what they hold.
func copyWeb(to, web string) error {
	return filepath.WalkDir(web, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(web, name)
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return os.MkdirAll(filepath.Join(to, rel), 0o755)
		}
		if strings.HasSuffix(name, templateExt) || strings.HasSuffix(name, ".d.ts") {
			return nil
		}
		content, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		if filepath.Ext(name) == ".js" {
			content = fill(content, template.JSEscapeString)
		}
		return os.WriteFile(filepath.Join(to, rel), content, 0o644)
	})
}
