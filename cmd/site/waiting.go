package main

import (
	"strings"

	"golang.org/x/net/html"
)

// waitingBlock is what the reader of a link sees while the program loads. It has no figure of the prerendered example.
const waitingBlock = `<progress max="100" value="0" aria-labelledby="app-wasm-loader-label"></progress>` +
	`<div class="waiting"><p>{{waitingRule}}</p>` +
	`<div class="sketch" aria-hidden="true"><p>{{retention}}</p>` +
	`<span>{{oldest}}</span><span>{{closed}}</span><span>{{closed}}</span><span>{{active}}</span></div>` +
	`<p class="cap">{{sketch}}</p></div>`

// addWaitingBlock puts the block into go-app's loader, with which it disappears.
func addWaitingBlock(loader *html.Node) error {
	nodes, err := html.ParseFragment(strings.NewReader(string(fill([]byte(waitingBlock), html.EscapeString))), loader)
	for _, n := range nodes {
		loader.AppendChild(n)
	}
	return err
}
