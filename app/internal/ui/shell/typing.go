package shell

import (
	"cmp"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file passes the text of every field through [store.Store.ReadTyped]. The views get a plain number with its unit, while the
// field keeps what was typed until the user leaves it.

// textField is a text field as the last render has drawn it.
type textField struct {
	id, name, like    string // see [ui.LikeAttribute]
	text, placeholder string
	unitOf            string // see [ui.UnitAttribute]
	disk              string // see [ui.DiskAttribute]
}

// textFieldOf reads an element through its attributes.
func textFieldOf(attribute func(name string) string) textField {
	text := strings.TrimSuffix(strings.TrimPrefix(attribute("data-text"), "["), "]")
	return textField{attribute("id"), attribute("name"), attribute(ui.LikeAttribute), text, attribute("placeholder"), attribute(ui.UnitAttribute), attribute(ui.DiskAttribute)}
}

// key returns the setting whose units the field has.
func (f textField) key() string {
	_, key := view.ParseField(cmp.Or(f.like, f.name))
	return key
}

// valueOf returns the value that a text in a field stands for.
func (sh *Shell) valueOf(f textField, text string) string {
	if f.name == view.FactorKey {
		if store.FactorOrRate(text, f.unitOf) != nil { // the field asks which is meant
			return strings.TrimSpace(text)
		}
		text = cmp.Or(store.FactorOf(text, f.unitOf), text)
	}
	shown := []string{f.text, f.unitOf, f.placeholder}
	if key, isTried := strings.CutPrefix(f.name, store.TryPrefix); isTried {
		today := sh.Page.Store.Partition.VolumeField(key)
		shown = append(shown, today.Text, today.Placeholder)
	}
	if f.key() == view.MaxDiskKey {
		shown = append(shown, sh.Page.Store.Text("disk"))
	}
	if f.key() == view.UsedKey {
		return sh.Page.Store.ReadTypedUsage(f.id, text, f.disk, shown...)
	}
	return sh.Page.Store.ReadTyped(f.id, f.key(), text, shown...)
}

// readField returns the value of the field of an event, and shows beside it how a plain number is read.
func (sh *Shell) readField(e ui.Event) string {
	element := e.DOM.Get("target")
	if browser.Attribute(element, "type") != "text" {
		return e.Value
	}
	f := textFieldOf(func(name string) string { return browser.Attribute(element, name) })
	text := browser.Text(element.Get("value"))
	value := sh.valueOf(f, text)
	browser.ShowReading(element, cmp.Or(ui.If(value != text, value), store.RawReading(f.key(), text)))
	return value
}

// onLeave lets a field show its value, with the unit. A field that loses the focus to another window still has the cursor.
func (sh *Shell) onLeave(ctx app.Context, e app.Event) {
	element := e.Get("target")
	if browser.HasFocus(element) || browser.Attribute(element, "type") != "text" {
		ctx.PreventUpdate()
		return
	}
	sh.Page.Store.EndTyping()
	f := textFieldOf(func(name string) string { return browser.Attribute(element, name) })
	if browser.Text(element.Get("value")) == f.text {
		ctx.PreventUpdate()
	}
}
