//text:no
package browser

import "github.com/maxence-charriere/go-app/v10/pkg/app"

// with calls f with the element that has the given ID, if there is one.
func with(id string, f func(element app.Value)) bool {
	element := app.Window().GetElementByID(id)
	if element.Truthy() {
		f(element)
	}
	return element.Truthy()
}

// Closest returns an attribute of the nearest ancestor of an event's target that has it.
func Closest(e app.Event, attribute string) (element app.Value, value string) {
	element = e.Get("target").Call("closest", "["+attribute+"]")
	return element, Attribute(element, attribute)
}

// Attribute returns an attribute of an element, which may be null.
func Attribute(element app.Value, name string) string {
	if !element.Truthy() {
		return ""
	}
	return Text(element.Call("getAttribute", name))
}

// FindAttribute returns the value of an attribute on the first element that has it.
func FindAttribute(name string) string {
	if !app.IsClient {
		return ""
	}
	return Attribute(app.Window().Get("document").Call("querySelector", "["+name+"]"), name)
}

// Value returns the text of a field.
func Value(id string) (text string) {
	with(id, func(field app.Value) { text = Text(field.Get("value")) })
	return text
}

// SetValue sets the text of a field that the page does not control.
func SetValue(id, text string) { with(id, func(field app.Value) { field.Set("value", text) }) }

// Width returns the width of an element in pixels, or 0 if there is none.
func Width(id string) (width int) {
	with(id, func(element app.Value) { width = element.Get("clientWidth").Int() })
	return width
}

// RemoveLoader removes the notice that the program is loading. The page of a link is hidden until then, and has no width.
func RemoveLoader() { with("app-wasm-loader", func(element app.Value) { element.Call("remove") }) }

// SetHTML replaces the content of an element that go-app does not look into.
func SetHTML(id, html string) { with(id, func(element app.Value) { element.Set("innerHTML", html) }) }

// SetText replaces the content of an element that go-app leaves empty, unless it already is that text.
func SetText(id, text string) {
	with(id, func(element app.Value) {
		if Text(element.Get("textContent")) != text {
			element.Set("textContent", text)
		}
	})
}

// SetSlider moves a range input. spoken is its value in words.
func SetSlider(id, value, spoken string) {
	with(id, func(slider app.Value) {
		slider.Set("value", value)
		slider.Call("setAttribute", "data-text", "["+value+"]")
		slider.Call("setAttribute", "aria-valuetext", spoken)
	})
}

// SyncFields makes each field show its data-text attribute, unless the user is typing in it.
// Browsers ignore the value attribute of a field once it has been edited.
func SyncFields() { host().Call("syncFields") }

// MarkRead reports that an input event has been handled. Until then, [SyncFields] leaves its field alone.
func MarkRead(e app.Event) { host().Call("markRead", e.Get("target")) }

// ShowReading shows a text beside a field while the user types in it. "" removes it.
func ShowReading(field app.Value, text string) { host().Call("showReading", field, text) }

// HasFocus reports whether an element is the focused one of the page, even if another window is in front.
func HasFocus(element app.Value) bool { return document().Get("activeElement").Equal(element) }

// IsInField reports whether a field has the focus.
func IsInField() bool { return document().Get("activeElement").Call("matches", "input, select").Bool() }

// HoldsProblems reports whether the user is typing or clicking, so that a new problem must wait for the event [PauseEvent].
func HoldsProblems() bool { return app.IsClient && host().Get("holdsProblems").Bool() }

// PauseEvent is sent to the window when [HoldsProblems] has become false.
const PauseEvent = "partsize-pause"

// Outdate greys the answer on screen without a render. Take that back before the next one changes the page.
func Outdate(isOutdated bool) { host().Call("outdate", isOutdated) }

// Spoken returns the label or the text of the elements that match a selector.
func Spoken(selector string) (text string) {
	elements := document().Call("querySelectorAll", selector)
	for i := range elements.Length() {
		if label := Attribute(elements.Index(i), "aria-label"); label != "" {
			text += label + " "
		} else {
			text += Text(elements.Index(i).Get("textContent")) + " "
		}
	}
	return text
}

// OpenElements returns the IDs of the disclosures that are open.
func OpenElements() (ids []string) {
	elements := document().Call("querySelectorAll", "details[open][id]")
	for i := range elements.Length() {
		ids = append(ids, Text(elements.Index(i).Get("id")))
	}
	return ids
}

// Focus focuses an element and scrolls it into view. It reports whether the element exists.
func Focus(id string) bool {
	return with(id, func(element app.Value) {
		element.Call("focus", map[string]any{"preventScroll": true})
		if id != "answer" {
			element.Call("scrollIntoView", map[string]any{"block": "nearest"})
		}
	})
}

// FocusToReplace is [Focus], and selects the text of a field, so that typing replaces it.
func FocusToReplace(id string) bool {
	with(id, func(element app.Value) {
		if element.Call("matches", "input[type=text]").Bool() {
			element.Call("select")
		}
	})
	return Focus(id)
}

// FocusEnd focuses a field, with the caret after its text.
func FocusEnd(id string) {
	Focus(id)
	end := len(Value(id)) // the browser limits it to the text
	with(id, func(field app.Value) { field.Call("setSelectionRange", end, end) })
}

// ScrollTo scrolls an element to the top and focuses it.
func ScrollTo(id string) {
	with(id, func(element app.Value) {
		element.Call("focus", map[string]any{"preventScroll": true})
		element.Call("scrollIntoView")
	})
}

// AnchorFocusedField returns a function that scrolls the focused field back to where it is now, unless it is out of view.
// Not every browser does that itself, and none at the top of a page. A form beside the answer scrolls alone, so that the headline stays.
func AnchorFocusedField() (restore func()) {
	if !app.IsClient {
		return func() {}
	}
	field := document().Get("activeElement")
	top := func() float64 { return field.Call("getBoundingClientRect").Get("top").Float() }
	if !field.Truthy() || !IsInField() {
		return func() {}
	}
	before := top()
	return func() {
		if !HasFocus(field) || before < 0 || before >= app.Window().Get("innerHeight").Float() {
			return
		}
		var pane app.Value = app.Window()
		if form := field.Call("closest", "#settings"); form.Truthy() && Text(pane.Call("getComputedStyle", form).Get("position")) == "sticky" {
			pane = form
		}
		pane.Call("scrollBy", 0, top()-before)
	}
}

// ScrollToTop scrolls to the top of the page.
func ScrollToTop() { app.Window().Call("scrollTo", 0, 0) }

// Select focuses a field and selects its text.
func Select(id string) {
	with(id, func(field app.Value) {
		field.Call("focus")
		field.Call("select")
	})
}

// FocusLost reports whether the focused element was removed or disabled.
func FocusLost() bool {
	return document().Get("activeElement").Call("matches", "body, :disabled").Bool()
}

// ShowPopover opens a popover next to the element source.
func ShowPopover(id string, source app.Value) {
	HidePopovers()
	with(id, func(popover app.Value) {
		popover.Call("showPopover", map[string]any{"source": source})
		// On a phone the popover covers the bottom of the window, and must not cover its source.
		box := popover.Call("getBoundingClientRect")
		if box.Get("left").Float() == 0 && source.Call("getBoundingClientRect").Get("bottom").Float() > box.Get("top").Float() {
			source.Call("scrollIntoView")
		}
	})
}

// HidePopovers closes the open popover.
func HidePopovers() {
	if popover := document().Call("querySelector", ":popover-open"); popover.Truthy() {
		popover.Call("hidePopover")
	}
}

// ShowDialog opens a modal dialog.
func ShowDialog(id string) {
	with(id, func(dialog app.Value) {
		if !dialog.Get("open").Bool() {
			dialog.Call("showModal")
		}
	})
}

// CloseDialog closes a dialog.
func CloseDialog(id string) { with(id, func(dialog app.Value) { dialog.Call("close") }) }

// CloseAnyDialog closes the open dialog, if there is one.
func CloseAnyDialog() {
	if dialog := document().Call("querySelector", "dialog[open]"); dialog.Truthy() {
		dialog.Call("close")
	}
}

// Point is a pointer's position in an element.
type Point struct {
	X     float64 // from 0 at the left edge to 1 at the right edge
	Y     float64 // pixels below the top
	Width float64 // of the element, in pixels
}

// PointIn returns the position of a pointer event in an element.
func PointIn(element app.Value, e app.Event) Point {
	box := element.Call("getBoundingClientRect")
	width := max(box.Get("width").Float(), 1)
	return Point{(e.Get("clientX").Float() - box.Get("left").Float()) / width, e.Get("clientY").Float() - box.Get("top").Float(), width}
}

// Pressed reports whether the primary button is down during a pointer event.
func Pressed(e app.Event) bool { return e.Get("buttons").Int()&1 != 0 }

// CapturePointer sends the events of a pointer to an element until the pointer is released.
func CapturePointer(element app.Value, e app.Event) {
	defer func() { _ = recover() }() // the call throws if the pointer is already gone
	element.Call("setPointerCapture", e.Get("pointerId"))
}
