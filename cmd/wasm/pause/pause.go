//go:build js && wasm

// Package pause lets the browser hear the reader between the start of Go's runtime and that of the packages, which together are the
// longest task of the program's start. It imports nothing else, so that it is among the first to be initialised.
package pause

import "syscall/js"

func init() {
	page := js.Global().Get("partsize")
	if page.IsUndefined() {
		return // a worker holds up nobody
	}
	over := make(chan bool, 1)
	resume := js.FuncOf(func(js.Value, []js.Value) any {
		over <- true
		return nil
	})
	defer resume.Release()
	page.Call("nextTask").Call("then", resume)
	<-over
}
