package app

import "github.com/maxence-charriere/go-app/v10/pkg/app"

// A button that is pressed may go with what it changes, and whoever works with the keyboard then stands nowhere. What is
// next to it takes the focus instead.

// refocus gives the focus to an element once nothing has it: when what follows from an event is drawn, or a detail that comes later.
func (r *Root) refocus(ctx app.Context, id string) {
	r.refuge = id
	ctx.Defer(func(app.Context) { r.catchFocus() })
}

// catchFocus does so after something was drawn.
func (r *Root) catchFocus() {
	if r.refuge != "" && nothingFocused() {
		focusOn(r.refuge)
		r.refuge = ""
	}
}

// keepFocus does so for the buttons of a part of the page, when a key pressed one.
func (r *Root) keepFocus(ctx app.Context, e app.Event) {
	if !r.client || e.Get("detail").Int() > 0 { // the pointer did
		return
	}
	part := e.Get("target").Call("closest", "#findings,#sensitive,#notices,#change,#services,.settings")
	act, key, _ := pressed(e)
	if !part.Truthy() {
		switch act {
		case "set":
			r.refocus(ctx, "answer")
		case "list":
			r.refocus(ctx, listID)
		}
		return
	}
	switch part.Get("id").String() {
	case "findings":
		// The next finding takes the place of one that goes: another press would change something else.
		if act == "set" {
			focusOn("h-find")
		}
	case "sensitive":
		r.refocus(ctx, "sensitive-open")
	case "change":
		if act == "" { // what was tried is kept, or forgotten
			focusOn(changeRows[0].id)
		}
	case "services":
		switch act {
		case "pick": // it is told at the top
			focusOn("service")
			r.refocus(ctx, "service")
		case "set": // rows are worked out anew
			focusOn("h-services")
		}
	case "notices":
		r.refocus(ctx, "answer")
	default:
		id := "presets"
		if act == "set" { // what is wrong with a field is mended
			id = fieldID(key)
		}
		if _, here := element(id); !here {
			id = "c-brokers" // a cluster's form has none
		}
		r.refocus(ctx, id)
	}
}
