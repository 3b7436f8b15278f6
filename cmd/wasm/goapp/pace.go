//go:build js && wasm

package app

import (
	"syscall/js"
	"time"
)

// How long the program waits before it draws what was asked for, in milliseconds: until every listener of the event at hand was
// told, and until the browser had some time to itself after the last drawing.
const (
	breath = 1
	rest   = 8
)

// quick is what a key may take, in milliseconds, to be drawn in the same task of the browser.
const quick = 30

// run is the program's loop, in place of go-app's Start: RunWhenOnBrowser calls it, see the Makefile. Start draws by a timer
// of a 120th of a second, which in a browser is some ten milliseconds, more than all the work that a change is. Here what
// follows from an event is drawn as soon as it is known, unless something was drawn a moment ago; what comes meanwhile is
// drawn with it.
//
// The timer is the browser's, not Go's: that would be due at once after something that took long, and the drawing would hold
// up what the reader does together with it. What is typed is drawn without one where it took little: the browser would draw
// the field first, and the rest a frame later.
func (e *engineX) run() {
	drawn, eager := time.Now(), time.Now()
	due := make(chan bool, 1)
	ring := js.FuncOf(func(js.Value, []js.Value) any {
		due <- true
		return nil
	})
	waits, again := false, false
	draw := func() {
		if !waits {
			waits = true
			js.Global().Call("setTimeout", ring, max(breath, rest-time.Since(drawn).Milliseconds()))
		}
	}
	frame := func() {
		e.processFrame()
		drawn = time.Now()
	}
	drain := func() {
		for len(e.dispatches) > 0 {
			(<-e.dispatches)()
		}
	}
	// The reader may have gone, while the page was drawn, to a part that was left for later. It is there before the browser looks.
	if !js.Global().Get("partsize").Get("untouched").Bool() {
		drain()
		frame()
	}
	draw()
	for {
		select {
		case dispatch := <-e.dispatches:
			began := time.Now()
			dispatch()
			if whole() || typed() && began.Sub(eager).Milliseconds() > rest && time.Since(began).Milliseconds() < quick {
				frame()
				eager = drawn
			} else {
				draw()
			}
		case <-due:
			waits = false
			began := time.Now()
			drain()
			if again = !again && time.Since(began).Milliseconds() > rest; again {
				draw() // by itself
				continue
			}
			frame()
		}
	}
}

// whole reports whether web/host.js asks for the whole page, which the browser is about to print or to scroll to the end.
func whole() bool {
	event := js.Global().Get("event")
	return event.Truthy() && event.Get("type").String() == "wholepage"
}

// typed reports whether the browser is at an input event, and not one of a slider: moves of it come faster than they are drawn.
func typed() bool {
	event := js.Global().Get("event")
	return event.Truthy() && event.Get("type").String() == "input" && event.Get("target").Get("type").String() != "range"
}
