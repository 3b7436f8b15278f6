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
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory/dirfiles"
)

const docsHelp = `usage: partsize docs FILE|DIR … [--check] [FLAG …]

Keeps pictures in Markdown up to date. For each fenced block with the language
"partsize", it writes the card as an SVG beside the file, and keeps a linked
picture and its headline under the block. It changes nothing else.
A directory stands for its .md, .markdown and .mdx files at any depth.

A block contains a command, a link or settings, as for "partsize render":
  size topics.csv brokers=6   # a comment
  fields=brokers,orders:retention
Files are relative to the Markdown file, and must be inside its repository.
fields names up to three inputs that readers can change.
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
			case entry.IsDir() && path != "." && dirfiles.IsHiddenOrInstalled(entry.Name()):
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
	terminal *terminal
	name     string
	flags    cardFlags
	check    bool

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
		errs = append(errs, fmt.Errorf("%s:%d: %s%s", core.Printable(d.name), line+1, core.Printable(one.Error()), hint))
	}
	return errs
}

func (d *document) load() {
	data, err := d.terminal.readFile(d.name, maxMarkdownSize)
	if err != nil {
		d.errs = append(d.errs, err)
		return
	}
	lines := slices.Collect(strings.Lines(string(data)))
	blocks, strays := findBlocks(lines)
	if len(blocks) == 0 && hasBlocksBetweenCRs(string(data)) {
		d.errs = append(d.errs, d.at(0, errors.New("the lines end with CR only; save the file with LF or CRLF line endings"))...)
	}
	for _, line := range strays {
		d.errs = append(d.errs, d.at(line, errors.New("this generated text follows no partsize block; move it under its block, or delete it with its markers"))...)
	}
	if len(blocks) > 0 {
		d.lines, d.blocks, d.pictures = lines, blocks, make([]picture, len(blocks))
	}
}

func hasBlocksBetweenCRs(text string) bool {
	blocks, _ := findBlocks(strings.Split(text, "\r"))
	return len(blocks) > 0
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
			d.terminal.report("warning: %s:%d: %s", d.name, b.line+1, warning)
		}
		rewrite, failures := false, len(d.errs)
		staleText := b.differenceFrom(p.markdown)
		for _, file := range p.files {
			rewrite = d.updatePicture(b, file, staleText) || rewrite
			staleText = "" // it is reported with the first picture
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
func (d *document) updatePicture(b *markdownBlock, file svgFile, staleText string) (rewrite bool) {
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
	case current && staleText == "":
		return false
	case d.check:
		what := staleText
		if !exists {
			what = name + " is missing"
		} else if !current {
			what = name + " is out of date"
		}
		d.stale = true
		_, err = fmt.Fprintln(d.terminal.out, core.Printable(fmt.Sprintf("%s:%d: %s", d.name, b.line+1, what)))
	default:
		if err = writeAtomically(name, file.content); err != nil {
			err = fmt.Errorf("%s cannot be written: %v", name, plainError(err))
		} else {
			_, err = fmt.Fprintln(d.terminal.out, core.Printable(fmt.Sprintf("%s:%d: updated %s", d.name, b.line+1, name)))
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

func (d *document) draw(b *markdownBlock, number int) (p picture) {
	if b.problem != "" {
		return picture{errs: d.at(b.line, errors.New(b.problem))}
	}
	in := &blockInput{name: strconv.Itoa(number), folder: folderOf(d.name)}
	errorLine := b.line // for the problems of the scenario
	for i, line := range b.content {
		if err := in.readLine(line); err != nil {
			p.errs = append(p.errs, d.at(b.line+1+i, err)...)
		}
		if errorLine == b.line && (in.varied || in.fields != "") {
			errorLine = b.line + 1 + i
		}
	}
	p.varied = in.varied
	if p.errs == nil && in.command == nil && !in.fromLink && len(in.pairs) == 0 && !p.varied {
		p.errs = d.at(b.line, errors.New("the block has no settings; add a link, or a command such as: simulate throughput=1MB/s retention=7d"))
	}
	if p.errs != nil {
		return p
	}
	silent := &terminal{folder: in.folder} // blocks are drawn in parallel
	figure, warnings, err := silent.figure(in.command, &in.cardInput, nil)
	if _, isOfCommand := errors.AsType[*usageError](err); isOfCommand && !p.varied {
		errorLine = b.line
	}
	if err != nil {
		p.errs = d.at(errorLine, err)
		return p
	}
	p.warnings = warnings
	// The extension is part of the name unless it is .md, so that a.md and a.mdx do not share pictures.
	file := strings.TrimSuffix(filepath.Base(d.name), ".md") + ".partsize-" + in.name + ".svg"
	placement := d.flags.placement(&in.cardInput)
	placement.Image, placement.Theme = "./"+url.PathEscape(file), cmp.Or(in.theme, placement.Theme)
	for i, c := range figure.Cards {
		p.files = append(p.files, svgFile{figure.Image(file, i), svgSignature + "\n" + c.SVG(placement.Theme)})
	}
	p.markdown = strings.TrimSpace(figure.Markdown(placement))
	return p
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
