// Package browser wraps the browser APIs that go-app does not cover: the address, storage, focus,
// dialogs, the clipboard and workers. Outside a browser, its functions do nothing.
//
//text:no
package browser

import (
	"slices"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
)

func document() app.Value { return app.Window().Get("document") }
func root() app.Value     { return document().Get("documentElement") }
func location() app.Value { return app.Window().Get("location") }

// host returns the helpers of web/host.js.
func host() app.Value { return app.Window().Get("partsize") }

// Text returns a string value, or "" for null and undefined.
func Text(v app.Value) string {
	if !v.Truthy() {
		return ""
	}
	return v.String()
}

// Fragment returns the address's fragment, including its #.
func Fragment() string { return Text(location().Get("hash")) }

// Navigate sets the fragment and adds a history entry.
func Navigate(fragment string) { location().Set("hash", fragment) }

// ReplaceFragment sets the fragment without adding a history entry.
func ReplaceFragment(fragment string) {
	address := Text(location().Get("pathname")) + Text(location().Get("search"))
	if fragment != "" {
		address += "#" + fragment
	}
	history := app.Window().Get("history")
	history.Call("replaceState", history.Get("state"), "", address)
}

// IsReload reports whether the page was loaded by a reload.
func IsReload() bool {
	navigation := app.Window().Get("performance").Call("getEntriesByType", "navigation").Index(0)
	return navigation.Truthy() && Text(navigation.Get("type")) == "reload"
}

// SiteURL returns the address of the page's directory, with a trailing slash.
func SiteURL() string {
	path := Text(location().Get("pathname"))
	return Text(location().Get("origin")) + path[:strings.LastIndexByte(path, '/')+1]
}

// SetTitle sets the title of the tab.
func SetTitle(title string) { document().Set("title", title) }

// IsEmbedded reports whether this is the page for iframes. cmd/site marks that page.
func IsEmbedded() bool { return root().Get("classList").Call("contains", "embed").Bool() }

// SetBusy sets or removes <html data-busy>, which tells tests and scripts that the page will still change.
func SetBusy(busy bool) { root().Call("toggleAttribute", "data-busy", busy) }

// IsBusy returns the last argument of [SetBusy].
func IsBusy() bool { return root().Call("hasAttribute", "data-busy").Bool() }

// Listen calls f in the capture phase of a window event, until stop is called.
func Listen(event string, f func(app.Event)) (stop func()) {
	listener := app.FuncOf(func(_ app.Value, args []app.Value) any {
		f(app.Event{Value: args[0]})
		return nil
	})
	app.Window().Call("addEventListener", event, listener, true)
	return func() {
		app.Window().Call("removeEventListener", event, listener, true)
		listener.Release()
	}
}

// then calls done when a promise settles. If it is rejected, value is the reason and ok is false.
func then(promise app.Value, done func(value app.Value, ok bool)) {
	var fulfilled, rejected app.Func
	callback := func(ok bool) app.Func {
		return app.FuncOf(func(_ app.Value, args []app.Value) any {
			fulfilled.Release()
			rejected.Release()
			done(args[0], ok)
			return nil
		})
	}
	fulfilled, rejected = callback(true), callback(false)
	promise.Call("then", fulfilled, rejected)
}

// await blocks the calling goroutine until a promise settles.
func await(promise app.Value) (value app.Value, ok bool) {
	settled := make(chan struct{})
	then(promise, func(v app.Value, fulfilled bool) {
		value, ok = v, fulfilled
		close(settled)
	})
	<-settled
	return value, ok
}

func matchesMedia(query string) bool {
	return app.Window().Call("matchMedia", query).Get("matches").Bool()
}

// ReducedMotion reports whether the user asks for less animation.
func ReducedMotion() bool { return matchesMedia("(prefers-reduced-motion: reduce)") }

// Keys in localStorage. They are permanent.
const (
	themeKey  = "partsize.theme"
	recentKey = "partsize.recent"
)

// IsDark reports whether the dark theme is shown.
func IsDark() bool {
	if theme := Text(root().Get("dataset").Get("theme")); theme != "" {
		return theme == "dark"
	}
	return matchesMedia("(prefers-color-scheme: dark)")
}

// SetTheme shows and saves the theme "light" or "dark".
func SetTheme(theme string) {
	root().Get("dataset").Set("theme", theme)
	LocalStorage.Set(themeKey, theme)
}

// RecentLinks returns the saved links, newest first.
func RecentLinks() []string {
	return strings.Fields(LocalStorage.Get(recentKey))
}

// AddRecentLink saves a short link as the newest one, if the browser has room for it.
func AddRecentLink(link string) {
	const maxRecent, maxLength = 8, 2000
	if len(link) < maxLength {
		links := append([]string{link}, slices.DeleteFunc(RecentLinks(), func(old string) bool { return old == link })...)
		LocalStorage.Set(recentKey, strings.Join(links[:min(len(links), maxRecent)], "\n"))
	}
}

// UpdateAvailable reports whether a new version of the site is installed and waiting.
func UpdateAvailable() bool { return host().Get("updatable").Bool() }

// Update reloads the page with the new version.
func Update() { host().Call("update") }

// Copy puts text on the clipboard and reports whether that worked.
func Copy(text string, done func(ok bool)) {
	clipboard := app.Window().Get("navigator").Get("clipboard")
	if !clipboard.Truthy() {
		done(false)
		return
	}
	then(clipboard.Call("writeText", text), func(_ app.Value, ok bool) { done(ok) })
}

// ReadFile returns the content of a File object. It blocks, so call it in its own goroutine.
func ReadFile(file app.Value) (data []byte, ok bool) {
	buffer, ok := await(file.Call("arrayBuffer"))
	if !ok {
		return nil, false
	}
	return bytesOf(buffer), true
}

// DroppedFiles starts to list the files of a DataTransfer, up to a number. Those in a folder have a webkitRelativePath, and subfolders
// with the skipped names are left out. wait blocks, so call it in its own goroutine.
func DroppedFiles(transfer app.Value, skipped []string, most int) (wait func() (list app.Value, ok bool)) {
	listing := host().Call("filesOf", transfer, strings.Join(skipped, "/"), most)
	return func() (app.Value, bool) { return await(listing) }
}

// bytesOf copies an ArrayBuffer.
func bytesOf(buffer app.Value) []byte {
	array := app.Window().Get("Uint8Array").New(buffer)
	data := make([]byte, array.Length())
	app.CopyBytesToGo(data, array)
	return data
}
