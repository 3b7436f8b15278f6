package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/net/html"

	"github.com/partsize/partsize/calc/chart"
)

// completeStyle adds the rules of charts and cards to the site's style sheet, and a rule for each data-style of the prerendered start
// page. That is geometry from the engine, which the content security policy forbids as inline style.
func completeStyle(dir string) error {
	page, err := os.ReadFile(filepath.Join(dir, "index.html"))
	if err != nil {
		return err
	}
	doc, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return err
	}
	var geometry []byte
	for n := range doc.Descendants() {
		if style := attr(n, "data-style"); style != "" {
			geometry = fmt.Appendf(geometry, "#%s{%s}\n", attr(n, "id"), style)
		}
	}
	part := filepath.Join(dir, "web", "card.css")
	cards, err := os.ReadFile(part)
	if err != nil {
		return err
	}
	if err := os.Remove(part); err != nil {
		return err
	}
	return rewrite(filepath.Join(dir, styleSheet), func(css []byte) ([]byte, error) {
		return slices.Concat([]byte(chart.CSS), geometry, css, cards), nil
	})
}
