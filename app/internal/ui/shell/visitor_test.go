package shell

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// visitor uses the page without a browser: it reads the markup of a render, and sends the events of its controls. The engine
// answers at once.
type visitor struct {
	*Shell
	t      *testing.T
	engine engine.Engine
	main   *html.Node // of the last render

	responses map[string]view.Response // the last of each panel
}

func visit(t *testing.T, fragment string) *visitor {
	v := &visitor{t: t}
	v.Shell = New(store.New(v), func(func()) {}, "#"+fragment, false)
	v.render()
	return v
}

func (v *visitor) Send(r view.Request) {
	response := v.engine.Handle(r, func(int) bool { return true })
	if response.Error != "" {
		require.Fail(v.t, response.Error, "%s of %s", r.Panel, v.Page.Store.Link())
	}
	if v.responses == nil {
		v.responses = map[string]view.Response{}
	}
	v.responses[r.Panel] = response
	v.Page.Store.Receive(r, response)
}

func (v *visitor) Cancel(view.Request) {}

func (v *visitor) render() {
	page, err := html.Parse(strings.NewReader(app.HTMLString(v.Render())))
	require.NoError(v.t, err)
	v.main = page
	v.main = v.find(func(c control) bool { return c.Data == "main" })[0].Node
}

// control is an element of the page.
type control struct{ *html.Node }

func (c control) attribute(name string) string {
	for _, a := range c.Attr {
		if a.Key == name {
			return cmp.Or(a.Val, "true") // go-app writes no value for that
		}
	}
	return ""
}

func (c control) is(class string) bool {
	return slices.Contains(strings.Fields(c.attribute("class")), class)
}

func (c control) isRedNotice() bool { return c.is("notice") && c.is("bad") }

func (c control) name() string { return c.attribute("name") }

func (c control) label() string { return cmp.Or(c.name(), c.text()) }

func (c control) text() string {
	var b strings.Builder
	for n := range c.Descendants() {
		if n.Type == html.TextNode {
			b.WriteString(n.Data + " ")
		}
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

// choices returns the other values of a select.
func (c control) choices() (values []string) {
	for n := range c.ChildNodes() {
		if option := (control{n}); n.Data == "option" && option.attribute("selected") == "" {
			values = append(values, option.attribute("value"))
		}
	}
	return values
}

// find returns the elements that match, apart from those in a closed fold or a popover.
func (v *visitor) find(matches func(control) bool) (found []control) {
	var walk func(*html.Node)
	walk = func(parent *html.Node) {
		for n := range parent.ChildNodes() {
			c := control{n}
			if n.Type != html.ElementNode || n.Data == "details" && c.attribute("open") == "" || c.attribute("popover") != "" {
				continue
			}
			if matches(c) {
				found = append(found, c)
			}
			walk(n)
		}
	}
	walk(v.main)
	return found
}

// controls returns the fields, and the buttons that change the input.
func (v *visitor) controls() []control {
	acts := []string{"question", "use-answer", "add-step", view.ActFix, view.ActSet, view.ActApply, view.ActRunOn}
	return v.find(func(c control) bool {
		isField := c.Data == "select" && c.name() != "examples" || c.Data == "input" && c.attribute("type") == "text"
		isButton := slices.Contains(acts, c.attribute("data-act")) && c.attribute("aria-pressed") != "true"
		return c.attribute("disabled") == "" && (isField && c.name() != "" || isButton)
	})
}

// field returns the control with a name.
func (v *visitor) field(name string) control {
	v.t.Helper()
	found := v.find(func(c control) bool { return c.name() == name })
	require.NotEmpty(v.t, found, name)
	return found[0]
}

// shows returns the text of a field.
func (v *visitor) shows(name string) string { return textFieldOf(v.field(name).attribute).text }

// use presses a button, selects a choice, or replaces the text of a field and leaves it.
func (v *visitor) use(c control, value string) {
	e := ui.Event{Act: ui.ActInput, Key: c.name(), Value: value, DOM: app.Event{Value: app.Null()}}
	switch {
	case c.Data == "button":
		e.Act, e.Key, e.Value = c.attribute("data-act"), c.attribute("data-key"), c.attribute("data-value")
	case c.Data == "input":
		e.Value = v.valueOf(textFieldOf(c.attribute), value)
	case value == ui.EmptyChoice:
		e.Value = ""
	}
	v.handle(e)
	v.Page.Store.EndTyping()
	v.render()
}

func (v *visitor) enter(name, value string) { v.use(v.field(name), value) }

// text returns the text of the element with an ID, or "".
func (v *visitor) text(id string) string {
	for _, c := range v.find(func(c control) bool { return c.attribute("id") == id }) {
		return c.text()
	}
	return ""
}

// errors returns the red messages about the input. A service's rejection of a topic is part of the answer.
func (v *visitor) errors() (texts []string) {
	for _, c := range v.find(func(c control) bool { return c.isRedNotice() || c.is("err") && c.attribute("id") != "" }) {
		texts = append(texts, c.text())
	}
	return texts
}

// isGrey reports whether the headline is marked as outdated.
func (v *visitor) isGrey() bool {
	return len(v.find(func(c control) bool { return c.is("lead") && c.is("old") })) > 0
}
