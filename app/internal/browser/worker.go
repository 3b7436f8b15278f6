//text:no
package browser

import (
	"errors"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// InWorker reports whether the program runs in a Web Worker.
func InWorker() bool { return app.IsClient && document().IsUndefined() }

// onMessage passes the data of each message of a worker, or of a worker's own scope, to receive.
func onMessage(target app.Value, receive func(data app.Value)) app.Func {
	handler := app.FuncOf(func(_ app.Value, args []app.Value) any {
		receive(args[0].Get("data"))
		return nil
	})
	target.Set("onmessage", handler)
	return handler
}

// StartWorker starts this program in a Web Worker and blocks until it runs. ok is false if the
// browser does not allow workers.
func StartWorker(receive func(text string), crashed func()) (send func(text string, files [][]byte), ok bool) {
	worker, ok := await(host().Call("worker"))
	if !ok {
		return nil, false
	}
	messages := onMessage(worker, func(data app.Value) { receive(data.String()) })
	var failure app.Func
	failure = app.FuncOf(func(_ app.Value, args []app.Value) any {
		args[0].Call("preventDefault") // the page itself is still running
		worker.Set("onerror", nil)
		worker.Set("onmessage", nil)
		worker.Call("terminate")
		messages.Release()
		failure.Release()
		crashed()
		return nil
	})
	worker.Set("onerror", failure)
	return func(text string, files [][]byte) { post(worker, text, files) }, true
}

// post sends a text to a worker. With files, the message is an array of the text and their buffers.
func post(worker app.Value, text string, files [][]byte) {
	if files == nil {
		worker.Call("postMessage", text)
		return
	}
	message, buffers := app.Window().Get("Array").Call("of", text), app.Window().Get("Array").New()
	for _, data := range files {
		array := app.Window().Get("Uint8Array").New(len(data))
		app.CopyBytesToJS(array, data)
		buffers.Call("push", array.Get("buffer"))
	}
	worker.Call("postMessage", message.Call("concat", buffers), buffers)
}

// ConnectToPage is the worker's end of [StartWorker].
func ConnectToPage(receive func(text string, files [][]byte)) (send func(text string)) {
	onMessage(app.Window(), func(data app.Value) {
		if data.Type() == app.TypeString {
			receive(data.String(), nil)
			return
		}
		var files [][]byte
		for i := 1; i < data.Length(); i++ {
			files = append(files, bytesOf(data.Index(i)))
		}
		receive(data.Index(0).String(), files)
	})
	send = func(text string) { app.Window().Call("postMessage", text) }
	send("ready")
	return send
}

// Yield blocks until the browser has run its pending tasks.
func Yield() {
	var resolver app.Func
	resolver = app.FuncOf(func(_ app.Value, args []app.Value) any {
		resolver.Release()
		return app.Window().Call("setTimeout", args[0], 0, true)
	})
	await(app.Window().Get("Promise").New(resolver))
}

// CallReader passes a request to the program in cmd/wasm/reader, which web/reader.js fetches when
// it is first needed. It blocks until the reader replies.
func CallReader(request string) (reply string, err error) {
	value, ok := await(app.Window().Call("partsizeReader", request))
	if !ok {
		return "", errors.New(Text(value.Get("message")))
	}
	return value.String(), nil
}
