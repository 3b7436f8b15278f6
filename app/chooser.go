package app

import (
	"cmp"
	"slices"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

type idName struct{ ID, Name string }

// chooser is a select of names.
func chooser(id, name, label string, all []idName, chosen string) app.UI {
	if label != "" {
		label = "aria-label=" + label
	}
	return el("select", at{"id=" + id, "name=" + name, label}, each(all, func(n *idName) app.UI {
		selected := ""
		if n.ID == chosen {
			selected = "SELECTED=selected"
		}
		return el("option", at{attrValue + n.ID, selected}, n.Name)
	}))
}

// Chooser is a select of names that may be many: it is drawn again only when they are others, or another one is chosen.
type Chooser struct {
	app.Compo
	ID, Name string
	All      *[]idName
	Chosen   string

	drawn int // how many of the names are in a browser so far
}

// namesAtOnce is how many names are added in one task: a thousand would hold up what the reader does.
const namesAtOnce = 200

// thisOne stands in a choice for the page's topic, which has no name: a choice without a value would have its words for one.
// It can be no topic's name.
const thisOne = "."

// Render draws it.
func (c *Chooser) Render() app.UI {
	all := slices.Clone(*c.All)
	if app.IsClient && len(all) > namesAtOnce {
		all = all[:min(len(all), c.drawn)]
		if i := slices.IndexFunc(*c.All, func(n idName) bool { return n.ID == c.Chosen }); i >= len(all) {
			all = append(all, (*c.All)[i]) // it is shown from the first
		}
	}
	for i := range all {
		all[i].ID = cmp.Or(all[i].ID, thisOne)
	}
	return chooser(c.ID, c.Name, "", all, cmp.Or(c.Chosen, thisOne))
}

// OnMount and OnUpdate set the choice, see [Stay.OnMount].
func (c *Chooser) OnMount(ctx app.Context) { c.follow(ctx) }

// OnUpdate follows the choice.
func (c *Chooser) OnUpdate(ctx app.Context) { c.follow(ctx) }

// follow sets the choice, and lets more names follow.
func (c *Chooser) follow(ctx app.Context) {
	ctx.Defer(func(ctx app.Context) {
		setValue(c.ID, cmp.Or(c.Chosen, thisOne))
		if app.IsClient && c.drawn < len(*c.All) {
			ctx.After(detailAfter, func(ctx app.Context) {
				c.drawn += namesAtOnce
				c.follow(ctx)
			})
		}
	})
}
