package main

import (
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

const (
	// manualDir is the manual's directory, both in the repository and in the site.
	manualDir = "docs"

	publicSite = "https://partsize.github.io/partsize/" // "partsize docs" links its cards to this site
	repository = "https://github.com/partsize/partsize"
)

// rootPages maps the pages that GitHub expects in the repository's root to their place in the site.
var rootPages = map[string]string{
	"CONTRIBUTING.md": manualDir + "/dev/contributing.html",
	"SECURITY.md":     manualDir + "/security.html",
}

// manualPage is one rendered Markdown file.
type manualPage struct {
	source string // path in the repository
	path   string // path in the site
	title  string
	body   *html.Node
}

// repositoryRoot returns the parent of the directory web if it has the manual, and otherwise the working directory.
func repositoryRoot(web string) string {
	parent := filepath.Join(web, "..")
	if _, err := os.Stat(filepath.Join(parent, manualDir)); err == nil {
		return parent
	}
	return "."
}

// writeManual renders the Markdown files of the manual into the site in dir, and copies its other files.
func writeManual(dir string, repo fs.FS) error {
	files, pages := map[string][]byte{}, map[string]*manualPage{}
	add := func(source, sitePath string) error {
		content, err := fs.ReadFile(repo, source)
		switch {
		case err != nil:
			return err
		case files[sitePath] != nil || pages[sitePath] != nil:
			return fmt.Errorf("the manual has two files for %s; rename one", sitePath)
		case path.Ext(source) != ".md":
			files[sitePath] = content
		default:
			if pages[sitePath], err = newManualPage(source, sitePath, string(content)); err != nil {
				return fmt.Errorf("%s: %w", source, err)
			}
		}
		return nil
	}
	sources, err := manualSources(repo)
	if err != nil {
		return err
	}
	for _, source := range sources {
		if err := add(source, sitePath(source)); err != nil {
			return err
		}
	}
	parts, lines, err := readIndex(pages)
	if err != nil {
		return err
	}
	for _, line := range lines {
		for _, former := range line.formerPaths { // a copy, unlike a redirect in HTML, keeps the fragment of a link
			if err := add(line.page.source, former); err != nil {
				return err
			}
		}
	}
	if files[searchPath], err = searchIndex(parts, lines); err != nil {
		return err
	}
	for _, page := range pages {
		if page.source == essaySource {
			if err := addLoop(page, dir); err != nil {
				return err
			}
		}
		if files[page.path], err = layOut(page, parts); err != nil {
			return fmt.Errorf("%s: %w", page.path, err)
		}
	}
	for name, content := range files {
		name = filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(name, content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// manualSources returns the paths of the manual's files in the repository, except hidden ones.
func manualSources(repo fs.FS) (sources []string, err error) {
	err = fs.WalkDir(repo, manualDir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !strings.Contains(name, "/.") {
			sources = append(sources, name)
		}
		return err
	})
	for name := range rootPages {
		sources = append(sources, name)
	}
	return sources, err
}

func newManualPage(source, sitePath, text string) (*manualPage, error) {
	body, err := parseMarkdown(text, gitHubAnchor)
	if err != nil {
		return nil, err
	}
	titles := elements(body, atom.H1)
	if len(titles) != 1 {
		return nil, fmt.Errorf(`found %d titles; start the page with one line "# Title"`, len(titles))
	}
	page := &manualPage{source: source, path: sitePath, title: textOf(titles[0]), body: body}
	relink(body, source, page.path)
	sizeCards(body)
	for _, n := range elements(body, atom.Pre, atom.Table) {
		setAttr(n, "tabindex", "0") // it may scroll sideways, which must work with the keyboard
		switch {
		case n.DataAtom == atom.Table:
			markSettings(n)
			labelCells(n)
		case isDrawnBlock(n):
			n.Parent.RemoveChild(n) // the card below it shows the same inputs
		}
	}
	return page, nil
}

// labelCells copies the column headings into the cells, for phones, which show each row as a block.
func labelCells(table *html.Node) {
	headings := elements(table, atom.Th)
	for i, cell := range elements(table, atom.Td) {
		setAttr(cell, "data-label", textOf(headings[i%len(headings)]))
	}
	for _, heading := range headings {
		if heading.FirstChild == nil { // screen readers would announce an empty heading
			heading.DataAtom, heading.Data = atom.Td, "td"
		} else {
			setAttr(heading, "scope", "col")
		}
	}
}

// isDrawnBlock reports whether n is a "partsize" code block with its picture below it.
func isDrawnBlock(n *html.Node) bool {
	if n.DataAtom != atom.Pre || attr(n.FirstChild, "class") != "language-partsize" {
		return false
	}
	next := n.NextSibling
	for next != nil && next.Type != html.ElementNode {
		next = next.NextSibling
	}
	return next != nil && len(elements(next, atom.Img)) > 0
}

// hasCards reports whether the page has a picture that links to a scenario. web/card.js makes those interactive.
func (p *manualPage) hasCards() bool {
	for _, picture := range elements(p.body, atom.Img) {
		if strings.HasPrefix(attr(picture.Parent, "href"), relativePath(p.path, "")+"#") {
			return true
		}
	}
	return false
}

// relink rewrites the links and images of the Markdown file source for the site's page at pagePath.
func relink(body *html.Node, source, pagePath string) {
	for _, n := range elements(body, atom.A, atom.Img) {
		key := "href"
		if n.DataAtom == atom.Img {
			key = "src"
		}
		setAttr(n, key, siteURL(attr(n, key), source, pagePath))
		if strings.Contains(attr(n, "href"), "://") {
			setAttr(n, "rel", "noreferrer")
		}
	}
}

// siteURL translates a link in the Markdown file source to a link from the site's page at pagePath.
// It is relative if the site has the target. Other files of the repository are linked on GitHub.
func siteURL(link, source, pagePath string) string {
	if rest, ok := strings.CutPrefix(link, publicSite); ok {
		return relativePath(pagePath, "") + rest
	}
	if u, err := url.Parse(link); err != nil || u.IsAbs() || u.Host != "" || u.Path == "" {
		return link
	}
	file, fragment := link, ""
	if i := strings.IndexAny(link, "?#"); i >= 0 {
		file, fragment = link[:i], link[i:]
	}
	target := path.Join(path.Dir(source), file)
	switch {
	case rootPages[target] == "" && !strings.HasPrefix(target+"/", manualDir+"/"):
		return repository + "/blob/main/" + target + fragment
	case target == indexSource: // the service worker knows it by this address
		return relativePath(pagePath, manualDir+"/") + fragment
	case path.Ext(target) == "": // a directory, whose pages the index lists
		return relativePath(pagePath, manualDir+"/") + "#" + sectionID(target)
	}
	return relativePath(pagePath, sitePath(target)) + fragment
}

// sitePath returns the path in the site of a file of the manual.
func sitePath(source string) string {
	if moved, ok := rootPages[source]; ok {
		return moved
	}
	if source == indexSource {
		return contentsPath
	}
	if name, ok := strings.CutSuffix(source, ".md"); ok {
		return name + ".html"
	}
	return source
}

// relativePath returns the URL of the site's path target, relative to the page at from.
func relativePath(from, target string) string {
	up := ""
	for dir := path.Dir(from); dir != "."; dir = path.Dir(dir) {
		if rest, ok := strings.CutPrefix(target, dir+"/"); ok {
			target = rest
			break
		}
		up += "../"
	}
	if up+target == "" {
		return "./"
	}
	return up + target
}
