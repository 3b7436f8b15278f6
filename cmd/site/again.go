package main

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// againPage is what the service worker shows to a reader who comes again: the page without what is folded away or far below, three
// quarters of its elements. The program is at hand then, and draws those a moment later.
const againPage = "again.html"

// writeAgain makes it of index.html.
func writeAgain(dir string) error {
	whole, err := os.ReadFile(filepath.Join(dir, "index.html"))
	if err != nil {
		return err
	}
	doc, err := html.Parse(bytes.NewReader(whole))
	if err != nil {
		return err
	}
	for _, n := range slices.Collect(doc.Descendants()) {
		switch {
		case n.DataAtom == atom.Head:
			n.AppendChild(element(atom.Meta, "name", "robots", "content", "noindex"))
		case outOfSight(n):
			n.Parent.RemoveChild(n)
		}
	}
	var b bytes.Buffer
	if err := html.Render(&b, doc); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, againPage), b.Bytes(), 0o644)
}

func outOfSight(n *html.Node) bool {
	within := strings.Fields(attr(n.Parent, "class"))
	return attr(n, "class") == "main b" || n.DataAtom == atom.Footer ||
		slices.Contains(within, "why") || slices.Contains(within, "twin") && n.DataAtom != atom.Summary
}
