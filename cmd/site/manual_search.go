package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// searchPath is the list of what web/search.js can find. It is a script, so that the policy need not allow connections.
const searchPath = manualDir + "/search-index.js"

// searchEntry is a page, a heading or a setting.
type searchEntry struct {
	Title string `json:"title"`
	Page  string `json:"page"`
	URL   string `json:"url"`  // relative to the manual's directory
	Text  string `json:"text"` // further words that find it
}

// searchIndex returns the content of searchPath, in the order of the index.
func searchIndex(lines []*entry) ([]byte, error) {
	var found []searchEntry
	for _, line := range lines {
		url := relativePath(contentsPath, line.page.path)
		found = append(found, searchEntry{line.page.title, line.description, url, line.text})
		for _, n := range elements(line.page.body, atom.H2, atom.H3, atom.H4, atom.Tr) {
			switch id := attr(n, "id"); {
			case n.DataAtom != atom.Tr:
				found = append(found, searchEntry{textOf(n), line.page.title, url + "#" + id, ""})
			case id != "":
				key, text := textOf(elements(n, atom.Td)[0]), strings.Join(strings.Fields(textOf(n)), " ")
				found = append(found, searchEntry{key, line.page.title, url + "#" + id, text})
			}
		}
	}
	data, err := json.Marshal(found)
	return fmt.Appendf(nil, "window.manualSearchIndex = %s;\n", data), err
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
