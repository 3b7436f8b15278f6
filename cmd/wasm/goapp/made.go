//go:build js && wasm

package app

import (
	"strconv"
	"strings"
	"syscall/js"
)

// Elements are not made one by one, as go-app does it: a call into the browser for each element, attribute and child takes
// ten times as long as what it asks for. What is to be made is written down, and made by the page's script in one go (make in
// web/host.js) as soon as somebody needs one of the elements, as when the part that they belong to takes its place in the page.
//
// The Makefile renames go-app's createElement and createTextNode, which these replace.

// orders are what was written down since the last time, and the elements that come of it.
type orders struct {
	text  []byte
	made  int
	nodes js.Value // all of them, once they are made
	after []func() // listeners, which only an element can have
}

// waiting are the orders that were not carried out yet.
var waiting = &orders{}

// write adds an order. Its words are parted by a character that no text in HTML can have.
func (o *orders) write(words ...string) {
	for _, w := range words {
		if strings.IndexByte(w, 0) >= 0 {
			w = strings.ReplaceAll(w, "\x00", "\ufffd")
		}
		o.text = append(append(o.text, w...), 0)
	}
}

// new is the element that the last order makes.
func (o *orders) new() *element {
	o.made++
	return &element{of: o, number: o.made - 1}
}

// carryOut makes all that was written down.
func (o *orders) carryOut() {
	waiting = &orders{}
	o.nodes = js.Global().Get("partsize").Call("make", string(o.text))
	o.text = nil
	for _, listen := range o.after {
		listen()
	}
	o.after = nil
}

// element is one that is made, or will be, with others.
type element struct {
	of     *orders
	number int
	real   Value // nil: nobody asked for it yet
}

// now is the element itself.
func (e *element) now() Value {
	if e.waits() {
		e.of.carryOut() // a listener may ask for the element already
	}
	if e.real == nil {
		e.real = ValueOf(e.of.nodes.Index(e.number))
		e.of = nil // what was made with it may go
	}
	return e.real
}

func (e *element) waits() bool { return e.real == nil && e.of == waiting }

func (e *element) name() string { return strconv.Itoa(e.number) }

func (w *browserWindow) createElement(tag, xmlns string) (Value, error) {
	if xmlns == "" {
		waiting.write("element", tag)
	} else {
		waiting.write("elementNS", xmlns, tag)
	}
	return waiting.new(), nil
}

func (w *browserWindow) createTextNode(v string) Value {
	waiting.write("text", v)
	return waiting.new()
}

// What go-app does with an element before it is in the page is written down, too.

func (e *element) Call(m string, args ...any) Value {
	if e.waits() && m == "setAttribute" {
		e.of.write("attribute", e.name(), args[0].(string), args[1].(string))
		return nil
	}
	return e.now().Call(m, args...)
}

func (e *element) Set(p string, x any) {
	switch x := x.(type) {
	case string:
		if e.waits() {
			e.of.write("property", e.name(), p, x)
			return
		}
	case bool:
		if e.waits() {
			e.of.write("flag", e.name(), p, strings.Repeat("x", btoi(x)))
			return
		}
	}
	e.now().Set(p, x)
}

func btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}

// madeOf is what somebody has of the browser, if it was made here.
func madeOf(c Wrapper) (e *element, ok bool) {
	if e, ok = c.(*element); !ok {
		e, ok = c.JSValue().(*element)
	}
	return e, ok
}

func (e *element) appendChild(c Wrapper) {
	if child, ok := madeOf(c); ok && e.waits() && child.waits() {
		e.of.write("child", e.name(), child.name())
		return
	}
	e.now().appendChild(c)
}

func (e *element) removeChild(c Wrapper) {
	if child, ok := madeOf(c); ok && e.waits() && child.waits() {
		e.of.write("remove", child.name())
		return
	}
	e.now().removeChild(c)
}

func (e *element) setInnerHTML(v string) { e.Set("innerHTML", v) }

func (e *element) firstChild() Value {
	if !e.waits() {
		return e.now().firstChild()
	}
	e.of.write("first", e.name())
	return e.of.new()
}

func (e *element) addEventListener(event string, fn Func, options map[string]any) {
	if e.waits() {
		e.of.after = append(e.of.after, func() { e.now().addEventListener(event, fn, options) })
		return
	}
	e.now().addEventListener(event, fn, options)
}

// All else needs the element.

func (e *element) Bool() bool                                { return e.now().Bool() }
func (e *element) Delete(p string)                           { e.now().Delete(p) }
func (e *element) Equal(w Value) bool                        { return e.now().Equal(w) }
func (e *element) Float() float64                            { return e.now().Float() }
func (e *element) Get(p string) Value                        { return e.now().Get(p) }
func (e *element) Index(i int) Value                         { return e.now().Index(i) }
func (e *element) InstanceOf(t Value) bool                   { return e.now().InstanceOf(t) }
func (e *element) Int() int                                  { return e.now().Int() }
func (e *element) Invoke(args ...any) Value                  { return e.now().Invoke(args...) }
func (e *element) IsNaN() bool                               { return e.now().IsNaN() }
func (e *element) IsNull() bool                              { return e.now().IsNull() }
func (e *element) IsUndefined() bool                         { return e.now().IsUndefined() }
func (e *element) JSValue() Value                            { return e.now() }
func (e *element) Length() int                               { return e.now().Length() }
func (e *element) New(args ...any) Value                     { return e.now().New(args...) }
func (e *element) SetIndex(i int, x any)                     { e.now().SetIndex(i, x) }
func (e *element) String() string                            { return e.now().String() }
func (e *element) Then(f func(Value))                        { e.now().Then(f) }
func (e *element) Truthy() bool                              { return e.now().Truthy() }
func (e *element) Type() Type                                { return e.now().Type() }
func (e *element) delAttr(k string)                          { e.now().delAttr(k) }
func (e *element) firstElementChild() Value                  { return e.now().firstElementChild() }
func (e *element) getAttr(k string) string                   { return e.now().getAttr(k) }
func (e *element) removeEventListener(event string, fn Func) { e.now().removeEventListener(event, fn) }
func (e *element) replaceChild(new, old Wrapper)             { e.now().replaceChild(new, old) }
func (e *element) setAttr(k, v string)                       { e.now().setAttr(k, v) }
func (e *element) setInnerText(v string)                     { e.now().setInnerText(v) }
func (e *element) setNodeValue(v string)                     { e.now().setNodeValue(v) }
