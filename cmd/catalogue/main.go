// Command catalogue gathers all text of the site in one catalogue, and puts a translation of it in the place of the English.
//
//	catalogue > build/messages.pot                the catalogue, a template of GNU gettext
//	catalogue -pseudo > pseudo.po                 a translation that only has accents, to see what is missing
//	catalogue -po app/text/de.po -out build/text  sources in that language, for go build -overlay build/text/overlay.json
//
// It runs in the root of the repository. See docs/embedding.md.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// scope is the sources that a catalogue covers.
type scope struct {
	roots   []string // files and directories
	skipped []string // the names of directories below them
}

const formatsDir = "cmd/partsize/formats"

var (
	// site is the text that the site may show.
	site = scope{[]string{"app/internal", "calc", "cmd/site/text.go"}, []string{"testdata", "trace", "diff", "changes"}}
	// answers is the text of all answers and warnings of the CLI. It is translated only to test that words decide nothing.
	answers = scope{[]string{"calc", formatsDir}, []string{"testdata", "trace"}}
)

func main() {
	accents := flag.Bool("pseudo", false, "write a translation that is the English with accents")
	from := flag.String("po", "", "the translation to put in, `FILE`")
	out := flag.String("out", "build/text", "with -po, the `DIR` for the translated sources and overlay.json")
	ofCLI := flag.Bool("answers", false, "cover the answers and warnings of the CLI in place of the site, for tests")
	flag.Parse()

	covered := site
	if *ofCLI {
		covered = answers
	}
	sources, err := covered.load(".")
	switch {
	case err != nil:
	case flag.NArg() > 0:
		err = fmt.Errorf("unexpected argument %q; see catalogue -help", flag.Arg(0))
	case *from != "":
		err = overlay(sources, *from, *out)
	case *accents:
		err = write(os.Stdout, sources, "en-XA", pseudo)
	default:
		err = write(os.Stdout, sources, "", func(*message) string { return "" })
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "catalogue:", err)
		os.Exit(1)
	}
}

// load reads the sources below the root of the repository.
func (c scope) load(root string) (all []*source, err error) {
	files := os.DirFS(root)
	for _, dir := range c.roots {
		err := fs.WalkDir(files, dir, func(name string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return fmt.Errorf("%w; run catalogue in the root of the repository", err)
			case entry.IsDir() && slices.Contains(c.skipped, entry.Name()):
				return fs.SkipDir
			case !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
				return nil
			}
			code, err := fs.ReadFile(files, name)
			if err != nil {
				return err
			}
			s, err := parse(name, string(code))
			all = append(all, s)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// overlay writes the sources as a translation has them, and the file that tells the go command where they are.
func overlay(sources []*source, from, out string) error {
	content, err := os.ReadFile(from)
	if err != nil {
		return fmt.Errorf("-po: %w", err)
	}
	t, err := read(content, sources)
	if err != nil {
		return fmt.Errorf("%s: %w", from, err)
	}
	replace := map[string]string{}
	for _, s := range sources {
		to := filepath.Join(out, s.name+".txt") // or go ./... would take it for a package
		if err := errors.Join(os.MkdirAll(filepath.Dir(to), 0o755), os.WriteFile(to, []byte(s.in(t)), 0o644)); err != nil {
			return err
		}
		replace[s.name] = to
	}
	list, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	fmt.Printf("%s: %d messages in %s, %d stay English\n", from, len(t.texts), t.language, t.missing)
	return os.WriteFile(filepath.Join(out, "overlay.json"), list, 0o644)
}
