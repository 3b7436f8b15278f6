package share

import (
	"fmt"
	"html"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Heights of the live calculator in a column of 640 pixels.
const (
	planHeight      = 1440
	topicHeight     = 150
	partitionHeight = 1220
	fieldHeight     = 65
	tryHeight       = 170
)

// Frame returns the address and the HTML of an iframe with a link's answer and its form. site has a trailing slash.
func Frame(site, fragment, theme string) (url, element string) {
	state, _ := link.Parse(fragment)
	parts, height := link.PartSummary+","+link.PartInputs, planHeight+topicHeight*min(len(link.FurtherTopics(state.Options)), 7)
	if !view.IsPlan(state.Options.Get(link.View)) {
		parts, height = link.PartLog+","+link.PartForm, partitionHeight
		further := state.Pairs().Without(ui.ClusterSection.Keys...).Without(ui.RetentionSection.Keys...).Without("produce", "topic.produce")
		height += fieldHeight * len(further)
		if len(view.Tried(state.Options)) > 0 {
			height += tryHeight
		}
	}
	url = site + "embed/#" + fragment + "&" + link.View + "=" + parts
	if theme != "" { // text must stay readable on any host
		url += "&" + link.Theme + "=" + theme + "&" + link.Background + "=opaque"
	}
	title := "Kafka disk usage"
	// React rejects a style attribute, so the iframe has none.
	//text:no
	return url, fmt.Sprintf(`<iframe src="%s" width="100%%" height="%d" frameBorder="0" loading="lazy" title="%s"></iframe>`,
		html.EscapeString(url), height, html.EscapeString(title))
}
