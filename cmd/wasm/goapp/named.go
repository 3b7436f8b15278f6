//go:build js && wasm

package app

// What stub.go, pace.go and made.go name, so that they compile by themselves.
// This file is not copied: go-app has the real ones.
type (
	Composer any
	Context  struct{}

	Wrapper interface{ JSValue() Value }
	Func    interface{ Value }
	Type    int
	Value   interface {
		Wrapper
		Bool() bool
		Call(m string, args ...any) Value
		Delete(p string)
		Equal(w Value) bool
		Float() float64
		Get(p string) Value
		Index(i int) Value
		InstanceOf(t Value) bool
		Int() int
		Invoke(args ...any) Value
		IsNaN() bool
		IsNull() bool
		IsUndefined() bool
		Length() int
		New(args ...any) Value
		Set(p string, x any)
		SetIndex(i int, x any)
		String() string
		Then(f func(Value))
		Truthy() bool
		Type() Type
		getAttr(k string) string
		setAttr(k, v string)
		delAttr(k string)
		firstChild() Value
		appendChild(c Wrapper)
		replaceChild(new, old Wrapper)
		removeChild(c Wrapper)
		firstElementChild() Value
		addEventListener(event string, fn Func, options map[string]any)
		removeEventListener(event string, fn Func)
		setNodeValue(v string)
		setInnerHTML(v string)
		setInnerText(v string)
	}

	browserWindow struct{}
)

// ValueOf is go-app's.
func ValueOf(any) Value { return nil }

// engineX is go-app's engine as far as pace.go knows it.
type engineX struct{ dispatches chan func() }

func (*engineX) processFrame() {}

// The linter looks at what is used; go-app uses these.
var (
	_ = makeRouter
	_ = (*browserWindow).createElement
	_ = (*browserWindow).createTextNode
	_ = (*engineX).run
	_ = (*router).route
	_ = (*router).routeWithRegexp
	_ = (*router).createComponent
	_ = encrypt
	_ = decrypt
	_ = clientResourceResolver
	_ = (*stateManager).Observe
	_ = (*stateManager).Get
	_ = (*stateManager).Set
	_ = (*stateManager).Delete
	_ = (*stateManager).Cleanup
	_ = (*stateManager).CleanupExpiredPersistedStates
)
