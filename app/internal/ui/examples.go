package ui

import (
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// exampleMenu is the select that replaces the links to the examples on a phone.
const exampleMenu = "examples"

// ExampleLinks draws the links to some examples.
func (p *Page) ExampleLinks(examples []store.Example) Node {
	var links []Node
	var choices []view.Choice
	current := ""
	for _, e := range examples {
		fragment := e.Link()
		if p.Store.ShowsExample(e) {
			current = fragment
		}
		links = append(links, El("a", Attrs{"href", "#" + fragment, "data-link", "#" + fragment, "aria-current", If(current == fragment, "true")}, e.Name))
		choices = append(choices, view.Choice{Value: fragment, Label: e.Name})
	}
	if current == "" {
		choices = append([]view.Choice{{Label: "Your scenario"}}, choices...)
	}
	return El("nav.examples", Attrs{"aria-label", "Examples"}, El("span", "Examples"), links, Select(exampleMenu, exampleMenu, choices, current, "aria-label", "Example"))
}
