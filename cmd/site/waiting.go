package main

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// waitingBlock is what the reader of a link sees while the program loads. It has no figure of the prerendered example.
const waitingBlock = `<progress max="100" value="0" aria-labelledby="app-wasm-loader-label"></progress>` +
	`<div class="waiting"><p>{{waitingRule}}</p>` +
	`<div class="sketch" aria-hidden="true"><p>{{retention}}</p>` +
	`<span>{{oldest}}</span><span>{{closed}}</span><span>{{closed}}</span><span>{{active}}</span></div>` +
	`<p class="cap">{{sketch}}</p></div>` +
	`<p id="waits" role="alert"></p>` // web/waiting.js says there what has to wait

// disableUntilStart disables a control of the prerendered page, unless it works without the program. The browser opens popovers
// and pauses the animation. web/host.js leads to fields, and repeats what was typed or chosen when the program replaces the whole page.
func disableUntilStart(n *html.Node) {
	switch n.DataAtom {
	case atom.Button:
		isQuestion := attr(n, "aria-pressed") != "" && attr(n.Parent.Parent, "id") == "solve"
		hasPopover := attr(n, "popovertarget") != "" && attr(n, "id") != "export" // the program draws the items of that menu
		if isQuestion || hasPopover || attr(n, "data-act") == "go" {
			return
		}
	case atom.Input:
		if attr(n, "type") == "text" || attr(n, "id") == "loop-pause" {
			return
		}
	case atom.Select:
	default:
		return
	}
	if !slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "disabled" }) {
		setAttr(n, "disabled", "")
		setAttr(n, "data-waits", "")
	}
}

// addWaitingBlock puts the block into go-app's loader, with which it disappears.
func addWaitingBlock(loader *html.Node) error {
	nodes, err := html.ParseFragment(strings.NewReader(string(fill([]byte(waitingBlock), html.EscapeString))), loader)
	for _, n := range nodes {
		loader.AppendChild(n)
	}
	return err
}
