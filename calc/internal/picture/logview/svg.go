//text:no
package logview

import (
	"html"
	"math"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
)

// canvas writes SVG elements. Their classes are in calc/chart/chart.css. Attribute values have single quotes, as in
// package chart.
type canvas struct{ strings.Builder }

func number(v float64) string { return strconv.FormatFloat(math.Round(v*10)/10+0, 'f', -1, 64) }

// share formats a fraction of the width.
func share(v float64) string { return strconv.FormatFloat(100*v, 'f', 2, 64) + "%" }

// path is the data of a path element.
type path string

func from(x, y float64) path          { return path("").from(x, y) }
func (p path) from(x, y float64) path { return p + path("M"+number(x)+" "+number(y)) }
func (p path) to(x, y float64) path   { return p + path("L"+number(x)+" "+number(y)) }
func (p path) across(x float64) path  { return p + path("H"+number(x)) }
func (p path) down(y float64) path    { return p + path("V"+number(y)) }
func (p path) closed() path           { return p + "Z" }

// box returns a rectangle between two positions.
func box(left, right, top, height float64) path {
	return from(left, top).across(right).down(top + height).across(left).closed()
}

// element writes an element without content. The selector is a tag with classes, such as "rect.plate".
func (c *canvas) element(selector string, attributes ...string) {
	c.open(selector, attributes...)
	tag, _, _ := strings.Cut(selector, ".")
	c.close(tag)
}

func (c *canvas) open(selector string, attributes ...string) {
	tag, classes, _ := strings.Cut(selector, ".")
	c.WriteString("<" + tag)
	classes = strings.TrimSpace(strings.ReplaceAll(classes, ".", " "))
	if classes != "" {
		c.WriteString(" class='" + classes + "'")
	}
	for i := 0; i < len(attributes); i += 2 {
		c.WriteString(" " + attributes[i] + "='" + attributes[i+1] + "'")
	}
	c.WriteByte('>')
}

func (c *canvas) close(tag string) { c.WriteString("</" + tag + ">") }

// stretched opens a drawing that is 1,000 units wide, whatever its width on screen is.
func (c *canvas) stretched(height float64) {
	c.open("svg.stretched", "width", "100%", "height", number(height), "viewBox", "0 0 1000 "+number(height), "preserveAspectRatio", "none")
}

func (c *canvas) path(classes string, p path, attributes ...string) {
	c.element("path."+classes, append(attributes, "d", string(p))...)
}

// The anchors of a text.
const start, middle, end = "start", "middle", "end"

// text writes a label with the marks of [svgtext.Marked]. It skips an empty one.
func (c *canvas) text(classes string, x, y float64, anchor, label string) {
	c.textAt(classes, number(x), y, anchor, label)
}

func (c *canvas) textAt(classes, x string, y float64, anchor, label string) {
	if label == "" {
		return
	}
	c.open("text."+classes, "x", x, "y", number(y), "text-anchor", anchor)
	for _, word := range svgtext.Marked(label) {
		switch text := html.EscapeString(word.Text); {
		case word.Strong:
			c.WriteString("<tspan class='figure-text'>" + text + "</tspan>")
		case word.Code:
			c.WriteString("<tspan class='key-text'>" + text + "</tspan>")
		default:
			c.WriteString(text)
		}
	}
	c.close("text")
}

func clamp(v, low, high float64) float64 { return max(low, min(v, high)) }

// classes holds the CSS class of each state.
var classes = [...]string{
	Active: "is-active", Closed: "is-closed", Expired: "is-past", Deleted: "is-deleted", Cleaned: "is-closed", Dirty: "is-past",
	Future: "is-risk", Uploaded: "is-remote", AtRisk: "is-risk", Orphaned: "is-orphan", Listed: "is-closed", Lost: "is-lost",
}

// fileNames returns the name of a segment's file, in full and without its leading zeros. A scan does not see it.
func (l *Log) fileNames(f *File) []string {
	base, isListed := l.names[f.Base]
	if l.source.Basis < present.Scanned {
		base = f.Base
	} else if !isListed {
		return nil
	}
	digits, suffix := strconv.FormatInt(int64(base), 10), ".log`"
	if f.State == Deleted {
		suffix = ".log.deleted`"
	}
	padded := func(width int) string { return strings.Repeat("0", max(width-len(digits), 0)) + digits + suffix }
	return []string{"`" + padded(20), "`…" + padded(7), "`…" + padded(0)}
}
