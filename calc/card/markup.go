package card

import (
	"cmp"
	"fmt"
	"html"
	"strings"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/link"
)

// Placement says where a card is shown and what it leads to.
type Placement struct {
	Site  string // the URL of the site, with a trailing slash
	Image string // the URL of the picture; if empty, the picture is part of the snippet
	Theme chart.Theme
	Lock  []string // settings that readers of the live card cannot change
}

// safeInURL are the characters that need no escape in a URL inside Markdown or an HTML attribute.
const safeInURL = "-._~:/?#@=&%+,;!"

// URL returns the address of the live scenario.
func (c *Card) URL(site string) string {
	// Without a fragment, the site shows its start page.
	return textfmt.PercentEncode(site, safeInURL+"[]") + "#" + textfmt.PercentEncode(cmp.Or(c.Fragment, "v=1"), safeInURL)
}

// DataURL returns the picture as a URL. Unlike Base64, this encoding compresses well.
func (c *Card) DataURL(theme chart.Theme) string {
	return "data:image/svg+xml," + textfmt.PercentEncode(strings.ReplaceAll(c.SVG(theme), "\n", ""), "-._~:/=,;'@") //text:no
}

func (c *Card) image(p Placement) string {
	if p.Image == "" {
		return c.DataURL(p.Theme)
	}
	return textfmt.PercentEncode(p.Image, safeInURL)
}

// headline returns the headline as a sentence.
func (c *Card) headline() string { return oneLine(strings.TrimSuffix(c.Headline.String(), ".") + ".") }

// results returns the text by which the values of a figure are compared.
func (c *Card) results() string { return oneLine(c.headline() + " " + c.aside) }

// Text returns the headline and the summary.
func (c *Card) Text() string { return oneLine(c.headline() + " " + c.Summary.String()) }

// Alt returns the picture's text alternative.
func (c *Card) Alt() string {
	text := c.Text()
	if strings.Contains(oneLine(c.Note.String()), oneLine(c.Summary.String())) {
		text = c.headline()
	}
	return oneLine(text + " " + c.Note.String() + " " + c.Inputs + " " + c.Assumptions)
}

func oneLine(text string) string {
	return strings.Join(strings.FieldsFunc(core.Printable(text), func(r rune) bool { return r == ' ' }), " ")
}

// escapeMarkdown returns text that stays text in CommonMark, Python-Markdown and MDX. Character references
// work in all of them, and backslashes do not.
func escapeMarkdown(text string) string {
	var b strings.Builder
	for i, r := range text {
		inWord := r == '_' && i > 0 && i+1 < len(text) && isLetter(text[i-1]) && isLetter(text[i+1])
		if strings.ContainsRune("\\`*_[]<>&|{}$~\"", r) && !inWord || i == 0 && strings.ContainsRune("#+-=", r) {
			fmt.Fprintf(&b, "&#%d;", r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

func isLetter(c byte) bool { return 'a' <= c|0x20 && c|0x20 <= 'z' }

// Markdown returns the picture as a link to the live scenario, and the headline as a paragraph.
func (c *Card) Markdown(p Placement) string {
	return c.markdownPicture(p) + "\n\n" + escapeMarkdown(c.headline()) + "\n"
}

func (c *Card) markdownPicture(p Placement) string {
	// The title tells web/card.js what the link does not say. It is read by a program, so it is never translated.
	var parameters []string
	if c.View == Metadata {
		parameters = append(parameters, "Metadata check") //text:no
	} else if c.View == Log {
		parameters = append(parameters, "Segment files") //text:no
	}
	if names := c.fieldNames(); names != "" {
		parameters = append(parameters, "fields="+escapeMarkdown(names)) //text:no
	}
	if p.Theme == chart.Light || p.Theme == chart.Dark {
		parameters = append(parameters, string(p.Theme)+" theme") //text:no
	}
	title := ""
	if len(parameters) > 0 {
		title = ` "` + strings.Join(parameters, ", ") + `"`
	}
	picture := "![" + escapeMarkdown(c.Alt()) + "](" + c.image(p) + ")"
	if c.Linked {
		picture = "[" + picture + "](" + c.URL(p.Site) + title + ")"
	}
	return picture
}

// Attribute escapes text for an attribute value in HTML and MDX, and keeps template engines from reading it.
func Attribute(text string) string {
	return strings.NewReplacer("&#39;", "'", "{", "&#123;", "}", "&#125;").Replace(html.EscapeString(text))
}

// HTML returns the picture inside a partsize-card element, which loads the live card on request. It is
// also valid MDX. Without scripts, it is a linked picture and its headline.
func (c *Card) HTML(p Placement) string {
	picture := c.htmlPicture(p) + "<br />" + escapeMarkdown(c.headline()) //text:no
	if !c.Linked {
		return picture + pictureStyle() + "\n"
	}
	parameters := link.Pairs{}.With(link.Lock, strings.Join(p.Lock, ",")).With(fields.Option, c.fieldNames())
	if c.View == Metadata {
		parameters = parameters.With(link.View, link.PartMetadata)
	} else if c.View == Log {
		parameters = parameters.With(link.View, link.PartLog)
	}
	return element("partsize-card", parameters, p, picture)
}

//text:no
func (c *Card) htmlPicture(p Placement) string {
	picture := fmt.Sprintf(`<img src="%s" alt="%s" width="688" height="310" />`, Attribute(c.image(p)), Attribute(c.Alt()))
	if !c.Linked {
		return picture
	}
	return fmt.Sprintf(`<a href="%s">%s</a>`, Attribute(c.URL(p.Site)), picture)
}

// pictureStyle fits the pictures into their column where web/card.js does not. MDX accepts no CSS in a style attribute or element.
//
//text:no
func pictureStyle() string {
	const css = `img[width="688"][height="310"]{max-width:100%;height:auto;@media(max-width:480px){aspect-ratio:1}}`
	return `<link rel="stylesheet" href="data:text/css,` + textfmt.PercentEncode(css, "-:;=@") + `" />`
}

// element returns one of the elements of web/card.js, with that script.
func element(name string, parameters link.Pairs, p Placement, content string) string {
	if p.Theme == chart.Light || p.Theme == chart.Dark {
		parameters = parameters.With(link.Theme, string(p.Theme))
	}
	attributes := ""
	for _, pair := range parameters {
		attributes += " " + pair.Key + `="` + Attribute(pair.Value) + `"`
	}
	// Markdown passes a div through as it is, but would put a custom element into a paragraph.
	//text:no
	return fmt.Sprintf("<div>\n<script async src=\"%s\"></script>\n<%s%s>%s</%[2]s>\n<noscript>%[5]s</noscript>\n</div>\n",
		Attribute(textfmt.PercentEncode(p.Site, safeInURL+"[]")+"web/card.js"), name, attributes, content, pictureStyle())
}
