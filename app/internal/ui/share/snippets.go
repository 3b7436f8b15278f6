package share

import (
	"cmp"
	"fmt"
	"html"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Options are the user's choices for an embed.
type Options struct {
	Parts  []string // empty for the whole view, or for the default parts of the Partition view
	Locked []string
	Theme  string // "light", "dark", or empty to follow the reader's system
}

// hasFields reports whether readers of the selected parts can change settings.
func (o Options) hasFields() bool {
	return len(o.Parts) == 0 || slices.Contains(o.Parts, link.PartForm) || slices.Contains(o.Parts, link.PartInputs)
}

// markupText escapes text for HTML, and for MDX, which reads Markdown and expressions inside elements.
func markupText(text string) string {
	return strings.NewReplacer("{", "&#123;", "}", "&#125;", "*", "&#42;", "_", "&#95;", "`", "&#96;", "[", "&#91;", `\`, "&#92;", "\n", " ").Replace(html.EscapeString(text))
}

// Snippets are the texts that the dialog offers to copy.
type Snippets struct{ Link, Frame, Element, FrameURL string }

// partHeights are the heights of the parts in a column of 640 pixels.
var partHeights = map[string]int{
	link.PartLog: 370, link.PartAnswer: 360, link.PartChart: 420, link.PartSegments: 230, link.PartTable: 400, link.PartForm: 560,
	link.PartLanes: 900, link.PartMetadata: 1900, link.PartInputs: 700, link.PartDetails: 900,
}

// summaryHeights are the heights of link.PartSummary by view.
var summaryHeights = map[string]int{link.SizingView: 720, link.TieredView: 630, link.ServiceView: 860, link.ClusterView: 860}

// NewSnippets returns the snippets for a state. site is the page's URL with a trailing slash, and
// headline is shown where the embed cannot run.
func NewSnippets(site string, state link.State, headline string, o Options) (s Snippets) {
	withFragment := func(url, fragment string) string { return strings.TrimSuffix(url+"#"+fragment, "#") }
	s.Link = withFragment(site, view.Fragment(state))

	state = state.With(link.Try, "").With(link.Example, "") // an embed shows today, and every value as its author's
	parts, height, name := o.Parts, 800, state.Options.Get(link.View)
	if name == link.PartitionView && len(parts) == 0 {
		parts = link.DefaultParts
	}
	if len(parts) > 0 {
		if height = 48; !slices.Contains(link.ViewParts, parts[0]) { // the other parts imply their view
			state = state.With(link.View, "")
		}
		for _, part := range parts {
			height += cmp.Or(partHeights[part], summaryHeights[name])
		}
	}
	if slices.Contains(parts, link.PartAnswer) && !view.HasVolume(view.Entered(state)) {
		height += 90 // the answer names what is missing, and labels the example
	}
	var parameters view.Pairs
	if !slices.Equal(parts, link.DefaultParts) {
		parameters = parameters.With(link.View, strings.Join(parts, ","))
	}
	if o.hasFields() {
		parameters = parameters.With(link.Lock, strings.Join(o.Locked, ","))
	}
	parameters = parameters.With(link.Theme, o.Theme)

	fragment, attributes := state.String(), ""
	if o.Theme != "" { // text must stay readable on any host
		fragment = strings.TrimPrefix(fragment+"&"+link.Background+"=opaque", "&")
	}
	if fragment != "" {
		attributes = ` scenario="` + html.EscapeString(fragment) + `"` //text:no
	}
	for _, p := range parameters {
		fragment += "&" + p.Key + "=" + p.Value
		attributes += " " + p.Key + `="` + html.EscapeString(p.Value) + `"`
	}
	attributes += ` height="` + strconv.Itoa(height) + `"` //text:no
	title := "Kafka disk usage"
	s.FrameURL = withFragment(site+"embed/", strings.TrimPrefix(fragment, "&"))
	// React rejects a style attribute, so the iframe has none.
	//text:no
	s.Frame = fmt.Sprintf(`<iframe src="%s" width="100%%" height="%d" frameBorder="0" loading="lazy" title="%s"></iframe>`,
		html.EscapeString(s.FrameURL), height, html.EscapeString(title))
	//text:no
	s.Element = fmt.Sprintf("<script async src=\"%s\"></script>\n<partsize-embed%s>\n  <a href=\"%s\">%s</a>\n</partsize-embed>",
		html.EscapeString(site+"web/embed.js"), attributes, html.EscapeString(s.Link), markupText(cmp.Or(headline, title)))
	return s
}
