package ui

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// NoRacks is the value of [link.Racks] for brokers without racks.
const NoRacks = "1"

// AskRacks draws the question about racks, whose switch has an ID. Moves that ignore racks can put all replicas into one, so "No" is never assumed.
func (p *Page) AskRacks(id string, more ...any) Node {
	const question = "Do the brokers have racks?"
	racks := p.Store.Text(link.Racks)
	choices := []view.Choice{{Value: If(racks != NoRacks, racks), Label: "Yes, or not sure"}, {Value: NoRacks, Label: "No"}}
	return El("div.ask-racks", El("b", question), Switch("#"+id, question, view.ActSet, link.Racks, choices, racks), more)
}
