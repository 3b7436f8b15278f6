package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/link"
)

const docsHelp = `usage: partsize docs FILE|DIR … [--check] [FLAG …]

Keeps pictures in Markdown up to date. For each fenced block with the language
"partsize", it writes the card as an SVG beside the file, and keeps a linked
picture under the block. It changes nothing but its own text and pictures.
A directory stands for its .md, .markdown and .mdx files at any depth.

A block contains a link, or settings as for "partsize render", or both:
  view=sizing
  throughput=50MB/s partitions=24 replication.factor=3
  brokers=6 retention.ms=3d   # a comment
name=NAME names the picture (default: its number in the file), and theme=THEME
sets its theme. To hide a block from readers, put it between the lines
"<!-- partsize" and "-->" instead of fences.
vary=segment.ms:7d,1d,6h writes a picture for each of two to five values of a
setting or of at, with links that the site's script turns into buttons.

  --check           Change nothing, and list the pictures that are out of date
  --theme auto|light|dark
                    Theme of the blocks that set none (default auto)
  --site URL        Where the site is hosted (default: the link's site,
                    $PARTSIZE_SITE, or ` + defaultSite + `)

See ` + manualSite + `embedding.html
Exit codes: 0 all pictures are up to date, 1 --check found one that is not,
2 bad input. An invalid block is left as it is. If it has vary, no file is
changed.
`

const maxMarkdownSize = 64 << 20

func docsCommand(t *terminal, args []string) error {
	flags := flag.NewFlagSet("docs", flag.ContinueOnError)
	common, check := newCardFlags(flags), flags.Bool("check", false, "")
	paths, err := parseArguments(flags, args)
	if err != nil {
		return t.asked(err, docsHelp)
	}
	if len(paths) == 0 {
		return bad("specify Markdown files or directories, as in: partsize docs README.md docs", "docs: no files")
	}
	if err := common.check(); err != nil {
		return err
	}
	files, errs := markdownFiles(paths)
	var documents []*document
	for _, name := range files {
		d := &document{terminal: t, name: name, flags: common, check: *check}
		d.load()
		documents = append(documents, d)
	}
	drawAll(documents)
	if slices.ContainsFunc(documents, (*document).hasInvalidFigure) {
		for _, d := range documents {
			errs = append(errs, d.errs...)
			for _, p := range d.pictures {
				errs = append(errs, p.errs...)
			}
		}
		return errors.Join(errs...)
	}
	stale := false
	for _, d := range documents {
		d.update()
		errs, stale = append(errs, d.errs...), stale || d.stale
	}
	if err := errors.Join(errs...); err != nil || !stale {
		return err
	}
	t.report("hint: run the same command without --check, and commit the result")
	return errFindings
}

// markdownFiles expands directories. It skips hidden directories, node_modules and symbolic links inside them.
func markdownFiles(paths []string) (files []string, errs []error) {
	for _, root := range paths {
		if info, err := os.Stat(root); err != nil {
			errs = append(errs, bad("specify Markdown files or directories", "%s: %v", root, plainError(err)))
			continue
		} else if info.Mode().IsRegular() {
			files = append(files, filepath.Clean(root))
			continue
		}
		_ = fs.WalkDir(os.DirFS(root), ".", func(path string, entry fs.DirEntry, err error) error {
			switch name := filepath.Join(root, path); {
			case err != nil:
				errs = append(errs, fmt.Errorf("%s: %v", name, plainError(err)))
			case entry.IsDir() && path != "." && isHiddenOrInstalled(entry.Name()):
				return fs.SkipDir
			case entry.Type().IsRegular() && slices.Contains([]string{".md", ".markdown", ".mdx"}, strings.ToLower(filepath.Ext(path))):
				files = append(files, name)
			}
			return nil
		})
	}
	slices.Sort(files)
	return slices.Compact(files), errs
}

// document is a Markdown file that is being checked or updated.
type document struct {
	*terminal
	name  string
	flags cardFlags
	check bool

	lines    []string // nil if the file has no blocks
	blocks   []markdownBlock
	pictures []picture // one for each block

	stale bool
	errs  []error
}

// picture is the result of a block.
type picture struct {
	files    []svgFile
	varied   bool
	markdown string
	headline string // not written, because it contradicts a card that the reader has edited
	warnings []string
	errs     []error
}

type svgFile struct{ name, content string }

func (d *document) hasInvalidFigure() bool {
	return slices.ContainsFunc(d.pictures, func(p picture) bool { return p.varied && p.errs != nil })
}

// checkNames refuses each block that would overwrite a picture of an earlier one.
func (d *document) checkNames() {
	owners := map[string]int{}
	for i := range d.pictures {
		p, line := &d.pictures[i], d.blocks[i].line
		for _, file := range p.files {
			if first, taken := owners[strings.ToLower(file.name)]; taken {
				p.errs = d.at(line, fmt.Errorf("the block at line %d has the same name; use another name", first+1))
				break
			}
			owners[strings.ToLower(file.name)] = line
		}
	}
}

// at prefixes every line of an error with the file and a line number, which starts at 0.
func (d *document) at(line int, err error) (errs []error) {
	for _, one := range splitErrors(err) {
		hint := ""
		if usage, ok := errors.AsType[*usageError](one); ok && usage.hint != "" {
			hint = "; " + usage.hint
		}
		errs = append(errs, fmt.Errorf("%s:%d: %s%s", calc.Printable(d.name), line+1, calc.Printable(one.Error()), hint))
	}
	return errs
}

func (d *document) load() {
	data, err := d.readFile(d.name, maxMarkdownSize)
	if err != nil {
		d.errs = append(d.errs, err)
		return
	}
	lines := slices.Collect(strings.Lines(string(data)))
	blocks, strays := findBlocks(lines)
	for _, line := range strays {
		d.errs = append(d.errs, d.at(line, errors.New("this generated text follows no partsize block; move it under its block, or delete it with its markers"))...)
	}
	if len(blocks) > 0 {
		d.lines, d.blocks, d.pictures = lines, blocks, make([]picture, len(blocks))
	}
}

// update checks or writes the pictures and the text under the blocks.
func (d *document) update() {
	lines := d.lines
	var text strings.Builder
	copied := 0
	for i, p := range d.pictures {
		b := &d.blocks[i]
		if p.errs != nil {
			d.errs = append(d.errs, p.errs...)
			continue
		}
		for _, warning := range p.warnings {
			d.report("warning: %s:%d: %s", d.name, b.line+1, warning)
		}
		rewrite, failures := false, len(d.errs)
		for n, file := range p.files {
			textIsCurrent := n > 0 || b.shows(p.markdown, p.headline) // it is reported with the first picture
			rewrite = d.updatePicture(b, file, textIsCurrent) || rewrite
		}
		if !rewrite || len(d.errs) > failures {
			continue
		}
		text.WriteString(strings.Join(lines[copied:b.end], "") + generatedLines(lines, b, p.markdown))
		copied = b.generatedEnd
	}
	if text.WriteString(strings.Join(lines[copied:], "")); !d.check && text.String() != strings.Join(lines, "") {
		if now, err := os.ReadFile(d.name); err == nil && string(now) != strings.Join(lines, "") {
			d.errs = append(d.errs, fmt.Errorf("%s: changed while its pictures were drawn; run the command again", d.name))
		} else if err := writeAtomically(d.name, text.String()); err != nil {
			d.errs = append(d.errs, fmt.Errorf("%s: cannot be written: %v", d.name, plainError(err)))
		}
	}
}

// generatedLines returns the text under a block, with the block's own line ending.
func generatedLines(lines []string, b *markdownBlock, markdown string) string {
	ending := "\n"
	if strings.HasSuffix(lines[b.line], "\r\n") {
		ending = "\r\n"
	}
	text := b.generatedText(markdown, ending)
	if !strings.HasSuffix(lines[b.end-1], "\n") { // the block ends the file
		text = ending + text
	}
	return text
}

// updatePicture checks or writes the SVG file, and reports the block if the picture or its text is out of date.
// The result tells whether the text under the block is to be written too.
func (d *document) updatePicture(b *markdownBlock, file svgFile, textIsCurrent bool) (rewrite bool) {
	name := filepath.Join(filepath.Dir(d.name), file.name)
	var old []byte
	info, err := os.Lstat(name)
	if err == nil && info.Mode().IsRegular() {
		old, err = os.ReadFile(name)
	}
	exists := !errors.Is(err, fs.ErrNotExist)
	current := strings.ReplaceAll(string(old), "\r\n", "\n") == file.content // Git may have converted the line endings
	switch {
	case exists && err != nil:
		err = fmt.Errorf("%s: %v", name, plainError(err))
	case exists && !strings.HasPrefix(string(old), svgSignature):
		err = fmt.Errorf("%s exists and was not written by partsize docs; move it, or set name=NAME", name)
	case current && textIsCurrent:
		return false
	case d.check:
		what := "the text under this block is out of date"
		if !exists {
			what = name + " is missing"
		} else if !current {
			what = name + " is out of date"
		}
		d.stale = true
		_, err = fmt.Fprintln(d.out, calc.Printable(fmt.Sprintf("%s:%d: %s", d.name, b.line+1, what)))
	default:
		if err = writeAtomically(name, file.content); err != nil {
			err = fmt.Errorf("%s cannot be written: %v", name, plainError(err))
		} else {
			_, err = fmt.Fprintln(d.out, calc.Printable(fmt.Sprintf("%s:%d: updated %s", d.name, b.line+1, name)))
		}
	}
	if err != nil {
		d.errs = append(d.errs, d.at(b.line, err)...)
	}
	return err == nil
}

// svgSignature starts every file that the command may overwrite.
const svgSignature = "<!-- Generated by partsize docs. Do not edit. -->"

// drawAll draws the blocks of all documents in parallel.
func drawAll(documents []*document) {
	slots := make(chan struct{}, min(runtime.GOMAXPROCS(0), 4)) // a large cluster takes much memory
	var wg sync.WaitGroup
	for _, d := range documents {
		for i := range d.blocks {
			slots <- struct{}{}
			wg.Go(func() {
				d.pictures[i] = d.draw(&d.blocks[i], i+1)
				<-slots
			})
		}
	}
	wg.Wait()
	for _, d := range documents {
		d.checkNames()
	}
}

var pictureName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$`)

func (d *document) draw(b *markdownBlock, number int) (p picture) {
	if b.problem != "" {
		return picture{errs: d.at(b.line, errors.New(b.problem))}
	}
	in, name := &cardInput{}, strconv.Itoa(number)
	errorLine := b.line // for the problems of the scenario
	for i, line := range b.content {
		var errs []error
		if isLink(line) && strings.Contains(line, "v=") && !strings.HasPrefix(line, "# ") || strings.HasPrefix(line, "http") {
			address := line
			if words := blockKeyword.FindStringIndex(line); words != nil {
				address = line[:words[0]]
			}
			if in.fromLink || len(in.pairs) > 0 {
				errs = append(errs, errors.New("a block can have one link, before its settings"))
			} else {
				view := in.view
				errs = append(errs, in.readLink(address))
				p.varied = p.varied || in.vary != nil
				in.view = cmp.Or(view, in.view)
			}
			line = line[len(address):]
		}
		pairs, err := blockSettings(line)
		errs = append(errs, err)
		for _, pair := range pairs {
			if pair.Key == varyKey {
				p.varied, errorLine = true, b.line+1+i
			}
			switch {
			case pair.Key == "name" && !pictureName.MatchString(pair.Value):
				errs = append(errs, errors.New("invalid name; use up to 64 letters, digits, - and _"))
			case pair.Key == "name":
				name = pair.Value
			case slices.Contains(in.typed, realSetting(pair).Key):
				errs = append(errs, fmt.Errorf("%s is set twice; remove one", pair.Key))
			default:
				errs = append(errs, in.set(pair))
			}
		}
		if err := errors.Join(errs...); err != nil {
			p.errs = append(p.errs, d.at(b.line+1+i, err)...)
		}
	}
	if p.errs == nil && !in.fromLink && len(in.pairs) == 0 && !p.varied {
		p.errs = d.at(b.line, errors.New("the block has no settings; add a link or settings such as retention.ms=7d"))
	}
	if p.errs != nil {
		return p
	}
	var figure *card.Figure
	variants, err := in.variants(nil)
	if err == nil {
		figure, p.warnings, err = in.figure(variants)
	}
	if err != nil {
		p.errs = d.at(errorLine, err)
		return p
	}
	// The extension is part of the name unless it is .md, so that a.md and a.mdx do not share pictures.
	file := strings.TrimSuffix(filepath.Base(d.name), ".md") + ".partsize-" + name + ".svg"
	placement := d.flags.placement(in)
	placement.Image, placement.Theme = "./"+url.PathEscape(file), cmp.Or(in.theme, placement.Theme)
	for i, c := range figure.Cards {
		p.files = append(p.files, svgFile{figure.Image(file, i), svgSignature + "\n" + c.SVG(placement.Theme)})
	}
	p.markdown, p.headline, _ = strings.Cut(strings.TrimSpace(figure.Markdown(placement)), "\n\n")
	return p
}

// blockKeyword ends a link. Other words may belong to it, because the values of a link can have spaces.
var blockKeyword = regexp.MustCompile(`\s(vary|view|name|theme)=`)

// blockWord matches key=value, with the value in double quotes if it has spaces, or any other word.
var blockWord = regexp.MustCompile(`([^\s="]+)\s*=(?:"([^"]*)"|(\S*))|\S+`)

// blockSettings reads the settings in one line of a block.
func blockSettings(line string) (pairs link.Pairs, err error) {
	for _, m := range blockWord.FindAllStringSubmatch(line, -1) {
		switch {
		case strings.HasPrefix(m[0], "#"):
			return pairs, nil
		case m[1] == "":
			return pairs, errors.New(`expected key=value; write a value with spaces as key="a b"`)
		}
		pairs = append(pairs, calc.Pair{Key: m[1], Value: m[2] + m[3]})
	}
	return pairs, nil
}

// writeAtomically replaces a file, so that a reader sees either the old content or the new. It keeps the
// file's permissions, and writes through a symbolic link.
func writeAtomically(name, content string) error {
	mode := fs.FileMode(0o644)
	if target, err := filepath.EvalSymlinks(name); err == nil {
		name = target
	}
	if info, err := os.Stat(name); err == nil {
		if mode = info.Mode().Perm(); mode&0o200 == 0 {
			return fs.ErrPermission
		}
	}
	f, err := os.CreateTemp(filepath.Dir(name), ".partsize-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	_, err = f.WriteString(content)
	if err := cmp.Or(err, f.Chmod(mode), f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), name)
}
