//text:no
package browser

import (
	"time"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

// Download saves text as a file.
func Download(name, mediaType, text string) {
	urls := app.Window().Get("URL")
	url := urls.Call("createObjectURL", app.Window().Get("Blob").New([]any{text}, map[string]any{"type": mediaType})).String()
	save(name, url)
	time.AfterFunc(time.Minute, func() { urls.Call("revokeObjectURL", url) })
}

func save(name, url string) {
	anchor := document().Call("createElement", "a")
	anchor.Set("download", name)
	anchor.Set("href", url)
	anchor.Call("click")
}

// DownloadPNG saves an SVG image as a PNG file of twice its size, and reports whether that worked.
func DownloadPNG(name, svg string, done func(ok bool)) {
	const scale = 2
	image := document().Call("createElement", "img")
	// The content security policy allows data: images, but not blob: images.
	image.Set("src", "data:image/svg+xml;charset=utf-8,"+app.Window().Call("encodeURIComponent", svg).String())
	then(image.Call("decode"), func(_ app.Value, ok bool) {
		defer func() { done(recover() == nil && ok) }() // a browser may refuse to read the canvas
		if !ok {
			return
		}
		canvas := document().Call("createElement", "canvas")
		width, height := scale*image.Get("naturalWidth").Int(), scale*image.Get("naturalHeight").Int()
		canvas.Set("width", width)
		canvas.Set("height", height)
		canvas.Call("getContext", "2d").Call("drawImage", image, 0, 0, width, height)
		save(name, canvas.Call("toDataURL", "image/png").String())
	})
}

// Print opens the browser's print dialog. It returns at once, and calls closed when the user has closed that.
func Print(closed func()) {
	var stop func()
	stop = Listen("afterprint", func(app.Event) {
		stop()
		closed()
	})
	app.Window().Call("setTimeout", app.Window().Get("print").Call("bind", app.Window()), 0)
}
