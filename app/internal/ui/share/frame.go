package share

import (
	"fmt"
	"html"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// liveCalculator returns the address of the embedded answer and form of a scenario, and the HTML of the web component that shows
// them at their own height. site has a trailing slash.
func liveCalculator(fragment, site, theme string) (url, element string) {
	parts := link.PartLog + "," + link.PartForm
	if view.IsPlan(link.Decode(fragment).Get(link.View)) {
		parts = link.PartSummary + "," + link.PartInputs
	}
	scenario, attributes, parameters := fragment, fmt.Sprintf(`view="%s"`, parts), link.View+"="+parts //text:no
	if theme != "" {
		scenario += "&" + link.Background + "=opaque"   // text must stay readable on any host
		attributes += fmt.Sprintf(` theme="%s"`, theme) //text:no
		parameters += "&" + link.Theme + "=" + theme
	}
	fallback := "Open in Partsize"
	//text:no
	return site + "embed/#" + scenario + "&" + parameters,
		fmt.Sprintf(`<script async src="%sweb/embed.js"></script>`+"\n"+`<partsize-embed scenario="%s" %s><a href="%s">%s</a></partsize-embed>`,
			html.EscapeString(site), html.EscapeString(scenario), attributes, html.EscapeString(site+"#"+fragment), html.EscapeString(fallback))
}
