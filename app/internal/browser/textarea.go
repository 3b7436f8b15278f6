//text:no
package browser

import (
	"strconv"
	"strings"
	"unicode/utf16"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// Fill gives a text field a version of its text, unless it has that version. The text never becomes part of the markup.
func Fill(id string, version int, text string) {
	const attribute = "data-version"
	with(id, func(field app.Value) {
		had := Attribute(field, attribute)
		if had != strconv.Itoa(version) && had+text != "" { // a new field keeps what was typed before the program started
			field.Set("value", text)
		}
		field.Call("setAttribute", attribute, strconv.Itoa(version))
	})
}

// SelectLines focuses a text field, and shows some of its lines as selected. They count from 1.
func SelectLines(id string, first, last int) {
	var start, end, number int
	for line := range strings.Lines(Value(id)) {
		if number++; number <= last {
			end += len(utf16.Encode([]rune(line)))
		}
		if number < first {
			start = end
		}
	}
	Focus(id)
	with(id, func(field app.Value) {
		field.Call("setSelectionRange", start, end)
		height := app.Window().Call("parseFloat", app.Window().Call("getComputedStyle", field).Get("lineHeight")).Float()
		field.Call("scrollTo", 0, float64(first-2)*height)
	})
}

// IsAllSelected reports whether a field has text, and all of it is selected.
func IsAllSelected(field app.Value) bool {
	length := field.Get("textLength").Int()
	return length > 0 && field.Get("selectionEnd").Int()-field.Get("selectionStart").Int() == length
}

// HasOneColumn reports whether the window is too narrow for the input beside the answer.
func HasOneColumn() bool { return matchesMedia("(width < 62rem)") }

// HasOpenDialog reports whether a modal dialog covers the page.
func HasOpenDialog() bool { return document().Call("querySelector", "dialog[open]").Truthy() }
