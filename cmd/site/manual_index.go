package main

import (
	"errors"
	"fmt"
	"path"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

const (
	// indexSource lists the pages in their order. GitHub shows it for the directory, and it is the manual's first page.
	indexSource  = manualDir + "/README.md"
	contentsPath = manualDir + "/index.html"
)

// entry is a heading of the index with the entries below it, or a line that links to a page.
type entry struct {
	text, description string
	page              *manualPage // nil for a heading
	formerPaths       []string    // in the site, where the page also appears
	entries           []*entry
}

// readIndex returns the parts of the index, and its lines. A line may name the page's earlier files in the title
// of its link, as in [Sizing](sizing.md "formerly size.md").
func readIndex(pages map[string]*manualPage) (parts, lines []*entry, err error) {
	index := pages[contentsPath]
	if index == nil {
		return nil, nil, fmt.Errorf("%s is missing; it lists the pages", indexSource)
	}
	var group *entry
	directories := map[string]bool{}
	for _, n := range elements(index.body, atom.H2, atom.H3, atom.Li) {
		e := &entry{text: textOf(n)}
		switch {
		case n.DataAtom == atom.H2:
			parts, group = append(parts, e), e
		case group == nil: // the introduction
		case n.DataAtom == atom.H3:
			part := parts[len(parts)-1]
			part.entries, group = append(part.entries, e), e
		default:
			if err := e.readLine(n, pages); err != nil {
				return nil, nil, fmt.Errorf("%s: %q: %w", indexSource, textOf(n), err)
			}
			group.entries, lines = append(group.entries, e), append(lines, e)
			if dir := path.Dir(e.page.path); !directories[dir] {
				directories[dir] = true
				setAttr(n, "id", sectionID(dir))
			}
		}
	}
	return parts, lines, nil
}

func (e *entry) readLine(item *html.Node, pages map[string]*manualPage) error {
	links := elements(item, atom.A)
	if links != nil {
		e.page = pages[path.Join(manualDir, attr(links[0], "href"))]
	}
	if e.page == nil {
		return errors.New("start the line with a link to an existing page, such as [Guide](guide.md)")
	}
	e.text, e.description = textOf(links[0]), strings.TrimLeft(strings.TrimPrefix(e.text, textOf(links[0])), ": ")
	if files, ok := strings.CutPrefix(attr(links[0], "title"), "formerly "); ok {
		for _, file := range strings.Fields(strings.ReplaceAll(files, ",", " ")) {
			e.formerPaths = append(e.formerPaths, sitePath(path.Join(manualDir, file)))
		}
		setAttr(links[0], "title", "")
	}
	return nil
}

// sectionID returns the ID of the first line of the index whose page is in a directory.
func sectionID(dir string) string { return strings.ReplaceAll(dir, "/", "-") }
