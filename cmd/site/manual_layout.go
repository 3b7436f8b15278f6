package main

import (
	"bytes"
	_ "embed"
	"html/template"

	"golang.org/x/net/html/atom"
)

// manualPolicy is [servicesPolicy] with the frame of a live card, and with the copies of pictures that web/manual.js makes.
const manualPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; base-uri 'none'; " +
	"form-action 'none'; frame-src 'self'; connect-src 'self'"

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
			link.Links = sectionLinks(from, link.URL)
		}
		links, current = append(links, link), current || link.Current
	}
	return links, current
}

// sectionLinks returns the links to the sections of a page, which is at a URL.
func sectionLinks(page *manualPage, url string) (links []navLink) {
	for _, heading := range elements(page.body, atom.H2) {
		links = append(links, navLink{Text: textOf(heading), URL: url + "#" + attr(heading, "id")})
	}
	return links
}

// layOut returns the complete HTML of a page.
func layOut(page *manualPage, parts []*entry) ([]byte, error) {
	body, err := innerHTML(page.body)
	if err != nil {
		return nil, err
	}
	links, _ := navigation(parts, page)
	if page.source == essaySource {
		links = sectionLinks(page, relativePath(page.path, sitePath(essaySource)))
	}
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
		"IsEssay":  page.source == essaySource,
		"Links":    links,
	})
	return b.Bytes(), err
}
