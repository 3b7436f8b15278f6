package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// searchPath is the list of what web/search.js can find.
const searchPath = manualDir + "/search-index.js"

// searchEntry is a page, a section or a setting.
type searchEntry struct {
	Title string `json:"title"`
	Page  string `json:"page"`
	URL   string `json:"url"`   // relative to the manual's directory
	Label string `json:"label"` // of a page, in the index
	Text  string `json:"text"`  // up to the next heading, or that of a setting's row
	Rank  int    `json:"rank"`  // 2 for the common questions, 1 for the other pages before the reference, and otherwise 0
}

const (
	questionsSource = manualDir + "/guide.md"
	// leadingParts is the number of the index's parts that precede the reference.
	leadingParts = 2
)

// searchIndex returns the content of searchPath, in the order of the index.
func searchIndex(parts, lines []*entry) ([]byte, error) {
	var found []searchEntry
	for _, line := range lines {
		part := slices.IndexFunc(parts, func(part *entry) bool { return slices.Contains(part.entries, line) })
		for _, e := range searchEntries(line) {
			if line.page.source == questionsSource {
				e.Rank = 2
			} else if 0 <= part && part < leadingParts {
				e.Rank = 1
			}
			found = append(found, e)
		}
	}
	data, err := json.Marshal(found)
	return fmt.Appendf(nil, "window.manualSearchIndex = %s;\n", data), err
}

// searchEntries divides the text of a page among the page itself, its sections and its settings.
func searchEntries(line *entry) []searchEntry {
	url := relativePath(contentsPath, line.page.path)
	entries := []searchEntry{{Title: line.page.title, Page: line.description, URL: url, Label: line.text}}
	section := 0
	var visit func(*html.Node)
	visit = func(n *html.Node) {
		part := searchEntry{Page: line.page.title, URL: url + "#" + attr(n, "id")}
		switch {
		case n.Type == html.TextNode:
			entries[section].Text += n.Data
		case n.DataAtom == atom.H1:
		case n.DataAtom == atom.H2, n.DataAtom == atom.H3, n.DataAtom == atom.H4:
			part.Title = textOf(n)
			section = len(entries)
			entries = append(entries, part)
		case n.DataAtom == atom.Tr && attr(n, "id") != "":
			part.Title = textOf(elements(n, atom.Td)[0])
			part.Text = textOf(n)
			entries = append(entries, part)
		default:
			for child := range n.ChildNodes() {
				visit(child)
			}
		}
	}
	visit(line.page.body)
	for i := range entries {
		entries[i].Text = strings.Join(strings.Fields(entries[i].Text), " ")
	}
	return entries
}

// markSettings gives an ID to each row of a table whose first column is headed "Key" or "Setting".
func markSettings(table *html.Node) {
	if !slices.Contains([]string{"Key", "Setting"}, textOf(elements(table, atom.Th)[0])) {
		return
	}
	for _, row := range elements(table, atom.Tr)[1:] {
		if keys := elements(elements(row, atom.Td)[0], atom.Code); keys != nil {
			setAttr(row, "id", "key-"+gitHubAnchor(strings.ReplaceAll(textOf(keys[0]), ".", " ")))
		}
	}
}
