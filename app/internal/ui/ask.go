package ui

import (
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/view"
)

// ActCalculate submits the field of [Ask]. Its Value is the key of that field.
const ActCalculate = "calculate"

// Ask draws a field for a value that an answer lacks. Its text counts only after Enter or Calculate, because the field then
// disappears.
func Ask(f view.Field) Node { return &askForm{Field: f} }

type askForm struct {
	app.Compo
	Field view.Field
}

// CompoID makes go-app start with an empty field for another key.
func (a *askForm) CompoID() string { return a.Field.Key }

func (a *askForm) Render() app.UI {
	id := ElementID(a.Field.Key)
	return El("form.ask", Attrs{"method", "dialog"}, // a form with this method loads no page
		El("label", Attrs{"for", id}, a.Field.Label),
		El("input.text", Attrs{"id", id, "type", "text", "placeholder", a.Field.Placeholder, LikeAttribute, a.Field.Key},
			Attrs{"spellcheck", "false", "autocomplete", "off", "autocapitalize", "off"}),
		El("button", Attrs{"type", "submit", "data-act", ActCalculate, "data-value", a.Field.Key}, "Calculate"))
}

// Asked returns the setting that an [ActCalculate] event submits. An empty field submits none, and gets the focus.
func (p *Page) Asked(e Event) view.Pairs {
	e.DOM.PreventDefault()
	entered := p.Unsubmitted(e.Value)
	if entered == nil {
		p.Focus(ElementID(e.Value))
	}
	return entered
}

// Unsubmitted returns the setting that has been typed into the field of [Ask] for a key, or nil.
func (p *Page) Unsubmitted(key string) view.Pairs {
	text := browser.Value(ElementID(key))
	if strings.TrimSpace(text) == "" {
		return nil
	}
	return view.Pairs{{Key: key, Value: p.Store.ReadTyped(ElementID(key), key, text)}}
}
