package main

import (
	"bytes"
	_ "embed"
	"html/template"

	"golang.org/x/net/html/atom"
)

// manualPolicy also allows the frame of a live card.
const manualPolicy = servicesPolicy + "; frame-src 'self'"

//go:embed manual.html
var manualHTML string

var manualTemplate = template.Must(template.New("manual").Parse(manualHTML))

// navLink is a link of the navigation, or a group if it has no URL, with the links below it.
type navLink struct {
	Text, URL string
	Current   bool // it is the page that is shown, or a group with that page
	Links     []navLink
}

// navigation returns the entries of the index as links from a page, with that page's headings.
func navigation(entries []*entry, from *manualPage) (links []navLink, current bool) {
	for _, e := range entries {
		link := navLink{Text: e.text}
		if e.page == nil {
			link.Links, link.Current = navigation(e.entries, from)
		} else if link.URL, link.Current = relativePath(from.path, e.page.path), e.page.source == from.source; link.Current {
			for _, heading := range elements(from.body, atom.H2) {
				link.Links = append(link.Links, navLink{Text: textOf(heading), URL: link.URL + "#" + attr(heading, "id")})
			}
		}
		links, current = append(links, link), current || link.Current
	}
	return links, current
}

// layOut returns the complete HTML of a page.
func layOut(page *manualPage, parts []*entry) ([]byte, error) {
	body, err := innerHTML(page.body)
	if err != nil {
		return nil, err
	}
	links, _ := navigation(parts, page)
	var b bytes.Buffer
	err = manualTemplate.Execute(&b, map[string]any{
		"Title":    page.title,
		"Policy":   manualPolicy,
		"Site":     relativePath(page.path, ""),
		"Contents": relativePath(page.path, manualDir+"/"),
		"Source":   repository + "/blob/main/" + page.source,
		"Body":     template.HTML(body),
		"HasCards": page.hasCards(),
		"IsIndex":  page.source == indexSource,
		"Links":    links,
	})
	return b.Bytes(), err
}
